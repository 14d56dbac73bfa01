"""Times that Go reads and RFC 3339 does not. The expected values are those of Go's `time.Parse(time.RFC3339, …)`."""

from urllib.parse import quote

import pytest
from support.calls import JOB, api

pytestmark = pytest.mark.scheduler0_mock(seed={
    "extends": "quickstart",
    "executors": [{"id": 457, "name": "laptop", "command": "./export.sh"}],
    "jobs": [{"spec": "0 0 * * * *", "startDate": "+1h", "executorId": 457}],
})


def report(world, time):
    """Returns the time that is logged for a worker's result."""
    world.advance(hours=2, minutes=30)
    row = {"jobId": 1, "uniqueId": "run-1", "state": 1, "lastExecutionTime": time}
    assert api(world, "POST", "/api/v1/local-executors/457/executions", [row]).ok
    (logged,) = api(world, "GET", "/api/v1/executions?state=success&jobId=1").json()["data"]["executions"]
    return logged["lastExecutionDatetime"]


@pytest.mark.parametrize("written, read", [
    ("2026-01-01T01:00:00,250000000+00:00", "2026-01-01T01:00:00.25Z"),
    ("2025-12-31T20:00:00,5-05:00", "2026-01-01T01:00:00.5Z"),
    ("2026-01-01T01:00:00.1239999999999Z", "2026-01-01T01:00:00.123Z"),
    ("2026-01-01T1:00:00Z", "2026-01-01T01:00:00Z"),
    ("2026-01-02T01:00:00+24:00", "2026-01-01T01:00:00Z"),
])
def test_a_time_is_read_as_go_reads_it(scheduler0_mock, written, read):
    world = scheduler0_mock
    assert api(world, "POST", "/api/v1/jobs", [{**JOB, "startDate": written}]).ok
    assert api(world, "GET", "/api/v1/jobs/2").json()["data"]["startDate"] == read
    assert api(world, "GET", f"/api/v1/executions?startDate={quote(written)}").ok
    assert api(world, "POST", "/api/v1/executors/456/test-invoke", {"executionTime": written}).ok
    assert report(world, written) == read


def test_a_time_that_go_does_not_read_is_stored_as_year_1(scheduler0_mock):
    assert report(scheduler0_mock, "2026-01-01 06:00:01,500") == "0001-01-01T00:00:00Z"


@pytest.mark.scheduler0_mock(profile="documented")
def test_a_time_that_go_does_not_read_keeps_its_warning(scheduler0_mock):
    report(scheduler0_mock, "2026-01-01 06:00:01,500")
    assert "report-times-need-offset" in [each.name for each in scheduler0_mock.differences()]
