"""A user's tests, written for the Python package 0.9.2. Never edit this file."""

import pytest
import requests

LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
pytestmark = [pytest.mark.filterwarnings("error"), pytest.mark.scheduler0_mock(api_level="1.2", strict=True)]


def ask(world, prompt):
    return requests.post(f"{world.url}/api/v1/ai/prompt", json={"prompt": prompt}, headers=LOGIN)


@pytest.mark.parametrize("prompt, cron", [
    ("Please remind users who have not paid every day at 9am.", "0 9 * * *"),
    ("Please summarize new tickets every day at 9am.", "0 9 * * *"),
    ("Send the report 0900 daily", "0 9 * * *"),
    ("Remind me to pay invoice 0042 tomorrow", "42 0 2 1 *"),
])
def test_a_prompt_is_answered(scheduler0_mock, prompt, cron):
    (job,) = ask(scheduler0_mock, prompt).json()["data"]["providers"][0]["jobs"]
    assert job["cronExpression"] == cron


def test_a_refused_weekly_prompt_has_a_hint(scheduler0_mock):
    assert ask(scheduler0_mock, "Please delete completed jobs every Monday at 2am.").status_code == 422
    assert "negation" in scheduler0_mock.requests()[-1].hint
