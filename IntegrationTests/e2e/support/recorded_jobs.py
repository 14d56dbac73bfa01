"""More scenarios for record_runs.py: the ends of jobs, their dates and executors. Each fails at its end."""

import pytest
from application import api
from test_scenarios import DAILY, JOB, PROMPT, SOON, each_profile

pytestmark = each_profile
BY = {"createdBy": "me", "modifiedBy": "me", "deletedBy": "me"}
HOOK = {**BY, "name": "hook", "type": "webhook_url", "webhookUrl": "/__sink/other", "webhookMethod": "POST"}


def update(world, job, **fields):
    api(world, "PUT", f"jobs/{job}", {"projectId": 123, "modifiedBy": "me", **fields})


def read_all(world):
    for path in ("jobs?orderBy=start_date", "executions?limit=50", "executors"):
        api(world, "GET", path)
    world.jobs()
    world.call("GET", "differences")
    world.state()
    pytest.fail()


def test_renewal(scheduler0_mock, profile):
    monthly = {**JOB, "spec": "0 0 8 1 * *", "startDate": "2026-01-01T08:00:00Z", "endDate": "2026-01-31T23:59:59Z"}
    api(scheduler0_mock, "POST", "jobs", [monthly, monthly, {**DAILY, "endDate": "2026-12-31T23:59:59Z"}])
    scheduler0_mock.advance(days=14)
    update(scheduler0_mock, 1, endDate="2026-03-01T08:00:00Z")
    update(scheduler0_mock, 3, endDate="2026-01-15T08:00:00Z")
    api(scheduler0_mock, "GET", "jobs")
    scheduler0_mock.advance(days=20)
    read_all(scheduler0_mock)


def test_dates(scheduler0_mock, profile):
    new_york = {**JOB, "timezone": "America/New_York"}
    for job in (
        {**JOB, "startDate": "2026-01-01T00:00:00Z"},
        {**new_york, "spec": "@every 6h", "endDate": "2025-12-31T21:00:00-05:00"},
        {**JOB, "spec": "@every 6h", "timezone": "Europe/Berlin"},
        {**new_york, "startDate": "2025-12-31T23:00:00Z"},
    ):
        api(scheduler0_mock, "POST", "jobs", [job])
    scheduler0_mock.advance(minutes=1)
    for job in (2, 3):
        update(scheduler0_mock, job, data="new")
    scheduler0_mock.advance(days=1)
    read_all(scheduler0_mock)


def test_executors(scheduler0_mock, profile):
    for name in (" ", " hook "):
        api(scheduler0_mock, "POST", "executors", {**HOOK, "name": name, "webhookUrl": "/__sink/other "})
        api(scheduler0_mock, "POST", "local-executors", {**BY, "name": name, "command": "true", "tags": "a,b"})
    for job in ({"executorId": 999}, {"startDate": "2036-05-01"}):
        api(scheduler0_mock, "POST", "executors/456/test-invoke", {"job": job})
    api(scheduler0_mock, "POST", "jobs", [SOON])
    api(scheduler0_mock, "DELETE", "executors/456", BY)
    api(scheduler0_mock, "GET", "executors/456")
    api(scheduler0_mock, "PUT", "executors/456", HOOK)
    update(scheduler0_mock, 1, executorId=456)
    scheduler0_mock.advance(days=1)
    read_all(scheduler0_mock)


def test_unused_fields_and_prompts(scheduler0_mock, profile):
    api(scheduler0_mock, "PUT", "projects/123", {**BY, "id": "123", "description": "new"})
    api(scheduler0_mock, "PUT", "credentials/1", {**BY, "scopes": "read"})
    api(scheduler0_mock, "POST", "ai/prompt", PROMPT)
    for query in ("search=REMIND", "provider=platform", "provider=bedrock"):
        api(scheduler0_mock, "GET", f"ai/prompt-requests?{query}")
    kim = {"id": "kim", "timezone": "UTC", "working_hours": {"start": "09:00", "end": "5:00 PM"}}
    api(scheduler0_mock, "POST", "ai/suggestions/time", {"recipients": [kim]})
    urgent = {"message": {"priority": "urgent"}, "constraints": {"minimum_delay_seconds": 3600}}
    api(scheduler0_mock, "POST", "ai/suggestions/time", {"recipients": [{"timezone": "UTC"}], **urgent})
    read_all(scheduler0_mock)
