"""Scenarios that record_runs.py runs with a release. Each fails at its end, so that its recording is saved."""

import json

import pytest
import requests

SECRET = "f3a91c7be2d84056a1b9c0de77425e18"
JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me"}
SOON = {**JOB, "startDate": "2026-01-01T00:00:05Z"}
DAILY = {**JOB, "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}
PROMPT = {"prompt": "Remind me every day at 9am"}
each_profile = pytest.mark.parametrize(
    "profile",
    [pytest.param(each, marks=pytest.mark.scheduler0_mock(profile=each)) for each in ("documented", "server")],
)


@pytest.fixture
def api(scheduler0_mock):
    def call(method, path, body=None, account=123):
        response = requests.request(
            method,
            f"{scheduler0_mock.url}/api/v1/{path}",
            json=body,
            auth=("username", "password"),
            headers={"X-Peer": "cmd", "X-Account-ID": str(account)},
            allow_redirects=False,
        )
        return response.json().get("data") if response.text.startswith("{") else None

    return call


@pytest.mark.parametrize("data", [{"password": SECRET}, {"to": "ada@shop.example"}], ids=["password", "address"])
def test_other_jobs(scheduler0_mock, api, data):
    api("POST", "jobs", [{**DAILY, "data": json.dumps(data)}])
    scheduler0_mock.fault("other-jobs", count=2)
    for account in (123, 456) if "to" in data else (123,):
        for path in ("jobs", "jobs/9000001", "executions"):
            api("GET", path, account=account)
    api("DELETE", "jobs/9000001", {"deletedBy": "me"}, account=account)
    api("GET", "jobs")
    pytest.fail()


def test_pause_under_job_gone(scheduler0_mock, api):
    api("POST", "jobs", [DAILY])
    scheduler0_mock.fault("job-gone")
    scheduler0_mock.call("PUT", "jobs/1", {"status": "inactive"}, taken=(404,))
    scheduler0_mock.jobs()
    pytest.fail()


@pytest.mark.parametrize("case", ["quota", "no-quota", "paused"])
def test_early_webhook(scheduler0_mock, api, case):
    if case == "no-quota":
        scheduler0_mock.load({"extends": "quickstart", "accounts": [{"id": 123, "executionCount": 0}]})
    scheduler0_mock.deliver_to(lambda _: 204)
    scheduler0_mock.fault("webhook-early")
    api("POST", "jobs", [SOON])
    scheduler0_mock.deliveries()
    if case == "paused":
        scheduler0_mock.call("PUT", "jobs/1", {"status": "inactive"})
    scheduler0_mock.advance(minutes=1)
    scheduler0_mock.deliveries()
    api("GET", "executions")
    pytest.fail()


@each_profile
@pytest.mark.parametrize("case", ["late", "once", "foreign", "no-offset"])
def test_worker(scheduler0_mock, api, profile, case):
    api("POST", "local-executors", {"name": "laptop", "command": "true", "createdBy": "me"})
    job = {**DAILY, "executorId": 456 if case == "foreign" else 457}
    api("POST", "jobs", [{**job, "spec": ""} if case in ("once", "foreign") else job])
    scheduler0_mock.advance(hours=10 if case == "late" else 1)
    time = "2026-01-01T09:00:00" + ("" if case == "no-offset" else "Z")
    api(
        "POST", "local-executors/457/executions", [{"jobId": 1, "uniqueId": "a", "state": 1, "lastExecutionTime": time}]
    )
    for path in ("executions", "executions/totals", "jobs/1", "local-executors/457/jobs"):
        api("GET", path)
    scheduler0_mock.differences()
    scheduler0_mock.advance(days=1)
    pytest.fail()


@pytest.mark.parametrize("fault", ["no-leader", "follower", "leader-change"])
def test_health(scheduler0_mock, api, fault):
    scheduler0_mock.fault(fault, after=1)
    for name in "abc":
        api("GET", "healthcheck")
        api("POST", "projects", {"name": name, "description": name, "createdBy": "me"})
    scheduler0_mock.advance(minutes=1)
    scheduler0_mock.end_faults()
    api("GET", "healthcheck")
    pytest.fail()


def test_nodes(api):
    api("POST", "cluster/add-node?nodeId=2&nodeAddress=node2:7071&clientAddress=http://node2:7070")
    api("POST", "cluster/remove-node?nodeId=1")
    api("GET", "cluster/list-nodes")
    api("GET", "healthcheck")
    pytest.fail()


@each_profile
def test_backups(scheduler0_mock, api, profile):
    def finish(path, body=None):
        task = api("POST", path, body)["requestId"]
        for _ in range(2):
            api("GET", f"async-tasks/{task}")
        api("GET", "cluster/backup-restore-progress")

    api("POST", "jobs", [DAILY])
    finish("cluster/backup")
    finish("cluster/backup")
    scheduler0_mock.advance(days=1)
    finish("cluster/restore", {"filePath": "db-20260101-000000.db"})
    scheduler0_mock.clock()
    finish("cluster/backup")
    pytest.fail()


def test_unfinished_backup(scheduler0_mock, api):
    scheduler0_mock.tasks("manual")
    waiting, done = (api("POST", "cluster/backup")["requestId"] for _ in range(2))
    for state in (1, 2):
        api("GET", "cluster/backup-restore-progress")
        scheduler0_mock.move_task(done, state)
    name = api("GET", "cluster/backup-restore-progress")["backupPath"].rpartition("/")[2]
    scheduler0_mock.move_task(api("POST", "cluster/restore", {"filePath": name})["requestId"], 2)
    api("GET", f"async-tasks/{waiting}")
    pytest.fail()


def test_credit(scheduler0_mock, api):
    api("POST", "ai/prompt", PROMPT)
    api("POST", "prompt", PROMPT)
    for path in ("ai/prompt-requests", "prompt-requests", "accounts/123/ai/usage"):
        api("GET", path)
    scheduler0_mock.fault("ai-quota-used", times=1)
    api("GET", "accounts/123/ai/usage")
    api("POST", "ai/prompt", PROMPT)
    scheduler0_mock.state()
    pytest.fail()


def test_unknown_routes(scheduler0_mock, api):
    requests.post(f"{scheduler0_mock.url}/cli/device/code")
    api("GET", "job/99")
    scheduler0_mock.fault("status", status=422, times=1)
    api("POST", "prompt", PROMPT)
    scheduler0_mock.requests()
    pytest.fail()


def test_early_webhook_after_another(scheduler0_mock, api):
    scheduler0_mock.deliver_to(lambda _: 204)
    scheduler0_mock.fault("webhook-early")
    api("POST", "jobs", [SOON, DAILY])
    scheduler0_mock.run(2)
    scheduler0_mock.call("POST", "deliveries/1/send")
    scheduler0_mock.call("PUT", "snapshots/before")
    scheduler0_mock.call("POST", "snapshots/before/restore")
    scheduler0_mock.advance(minutes=1)
    pytest.fail()


def test_other_jobs_in_a_checkpoint(scheduler0_mock, api):
    api("POST", "jobs", [{**DAILY, "data": json.dumps({"order": "1b4e28ba-2fa1-41d2-883f-0016d3cca427"})}])
    scheduler0_mock.fault("other-jobs", count=2)
    api("GET", "jobs")
    api("DELETE", "jobs/9000001", {"deletedBy": "me"})
    scheduler0_mock.call("PUT", "snapshots/listed")
    scheduler0_mock.call("POST", "seed/reload")
    scheduler0_mock.call("POST", "snapshots/listed/restore")
    api("GET", "jobs")
    pytest.fail()


def test_secret_with_blanks(scheduler0_mock, api):
    scheduler0_mock.load({"extends": "quickstart", "executors": [{"id": 456, "webhookSecret": " hush "}]})
    api("POST", "jobs", [DAILY])
    scheduler0_mock.advance(days=1)
    scheduler0_mock.sink("quickstart").received()
    pytest.fail()


@pytest.mark.scheduler0_mock(variant="real-server")
def test_corners_of_reports_and_backups(scheduler0_mock, api):
    api("POST", "local-executors", {"name": "laptop", "command": "true", "createdBy": "me"})
    row = {"jobId": 1, "uniqueId": "a", "state": 1, "nextExecutionTime": "2026-01-01T09:00:00"}
    api("POST", "local-executors/457/executions", [row])
    api("GET", "executions")
    snapshot = scheduler0_mock.snapshot()
    for action in ("backup", "backup", "backup-to-file"):
        snapshot.restore()
        api("GET", "async-tasks/" + api("POST", f"cluster/{action}", {"destPath": "missing/a.db"})["requestId"])
        api("GET", "cluster/backup-restore-progress")
    scheduler0_mock.fault("ai-quota-used")
    api("GET", "accounts/123/prompt-count")
    for action in ("remove-node", "promote-node"):
        api("POST", f"cluster/{action}?nodeId=1")
    pytest.fail()
