"""A user's tests, written for the Python package 0.3.0. Never edit this file."""

import asyncio
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from time import sleep

import pytest
import requests
from scheduler0.types import JobRequestBody, LocalExecutionReport

FULL = pytest.mark.scheduler0_mock(seed={"extends": "full"})
WORKER = pytest.mark.scheduler0_mock(lease_ttl="90m", seed={
    "extends": "quickstart",
    "executors": [{"id": 457, "name": "laptop", "command": "./export.sh"}],
    "jobs": [{"spec": "0 0 * * * *", "startDate": "+1h", "executorId": 457}],
})


def schedule(world):
    world.client().create_job(JobRequestBody(
        project_id=123, executor_id=456, timezone="UTC", created_by="me", spec="0 0 9 * * *",
        start_date="2026-01-01T09:00:00Z"))


def work(world, start, states):
    client = world.client()
    for hour, state in enumerate(states, 1):
        due = start + timedelta(hours=hour)
        while world.now < due:
            sleep(0.005)
        client.pull_local_executor_jobs(457)
        client.report_local_executions(457, [LocalExecutionReport(1, f"run-{hour}", state, due.isoformat())])


@pytest.mark.scheduler0_mock(strict=True)
def test_a_week(scheduler0_mock):
    schedule(scheduler0_mock)
    assert scheduler0_mock.advance(days=7).succeeded == 7
    assert [job.status for job in scheduler0_mock.jobs()] == ["active"]


@FULL
def test_a_decoded_job(scheduler0_mock):
    job = scheduler0_mock.client().get_job("5000000041")["data"]
    scheduler0_mock.check_decoded(job)
    request = scheduler0_mock.requests()[-1]
    scheduler0_mock.check_decoded(scheduler0_mock.client().list_projects(limit=10, offset=0))
    del job["timezone"]
    with pytest.raises(AssertionError, match="lost /data/timezone"):
        scheduler0_mock.check_decoded(job, request=request)
    scheduler0_mock.check_decoded(value=job, request=request.id, ignore=["timezone"])


@WORKER
@pytest.mark.parametrize("advance", [
    lambda world: world.advance(hours=3, wait_for_workers=True),
    lambda world: asyncio.run(world.advance_async(hours=3, wait_for_workers=True)),
])
def test_a_worker(scheduler0_mock, advance):
    with ThreadPoolExecutor() as pool:
        worker = pool.submit(work, scheduler0_mock, scheduler0_mock.now, [1, 2, 1])
        result = advance(scheduler0_mock)
        worker.result()
    assert (result.succeeded, result.failed) == (2, 1)


def test_a_documented_error(scheduler0_mock):
    scheduler0_mock.fault("status", status=404, documented=True, times=1)
    with pytest.raises(requests.HTTPError) as raised:
        scheduler0_mock.client().get_project("123")
    assert (raised.value.response.status_code, raised.value.response.json()["success"]) == (404, False)


@pytest.mark.scheduler0_mock(accept_difference="missing-handler")
def test_an_accepted_hazard(scheduler0_mock):
    scheduler0_mock.deliver_to(lambda _: 404)
    schedule(scheduler0_mock)
    assert scheduler0_mock.advance(days=1).failed == 1
