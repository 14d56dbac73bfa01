"""A user's tests, written for the Python package 0.9.3. Never edit this file."""

import pytest
import requests

LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
pytestmark = [
    pytest.mark.filterwarnings("error"),
    pytest.mark.scheduler0_mock(
        api_level="1.2", strict=True, now="2026-01-01T08:00:00Z", faults="task-fails", quirks={"zero-dates": True}),
]


@pytest.mark.parametrize("prompt, cron", [
    ("Please pay invoice 0042 tomorrow at 3pm.", "0 15 2 1 *"),
    ("Please send up to 50 emails every hour.", "0 * * * *"),
    ("Please check the queue every hour between 9 and 5 weekdays.", "0 9-17 * * 1-5"),
])
def test_a_prompt_is_answered(scheduler0_mock, prompt, cron):
    response = requests.post(f"{scheduler0_mock.url}/api/v1/ai/prompt", json={"prompt": prompt}, headers=LOGIN)
    (job,) = response.json()["data"]["providers"][0]["jobs"]
    assert job["cronExpression"] == cron


def test_a_week_without_the_edge_cases(scheduler0_mock):
    for status in (500, 503):
        scheduler0_mock.fault("status", status=status, times=1)
    scheduler0_mock.outcomes(456, "failure")
    scheduler0_mock.sink("quikstart").answer(500)
    assert scheduler0_mock.advance(days=7).fired == 0


@pytest.mark.scheduler0_mock(faults="no-leader", quirks={"no-allow-header": True})
def test_its_faults_and_quirks_replace_the_modules(scheduler0_mock):
    assert [fault.name for fault in scheduler0_mock.faults()] == ["no-leader"]
    quirks = scheduler0_mock.settings()["quirks"]
    assert quirks["no-allow-header"] and not quirks.get("zero-dates")
    health = requests.get(f"{scheduler0_mock.url}/api/v1/healthcheck").json()["data"]
    assert health["raftStats"]["term"] == "3"
