"""With no option, `contract` and `calibrate` harm no cluster, and pass only if they could check jobs."""

import json
import re
from xml.etree import ElementTree

import pytest
from support.cluster_stand_in import LOGIN, PASSWORD, Request, gateway, mock, run, with_voters

SCOPES = {"admin": ["admin"], "plain": ["read", "write", "execute"], "reader": ["read"], "writer": ["write"]}
LOGINS = {"operator": PASSWORD, **{key: ["--api-key", key, "--api-secret", "secret"] for key in SCOPES}}
USER, BYSTANDER = 2, 3


@pytest.fixture
def cluster(tmp_path):
    """Yields a function that runs a command in the user's account, which only the variable names.

    The health check shows three voters, which is no proof that jobs are safe.
    """
    seed = {
        "accounts": [{"id": 1}, {"id": USER, "executionCount": 20}, {"id": BYSTANDER}],
        "credentials": [
            {"accountId": USER, "apiKey": key, "apiSecret": "secret", "scopes": scopes}
            for key, scopes in SCOPES.items()
        ],
        "aiSettings": [{"accountId": USER, "openaiApiKey": "my-openai"}],
        "projects": [{"id": n, "accountId": n} for n in (USER, BYSTANDER)],
        "executors": [{"id": n, "accountId": n, "webhookUrl": "/__sink/shop"} for n in (USER, BYSTANDER)],
        "jobs": [
            {"accountId": n, "projectId": n, "executorId": n, "spec": "@daily", "startDate": "+2d"}
            for n in (USER, BYSTANDER)
        ],
    }
    (tmp_path / "seed.json").write_text(json.dumps(seed))

    def command(name, login, *options, account=USER):
        with gateway(with_voters(url)) as front:
            options += ("--profile", "server") * (name == "contract")
            result = run(name, "--base-url", front.url, *LOGINS[login], *options, SCHEDULER0_ACCOUNT_ID=str(account))
        result.writes = [f"{r.method} {r.path}" for r in front.requests if r.method not in ("GET", "HEAD", "OPTIONS")]
        return result

    with mock(no_admin=True, profile="server", seed_file=tmp_path / "seed.json") as url:
        command.url = url
        yield command


def everything(url):
    """The accounts, and the rows, settings and counters of each."""

    def get(path, account):
        return Request("GET", f"/api/v1/{path}", {**LOGIN, "X-Account-ID": str(account)}).send(url).data

    paths = [f"{name}?limit=100" for name in ("credentials", "projects", "executors", "jobs")]
    paths += ["ai/settings", "ai/prompt-requests", "executions?state=failed", "executions?state=success"]
    paths += [f"accounts/{{}}{part}" for part in ("", "/tokens", "/execution-count", "/ai/usage")]
    found = {(n, path): get(path.format(n), n) for n in (1, USER, BYSTANDER) for path in paths}
    assert found[USER, "accounts/{}/ai/usage"]["classify"]["used"] == 0
    return found, get(f"accounts/{BYSTANDER + 1}", BYSTANDER + 1), get("executions", BYSTANDER)


def cases():
    for command in ("contract", "calibrate"):
        for login in LOGINS:
            is_quick = (command, login) == ("calibrate", "operator")
            yield pytest.param(command, login, marks=[] if is_quick else pytest.mark.slow)


@pytest.mark.parametrize("command, login", list(cases()))
def test_a_default_run_leaves_everything_as_it_was(cluster, command, login):
    before = everything(cluster.url)
    result = cluster(command, login)
    assert everything(cluster.url) == before
    assert result.returncode == 2 and "--test-cluster" in result.stderr.splitlines()[-1], result.stdout + result.stderr
    assert not {"POST /jobs", "POST /ai/schedule"} & set(result.writes)


def test_no_jobs_gives_a_verdict_on_the_rest_and_names_what_it_left_out(cluster):
    options = ["--only", "paging,jobs,runs,schedule", "--no-jobs"]
    result = cluster("contract", "operator", *options)
    assert result.returncode == 0, result.stdout + result.stderr
    assert re.search(r"^GREEN: .*left out by --no-jobs: .*jobs, paging, runs", result.stdout, re.MULTILINE)
    assert not {"POST /jobs", "POST /ai/schedule"} & set(result.writes)
    assert "contradicts --run-jobs" in cluster("contract", "operator", *options, "--run-jobs").stderr


