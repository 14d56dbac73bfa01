"""The part of record_release.py that writes recordings, a profile file, a JSON report and a YAML seed."""

import gzip
import json
import os
import subprocess
import sys
import tempfile
from pathlib import Path

import requests

from scheduler0_mock import Server

SEED = """\
# Comments, anchors, flow and block styles, relative dates and secrets.
clock: {mode: frozen, now: 2026-03-01}
accounts:
  - {id: 7, name: Shop}
credentials:
  - {apiKey: api-key, apiSecret: api-secret}
executors:
  - id: 1
    webhookUrl: /__sink/orders
    webhookSecret: orders-secret-1
jobs:
  - {spec: "0 0 9 * * MON", timezone: &zone Europe/Berlin, startDate: 2026-03-02T09:00, executorId: 1}
  - startDate: +1d12h
    timezone: *zone
    executorId: 1
    data: {report: weekly, recipients: [Zoë, Ana]}
"""
APPLICATION = """
import contextlib
import requests

def api(world, method, path, body=None, account="123"):
    login = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": account}
    with contextlib.suppress(requests.ConnectionError):
        return requests.request(method, f"{world.url}/api/v1/{path}", json=body, headers=login)
"""
TESTS = """
import pytest
from application import api

JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 9 * * *", "createdBy": "me"}

def test_failed(scheduler0_mock):
    api(scheduler0_mock, "POST", "jobs", [{**JOB, "spec": "0 9 * * *", "executorID": 456, "retries": 2}])
    api(scheduler0_mock, "POST", "projects", {"name": 5})
    api(scheduler0_mock, "GET", "projects/999")
    scheduler0_mock.advance(days=2)
    api(scheduler0_mock, "GET", "jobs")
    api(scheduler0_mock, "GET", "executions")
    assert scheduler0_mock.sink("quickstart").received() == []

def test_faults(scheduler0_mock):
    scheduler0_mock.fault("status", chance=0.5, where={"path": "/projects"})
    scheduler0_mock.fault("reset", times=1, where={"path": "/jobs"})
    scheduler0_mock.call("PUT", "sinks/quickstart", {"answers": [{"status": 500}, {"status": 200}]})
    api(scheduler0_mock, "POST", "jobs", [{**JOB, "retryMax": 2}])
    scheduler0_mock.advance(days=2)
    assert all([api(scheduler0_mock, "GET", "projects").ok for _ in range(6)])

@pytest.mark.scheduler0_mock(seed="seed.yaml")
def test_yaml_seed(scheduler0_mock):
    scheduler0_mock.advance(days=3)
    assert api(scheduler0_mock, "GET", "jobs", account="7").json()["data"]["total"] == 0

def test_sweep_finding(scheduler0_mock):
    job = {**JOB, "startDate": "2026-01-01T09:00:00Z"}
    if api(scheduler0_mock, "POST", "jobs", [job]) is None:
        api(scheduler0_mock, "POST", "jobs", [job])
    scheduler0_mock.advance(days=2)
    assert len(scheduler0_mock.sink("quickstart").received()) == 2
"""
# Each of these fails at its end, so that its recording is saved.
EVENTS = """
import json
import pytest
from application import api
from test_release import JOB

@pytest.mark.parametrize("variant", [
    pytest.param(each, marks=pytest.mark.scheduler0_mock(variant=each))
    for each in ("task-unfinished:getAsyncTask", "task-fails-late:createJobs", "other-jobs", "webhook-overlap",
                 "webhook-twice", "webhook-early:createJobs", "wrong-secret", "delivery-fails")
])
def test_event(scheduler0_mock, variant):
    def handle(_, headers):
        return 204 if headers.get("X-Webhook-Secret") == "hook-secret" else 401

    scheduler0_mock.deliver_to(handle, secret="hook-secret")
    data = json.dumps({"order": "7c9e6679-7425-40de-944b-e07fc1f90ae7", "seats": 2, "day": "2026-01-02"})
    job = {**JOB, "spec": "", "startDate": "2026-01-01T00:00:05Z", "data": data, "retryMax": 2}
    task = api(scheduler0_mock, "POST", "jobs", [job]).json()["data"]
    for path in (f"async-tasks/{task}", f"async-tasks/{task}", "jobs?limit=3", "jobs/9000002"):
        api(scheduler0_mock, "GET", path)
    api(scheduler0_mock, "PUT", "jobs/9000002", {"modifiedBy": "me"})
    api(scheduler0_mock, "DELETE", "jobs/9000001", {"deletedBy": "me"})
    scheduler0_mock.advance(hours=1)
    for path in ("jobs?offset=118&projectId=123", "executions?offset=117"):
        api(scheduler0_mock, "GET", path)
    pytest.fail()

def test_overdue_seed(scheduler0_mock):
    api(scheduler0_mock, "POST", "jobs", [JOB])
    state = scheduler0_mock.state()
    scheduler0_mock.load({**state, "clock": {"mode": "frozen", "now": "2026-02-01T00:00:00Z"}})
    scheduler0_mock.advance(days=1)
    api(scheduler0_mock, "GET", "executions")
    pytest.fail()

@pytest.mark.scheduler0_mock(profile="server")
def test_idle_job(scheduler0_mock):
    api(scheduler0_mock, "POST", "jobs", [{**JOB, "startDate": "2026-01-01T09:00:00Z"}])
    for status in ("inactive", "active"):
        api(scheduler0_mock, "PUT", "jobs/1", {"status": status, "projectId": 123, "modifiedBy": "me"})
        scheduler0_mock.advance(days=3)
    scheduler0_mock.jobs()
    scheduler0_mock.call("GET", "jobs/1/schedule")
    pytest.fail()

def test_null_under_extends(scheduler0_mock):
    scheduler0_mock.load({"extends": "quickstart", "accounts": [{"id": 123, "tokens": None}]})
    api(scheduler0_mock, "GET", "accounts/123/tokens")
    pytest.fail()
"""


