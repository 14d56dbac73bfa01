"""State that belongs to a world, whichever API or path a request comes through."""

import sqlite3
import threading
import time
from functools import partial

import pytest
import requests
from support.calls import api, executor
from support.login import LOGIN
from support.receivers import receiver

from scheduler0_mock import Server


@pytest.mark.scheduler0_mock(accept_difference="unknown-route")
def test_a_request_without_the_api_prefix_is_logged_in_its_own_world():
    with Server() as server:
        assert requests.get(f"{server.url}/worlds/a/jobs").status_code == 404
        logged = requests.get(f"{server.url}/worlds/a/__admin/requests").json()["requests"]
        assert [(row["path"], row["status"]) for row in logged] == [("/jobs", 404)]
        assert logged[0]["hint"].startswith("the API is at /api/v1")
        assert requests.get(f"{server.url}/__admin/requests").json()["requests"] == []


def test_headers_count_towards_the_bounds_of_the_log_and_the_recording():
    cookie, count = "a=" + "x" * 12_000, 3_000
    with Server() as server, requests.Session() as session:
        for _ in range(count):
            assert session.get(f"{server.url}/api/v1/healthcheck", headers={"Cookie": cookie}).ok
        kept = session.get(f"{server.url}/__admin/requests?limit=1").json()["total"]
        assert 2_000 < kept <= (32 << 20) // len(cookie) < count
        steps = session.get(f"{server.url}/__admin/recording").json()["stepCount"]
        assert 500 < steps <= (16 << 20) // len(cookie)


def test_the_flask_api_waits_for_a_locked_database(tmp_path):
    with Server(database=tmp_path / "world.db") as server:
        other = sqlite3.connect(tmp_path / "world.db", isolation_level=None, check_same_thread=False)
        other.execute("BEGIN IMMEDIATE")
        unlock = threading.Timer(1, other.close)
        unlock.start()
        job = {"id": "daily", "func": "app:daily", "trigger": "cron", "hour": 8}
        response = requests.post(f"{server.url}/scheduler/jobs", json=job)
        unlock.join()
        assert response.status_code == 200, response.text
        assert [job["id"] for job in requests.get(f"{server.url}/scheduler/jobs").json()] == ["daily"]


def test_a_snapshot_holds_what_quirks_remember():
    with Server(profile="server") as server:
        job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 9 * * *", "createdBy": "me"}
        task = requests.post(f"{server.url}/api/v1/jobs", json=[job], headers=LOGIN).headers["Location"]

        def three_reads():
            reads = [requests.get(f"{server.url}/api/v1{task}", headers=LOGIN).json()["data"] for _ in range(3)]
            return [(read["state"], bool(read.get("output"))) for read in reads]

        assert requests.put(f"{server.url}/__admin/snapshots/s").ok
        assert three_reads() == [(1, False), (2, False), (2, True)]
        assert requests.post(f"{server.url}/__admin/snapshots/s/restore").ok
        assert three_reads() == [(1, False), (2, False), (2, True)]


def create_job_that_runs_at_once(world, webhook_url):
    job = {"projectId": 123, "executorId": executor(world, webhook_url), "timezone": "UTC", "spec": "@every 1h"}
    assert api(world, "POST", "/api/v1/jobs", [{**job, "createdBy": "me"}]).status_code == 202


def copy(world, kind):
    """Returns a function that loads the copy."""
    return world.snapshot().restore if kind == "snapshot" else partial(world.load, world.state())


@pytest.mark.scheduler0_mock(accept_difference="first-run-at-once")
@pytest.mark.parametrize("kind", ["snapshot", "state"])
@pytest.mark.parametrize("is_in_process", [False, True])
def test_a_copy_after_an_advance_by_zero_repeats_no_webhook(scheduler0_mock, cli, tmp_path, is_in_process, kind):
    calls = []
    with receiver(lambda request: (calls.append(1), time.sleep(0.2), request.reply())) as app:
        if is_in_process:
            scheduler0_mock.deliver_to(lambda webhook: calls.append(1))
        create_job_that_runs_at_once(scheduler0_mock, app.url)
        scheduler0_mock.advance("0s")
        load = copy(scheduler0_mock, kind)
        for hours in (1, 2):
            scheduler0_mock.advance(hours=1)
            assert len(calls) == 1 + hours
            load()
    (tmp_path / "recording.json").write_text(requests.get(f"{scheduler0_mock.url}/__admin/recording").text)
    assert cli("replay", str(tmp_path / "recording.json")).returncode == 0


