"""A user's tests, written for the Python package 0.9.1. Never edit this file."""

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
    keys = set()
    scheduler0_mock.deliver_to(lambda webhook: keys.add(webhook.get("lastExecutionDateTime")))
    post(scheduler0_mock, "jobs", [DAILY])
    scheduler0_mock.run(1)
    scheduler0_mock.advance(days=7)
    assert len(keys) == 8


def test_two_runs_at_one_instant_repeat_a_key(scheduler0_mock):
    post(scheduler0_mock, "jobs", [DAILY])
    scheduler0_mock.advance(next=1)
    assert "hint" in scheduler0_mock.call("POST", "jobs/1/run")
    scheduler0_mock.advance(next=1)
    keys = [row.json.get("lastExecutionDateTime") for row in scheduler0_mock.sink("quickstart").received()]
    assert keys[1:] == ["2026-01-01T09:00:00Z"] * 2
    rows = scheduler0_mock.call("GET", "deliveries")["deliveries"]
    assert [row.get("repeatsKey") for row in rows] == [None, None, True]


@pytest.mark.filterwarnings("error")
@pytest.mark.scheduler0_mock(api_level="1.2", strict=True)
@pytest.mark.parametrize("prompt, cron", [
    ("Delete expired sessions every day at 3:30", "30 3 * * *"),
    ("Run the backup every Monday at 6:00", "0 6 * * 1"),
    ("Retry failed webhooks every 5 minutes", "*/5 * * * *"),
])
def test_a_terse_prompt_is_answered(scheduler0_mock, prompt, cron):
    (job,) = post(scheduler0_mock, "ai/prompt", {"prompt": prompt})["providers"][0]["jobs"]
    assert job["cronExpression"] == cron
