"""A handler that pauses: the webhook timeout, and what is shown meanwhile."""

import contextlib
import json
import os
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests
from support.raw_world import NOW
from support.receivers import receiver
from support.terminal import on_terminal, tail

from scheduler0_mock import Server


@pytest.fixture
def paused(scheduler0_mock):
    """The receiver of job 1. It sets `reached`, and responds once `resume` is set."""

    def pause(handler):
        app.reached.set()
        app.resume.wait()
        handler.reply()

    with receiver(pause) as app:
        app.reached, app.resume = threading.Event(), threading.Event()
        scheduler0_mock.call("PUT", "forwarding", {"to": app.url, "path": "/due?token=hush-1234"})
        job = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00", "executorId": 456}
        scheduler0_mock.call("POST", "jobs", job)
        yield app
        app.resume.set()


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_timeout_names_the_option(scheduler0_mock, paused):
    scheduler0_mock.call("PUT", "settings", {"webhookTimeout": "100ms"})
    assert scheduler0_mock.call("POST", "clock/advance", {"next": 1})["failed"] == 1
    [row] = scheduler0_mock.call("GET", "deliveries")["deliveries"]
    assert row["reason"].startswith("no answer in time; --webhook-timeout") and row["milliseconds"] < 30_000


def test_a_webhook_is_pending_until_its_receiver_responds(scheduler0_mock, paused):
    call = scheduler0_mock.call
    advance = ThreadPoolExecutor().submit(call, "POST", "clock/advance", {"next": 1})
    assert paused.reached.wait(30)
    [row] = call("GET", "deliveries/pending")["pending"]
    assert row["jobIds"] == [1] and "hush" not in row["url"]
    assert call("GET", "deliveries")["deliveries"] == []
    assert f"being handled:\n  2026-01-01T09:00:00Z job 1 to {paused.url}" in call("GET", "test/summary")["text"]
    paused.resume.set()
    assert advance.result()["succeeded"] == 1
    assert call("GET", "deliveries/pending") == {"pending": []}


def test_a_staged_timeout_stays_when_the_limit_is_lifted(scheduler0_mock, paused):
    scheduler0_mock.call("PUT", "settings", {"webhookTimeout": "none"})
    scheduler0_mock.call("PUT", "faults/webhook-slow", {"delay": "31s"})
    assert scheduler0_mock.call("POST", "jobs/1/run")["reason"] == "no answer in time"


def test_the_option_replaces_a_stored_timeout(tmp_path):
    with Server(database=tmp_path / "dev.db") as server:
        assert server.world().call("PUT", "settings", {"webhookTimeout": "90s"})["webhookTimeout"] == "PT1M30S"
    with Server(database=tmp_path / "dev.db", webhook_timeout="none") as server:
        assert server.world().call("GET", "settings")["webhookTimeout"] == "none"


@pytest.mark.parametrize("value", ["0s", "2d", "never", 30])
def test_an_invalid_timeout_is_refused_with_an_example(scheduler0_mock, cli, value):
    response = requests.put(f"{scheduler0_mock.url}/__admin/settings", json={"webhookTimeout": value})
    assert response.status_code == 400 and "90s" in response.text
    variables = {**os.environ, "SCHEDULER0_MOCK_WEBHOOK_TIMEOUT": str(value)}
    for result in (cli("exec", "--webhook-timeout", value, "--", "true"), cli("exec", "--", "true", env=variables)):
        assert result.returncode == 2 and "90s or 10m, or none" in result.stderr


