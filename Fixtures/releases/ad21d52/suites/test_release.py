"""A user's tests, written for the Python package 0.2.0. Never edit this file."""

import asyncio
import json
from datetime import datetime, timedelta, timezone
from types import SimpleNamespace
from unittest.mock import Mock

import fastapi
import pytest
import requests
from scheduler0.types import JobRequestBody

from scheduler0_mock import Refused, Server

START = datetime(2026, 1, 1, tzinfo=timezone.utc)


def schedule(world, **fields):
    fields = {"spec": "0 0 9 * * *", "start_date": "2026-01-01T09:00:00Z", "data": "tea", **fields}
    job = JobRequestBody(project_id=123, executor_id=456, timezone="UTC", created_by="me", **fields)
    world.client().create_job(job)


@pytest.fixture
def world(scheduler0_mock):
    schedule(scheduler0_mock)
    return scheduler0_mock


@pytest.mark.scheduler0_mock(strict=True)
def test_a_week(world):
    assert world.now == START
    assert world.advance(days=7, dry_run=True).fired == len(world.upcoming(days=7)) == 7
    steps = [world.advance("2d"), world.advance(timedelta(1)), world.advance(next=2), world.advance(to="2026-01-08")]
    assert [each.succeeded for each in steps] == [2, 1, 2, 2]
    assert world.sink("quickstart").wait(7)[0].json["job"]["data"] == "tea"
    assert [(job.id, job.data, job.next) for job in world.jobs()] == [(1, "tea", START + timedelta(days=7, hours=9))]


class FakeResponse(SimpleNamespace):
    pass


class Response(SimpleNamespace):
    pass


class WSGIApplication:
    def __call__(self, environ, start_response):
        start_response("202 Accepted", [])
        return []


class Subclass(WSGIApplication):
    def __call__(self, *args):
        return super().__call__(*args)


def failing_generator(webhook):
    yield "half"
    raise LookupError(webhook)


@pytest.mark.parametrize(("target", "status"), [
    (lambda _: None, 200),
    (lambda _: {"status": 500, "row": object()}, 200),
    (lambda _: SimpleNamespace(status=500), 200),
    (lambda _: ("sent", 3), 200),
    (Mock(), 200),
    (lambda _: 404, 404),
    (lambda _: ("invoice", 450), 450),
    (lambda _: ("done", 204), 204),
    (lambda _: asyncio.sleep(0, 201), 201),
    (lambda _: fastapi.Response(status_code=401), 401),
    (lambda _: fastapi.responses.RedirectResponse("/elsewhere"), 307),
    (lambda _: FakeResponse(status_code=401), 401),
    (lambda _: Response(status=401, body="", headers={}), 401),
    (lambda webhook: webhook["missing"], 500),
    (failing_generator, 500),
    (WSGIApplication(), 202),
    (Subclass(), 202),
])
def test_a_target_decides_the_status(world, target, status):
    world.deliver_to(target, "/due")
    assert world.advance(days=1).failed == (status >= 400)
    assert [each.status for each in world.deliveries()] == [status]


def test_headers(world):
    seen = []
    world.deliver_to(lambda _, headers: seen.append(headers), secret="hush")
    assert world.run(1).state == "success"
    assert isinstance(seen[0], dict)
    assert seen[0]["x-webhook-secret"] == json.loads(json.dumps(seen[0]))["X-Webhook-Secret"] == "hush"


@pytest.mark.parametrize(("host", "url"), [
    (None, "https://testserver/due"), ("http://testserver", "http://testserver/due"),
])
def test_an_application_sees_its_executors_scheme(scheduler0_mock, host, url):
    application, seen = fastapi.FastAPI(), []

    @application.post("/due")
    def due(request: fastapi.Request):
        seen.append(str(request.url))

    executor = {"id": 1, "webhookUrl": f"https://{scheduler0_mock.url.split('/')[2]}/due"}
    scheduler0_mock.load({"executors": [executor], "jobs": [{"spec": "0 0 9 * * *", "executorId": 1}]})
    scheduler0_mock.deliver_to(application, host=host)
    scheduler0_mock.advance(days=1)
    assert seen == [url]


def test_retries_and_outcomes(scheduler0_mock):
    schedule(scheduler0_mock, retry_max=1)
    scheduler0_mock.sink("quickstart").answer(500, 200)
    scheduler0_mock.advance(days=1)
    attempts = scheduler0_mock.deliveries(job=1)
    assert [(each.attempt, each.outcome) for each in attempts] == [(1, "failed"), (2, "success")]
    scheduler0_mock.outcomes(456, "failure", "failure")
    assert scheduler0_mock.advance(days=2).failed == 1


def test_faults(world):
    world.fault("status", status=503, times=1, where={"path": "/jobs"})
    with pytest.raises(requests.HTTPError):
        schedule(world)
    assert [(each.status, each.fault) for each in world.requests(path="/jobs")] == [(202, None), (503, "status")]
    world.end_faults()
    assert world.faults() == []


@pytest.mark.scheduler0_mock(now="2025-06-01", profile="server")
def test_state_and_reset(world, scheduler0_mock_worlds):
    copy = scheduler0_mock_worlds("copy")
    copy.load(world.state())
    world.advance(days=1)
    world.reset()
    assert (world.now.date().isoformat(), world.jobs(), len(copy.jobs())) == ("2025-06-01", [], 1)
    with pytest.raises(Refused) as refused:
        world.run(1)
    assert refused.value.status == 404


def test_differences(scheduler0_mock):
    schedule(scheduler0_mock, spec="0 9 * * *")
    assert "cron-seconds-first" in [each.name for each in scheduler0_mock.differences()]


def test_a_server_of_ones_own(tmp_path):
    with Server(database=tmp_path / "world.db", now="2026-01-01") as server:
        schedule(server.world())
    with Server(database=tmp_path / "world.db") as server:
        assert server.world().advance(days=1).fired == 1