def record_tests(checkout, program, target):
    """Runs failing tests with the release's own plugin, and keeps what it writes."""
    environment = {"PATH": f"{program.parent}:{os.defpath}", "PYTHONPATH": str(checkout / "python")}
    pytest = [sys.executable, "-B", "-m", "pytest", "-q", "-p", "scheduler0_mock.pytest_plugin"]
    options = ["--scheduler0-mock-sweep", "--scheduler0-mock-save=saved", "--scheduler0-mock-report=json=report.json"]
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "application.py").write_text(APPLICATION)
        Path(folder, "test_release.py").write_text(TESTS)
        Path(folder, "test_events.py").write_text(EVENTS)
        for file in Path(__file__).parent.glob("recorded_*.py"):
            Path(folder, file.name.replace("recorded", "test")).write_text(file.read_text())
        Path(folder, "seed.yaml").write_text(SEED)
        assert subprocess.run([*pytest, *options], cwd=folder, env=environment).returncode == 1
        (target / "recordings").mkdir(exist_ok=True)
        for file in Path(folder, "saved").iterdir():
            (target / "recordings" / file.name).write_bytes(file.read_bytes())
        (target / "report.json.gz").write_bytes(gzip.compress(Path(folder, "report.json").read_bytes(), mtime=0))


def record_runs(checkout, target):
    program = checkout / ".build/debug/scheduler0-mock"
    record_tests(checkout, program, target)
    (target / "seed.yaml").write_text(SEED)
    with Server(binary=str(program), api_level=None, seed_file=target / "seed.yaml") as server:
        state = requests.get(f"{server.url}/__admin/state", timeout=60).json()
        (target / "seed-yaml-state.json").write_text(json.dumps(state, indent=1) + "\n")
    with Server(binary=str(program), profile="server", no_quirk=["no-allow-header"], no_admin=True) as server:
        login = ["--username", "username", "--password", "password", "--test-cluster"]
        calibrate = [program, "calibrate", "--base-url", server.url, *login, "--output", target / "profile.json"]
        subprocess.run(calibrate, check=True)
