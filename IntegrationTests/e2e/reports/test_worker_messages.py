"""What the mock tells the author of a worker. Tests/MockCoreTests/CrashWarningTests.swift has the warnings' rules."""

from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from support.calls import api

ONE = "2026-01-01T01:00:00Z"
ONCE = {"executorId": 457, "startDate": ONE}
HOURLY = {**ONCE, "spec": "0 0 * * * *"}
FATAL = {"executionVersion": 1, "nextExecutionTime": ONE}
CRASHES = pytest.mark.scheduler0_mock(accept_difference="reports-crash-server")


def seeded(*jobs):
    executors = [{"id": 457, "name": "worker", "command": "true"}]
    return pytest.mark.scheduler0_mock(seed={"extends": "quickstart", "executors": executors, "jobs": list(jobs)})


def pull(world):
    assert api(world, "GET", "/api/v1/local-executors/457/jobs").ok


def report(world, time=ONE, **fields):
    row = {"jobId": 1, "uniqueId": time, "state": 1, "lastExecutionTime": time, **fields}
    assert api(world, "POST", "/api/v1/local-executors/457/executions", [row]).ok


def differences(world):
    return {row["name"]: row for row in world.call("GET", "differences")["differences"]}


@seeded(ONCE, {**HOURLY, "status": "inactive"})
@pytest.mark.scheduler0_mock(profile="documented")
def test_each_advice_of_a_quirk_is_given(scheduler0_mock):
    pull(scheduler0_mock)
    report(scheduler0_mock)
    pull(scheduler0_mock)
    (row,) = scheduler0_mock.call("GET", "differences")["differences"]
    assert [each["instead"].split()[0] for each in (row, *row["otherAdvice"])] == ["Skip", "Delete"]
    summary = scheduler0_mock.call("GET", "test/summary")
    assert "Skip jobs" in summary["text"] and "Delete a one-time job" in summary["text"]


def test_the_summary_of_a_run_has_each_advice(pytester):
    pytester.makepyfile(Path(__file__).read_text())
    result = pytester.runpytest_subprocess("-k", "of_a_quirk", "-o", f"pythonpath={Path(__file__).parents[1]}")
    result.stdout.fnmatch_lines(["*Skip jobs*", "*Delete a one-time job*", "*1 passed*"])


@seeded(ONCE)
@pytest.mark.parametrize("has_lease", [True, False])
def test_a_one_time_job_awaits_its_report(scheduler0_mock, cli, has_lease):
    scheduler0_mock.advance(minutes=59)
    if has_lease:
        pull(scheduler0_mock)
    scheduler0_mock.advance(minutes=1)
    assert "it awaits the report" in cli("jobs", "--url", scheduler0_mock.url).stdout
    report(scheduler0_mock, state=2)
    assert scheduler0_mock.call("GET", "jobs/1/schedule")["reason"] == "completed"


@seeded(HOURLY)
def test_a_late_report_replaces_only_its_own_failure(scheduler0_mock):
    scheduler0_mock.advance(hours=4)
    for hour, left in [(1, [(3, "02", "04")]), (3, [(2, "02", "04")]), (4, [(1, "02", "02")]), (2, [])]:
        report(scheduler0_mock, f"2026-01-01T0{hour}:00:00Z")
        failures = scheduler0_mock.call("GET", "failures")["failures"]
        assert [(row["count"], row["first"][11:13], row["last"][11:13]) for row in failures] == left


@seeded(ONCE)
@pytest.mark.parametrize("pulls, stays", [(0, False), (1, False), pytest.param(2, True, marks=CRASHES)])
def test_an_advance_leaves_the_worker_time_to_delete_its_job(scheduler0_mock, pulls, stays):
    with ThreadPoolExecutor() as pool:
        advance = pool.submit(scheduler0_mock.advance, days=30, wait_for_workers=True)
        while scheduler0_mock.now.hour != 1:
            assert not advance.done()
        report(scheduler0_mock, **FATAL)
        assert advance.result().succeeded == 1
    for _ in range(pulls):
        pull(scheduler0_mock)
    assert api(scheduler0_mock, "DELETE", "/api/v1/jobs/1", {"deletedBy": "me"}).ok
    assert ("reports-crash-server" in differences(scheduler0_mock)) == stays


@seeded(HOURLY)
def test_failed_and_skipped_rows_are_named_and_requests_keep_their_order(scheduler0_mock):
    pull(scheduler0_mock)
    for fields in ({"uniqueId": ""}, {"state": 2}):
        report(scheduler0_mock, **fields)
    pull(scheduler0_mock)
    text = scheduler0_mock.call("GET", "test/summary")["text"]
    assert "which was skipped" in text and "a failure, most recently of job 1" in text
    assert [line.split()[1] for line in text.splitlines() if line.startswith("  200")] == ["GET", "POST", "GET"]


@seeded(HOURLY)
def test_a_workers_job_can_be_paused_across_a_run(scheduler0_mock):
    for status, hours in (("inactive", 2), ("active", 0)):
        update = {"projectId": 123, "modifiedBy": "me", "spec": HOURLY["spec"], "status": status}
        if status == "inactive":
            update["startDate"] = HOURLY["startDate"]
        assert api(scheduler0_mock, "PUT", "/api/v1/jobs/1", update).ok
        scheduler0_mock.advance(hours=hours, minutes=1)
    assert differences(scheduler0_mock) == {}
