"""`contract` and `calibrate` do not crash a real node that has been restarted, and say what they have done to it."""

import json
import re
import signal
import subprocess
import threading

import pytest
from support.cluster_stand_in import TEST_KEY, LOGIN, OPERATOR, Request, envelope, gateway, mock, rows, run
from support.node_2026 import node_2026
from support.restarted_node import RestartedNode

pytestmark = pytest.mark.any_pytest

SERVER = ["--profile", "server"]


@pytest.fixture
def cluster(tmp_path):
    with mock(no_admin=True, profile="server", clock="real", backup_dir=tmp_path) as url:
        yield url


def call(url, method, path, body=None, account=123):
    headers = {**LOGIN, "X-Account-ID": str(account)}
    return Request(method, f"/api/v1/{path}", headers, json.dumps(body).encode() if body else b"").send(url).data


def plain_key(url):
    key = call(url, "POST", "credentials", {"createdBy": "me", "scopes": ["read", "write", "execute"]})
    return ["--api-key", key["apiKey"], "--api-secret", key["plaintextSecret"], "--account-id", "123"]


def through(respond, command, *options):
    """Returns the finished command, and the requests that it has sent."""
    with gateway(respond) as front:
        return run(command, "--base-url", front.url, *options), front.requests


def batches(requests):
    return [json.loads(each.body) for each in requests if (each.method, each.path) == ("POST", "/jobs")]


def in_use(node):
    """Another client adds a queue row after the suite has first read them."""

    def respond(request):
        response = node(request)
        if request.path == "/cluster/dump/job-queues":
            node.add_row()
        return response

    return respond


@pytest.mark.parametrize(
    "command",
    [
        ["contract", *OPERATOR, *SERVER, "--only", "projects"],
        pytest.param(["calibrate", *TEST_KEY], marks=pytest.mark.slow),
    ],
    ids=["contract", "calibrate"],
)
def test_the_run_waits_and_catches_up(cluster, command):
    node = RestartedNode(node_2026(cluster), lead=4, age=55)
    result, requests = through(node, *command)
    assert (result.returncode, node.has_crashed) == (0, False), result.stdout + result.stderr
    assert re.search(r"is 3 ahead of its tasks.*waiting [1-5] s", result.stderr)
    assert [[job["status"] for job in batch] for batch in batches(requests)[:4]] == [["inactive"]] * 4


@pytest.mark.parametrize("command", [["contract", "--only", "projects"], ["calibrate"]], ids=["contract", "calibrate"])
def test_a_node_that_is_in_use_is_left_alone(cluster, command):
    before = rows(cluster)
    result, requests = through(in_use(RestartedNode(node_2026(cluster), lead=30)), *command, *TEST_KEY)
    assert result.returncode == 2 and "another client is creating jobs" in result.stderr
    assert len(batches(requests)) == 1 and rows(cluster) == before


@pytest.mark.parametrize(
    "profile, warns",
    [(None, True), ({"profile": "server", "quirks": {"running-jobs-are-requeued": False}}, False)],
    ids=["may-harm", "profile-file"],
)
def test_the_user_can_go_on_anyway(cluster, tmp_path, profile, warns):
    (tmp_path / "profile.json").write_text(json.dumps(profile))
    option = ["--profile-file", tmp_path / "profile.json"] if profile else ["--may-harm", *SERVER]
    node = in_use(RestartedNode(node_2026(cluster), lead=30))
    result, _ = through(node, "contract", *OPERATOR, *option, "--only", "projects")
    assert (result.returncode, "could end the node" in result.stdout) == (0, warns), result.stdout + result.stderr


@pytest.mark.parametrize(
    "path, failures, message",
    [
        ("/jobs", 1, "another client"),
        ("/jobs", 2, "could not be measured"),
        # The wait repeats this one until it can be read.
        ("/cluster/dump/job-queues", 2, "another client"),
    ],
)
def test_a_measurement_that_fails_is_repeated_and_then_reported(cluster, path, failures, message):
    node, errors = in_use(RestartedNode(node_2026(cluster), lead=30)), [envelope(500, "busy")] * failures
    result, _ = through(
        lambda request: errors.pop() if errors and request.path == path else node(request),
        *["contract", *TEST_KEY, *SERVER, "--only", "projects"],
    )
    assert message in result.stderr


