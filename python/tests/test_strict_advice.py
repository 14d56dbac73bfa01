"""Strict mode warns where the client is affected, with advice that it can follow."""

import pytest

EXECUTOR = {"name": "n", "type": "webhook_url", "webhookUrl": "http://127.0.0.1:1", "modifiedBy": "me"}


def test_an_executor_that_is_read_again_after_put_is_no_difference(fails):
    text = fails(f"""
import pytest

@pytest.fixture(params=["own", "shared"])
def client(request, scheduler0_mock, scheduler0_mock_server):
    return (scheduler0_mock if request.param == "own" else scheduler0_mock_server.world("x")).client()

@pytest.mark.parametrize("read", ["/executors/456", "/executors"])
def test_read(client, read):
    for _ in range(2):
        client._put("/executors/456", {EXECUTOR})
    client._get(read)

def test_not_read(client):
    client._put("/executors/456", {EXECUTOR})
""", "--scheduler0-mock-strict", passed=4, failed=2)
    assert "executor-update-answers-first (2): " in text and "::test_not_read[own]\n" in text.partition("first in")[2]


def test_analytics_without_rows_are_no_difference(scheduler0_mock):
    scheduler0_mock.client()._get("/executions/analytics?startDate=2026-01-01&startTime=00:00")
    assert scheduler0_mock.differences() == []


@pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")
def test_a_scheduled_prompt_gets_advice_about_prompts(scheduler0_mock):
    scheduler0_mock.client()._post("/ai/schedule", {"prompt": "Every day at 9am UTC, send tea", "createdBy": "me"})
    advice = {each.instead.partition(",")[0] for each in scheduler0_mock.differences()}
    assert advice == {"Use POST /ai/prompt"}


@pytest.mark.scheduler0_mock(now="2026-06-10", accept_difference="cron-seconds-first")
def test_a_weekly_spec_of_five_fields_is_explained_in_both_dialects(scheduler0_mock):
    scheduler0_mock.call("POST", "jobs", {"spec": "0 9 * * 1"})
    sentence = scheduler0_mock.differences()[0].sentence
    assert "in January, next on 2027-01-01; here it runs at 09:00" in sentence and "Monday" in sentence
