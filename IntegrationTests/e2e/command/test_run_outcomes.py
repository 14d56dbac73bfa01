"""What the terminal says of a run: whether it was a retry, why a worker missed it, and the receiver's response."""

import pytest
from support.calls import api, executor
from support.receivers import receiver

DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


def last_run(world):
    last = world.call("GET", "jobs")["jobs"][0]["last"]
    return last["state"], last["attempts"]


@pytest.mark.parametrize("profile", ["documented", "server"])
@pytest.mark.parametrize("retries", [0, 2])
@pytest.mark.parametrize("statuses, state", [([500, 200], "success"), ([200, 500], "failed"), ([500, 500], "failed")])
def test_a_run_by_hand_is_no_retry_of_the_one_before(scheduler0_mock, profile, retries, statuses, state):
    scheduler0_mock.settings(profile=profile)
    scheduler0_mock.call("POST", "jobs", {**DAILY, "retryMax": retries})
    scheduler0_mock.sink("quickstart").answer(*statuses)
    for _ in statuses:
        scheduler0_mock.call("POST", "jobs/1/run")
    assert last_run(scheduler0_mock) == (state, 1)


def test_a_real_retry_is_shown_as_one(scheduler0_mock, cli):
    scheduler0_mock.call("POST", "jobs", {**DAILY, "retryMax": 2})
    # The execution log has one row for the three calls of the first attempt, as on the real server.
    scheduler0_mock.sink("quickstart").answer(500, 500, 500, 200)
    scheduler0_mock.advance(days=1)
    assert "success after a retry" in cli("jobs", "--url", scheduler0_mock.url).stdout


@pytest.mark.scheduler0_mock(profile="server", seed={
    "executors": [{"id": 1, "type": "cloud_function"}], "jobs": [{**DAILY, "executorId": 1, "retryMax": 2}]})
def test_so_is_a_retry_without_a_pause(scheduler0_mock):
    scheduler0_mock.call("PUT", "executors/1/outcomes", {"outcomes": [{"result": "failure"}]})
    scheduler0_mock.advance(days=1)
    assert last_run(scheduler0_mock) == ("retried", 2)


@pytest.mark.scheduler0_mock(seed={
    "extends": "quickstart", "executors": [{"id": 457, "command": "./export.sh"}],
    "jobs": [{**DAILY, "executorId": 457}]})
def test_an_advance_past_a_workers_lease_names_the_option_that_waits(scheduler0_mock, cli):
    assert "--wait-for-workers" not in cli("advance", "1d", "--url", scheduler0_mock.url).stdout
    assert api(scheduler0_mock, "GET", "/api/v1/local-executors/457/jobs").ok
    assert "--wait-for-workers" in cli("advance", "1d", "--url", scheduler0_mock.url).stdout


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_the_lines_of_a_response_and_of_data_are_indented(scheduler0_mock, cli):
    with receiver(lambda request: request.reply(500, b"Traceback:\r\n  no tea\x1b[2J\rx\n::error::forged\n")) as app:
        job = {**DAILY, "executorId": executor(scheduler0_mock, app.url), "data": "a\nb"}
        scheduler0_mock.call("POST", "jobs", job)
        scheduler0_mock.advance(days=1)
    text = cli("jobs", "1", "--url", scheduler0_mock.url).stdout
    indent = "\n" + " " * len("Webhook 1  ")
    assert f"{indent}Traceback:{indent}  no tea\\u{{1b}}[2J\\u{{d}}x{indent}" in text
    assert f" a{indent}b\n" in text
    assert not any(line.strip().startswith("::") for line in text.splitlines())