def test_a_run_without_jobs_shows_what_it_checked_and_no_report_passes(cluster, tmp_path):
    reports = [f"--report={kind}={tmp_path / kind}" for kind in ("json", "junit", "html")]
    result = cluster("contract", "operator", "--only", "paging,jobs,unknown-fields", *reports)
    assert result.returncode == 2
    assert re.search(r"^INCOMPLETE: .*no job was created .*--no-jobs.*--test-cluster", result.stdout, re.MULTILINE)
    report = json.loads((tmp_path / "json").read_text())
    passed = {check["name"] for check in report["checks"] if check["outcome"] == "passed"}
    assert {"the pages of /projects have each row once", "createExecutor ignores an unknown field"} <= passed
    assert not report["passed"] and ElementTree.parse(tmp_path / "junit").getroot().get("failures") == "1"
    assert "<title>INCOMPLETE" in (tmp_path / "html").read_text()


def test_a_breach_is_red_without_jobs_too_and_its_baseline_does_not_make_the_run_green(tmp_path):
    with mock(no_admin=True, profile="server") as url:
        command = ["contract", "--base-url", url, *PASSWORD, "--account-id", 123, "--only", "projects"]
        assert run(*command).returncode == 1
        baseline = ["--baseline", tmp_path / "accepted.json"]
        assert [run(*command, *baseline, *more).returncode for more in (["--write-baseline"], [])] == [2, 2]


def test_a_selection_without_jobs_passes(cluster):
    before = everything(cluster.url)
    assert cluster("contract", "operator", "--only", "health,suggestions").returncode == 0
    assert everything(cluster.url) == before


@pytest.mark.parametrize(
    "login, account, remedy",
    [("operator", 1, "another --account-id"), ("reader", USER, "scope write"), ("writer", USER, "scope read")])
def test_a_test_cluster_does_not_excuse_missing_jobs(cluster, login, account, remedy):
    result = cluster("contract", login, "--test-cluster", "--account-id", account, "--only", "health,jobs")
    assert result.returncode == 2 and re.search(f"^INCOMPLETE: .*{remedy}", result.stdout, re.MULTILINE)


@pytest.fixture
def cured(tmp_path):
    (tmp_path / "profile.json").write_text('{"quirks": {"running-jobs-are-requeued": false}}')
    return ["--profile-file", tmp_path / "profile.json"]


def test_a_profile_file_can_allow_jobs(cluster, cured):
    result = cluster("contract", "plain", "--only", "batches", *cured)
    assert result.returncode == 0 and "POST /jobs" in result.writes


@pytest.mark.parametrize("command", ["contract", "calibrate"])
def test_the_operator_needs_an_account(cluster, command):
    result = cluster(command, "operator", account="")
    assert (result.returncode, result.writes) == (2, [])
    assert "--account-id" in result.stderr and "--test-cluster" in result.stderr


def test_calibrate_keeps_the_file_if_it_could_create_no_job(cluster, tmp_path):
    (tmp_path / "profile.json").write_text("mine")
    result = cluster("calibrate", "plain", "--output", tmp_path / "profile.json")
    assert (result.returncode, (tmp_path / "profile.json").read_text()) == (2, "mine")
    assert re.search("^scopes-required +", result.stdout, re.MULTILINE)


@pytest.mark.parametrize("login, reason", [("plain", "this login cannot read"), ("admin", "the account has only 20")])
def test_no_job_runs_unless_the_quota_is_known_to_suffice(cluster, cured, login, reason):
    before = everything(cluster.url)
    result = cluster("contract", login, "--run-jobs", "--only", "runs,executions,local-executors", *cured)
    assert re.search(f"GREEN: .*whether jobs run .*{reason}", result.stdout), result.stdout
    assert everything(cluster.url) == before


def test_executions_are_spent_if_the_quota_suffices(cluster, cured):
    before = everything(cluster.url)
    result = cluster("contract", "admin", "--run-jobs", "--only", "executions", *cured)
    assert result.returncode == 0 and everything(cluster.url) != before


def test_an_unknown_account_is_no_verdict_on_the_server(cluster):
    result = cluster("contract", "operator", account=9999)
    assert result.returncode == 2 and "the server has no account 9999" in result.stderr, result.stdout + result.stderr
