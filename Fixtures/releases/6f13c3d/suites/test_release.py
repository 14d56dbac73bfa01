"""A user's tests, written for the Python package 0.7.0. Never edit this file."""

import pytest
import requests

LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
NINE = "2026-01-01T09:00:00Z"
JOB = {"projectId": 123, "executorId": 456, "createdBy": "me", "timezone": "UTC", "startDate": NINE}
DAILY = {**JOB, "spec": "0 0 9 * * *", "endDate": "2026-01-03T23:59:59Z"}
UPDATE = {"projectId": 123, "modifiedBy": "me"}
STOPS = [("DELETE", {"deletedBy": "me"}), ("PUT", {**UPDATE, "status": "inactive"})]


def call(world, method, path, body=None):
    response = requests.request(method, f"{world.url}/api/v1/{path}", json=body, headers=LOGIN)
    assert response.ok, response.text
    return response.json()["data"] if response.content else None


@pytest.mark.scheduler0_mock(strict=True)
def test_a_week(scheduler0_mock):
    call(scheduler0_mock, "POST", "jobs", [DAILY])
    assert scheduler0_mock.advance(hours=60).succeeded == 3
    assert call(scheduler0_mock, "GET", "jobs/1")["status"] == "active"
    call(scheduler0_mock, "PUT", "jobs/1", {**UPDATE, "endDate": "2026-01-07T09:00:00Z"})
    assert scheduler0_mock.advance(days=7).succeeded == 4


@pytest.mark.scheduler0_mock(strict=True)
@pytest.mark.parametrize("method, body", STOPS)
def test_a_job_is_stopped_before_its_late_run(scheduler0_mock, method, body):
    call(scheduler0_mock, "POST", "jobs", [DAILY])
    assert scheduler0_mock.advance(days=2).succeeded == 2
    call(scheduler0_mock, method, "jobs/1", body)
    assert scheduler0_mock.advance(days=7).fired == 0


@pytest.mark.scheduler0_mock(strict=True)
@pytest.mark.parametrize("method, body", STOPS)
def test_a_worker_stops_the_job_that_it_has_reported(scheduler0_mock, method, body):
    worker = call(scheduler0_mock, "POST", "local-executors", {"name": "w", "command": "true", "createdBy": "me"})["id"]
    call(scheduler0_mock, "POST", "jobs", [{**JOB, "executorId": worker}])
    scheduler0_mock.advance(minutes=539)
    assert len(call(scheduler0_mock, "GET", f"local-executors/{worker}/jobs")) == 1
    scheduler0_mock.advance(minutes=1)
    row = {"jobId": 1, "uniqueId": "a", "state": 1, "executionVersion": 1}
    times = {"lastExecutionTime": NINE, "nextExecutionTime": NINE}
    call(scheduler0_mock, "POST", f"local-executors/{worker}/executions", [{**row, **times}])
    call(scheduler0_mock, method, "jobs/1", body)
    assert scheduler0_mock.advance(days=30).fired == 0
