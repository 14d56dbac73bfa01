"""More scenarios for record_runs.py: prompts on every route, also under faults. Each fails at its end."""

from contextlib import suppress

import pytest
from application import api
from test_jobs import read_all
from test_scenarios import JOB

from scheduler0_mock import MockError

PROMPTS = [
    "Remind me to cook dinner at 6:30",
    "Remind me to drink water every 4 hours from 9:00 to 5:00",
    "Remind me to check the oven every hour until 2am",
    "Remind us to submit timesheets every Friday by 4pm",
]
pytestmark = pytest.mark.scheduler0_mock(now="2026-01-01T21:20:00Z")


def send(world, paths, **fields):
    for prompt in PROMPTS:
        for path in paths:
            api(world, "POST", path, {**JOB, "prompt": prompt, "timezone": "Europe/Berlin", **fields})


def read_usage(world):
    world.advance(hours=12)
    for path in ("ai/prompt-requests", "accounts/123/ai/usage", "accounts/123/tokens"):
        api(world, "GET", path)
    read_all(world)


@pytest.mark.parametrize("level, profile", [("1.0", "documented"), ("1.2", "server")])
def test_hours(scheduler0_mock, level, profile):
    scheduler0_mock.settings(api_level=level, profile=profile)
    send(scheduler0_mock, ["prompt", "ai/prompt", "ai/prompt/classify", "ai/schedule"])
    for prompt in PROMPTS:
        with suppress(MockError):
            scheduler0_mock.call("POST", "sentence", {"text": prompt})
    read_usage(scheduler0_mock)


@pytest.mark.parametrize("fault", ["precise-dates", "new-field", "reset", "models-fail", "classifier-down"])
def test_hours_under_a_fault(scheduler0_mock, fault):
    scheduler0_mock.fault(fault, where={"method": "POST"})
    send(scheduler0_mock, ["ai/prompt", "ai/schedule"])
    read_usage(scheduler0_mock)


@pytest.mark.parametrize("profile", ["documented", "server"])
def test_hours_without_an_executor(scheduler0_mock, profile):
    scheduler0_mock.settings(profile=profile)
    send(scheduler0_mock, ["ai/schedule"], executorId=999)
    read_usage(scheduler0_mock)


@pytest.mark.parametrize("level", ["1.0", "1.2"])
def test_digits_and_hints(scheduler0_mock, level):
    scheduler0_mock.settings(api_level=level)
    for prompt in (
        "Remind me to pay invoice 0042 tomorrow",
        "Remind me to pay invoice 0042 tomorrow at 3pm",
        "Please delete completed jobs every day at 2am.",
        "Please summarize new tickets every day at 9am.",
    ):
        for path in ("prompt", "ai/prompt", "ai/schedule"):
            api(scheduler0_mock, "POST", path, {**JOB, "prompt": prompt})
        with suppress(MockError):
            scheduler0_mock.call("POST", "sentence", {"text": prompt})
    scheduler0_mock.requests()
    read_usage(scheduler0_mock)


@pytest.mark.parametrize("level", ["1.0", "1.2"])
def test_quantities(scheduler0_mock, level):
    scheduler0_mock.settings(api_level=level)
    for prompt in (
        "Please send up to 10 emails every hour.",
        "Please scale up to 10 workers every day at 8am.",
        "Please send between 5 and 10 emails every hour.",
        "Please run backup 0200 March 1, March 2 at 6am.",
        "Delete completed jobs every day at 2am",
    ):
        for path in ("prompt", "ai/prompt", "ai/schedule"):
            api(scheduler0_mock, "POST", path, {**JOB, "prompt": prompt})
        with suppress(MockError):
            scheduler0_mock.call("POST", "sentence", {"text": prompt})
    read_usage(scheduler0_mock)


def test_replaced_fault(scheduler0_mock):
    for status in (500, 503):
        scheduler0_mock.fault("status", status=status, times=1)
    send(scheduler0_mock, ["ai/prompt"])
    scheduler0_mock.call("GET", "faults")
    read_usage(scheduler0_mock)
