"""The key of a manual run's webhook, and what the commands and a failure report say of it."""

import json
import re

import pytest
from support.raw_world import RawWorld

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


@pytest.mark.parametrize("first", [["run", "1"], ["advance", "--next"]])
def test_run_says_when_two_runs_share_an_instant(scheduler0_mock, cli, first):
    scheduler0_mock.call("POST", "jobs", DAILY)
    commands = [first, ["run", "1"], ["advance", "--next"], ["advance", "--next"]]
    notes = [cli(*command, "--url", scheduler0_mock.url).stderr for command in commands]
    assert ["same lastExecutionDateTime" in note for note in notes] == [False, True, True, False]


@pytest.mark.parametrize("steps, fault, repeats", [
    ("advance run advance", None, ["2026-01-02T09:00:00Z"]),
    ("advance run advance resend", "webhook-twice", ["2026-01-02T09:00:00Z"]),
    ("advance run run", None, ["2026-01-01T09:00:00Z"]),
    ("advance second run advance resend", "webhook-twice", []),
    ("run advance fail advance second", None, []),
    ("advance run fail advance second", None, ["2026-01-02T09:00:00Z"]),
])
def test_a_failure_report_names_a_key_that_a_manual_run_has_repeated(scheduler0_mock, steps, fault, repeats):
    world = scheduler0_mock
    world.call("POST", "jobs", {**DAILY, "retryMax": 2})
    if fault:
        world.fault(fault)
    actions = {
        "advance": lambda: world.advance(next=1), "second": lambda: world.advance(seconds=1),
        "run": lambda: world.run(1), "fail": lambda: world.sink("quickstart").answer(500, 200),
        "resend": lambda: world.call("POST", f"deliveries/{world.deliveries()[-1].id}/send"),
    }
    for step in steps.split():
        actions[step]()
    report = world.call("GET", "test/summary")["text"]
    assert re.findall(r"(\S+) job 1: lastExecutionDateTime 2026-01-01T09:00:00Z", report) == repeats
    assert ("by a second before a manual run" in report) == ("manual" in report) == bool(repeats)


def test_a_failure_report_blames_only_the_manually_run_job_of_an_aggregated_webhook(scheduler0_mock):
    world = scheduler0_mock
    RawWorld(world.url).api("PUT", "executors/456", {"payloadAggregation": True, "modifiedBy": "me"})
    for _ in range(2):
        world.call("POST", "jobs", DAILY)
    world.advance(days=0.375)
    world.run(2)
    world.advance(days=1)
    assert world.deliveries()[-1].job_ids == [1, 2]
    assert re.findall(r"job (.*): lastExecutionDateTime", world.call("GET", "test/summary")["text"]) == ["2"]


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
