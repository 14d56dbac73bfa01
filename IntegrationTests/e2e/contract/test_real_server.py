"""`contract` passes on a server like the real one, and no option lets it damage what it does not name."""

import json
import re
from dataclasses import replace

import pytest
from support.checkout import ROOT
from support.cluster_stand_in import (
    LOGIN,
    OPERATOR,
    TEST_KEY,
    Request,
    add_users_job,
    envelope,
    gateway,
    mock,
    rows,
    run,
)
from support.har import entry
from support.node_2026 import DEPRECATED, node_2026

SERVER = ["--profile", "server"]


@pytest.fixture
def cluster(tmp_path):
    with mock(no_admin=True, profile="server", backup_dir=tmp_path) as url:
        yield url


def call(url, method, path, body=None, account=123):
    headers = {**LOGIN, "X-Account-ID": str(account)}
    response = Request(method, f"/api/v1/{path}", headers, json.dumps(body).encode() if body else b"").send(url)
    assert response.status < 300, response.body
    return response.data


def green_run(respond, *options):
    with gateway(respond) as front:
        result = run("contract", "--base-url", front.url, *SERVER, "--test-cluster", *options, "--report", "json=-")
    report = json.loads(result.stdout)
    assert (result.returncode, [f["sentence"] for f in report["findings"] if f["severity"] == "breach"]) == (0, [])
    return report, front.requests


def passed(report, scenario):
    return sum(check["story"] == scenario and check["outcome"] == "passed" for check in report["checks"])


def test_the_real_servers_recording_passes():
    result = run("contract", "--har", ROOT / "Fixtures/contract/server-2026.har", *SERVER)
    assert result.returncode == 0 and "352 exchanges; 0 breaches" in result.stdout, result.stdout


@pytest.mark.parametrize(
    "field, value, quirk",
    [("retryMax", -5, "negative-retries-accepted"), ("status", "deleted", "deleted-jobs-readable"),
     ("uniqueId", "", "outcomes-have-no-identity")],
)
def test_what_only_the_real_server_returns_is_excused_only_by_its_quirk(tmp_path, field, value, quirk):
    job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "@daily", "createdBy": "me"}
    with mock() as url:
        call(url, "POST", "jobs", [job])
        path = "executions" if field == "uniqueId" else "jobs"
        page = call(url, "GET", path)
    page[path][0][field] = value
    (tmp_path / "traffic.har").write_text(json.dumps({"log": {"entries": [entry(f"/{path}", page)]}}))
    (tmp_path / "profile.json").write_text(json.dumps({"profile": "server", "quirks": {quirk: False}}))
    options = [[], SERVER, ["--profile-file", tmp_path / "profile.json"]]
    assert [run("contract", "--har", tmp_path / "traffic.har", *each).returncode for each in options] == [1, 0, 1]


def test_a_baseline_that_accepts_one_field_of_a_list_accepts_no_other(tmp_path):
    def check(blank, *options):
        def respond(request):
            response = request.send(url)
            if (request.method, request.path, response.status) != ("GET", "/executors", 200):
                return response
            stored = response.data["executors"] or []
            listed = [row | {name: blank[name] for name in blank if name in row} for row in stored]
            return envelope(200, {**response.data, "executors": listed})

        with gateway(respond) as front:
            baseline = ["--baseline", tmp_path / "baseline.json", *options]
            return run("contract", "--base-url", front.url, *TEST_KEY, "--only", "executors", *baseline).returncode

    with mock(no_admin=True) as url:
        assert [check({"tags": []}, "--write-baseline"), check({"tags": []})] == [0, 0]
        assert check({"tags": [], "webhookUrl": ""}) == 1


def test_a_baseline_that_accepts_one_field_of_a_new_job_hides_no_later_check(tmp_path):
    def check(update, *options):
        def respond(request):
            if (request.method, request.path) == ("POST", "/jobs"):
                request.body = re.sub(rb'"timezoneOffset":-?\d+', b'"timezoneOffset":0', request.body)
            if request.method == "PUT" and request.path.startswith("/jobs/"):
                request.body = json.dumps(update | json.loads(request.body)).encode()
            return request.send(url)

        with gateway(respond) as front:
            baseline = ["--baseline", tmp_path / "baseline.json", *options]
            return run("contract", "--base-url", front.url, *TEST_KEY, "--only", "jobs", *baseline).returncode

    with mock(no_admin=True) as url:
        assert [check({}, "--write-baseline"), check({"status": "active"})] == [0, 1]
    assert len(json.loads((tmp_path / "baseline.json").read_text())["accepted"]) == 1


def test_absent_deprecated_paths_and_head_are_known_deviations_of_recorded_traffic(tmp_path):
    def check(requests, *options):
        entries = []
        for method, path in requests:
            status, text = (405, "") if method == "HEAD" else (404, "404 page not found\n")
            entries.append({
                "request": {"method": method, "url": f"http://scheduler0.example/api/v1{path}", "headers": []},
                "response": {"status": status, "headers": [], "content": {"mimeType": "text/plain", "text": text}},
            })
        (tmp_path / "traffic.har").write_text(json.dumps({"log": {"entries": entries}}))
        return run("contract", "--har", tmp_path / "traffic.har", *options).returncode

    optional = [*DEPRECATED, ("HEAD", "/jobs")]
    assert (check(optional, *SERVER), check(optional), check([("POST", "/ai/prompt")], *SERVER)) == (0, 1, 1)