@pytest.mark.scheduler0_mock(accept_difference="first-run-at-once")
@pytest.mark.parametrize("kind", ["snapshot", "state"])
def test_a_handler_that_makes_a_copy_responds_in_time(scheduler0_mock, kind):
    scheduler0_mock.call("PUT", "settings", {"webhookTimeout": "PT3S"})
    with receiver(lambda request: (copy(scheduler0_mock, kind), request.reply())) as app:
        create_job_that_runs_at_once(scheduler0_mock, app.url)
        # The first webhook arrives outside a move of the clock, and the second within one.
        scheduler0_mock.call("GET", "deliveries?atLeast=1&within=10s")
        scheduler0_mock.advance(hours=1)
    assert [row["status"] for row in scheduler0_mock.call("GET", "deliveries")["deliveries"]] == [200, 200]


def test_a_handler_can_take_a_snapshot_during_an_advance(scheduler0_mock):
    scheduler0_mock.deliver_to(lambda webhook: scheduler0_mock.snapshot("inside") and None)
    scheduler0_mock.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"})
    assert scheduler0_mock.advance(days=1).failed == 0
    assert scheduler0_mock.call("GET", "snapshots")["snapshots"] == ["inside"]


@pytest.mark.scheduler0_mock(accept_difference="first-run-at-once")
@pytest.mark.parametrize("kind", ["snapshot", "state"])
def test_a_copy_sends_no_webhook_and_each_load_goes_on_as_the_world_did(scheduler0_mock, kind):
    calls = []
    scheduler0_mock.deliver_to(lambda webhook: calls.append(1))
    create_job_that_runs_at_once(scheduler0_mock, "http://app.example/hook")
    load = copy(scheduler0_mock, kind)
    assert calls == []
    for passes in (1, 2, 3):
        scheduler0_mock.advance(hours=1)
        assert len(calls) == 2 * passes
        load()


@pytest.mark.scheduler0_mock(accept_difference="first-run-at-once")
@pytest.mark.parametrize("goes_on", [False, True])
def test_a_webhook_that_was_held_and_never_sent_is_no_difference_in_a_replay(scheduler0_mock, cli, tmp_path, goes_on):
    calls = []
    scheduler0_mock.deliver_to(lambda webhook: calls.append(1))
    snapshot = scheduler0_mock.snapshot()
    create_job_that_runs_at_once(scheduler0_mock, "http://app.example/hook")
    if goes_on:
        snapshot.restore()
        create_job_that_runs_at_once(scheduler0_mock, "http://app.example/hook")
        scheduler0_mock.advance(hours=1)
    (tmp_path / "recording.json").write_text(requests.get(f"{scheduler0_mock.url}/__admin/recording").text)
    assert len(calls) == (2 if goes_on else 0)
    assert cli("replay", str(tmp_path / "recording.json")).returncode == 0


@pytest.mark.scheduler0_mock(accept_difference="first-run-at-once")
def test_a_replay_ends_a_hold_where_its_recording_does(scheduler0_mock, cli, tmp_path):
    called = threading.Event()
    scheduler0_mock.deliver_to(lambda webhook: called.set())
    create_job_that_runs_at_once(scheduler0_mock, "http://app.example/hook")
    assert called.wait(10)
    scheduler0_mock.advance(hours=1)
    (tmp_path / "recording.json").write_text(requests.get(f"{scheduler0_mock.url}/__admin/recording").text)
    assert cli("replay", str(tmp_path / "recording.json")).returncode == 0
