"""The events of the sweep are ordinary faults: they work without a sweep, with a sink too, and they replay."""

import contextlib
import json
import threading
import time
import uuid

import pytest
import requests
from support.calls import fill
from support.raw_world import RawWorld
from support.receivers import receiver
from support.record_release import LOGIN

from scheduler0_mock import Server

JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "startDate": "2026-01-01T00:00:05Z"}


@pytest.fixture
def world(scheduler0_mock, cli, tmp_path):
    yield scheduler0_mock
    (tmp_path / "recording.json").write_text(json.dumps(scheduler0_mock.call("GET", "recording")))
    assert "every response matches" in cli("replay", "recording.json").stdout


def api(world, method, path, body=None):
    return requests.request(method, f"{world.url}/api/v1/{path}", json=body, headers=LOGIN, timeout=60)


def create(world, **fields):
    return api(world, "POST", "jobs", [{**JOB, **fields}]).json()["data"]


@pytest.mark.parametrize("to_handler", [False, True])
@pytest.mark.parametrize(
    ("fault", "before", "after"),
    [("webhook-twice", 0, 2), ("webhook-overlap", 0, 2), ("wrong-secret", 0, 2), ("webhook-early", 1, 1)],
)
def test_a_webhook_is_copied_or_moved_and_its_run_counts_once(world, to_handler, fault, before, after):
    handled = []
    if to_handler:
        world.deliver_to(handled.append)
    world.fault(fault)
    create(world)
    assert len(handled + world.sink("quickstart").received()) == before
    assert world.advance(hours=1).succeeded == 1
    assert len(handled + world.sink("quickstart").received()) == after
    assert [each.fault for each in world.deliveries()] == [fault] * after


def test_a_job_that_is_due_at_once_is_sent_early_only_once(world):
    handled = []
    world.deliver_to(handled.append)
    world.fault("webhook-early")
    create(world, spec="0 0 9 * * *", startDate=None)
    assert len(handled) == 1
    world.advance(hours=1)
    assert len(handled) == 1


@pytest.mark.parametrize("quota", [0, 1, 2])
def test_early_webhooks_stay_within_the_quota(world, quota):
    world.load({"extends": "quickstart", "accounts": [{"id": 123, "executionCount": quota}]})
    world.fault("webhook-early")
    for second in range(5, 9):
        create(world, startDate=f"2026-01-01T00:00:0{second}Z")
    assert len(world.deliveries()) == quota + 1
    assert world.advance(hours=1).succeeded == len(world.sink("quickstart").received()) == quota + 1


@pytest.mark.parametrize("quota", [0, 1, 2])
def test_each_run_of_the_quotas_last_instant_has_an_early_webhook(world, quota):
    world.load({"extends": "quickstart", "accounts": [{"id": 123, "executionCount": quota}]})
    world.fault("webhook-early")
    for _ in range(4):
        create(world)
    create(world, startDate="2026-01-01T00:00:06Z")
    # The quota stops jobs only after an attempt has found it at 0, and by then all runs of that instant have begun.
    assert [each.job_ids for each in world.deliveries()] == [[1], [2], [3], [4]]
    assert world.advance(hours=1).succeeded == len(world.sink("quickstart").received()) == 4


def test_a_failed_early_webhook_is_the_first_attempt_also_in_a_snapshot(world):
    world.sink("quickstart").answer(500, 200)
    world.fault("webhook-early")
    create(world, retryMax=1)
    world.call("PUT", "snapshots/sent")
    world.call("POST", "snapshots/sent/restore")
    assert world.advance(hours=1).succeeded == 1
    rows = [(each.id, each.at.second, each.attempt, each.status) for each in world.deliveries()]
    assert rows == [(1, 0, 1, 500), (2, 10, 2, 200)]


def test_an_early_webhook_is_forgotten_at_a_reset(world):
    world.fault("webhook-early")
    create(world)
    world.reset()
    create(world)
    assert world.advance(hours=1).succeeded == len(world.sink("quickstart").received()) == 1


def test_an_unanswered_early_webhook_is_sent_again_after_a_restart(tmp_path):
    server, resume = Server(database=tmp_path / "world.db", now="2026-01-01"), threading.Event()
    with receiver(lambda request: request.reply() if resume.is_set() else resume.wait()) as app:
        with server:
            server.world().load({"executors": [{"id": 456, "webhookUrl": app.url}], "extends": "quickstart"})
            server.world().fault("webhook-early")
            create(server)
        resume.set()
        with server:
            assert (server.world().advance(hours=1).succeeded, len(app.seen)) == (1, 2)


@contextlib.contextmanager
def paused_receiver(world):
    """Executor 456 gets no response before the end of the block. Yields an event for the first arrival."""
    reached, resume = threading.Event(), threading.Event()

    def respond(handler):
        reached.set()
        resume.wait()
        with contextlib.suppress(OSError):
            handler.reply(200)

    with receiver(respond) as app:
        world.load({"executors": [{"id": 456, "webhookUrl": app.url, "webhookSecret": "hush-1234"}]})
        try:
            yield reached
        finally:
            resume.set()
        deadline = time.monotonic() + 60
        while world.call("GET", "deliveries/pending")["pending"]:
            assert time.monotonic() < deadline
            time.sleep(0.01)


