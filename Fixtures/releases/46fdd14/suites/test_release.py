"""A user's tests, written for the Python package 0.9.0. Never edit this file."""

from unittest import mock

import pytest
import requests

LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
JOB = {"projectId": 123, "executorId": 456, "createdBy": "me", "timezone": "UTC"}
DAILY = {**JOB, "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


def post(world, path, body):
    response = requests.post(f"{world.url}/api/v1/{path}", json=body, headers=LOGIN)
    assert response.ok, response.text
    return response.json()["data"]


def test_a_week(scheduler0_mock):
    post(scheduler0_mock, "jobs", [DAILY])
    with mock.patch("threading.Thread"):
        assert scheduler0_mock.advance(days=7).succeeded == 7


@pytest.mark.parametrize("prompt, cron", [
    ("Remind me to stretch every hour from 1:00 to 5:00", "0 13-17 * * *"),
    ("Remind me to stretch every day at 3:00 and 9:00", "0 15,21 * * *"),
    ("Remind me to clean up the kitchen every day at 3:30", "30 15 * * *"),
    ("Remind me to stretch every Friday night at 1am", "0 1 * * 6"),
    ("Run the backup every Friday night at 1am", "0 1 * * 5"),
])
def test_a_guess_is_noted(scheduler0_mock, prompt, cron):
    (job,) = post(scheduler0_mock, "ai/prompt", {"prompt": prompt})["providers"][0]["jobs"]
    assert job["cronExpression"] == cron
    assert job["metadata"]


@pytest.mark.parametrize("job", [DAILY, {**DAILY, "spec": ""}, {**DAILY, "spec": "@every 5h"}])
def test_a_manual_run_changes_no_schedule(scheduler0_mock, job):
    post(scheduler0_mock, "jobs", [job])
    before = scheduler0_mock.call("GET", "jobs/1/schedule")
    scheduler0_mock.run(1)
    for status in ("inactive", "active"):
        scheduler0_mock.call("PUT", "jobs/1", {"status": status})
    assert scheduler0_mock.call("GET", "jobs/1/schedule") == before