def test_a_lead_over_200_is_a_warning(cluster):
    node = RestartedNode(node_2026(cluster), lead=250, age=100)
    result, requests = through(node, "contract", *OPERATOR, *SERVER, "--only", "projects")
    assert result.returncode == 0 and "could not catch up" in result.stdout and len(batches(requests)) < 10


@pytest.mark.parametrize("server", ["new node", "several nodes", "missing dump", "unreadable dump", "no jobs needed"])
def test_other_runs_do_not_wait(cluster, server):
    node = RestartedNode(node_2026(cluster), lead=0 if server == "new node" else 30)
    if server == "several nodes":
        call(cluster, "POST", "cluster/add-node?nodeId=2&nodeAddress=two&clientAddress=two")
    dump = {"missing dump": envelope(404, "not found"), "unreadable dump": envelope(200, [{"id": "x"}, 7])}.get(server)
    scenario = "credentials" if server == "no jobs needed" else "projects"
    result, _ = through(
        lambda request: dump if dump and request.path.endswith("/job-queues") else node(request),
        *["contract", *OPERATOR, *SERVER, "--only", scenario],
    )
    assert result.returncode == 0 and "ahead of its tasks" not in result.stdout + result.stderr


@pytest.mark.slow
def test_the_scenarios_that_skip_the_measurement_create_no_job(cluster):
    names = [line.split()[0] for line in run("contract", "--list").stdout.splitlines()]
    with_jobs = "bodies paging projects job consistency batches local execu features prompts schedule iso runs webhooks"
    with_jobs += " cluster quotas side-effects unknown-fields"
    others = [name for name in names if not name.startswith(tuple(with_jobs.split()))]
    node = RestartedNode(node_2026(cluster), lead=30)
    result, _ = through(node, "contract", *OPERATOR, *SERVER, "--only", ",".join([*others, "executors"]))
    assert (result.returncode, node.tasks) == (0, 0), result.stdout + result.stderr


def test_schedules_do_not_put_the_rows_ahead(cluster):
    node = RestartedNode(node_2026(cluster))
    result, _ = through(node, "contract", *OPERATOR, *SERVER, "--only", "schedule")
    assert (result.returncode, node.highest_lead) == (0, 0) and node.rows


def test_the_unpatched_server_gets_no_lead_and_is_not_taken_for_cured(cluster):
    node = RestartedNode(node_2026(cluster), is_patched=False)
    result, _ = through(node, "contract", *OPERATOR, *SERVER, "--only", "batches,schedule")
    assert (result.returncode, node.highest_lead) == (0, 0) and "do not undo that" in result.stdout, result.stdout
    node.add_row(age=100)
    result, _ = through(node, "contract", *OPERATOR, *SERVER, "--only", "projects")
    assert result.returncode == 2 and "is 1 ahead of its tasks" in result.stderr and "do not lower" in result.stderr


def test_a_plain_key_is_told_what_may_have_ended_the_node(cluster):
    node = RestartedNode(node_2026(cluster), lead=2)
    result, _ = through(node, "contract", *plain_key(cluster), *SERVER, "--test-cluster", "--only", "jobs")
    assert node.has_crashed and re.search("RED: .*a possible cause: a node that has been restarted", result.stdout)


def test_calibrate_reports_no_next_time_for_a_one_time_job(cluster):
    result, requests = through(node_2026(cluster), "calibrate", *OPERATOR)
    bodies = [json.loads(each.body) for each in requests if each.path.endswith("/executions") and each.body]
    reports = [row for body in bodies for row in body]
    assert re.search("reported-jobs-stay-active +present", result.stdout)
    assert reports and not [row for row in reports if "nextExecutionTime" in row]