def test_with_may_harm_the_node_ends_after_the_clean_up(cluster):
    options = ["--may-harm", "--except", "quotas", "--webhook-listen", "127.0.0.1:0"]
    call(cluster, "POST", "cluster/add-node?nodeId=77&nodeAddress=theirs&clientAddress=theirs")
    nodes = call(cluster, "GET", "cluster/list-nodes")
    report, requests = green_run(node_2026(cluster), *OPERATOR, *options)
    assert passed(report, "runs") > 20 and passed(report, "webhooks") > 20
    checks = json.dumps(report["checks"])
    assert checks.count("deprecated path") == len(DEPRECATED) and "no S3 bucket" in checks
    accounts = re.findall(r"\d+", next(note for note in report["notes"] if note.startswith("accounts made")))
    assert accounts and not any(any(rows(cluster, account).values()) for account in accounts)
    assert call(cluster, "GET", "cluster/list-nodes") == nodes
    first = next(index for index, each in enumerate(requests) if each.path.endswith(("reset-raft", "remove-self")))
    assert all(each.path.startswith(("/cluster/", "/healthcheck")) for each in requests[first:])
    assert requests[-1].path == "/cluster/reset-raft"
    harmful = re.compile(r"etc/|DROP|(demote|remove)-node\?nodeId=(1|77)\b|promote-node\?nodeId=7")
    assert not [each.target for each in requests if harmful.search(f"{each.target} {each.body[:200]}")]


@pytest.mark.parametrize("scopes, option", [(["admin"], "--may-harm"), (["read", "write", "execute"], "--run-jobs")])
def test_a_run_in_the_users_account_changes_nothing_of_theirs(cluster, scopes, option):
    key = call(cluster, "POST", "credentials", {"createdBy": "me", "scopes": scopes})
    add_users_job(cluster)
    call(cluster, "PUT", "ai/settings", {"bedrock_region": "mine"})
    before = rows(cluster), call(cluster, "GET", "ai/settings")
    login = ["--api-key", key["apiKey"], "--api-secret", key["plaintextSecret"], "--account-id", 123]
    report, requests = green_run(node_2026(cluster), *login, option)
    assert (rows(cluster), call(cluster, "GET", "ai/settings")) == before
    assert passed(report, "runs") > 20 and call(cluster, "GET", "ai/prompt-requests")["total"] == 0
    assert not [each.path for each in requests if each.method == "POST" and re.search("cluster|rotate", each.path)]


def test_calibrate_stays_in_the_account_and_spends_executions_only_if_allowed(cluster):
    for options, is_decided in [([], False), (["--run-jobs"], True), (["--may-harm"], True)]:
        with gateway(lambda request: request.send(cluster)) as front:
            result = run("calibrate", "--base-url", front.url, *OPERATOR, "--account-id", 123, *options)
        assert re.search("last-execution-unset +" + ("present" if is_decided else ".*--run-jobs"), result.stdout)
        writes = [each for each in front.requests if each.method != "GET"]
        assert not [each for each in writes if "cluster" in each.path or each.headers.get("X-Account-ID") == "1"]
        assert any("prompt" in each.path for each in writes) == (options == ["--may-harm"])


def test_an_admin_key_that_opens_only_its_account_stays_there(cluster, monkeypatch):
    for name, value in zip(["API_KEY", "API_SECRET", "ACCOUNT_ID"], TEST_KEY[1::2]):
        monkeypatch.setenv(f"SCHEDULER0_{name}", value)
    report, requests = green_run(node_2026(cluster), "--only", "freshness")
    assert "the key opens only account 123" in report["notes"][0] and "/accounts" not in [r.path for r in requests]


def test_feature_3_is_not_added_to_an_account_with_a_one_time_job(cluster):
    def respond(request):
        is_list = (request.method, request.path) == ("GET", "/jobs")
        return (replace(request, headers={**LOGIN, "X-Account-ID": "123"}) if is_list else request).send(cluster)

    add_users_job(cluster)
    report, requests = green_run(respond, *OPERATOR, "--only", "features", "--may-harm")
    added = [f"{each.path} {each.body}" for each in requests if each.method == "PUT" and "999999999" not in each.path]
    assert passed(report, "features") > 5 and not [each for each in added if re.search('features/all|Id":3', each)]


@pytest.mark.parametrize(
    "status, message", [(402, "platform AI credits exhausted"), (429, "monthly AI prompt request limit reached")])
def test_exhausted_ai_credit_skips_its_checks(cluster, status, message):
    def respond(request):
        response = request.send(cluster)
        is_hit = request.path.endswith(("/prompt", "/schedule")) and response.status != 400
        headers = {"X-RateLimit-Limit": "1000", "X-RateLimit-Remaining": "0", "X-RateLimit-Reset": "1"}
        return envelope(status, message, headers) if is_hit else response

    report, _ = green_run(respond, *OPERATOR, "--only", "prompt,schedule,batches")
    assert json.dumps(report["checks"]).count("is exhausted") > 10


def test_a_project_that_an_earlier_run_has_left_is_found_by_its_name():
    with mock(no_admin=True, profile="server", empty=True) as url:
        account = call(url, "POST", "accounts", {"name": "contract suite: schedules"}, account=1)["id"]
        for name in ("schedule-1a2c485776e-25219df4", "somebody's"):
            call(url, "POST", "projects", {"name": name, "description": "d", "createdBy": "anyone"}, account)
        green_run(node_2026(url), *OPERATOR, "--only", "schedule")
        assert [project["name"] for project in rows(url, account)["projects"]] == ["somebody's"]
