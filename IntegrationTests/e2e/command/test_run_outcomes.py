"""What the terminal says of a run: whether it was a retry, why a worker missed it, and the receiver's response."""

import pytest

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
    scheduler0_mock.sink("quickstart").answer(500, 200)
    scheduler0_mock.advance(days=1)
    assert "success after a retry" in cli("jobs", "--url", scheduler0_mock.url).stdout


@pytest.mark.scheduler0_mock(profile="server", seed={
    "executors": [{"id": 1, "type": "cloud_function"}], "jobs": [{**DAILY, "executorId": 1, "retryMax": 2}]})
def test_so_is_a_retry_without_a_pause(scheduler0_mock):
    scheduler0_mock.call("PUT", "executors/1/outcomes", {"outcomes": [{"result": "failure"}]})
    scheduler0_mock.advance(days=1)
    assert last_run(scheduler0_mock) == ("retried", 2)