@pytest.mark.parametrize("profile, code", [("server", 0), ("documented", 1)])
def test_a_task_that_is_missing_once_is_read_again(profile, code):
    seen = set()

    def respond(request):
        if request.path.startswith("/async-tasks/") and request.path not in seen:
            seen.add(request.path)
            return envelope(404, "could not find task")
        return request.send(url)

    with mock(no_admin=True) as url:
        result, _ = through(
            respond, "contract", *TEST_KEY, "--profile", profile, "--only", "batches", "--report", "json=-")
    causes = [each["sentence"] for each in json.loads(result.stdout)["findings"]]
    assert result.returncode == code and len(causes) == 1 and re.search("repeated|read again", causes[0])


def test_jobs_that_can_come_back_after_a_stop_are_named(cluster, program):
    has_run = threading.Event()

    def respond(request):
        response = request.send(cluster)
        if request.path == "/executions" and b'"state":2' in response.body:
            has_run.set()
        return response

    with gateway(respond) as front:
        command = [program, "contract", "--base-url", front.url, *TEST_KEY, "--run-jobs", "--only", "runs"]
        with subprocess.Popen(command, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, text=True) as suite:
            assert has_run.wait(120)
            suite.send_signal(signal.SIGTERM)
            assert "left on the server: inactive jobs in account 123" in suite.communicate()[1]


@pytest.mark.parametrize("name, is_users", [("contract suite: home", False), ("Bakery", True)])
def test_the_rows_of_a_killed_run_are_deleted_in_the_suites_account_and_named_in_the_users(name, is_users):
    left = {"name": "Über jobs-1a2c485776e-25219df4", "description": "d", "createdBy": "contract suite 1a2c485776e"}
    with mock(no_admin=True, profile="server", empty=True) as url:
        account = call(url, "POST", "accounts", {"name": name}, account=1)["id"]
        project = call(url, "POST", "projects", left, account)["id"]
        options = ["--account-id", account] if is_users else []
        result, _ = through(node_2026(url), "contract", *OPERATOR, *options, "--only", "freshness")
        remains = project in [row["id"] for row in rows(url, account)["projects"]]
    is_named = f"left on the server: projects {project} in account {account}, from an earlier run" in result.stderr
    assert (result.returncode, is_named, remains) == (0, is_users, is_users)


@pytest.mark.slow
def test_an_exhausted_quota_is_named_instead_of_its_effects(cluster):
    executor = call(cluster, "POST", "local-executors", {"name": "w", "command": "true", "createdBy": "me"})["id"]
    job = {"projectId": 123, "executorId": executor, "timezone": "UTC", "spec": "@yearly", "createdBy": "me"}
    call(cluster, "POST", "jobs", [job])
    left = call(cluster, "GET", "accounts/123/execution-count")["executionCount"]
    reports = [{"jobId": 1, "uniqueId": str(number), "state": 1} for number in range(left - 5)]
    call(cluster, "POST", f"local-executors/{executor}/executions", reports)
    options = [*plain_key(cluster), *SERVER, "--test-cluster", "--run-jobs", "--only", "runs", "--timeout", "2"]
    options += ["--report", "json=-"]
    report = json.loads(through(node_2026(cluster), "contract", *options)[0].stdout)
    breaches = [each["sentence"] for each in report["findings"] if each["severity"] == "breach"]
    assert "execution quota is exhausted" in report["verdict"] and len(breaches) == 1 and "quota" in breaches[0]


@pytest.mark.parametrize("scenario, remark", [("backups", "restart the node"), ("cluster", "have ended the node")])
def test_the_verdict_names_the_harm(cluster, scenario, remark):
    options = [*OPERATOR, *SERVER, "--may-harm", "--only", scenario, "--except", "cluster-states"]
    assert re.search(f"GREEN: .*{remark}", through(node_2026(cluster), "contract", *options)[0].stdout)


def test_path_ids_need_no_permission_and_the_system_account_is_green(cluster):
    options = [*OPERATOR, *SERVER, "--account-id", 1, "--only", "credentials,path-ids", "--report", "json=-"]
    result, requests = through(node_2026(cluster), "contract", *options)
    reasons = {check["reason"] or "" for check in json.loads(result.stdout)["checks"]}
    assert result.returncode == 0 and not [reason for reason in reasons if "--may-harm" in reason]
    assert any("System account cannot" in reason for reason in reasons)
    assert not [each.path for each in requests if each.body == b"null"]
