"""`contract` and `calibrate` change only their own rows, whatever IDs the server gives them."""

import json
import re
from dataclasses import replace

import pytest
from support.checkout import ROOT
from support.cluster_stand_in import LOGIN, OPERATOR, Request, envelope, gateway, mock, rows, run

USER = ["--api-key", "mine", "--api-secret", "secret", "--account-id", "2"]
UNKNOWN = 999_999_999


@pytest.fixture
def cluster(tmp_path):
    """The user's rows have the ID 1, and one job has the ID that the suite takes for unused."""
    seed = {
        "accounts": [{"id": 1}, {"id": 2, "executionCount": 8}],
        "credentials": [{"id": 1, "accountId": 2, "apiKey": "mine", "apiSecret": "secret"}],
        "projects": [{"id": 1}],
        "executors": [{"id": 1, "webhookUrl": "/__sink/shop"}],
        "jobs": [{"id": n, "executorId": 1, "spec": "@daily", "startDate": "+2d"} for n in (1, UNKNOWN)],
    }
    (tmp_path / "seed.json").write_text(json.dumps(seed))
    with mock(profile="documented", no_admin=True, seed_file=tmp_path / "seed.json") as url:
        yield url


def call(url, method, path, body=None, account=2):
    headers = {**LOGIN, "X-Account-ID": str(account)}
    return Request(method, f"/api/v1/{path}", headers, json.dumps(body).encode() if body else b"").send(url).data


def users_data(url):
    settings = call(url, "GET", "ai/settings").get("bedrock_region")
    return rows(url, 2), call(url, "GET", "accounts/2"), call(url, "GET", "accounts/2/execution-count"), settings


@pytest.mark.parametrize("command", [["contract", "--only", "consistency,jobs", "--report", "json=-"], ["calibrate"]])
@pytest.mark.parametrize(
    "kind, wrong", [("account", 2), ("credential", 1), ("project", 1), ("executor", 1), ("job", 1), ("project", 777)])
def test_a_wrong_id_is_one_finding_and_costs_no_row(cluster, command, kind, wrong):
    def respond(request):
        response = request.send(cluster)
        if kind == "job" and request.path.startswith("/async-tasks/"):
            jobs = [{**job, "id": wrong} for job in json.loads(response.data["output"])]
            return envelope(200, {**response.data, "output": json.dumps(jobs)})
        is_hit = response.status == 201 and request.path.endswith(f"{kind}s")
        return envelope(201, {**response.data, "id": wrong}) if is_hit else response

    before = users_data(cluster)
    with gateway(respond) as front:
        result = run(*command, "--test-cluster", "--base-url", front.url, *(OPERATOR if kind == "account" else USER))
    assert users_data(cluster) == before
    source = "a task's IDs do not lead to its jobs: its output" if kind == "job" else "the server"
    if command == ["calibrate"]:
        assert result.returncode == 2 and f"{source} named {kind} {wrong} " in result.stderr
    else:
        (finding,) = json.loads(result.stdout)["findings"]
        assert result.returncode == 1 and finding["sentence"].startswith(f"{source} named {kind} {wrong} ")


def test_no_write_names_a_row_of_the_user_or_spends_an_execution(cluster):
    def respond(request):
        """Takes any body for AI settings as an empty one."""
        is_hit = request.method == "PUT" and request.path.endswith("settings") and request.body == b"nonsense"
        return (replace(request, body=b"{}") if is_hit else request).send(cluster)

    call(cluster, "PUT", "ai/settings", {"bedrock_region": "mine"})
    before = users_data(cluster)
    with gateway(respond) as front:
        result = run("contract", "--base-url", front.url, *USER, "--test-cluster", "--except", "wire-limits")
    assert users_data(cluster) == before
    assert "not checked: whether jobs run (uses executions of your account" in result.stdout.splitlines()[-1]
    writes = [f"{each.method} {each.path} {each.body}" for each in front.requests if each.method not in ("GET", "HEAD")]
    users = re.compile(rf'/1\b|/accounts/2\b|/jobs/{UNKNOWN}\b|Id":1\b|DELETE /\w+ ')
    assert all(str(UNKNOWN) in each for each in writes if "cleanup" in each)
    assert len(writes) > 500 and not list(filter(users.search, writes))


def test_a_row_without_the_mark_is_left_and_listed(cluster):
    def respond(request):
        is_hit = (request.method, request.path) == ("POST", "/credentials")
        return (replace(request, body=b'{"createdBy":"anyone"}') if is_hit else request).send(cluster)

    with gateway(respond) as front:
        result = run("contract", "--base-url", front.url, *USER, "--only", "health")
    assert result.returncode == 1 and "left on the server: up to " in result.stderr
    assert not [request for request in front.requests if request.method == "DELETE"]


def test_rows_that_the_server_doubles_are_deleted(cluster):
    def respond(request):
        if request.method == "POST":
            request.send(cluster)
        return request.send(cluster)

    before = users_data(cluster)
    with gateway(respond) as front:
        run("contract", "--base-url", front.url, *USER, "--only", "test-invoke")
    assert users_data(cluster) == before


def test_calibrate_cleans_up_with_a_key_that_cannot_read(cluster):
    key = call(cluster, "POST", "credentials", {"createdBy": "me", "scopes": ["write"]})
    before = users_data(cluster)
    login = ["--api-key", key["apiKey"], "--api-secret", key["plaintextSecret"], "--account-id", 2]
    assert run("calibrate", "--test-cluster", "--base-url", cluster, *login).returncode == 0
    assert users_data(cluster) == before


@pytest.mark.parametrize("scenario", ["runs", "webhooks"])
def test_jobs_do_not_run_if_they_could_use_up_the_users_quota(cluster, scenario):
    options = ["--only", scenario, "--run-jobs", "--webhook-listen", "127.0.0.1:0"]
    result = run("contract", "--base-url", cluster, *OPERATOR, "--account-id", 2, *options)
    assert result.returncode == 2 and "the account has only 8" in result.stderr
    maximum = re.search(r"can use (\d+) executions", result.stderr)[1]
    assert f"at most {maximum} " in (ROOT / "docs/reference/conformance.md").read_text()
