"""A handler that pauses: the webhook timeout, and what is shown meanwhile."""

import os
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests
from receivers import receiver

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
        scheduler0_mock.call("POST", "jobs", {"spec": "0 0 9 * * *", "executorId": 456})
        yield app
        app.resume.set()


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