def test_the_commands_show_what_they_wait_for_and_ctrl_c_replays(scheduler0_mock, paused, program, cli):
    url = ["--url", scheduler0_mock.url]
    scheduler0_mock.call("PUT", "settings", {"webhookTimeout": "2m"})
    with tail(program, scheduler0_mock.url) as early:
        with subprocess.Popen([program, "advance", "3d", *url], stderr=subprocess.PIPE, text=True) as advance:
            waiting = next(line for line in advance.stderr if not line.startswith("Advancing"))
            advance.kill()
        assert waiting == f"Waiting for {paused.url}/due?token=*** to respond (job 1).\n"
        with tail(program, scheduler0_mock.url) as late:
            assert [json.loads(each.stdout.readline())["type"] for each in (early, late)] == ["pending"] * 2
        for command in (["jobs", "--status", "running"], ["jobs", 1], ["status"]):
            assert "being handled" in cli(*command, *url).stdout
        assert "running" in on_terminal([program, "jobs", *url], 80)[1]
        assert cli("save", "paused.json", *url).stderr == ""
        paused.resume.set()
        assert json.loads(early.stdout.readline())["type"] == "webhook"
    assert cli("advance", "1d", *url).stdout.endswith("2026-01-02T09:00:00Z: 1 run, 1 succeeded, 0 failed.\n")
    assert cli("save", "resumed.json", *url).stderr == ""


@contextlib.contextmanager
def paused_advance(server, program):
    """Advances three jobs of one instant. Job 1 pauses, job 2 gets a 200 and job 3 a 500."""
    reached, resume, world = threading.Event(), threading.Event(), server.world()

    def respond(handler):
        job = json.loads(handler.body)["job"]["id"]
        if job == 1:
            reached.set()
            resume.wait()
        with contextlib.suppress(OSError):
            handler.reply(500 if job == 3 else 200)

    with receiver(respond) as app:
        jobs = [{"spec": "0 0 9 * * *", "executorId": 1}] * 3
        world.load({"executors": [{"id": 1, "webhookUrl": app.url}], "jobs": jobs})
        command = [program, "advance", "--next", "--url", server.url]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as advance:
            try:
                assert reached.wait(30)
                world.call("GET", "deliveries?atLeast=2&within=PT30S")
                yield advance
            finally:
                resume.set()


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_answered_webhooks_are_shown_beside_a_paused_one(program, cli):
    with Server(now=NOW, webhook_timeout="none") as server, paused_advance(server, program) as advance:

        def jobs(*arguments):
            return cli("jobs", *arguments, "--url", server.url).stdout

        for number, selection in enumerate(["--status=running", "--outcome=success", "--outcome=failed"], 1):
            assert [job["id"] for job in json.loads(jobs(selection, "--json"))["jobs"]] == [number]
        assert "running" not in jobs(2) and "2026-01-01T09:00:00Z  success" in jobs(2)
        server.world().call("DELETE", "clock/advance")
        _, first, second, third, totals = advance.stdout.read().splitlines()
        assert "running" in first and "success" in second and "1 failed" in third
        assert totals.endswith("3 runs, 1 succeeded, 1 failed.")
        assert cli("save", "bug.json", "--url", server.url).stderr == ""


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_clean_stop_keeps_the_outcomes_beside_a_paused_webhook(program, tmp_path):
    options = {"now": NOW, "webhook_timeout": "none", "database": tmp_path / "dev.db"}
    with Server(**options) as server, paused_advance(server, program):
        server.stop()
    with Server(**options) as server:
        call = server.world().call
        call("POST", "clock/advance", {"by": "1h"})
        assert [row["jobIds"] for row in call("GET", "deliveries")["deliveries"]] == [[1]]
        assert [job["last"]["state"] for job in call("GET", "jobs")["jobs"][1:]] == ["success", "failed"]


@pytest.mark.parametrize("ending", ["DELETE clock/advance", "POST reset", "POST seed/reload"])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_an_advance_says_that_it_was_cut_short(program, ending):
    with Server(now=NOW, webhook_timeout="none") as server, paused_advance(server, program) as advance:
        server.world().call(*ending.split())
        assert "The advance was cut short at 2026-01-01T09:00:00Z: 3 runs" in advance.stdout.read()
        assert advance.wait() == 0
