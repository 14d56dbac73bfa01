"""The key of a manual run's webhook, and how a job's description lists it."""

import json
import re

import pytest

from scheduler0_mock import Server

DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}
each_profile = pytest.mark.parametrize("profile", ["documented", "server"])


def previous_runs(world):
    """The day, time and status of the run that each webhook names."""
    bodies = [json.loads(row["body"]) for row in world.state()["sinkRequests"]]
    dates = [body.get("lastExecutionDateTime", "0001") for body in bodies]
    return [
        "none" if date.startswith("0001") else f"{date[8:19]} {body['lastExecutionStatus']}"
        for date, body in zip(dates, bodies, strict=True)
    ]


@each_profile
def test_a_manual_run_is_the_next_webhooks_previous_run(scheduler0_mock, profile):
    scheduler0_mock.settings(profile=profile)
    scheduler0_mock.call("POST", "jobs", DAILY)
    scheduler0_mock.sink("quickstart").answer(500, 200)
    for hours in (1, 48):
        scheduler0_mock.run(1)
        scheduler0_mock.advance(hours=hours)
    scheduler0_mock.call("POST", "deliveries/2/send")
    assert previous_runs(scheduler0_mock) == [
        "none", "01T00:00:00 failed", "01T01:00:00 success", "01T09:00:00 success", "01T00:00:00 failed",
    ]


@each_profile
def test_a_retry_keeps_its_key_across_a_manual_run(scheduler0_mock, profile):
    scheduler0_mock.settings(profile=profile)
    scheduler0_mock.call("POST", "jobs", {**DAILY, "retryMax": 2})
    scheduler0_mock.sink("quickstart").answer(200, 500, 200)
    for time in ("2026-01-01T09:00:01Z", "2026-01-02T10:00:00Z"):
        scheduler0_mock.run(1)
        scheduler0_mock.advance(time)
    assert previous_runs(scheduler0_mock) == [
        "none", "01T00:00:00 success", "01T09:00:00 failed", "01T00:00:00 success", "01T09:00:01 success",
    ]


def test_a_manual_run_outlasts_a_restart_and_a_state_document(tmp_path):
    with Server(database=tmp_path / "dev.db", now="2026-01-01") as server:
        server.world().call("POST", "jobs", DAILY)
        server.world().run(1)
    with Server(database=tmp_path / "dev.db") as server:
        server.world("copy").load(server.world().state())
        for world in (server.world(), server.world("copy")):
            world.advance(days=1)
            assert previous_runs(world) == ["none", "01T00:00:00 success"]


@pytest.mark.parametrize("profile", ["documented", "lenient"])
@pytest.mark.parametrize("steps", [
    "run run advance", "advance run advance", "advance run run advance advance", "run run run second run advance run",
])
def test_each_run_has_its_own_key(scheduler0_mock, profile, steps):
    world = scheduler0_mock
    world.settings(profile=profile)
    world.call("POST", "jobs", DAILY)
    actions = {
        "advance": lambda: world.advance(next=1), "second": lambda: world.advance(seconds=1),
        "run": lambda: world.run(1),
    }
    for step in steps.split():
        actions[step]()
    keys = [json.loads(row["body"]).get("lastExecutionDateTime") for row in world.state()["sinkRequests"]]
    assert len(set(keys)) == len(keys) == len(steps.replace("second", "").split())


@each_profile
@pytest.mark.parametrize("spec, steps, statuses, expected", [
    ("0 0 9 * * *", "second run", [200], "01 success, 00 success"),
    ("0 0 9 * * *", "run", [200], "00 success, 00 success"),
    ("0 0 9 * * *", "second run run second run", [200], "02 success, 01 success, 01 success"),
    ("0 0 9 * * *", "run run run", [200, 500, 200], "00 success, 00 success, 00 failed"),
    ("0 0 9 * * *", "run run run", [500, 500, 200, 500], "00 failed, 00 success, 00 failed"),
    ("0 0 9 * * *", "run second run resend", [500, 200, 503], "01 failed, 00 success, 00 failed"),
    ("* * * * * *", "second second second second", [200], "04 success, 03 success, 02 success"),
])
def test_a_jobs_description_lists_close_runs_one_by_one(scheduler0_mock, cli, profile, spec, steps, statuses, expected):
    world = scheduler0_mock
    world.settings(profile=profile)
    world.sink("quickstart").answer(*statuses)
    world.call("POST", "jobs", {**DAILY, "spec": spec})
    world.advance(next=1)
    actions = {
        "run": lambda: world.run(1), "second": lambda: world.advance(seconds=1),
        "resend": lambda: world.call("POST", "deliveries/1/send"),
    }
    for step in steps.split():
        actions[step]()
    log = world.state()["executions"]
    section = cli("jobs", "1", "--url", world.url).stdout.split("Last runs")[1].split("Webhook")[0]
    assert ", ".join(map(" ".join, re.findall(r"09:00:(\d\d).*  (\w+)", section))) == expected
    assert world.state()["executions"] == log