def test_early_webhooks_that_overlap_replay(world):
    with paused_receiver(world):
        world.fault("webhook-early")
        create(world)
        create(world)
    assert world.advance(hours=1).succeeded == 2


def test_a_run_waits_for_its_early_webhook(world):
    with paused_receiver(world):
        world.fault("webhook-early")
        create(world)
        advance = RawWorld(world.url).send("POST", "/__admin/clock/advance", {"by": "PT1H"})
        while world.call("GET", "state")["clock"]["now"] != JOB["startDate"]:
            time.sleep(0.01)
    assert advance()[1]["succeeded"] == len(world.deliveries()) == 1


@pytest.mark.parametrize("fault", ["webhook-twice", "webhook-overlap", "wrong-secret"])
def test_copies_from_before_a_reset_are_not_logged(world, fault):
    with paused_receiver(world) as reached:
        world.fault(fault)
        create(world, spec="0 0 9 * * *", startDate=None)
        assert reached.wait(30)
        world.call("POST", "reset")
    assert world.deliveries() == []


def test_a_new_field_leaves_the_data_alone(world):
    world.fault("webhook-new-field", after=1)
    create(world, spec="5 0 * * * *", data='{"job": {}}')
    world.advance(hours=2)
    usual, changed = (each.json for each in world.sink("quickstart").received())
    assert changed.keys() - {*usual, "lastExecutionDateTime"} == changed["job"].keys() - usual["job"].keys() != set()
    assert changed["job"]["data"] == '{"job": {}}'


@pytest.mark.parametrize(
    ("spec", "zone", "start", "arrivals"),
    [
        ("0 30 23 * * *", "UTC", "23:30:00Z", ["00:01"]),
        pytest.param(
            "0 29 23 * * *", "UTC", "23:29:00Z", ["23:29"],
            marks=pytest.mark.scheduler0_mock(accept_difference="unused"),
        ),
        ("0 45 23 * * *", "Asia/Tokyo", "23:45:00+09:00", ["15:01"]),
        ("0 40,50 23 * * *", "UTC", "23:40:00Z", ["23:40", "00:01"]),
    ],
)
def test_only_the_last_run_of_the_half_hour_before_midnight_is_late(world, spec, zone, start, arrivals):
    world.fault("webhook-late")
    create(world, spec=spec, timezone=zone, startDate=f"2026-01-01T{start}")
    world.advance(hours=25)
    assert [f"{each.at:%H:%M}" for each in world.deliveries()] == arrivals


@pytest.mark.scheduler0_mock(seed={"extends": "quickstart", "faults": [{"name": "task-unfinished", "times": 2}]})
def test_a_task_looks_unfinished_for_some_reads(world):
    task = create(world)
    assert [api(world, "GET", f"async-tasks/{task}").json()["data"]["state"] for _ in range(3)] == [1, 1, 2]


def test_an_update_restores_a_job_that_is_gone(world):
    create(world)
    world.fault("job-gone", times=1)
    response = api(world, "PUT", "jobs/1", {**JOB, "modifiedBy": "me"})
    assert response.status_code == 200 and "deleted-jobs-come-back" in response.headers["X-Mock-Quirks"]
    assert world.advance(hours=1).succeeded == 1


@pytest.mark.scheduler0_mock(profile="documented")
def test_a_job_that_is_gone_stays_gone(world):
    create(world), create(world)
    world.fault("job-gone", times=1, where={"job": 2})
    change = {**JOB, "modifiedBy": "me"}
    assert [api(world, "PUT", f"jobs/{job}", change).status_code for job in (1, 2, 2)] == [200, 404, 404]
    assert [job.id for job in world.jobs()] == [1]


def test_other_jobs_come_first_and_their_data_keeps_its_form(world):
    world.fault("other-jobs", count=2)
    assert api(world, "GET", "jobs").json()["data"]["total"] == 2
    kept = {"day": "2026-01-02", "at": "09:30", "zone": "Europe/Berlin", "paid": True}
    own = {"order": str(uuid.UUID(int=7)), "key": "user:17", "to": "ada@shop.invalid", "name": "ada", "seats": 2}
    create(world, data=json.dumps({**own, **kept}))
    assert api(world, "GET", "jobs/1").ok  # A new job is listed once a request has found it.
    jobs = api(world, "GET", "jobs?offset=1").json()["data"]["jobs"]
    assert [job["id"] for job in jobs] == [9000002, 1]
    assert json.loads(jobs[0]["data"]) == {
        "order": "00000000-0000-0000-0000-000009000002", "key": "other:9000002", "to": "other-9000002@shop.invalid",
        "name": "other-9000002", "seats": 9000002, **kept,
    }
    assert api(world, "DELETE", "jobs/9000001", {"deletedBy": "me"}).status_code == 204
    assert [api(world, "GET", f"jobs/{job}").status_code for job in (9000001, 9000002)] == [404, 200]
    assert world.advance(hours=1).fired == 1


def test_a_recording_that_starts_again_remembers_the_other_jobs(world):
    world.fault("other-jobs", count=2)
    create(world, data="order 1")
    api(world, "GET", "jobs")
    api(world, "DELETE", "jobs/9000001", {"deletedBy": "me"})
    fill(world, 17)
    assert [job["data"] for job in api(world, "GET", "jobs").json()["data"]["jobs"]] == ["other 9000002", "order 1"]
