"""`deliver_to` with functions, WSGI and ASGI applications, on the threads and event loops that their tests use."""

import asyncio
import contextvars
import sqlite3
import sys
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import asynccontextmanager, closing

import flask
import pytest
import requests
import sqlalchemy
from fastapi import BackgroundTasks, Depends, FastAPI, Request
from fastapi.testclient import TestClient
from sqlalchemy.orm import Session

from scheduler0_mock import Refused
from scheduler0_mock.forwarding import RECEIVERS
from scheduler0_mock.receivers.handler_errors import advice
from scheduler0_mock.receivers.handling import Handling

TENANT = contextvars.ContextVar("tenant")


def daily(world, executor=456, data="tea"):
    job = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z", "executorId": executor, "data": data}
    world.call("POST", "jobs", job)


def executor_at(world, url):
    body = {"name": "app", "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST", "createdBy": "app"}
    return world.client()._post("/executors", body)["data"]["id"]


def invoke(world):
    """The API responds only after the handler has."""
    return world.client()._post("/executors/456/test-invoke", {})["data"]


def send_pair(world):
    """As the sweep sends two overlapping copies of a webhook."""

    def send(_):
        return requests.post(RECEIVERS[world.url].url, json={}, headers={"X-Mock-Pair": "true"}).status_code

    with ThreadPoolExecutor(2) as pool:
        return list(pool.map(send, range(2)))


def test_a_function_runs_on_the_tests_thread_in_the_order_of_the_jobs(scheduler0_mock):
    with closing(sqlite3.connect(":memory:")) as database:
        database.execute("CREATE TABLE seen (data, tenant)")
        scheduler0_mock.deliver_to(
            lambda webhook: database.execute("INSERT INTO seen VALUES (?, ?)", [webhook["job"]["data"], TENANT.get()])
        )
        for number in range(20):
            daily(scheduler0_mock, data=str(number))
        TENANT.set("acme")
        assert scheduler0_mock.advance(days=1).succeeded == 20
        assert database.execute("SELECT * FROM seen").fetchall() == [(str(number), "acme") for number in range(20)]


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_function_may_read_headers_and_return_a_status(scheduler0_mock):
    scheduler0_mock.deliver_to(lambda _, headers: 418 if headers["X-Webhook-Secret"] == "s3" else 200, secret="s3")
    daily(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert [each.status for each in scheduler0_mock.deliveries()] == [418]


def test_a_target_outlasts_a_reset_and_none_removes_it(scheduler0_mock):
    seen = []
    scheduler0_mock.deliver_to(seen.append)
    scheduler0_mock.reset()
    daily(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    scheduler0_mock.deliver_to(None)
    scheduler0_mock.advance(days=2)
    assert (len(seen), len(scheduler0_mock.sink("quickstart").received())) == (1, 2)


def test_a_job_that_is_due_at_once_waits_for_the_tests_thread(scheduler0_mock):
    threads = []
    scheduler0_mock.deliver_to(lambda _: threads.append(threading.current_thread()))
    scheduler0_mock.call("POST", "jobs", {"startDate": "2026-01-01T00:00:00Z"})
    scheduler0_mock.deliveries(at_least=1, within=30)
    assert threads == [threading.current_thread()]


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_handler_may_call_the_mock_and_end_the_test(scheduler0_mock):
    scheduler0_mock.deliver_to(lambda _: pytest.fail(f"{scheduler0_mock.client().list_jobs()['data']['total']} job"))
    daily(scheduler0_mock)
    with pytest.raises(pytest.fail.Exception, match="1 job"):
        scheduler0_mock.advance(days=1)


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_an_error_that_ends_the_test_is_raised_once(scheduler0_mock, monkeypatch):
    note = Handling.note
    monkeypatch.setattr(Handling, "note", lambda *arguments: (time.sleep(0.1), note(*arguments)))
    scheduler0_mock.deliver_to(lambda _: pytest.fail("once"))
    daily(scheduler0_mock)
    with pytest.raises(pytest.fail.Exception, match="once"):
        scheduler0_mock.advance(days=1)
    assert scheduler0_mock.advance(seconds=1).fired == 0


@pytest.mark.scheduler0_mock(seed={"accounts": [{"id": 9, "name": "Mine"}]})
def test_wrong_arguments_are_rejected(scheduler0_mock):
    with pytest.raises(TypeError, match="not TestClient"):
        scheduler0_mock.deliver_to(TestClient(FastAPI()))
    with pytest.raises(Refused, match="executor 456"):
        scheduler0_mock.deliver_to(FastAPI(), "/hook")
    with pytest.raises(Refused, match="path"):
        scheduler0_mock.deliver_to(print, "hook")
    with pytest.raises(Refused, match="http"):
        scheduler0_mock.deliver_to("ftp://localhost")
    assert scheduler0_mock.url not in RECEIVERS


def test_a_base_url_gets_webhooks_with_their_path(scheduler0_mock, scheduler0_mock_worlds):
    sink = scheduler0_mock_worlds("application").sink("hooks")
    scheduler0_mock.deliver_to(sink.url + "/")
    daily(scheduler0_mock, executor_at(scheduler0_mock, "https://127.0.0.1:1/due"))
    daily(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert [each.path.rpartition("/__sink")[2] for each in sink.received()] == ["/hooks/due"]
    assert len(scheduler0_mock.sink("quickstart").received()) == 1


def test_flask_keeps_path_query_and_the_tests_context(scheduler0_mock):
    app, seen = flask.Flask("app"), []
    app.config["SERVER_NAME"] = "shop.test"

    @app.post("/due/<kind>/")
    def due(kind):
        seen.append((kind, flask.request.args["a"], flask.request.json["job"]["data"], TENANT.get()))
        return "", 204

    scheduler0_mock.deliver_to(app)
    daily(scheduler0_mock, executor_at(scheduler0_mock, "https://127.0.0.1:1/due/th%C3%A9?a=b%20c"))  # Redirected.
    TENANT.set("acme")
    assert scheduler0_mock.advance(days=1).succeeded == 1
    assert seen == [("thé", "b c", "tea", "acme")]


def test_fastapi_sees_overrides_and_the_tests_transaction(scheduler0_mock):
    app, tasks = FastAPI(), []

    def get_session():
        raise AssertionError("the production database")

    @app.post("/due")
    def due(background: BackgroundTasks, session=Depends(get_session)):  # noqa: B008
        session.execute(sqlalchemy.text("UPDATE counter SET n = n + 1"))
        background.add_task(tasks.append, "done")

    engine = sqlalchemy.create_engine("sqlite://", connect_args={"check_same_thread": False})
    with Session(engine) as session:
        session.execute(sqlalchemy.text("CREATE TABLE counter AS SELECT 0 AS n"))
        scheduler0_mock.deliver_to(app, "/due")
        app.dependency_overrides[get_session] = lambda: session
        daily(scheduler0_mock)
        assert scheduler0_mock.advance(days=3).succeeded == 3
        assert (session.scalar(sqlalchemy.text("SELECT n FROM counter")), tasks) == (3, ["done"] * 3)
    engine.dispose()


def loop_checking_app():
    @asynccontextmanager
    async def lifespan(_):
        yield {"loop": asyncio.get_running_loop()}

    app = FastAPI(lifespan=lifespan)

    @app.post("/due")
    async def due(request: Request):
        assert request.state.loop is asyncio.get_running_loop()

    return app


def test_asgi_runs_on_the_loop_and_with_the_state_of_its_lifespan(scheduler0_mock):
    app = loop_checking_app()
    scheduler0_mock.deliver_to(app, "/due")
    daily(scheduler0_mock)
    with TestClient(loop_checking_app()), TestClient(app):
        assert scheduler0_mock.advance(days=2).succeeded == 2
        assert invoke(scheduler0_mock)["success"]


@pytest.fixture
def loops(scheduler0_mock):
    """Of an asynchronous handler that a synchronous fixture has set."""
    seen = []

    async def handle(webhook):
        await asyncio.sleep(0)
        seen.append((asyncio.get_running_loop(), threading.current_thread()))

    scheduler0_mock.deliver_to(handle)
    daily(scheduler0_mock)
    return seen


def test_a_coroutine_function_in_a_synchronous_test_keeps_one_loop(scheduler0_mock, loops):
    scheduler0_mock.advance(days=2)
    assert loops == [(loops[0][0], threading.current_thread())] * 2


def test_a_coroutine_is_not_left_suspended_when_the_tests_call_returns(scheduler0_mock):
    finished = threading.Event()

    async def handle(webhook):
        await asyncio.to_thread(scheduler0_mock.client().list_projects)
        await asyncio.sleep(0.2)
        finished.set()

    scheduler0_mock.deliver_to(handle)
    scheduler0_mock.call("POST", "jobs", {"startDate": "2026-01-01T00:00:00Z"})
    assert scheduler0_mock.requests(path="/projects", at_least=1, within=30)
    assert finished.wait(30)


@pytest.mark.asyncio
async def test_in_an_asyncio_test_handlers_use_its_loop_unless_it_is_blocked(scheduler0_mock, loops):
    await scheduler0_mock.advance_async(days=1)
    await asyncio.to_thread(scheduler0_mock.advance, days=1)
    await asyncio.to_thread(invoke, scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert invoke(scheduler0_mock)["success"]
    assert [loop is asyncio.get_running_loop() for loop, _ in loops] == [True, True, True, False, False]


@pytest.mark.asyncio
@pytest.mark.scheduler0_mock(sync_time=True)
async def test_advance_async_runs_a_synchronous_handler_on_the_worlds_time(scheduler0_mock):
    import time

    seen = []
    scheduler0_mock.deliver_to(lambda _: seen.append((time.gmtime()[2:4], threading.current_thread())))
    daily(scheduler0_mock)
    await scheduler0_mock.advance_async("2d")
    assert seen == [((day, 9), threading.current_thread()) for day in (1, 2)]


@pytest.mark.asyncio
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
async def test_a_handler_that_starts_a_loop_works_as_the_report_advises(scheduler0_mock):
    def handle(webhook):
        with closing(asyncio.sleep(0)) as work:
            asyncio.run(work)

    scheduler0_mock.deliver_to(handle)
    daily(scheduler0_mock)
    assert (await scheduler0_mock.advance_async(days=1)).failed == 1
    assert "await asyncio.to_thread(scheduler0_mock.advance" in advice(RECEIVERS[scheduler0_mock.url], False)[0]
    assert (await asyncio.to_thread(scheduler0_mock.advance, days=1)).succeeded == 1


def test_webhooks_resume_after_scripted_outcomes(scheduler0_mock):
    seen = []
    scheduler0_mock.deliver_to(seen.append)
    daily(scheduler0_mock)
    scheduler0_mock.outcomes(456, "failure")
    assert (scheduler0_mock.advance(days=3).failed, len(seen)) == (1, 0)
    scheduler0_mock.end_outcomes(456)
    assert (scheduler0_mock.advance(days=1).failed, len(seen)) == (0, 1)
    scheduler0_mock.outcomes(456, "failure", then="live")
    assert (scheduler0_mock.advance(days=3).failed, len(seen)) == (1, 3)


def test_looking_for_event_loops_survives_a_garbage_collection(pytester):
    script = pytester.makepyfile("""
import gc, threading
from scheduler0_mock.receivers.event_loops import running_loops

for threshold in range(1, 50):
    gc.collect(0)
    gc.set_threshold(threshold)
    cycle = [threading.local()]
    cycle.append(cycle)
    del cycle
    running_loops()
assert gc.isenabled()
""")
    assert pytester.run(sys.executable, script, timeout=30).ret == 0


def test_a_pair_overlaps_on_threads(scheduler0_mock):
    both = threading.Barrier(2)
    scheduler0_mock.deliver_to(lambda _: both.wait(30))
    assert RECEIVERS[scheduler0_mock.url].wait(lambda: send_pair(scheduler0_mock)) == [200, 200]


def test_a_pair_overlaps_on_one_loop(scheduler0_mock):
    waiting = []

    async def handle(webhook):
        if waiting:
            return waiting[0].set_result(None)
        waiting.append(asyncio.get_running_loop().create_future())
        await asyncio.wait_for(waiting[0], 30)

    scheduler0_mock.deliver_to(handle)
    assert RECEIVERS[scheduler0_mock.url].wait(lambda: send_pair(scheduler0_mock)) == [200, 200]


def test_the_failure_report_has_the_handlers_traceback(pytester, fails):
    pytester.makepyfile(shop="""
import fastapi, flask

asgi, wsgi = fastapi.FastAPI(), flask.Flask("shop")

@asgi.post("/due")
@wsgi.post("/due")
def charge_card():
    raise LookupError("no card\\n::error::forged \\x1b[2J")
""")
    text = fails("""
import pytest, shop

@pytest.mark.parametrize("app", [shop.asgi, shop.wsgi], ids=["asgi", "wsgi"])
def test_due(scheduler0_mock, app):
    scheduler0_mock.deliver_to(app, "/due")
    scheduler0_mock.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"})
    assert scheduler0_mock.advance(days=2).failed == 0
""", "-p", "no:logging", "--capture=no", "--color=no", failed=2)
    assert text.count("the webhook handler raised 2 times:") == text.count("line 8, in charge_card") == 2
    assert "site-packages/starlette" not in text and "site-packages/flask" not in text
    assert "\x1b" not in text and not [line for line in text.splitlines() if line.lstrip().startswith("::")]


def test_the_status_of_an_error_handler_decides(fails):
    text = fails("""
import flask, pytest

@pytest.mark.parametrize("status", [200, 400])
def test_due(scheduler0_mock, status):
    def due():
        assert False, f"no card for {status}"

    app = flask.Flask("shop")
    app.post("/due")(due)
    app.errorhandler(Exception)(lambda error: ("sorry", status))
    scheduler0_mock.deliver_to(app, "/due")
    scheduler0_mock.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"})
    scheduler0_mock.advance(days=1)
""", passed=1, failed=1)
    assert "webhook-failed" in text and "got 400: sorry" in text


def test_a_sessions_world_shows_only_the_exceptions_of_the_failed_test(fails):
    text = fails("""
import pytest

@pytest.fixture(scope="session")
def world(scheduler0_mock_server):
    world = scheduler0_mock_server.world("x")
    world.freeze("2026-01-01")
    world.deliver_to(lambda webhook: 1 / 0)
    world.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"})
    return world

@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_earlier(world): world.advance(days=3)
def test_fails(world): assert world.advance(days=2).failed == 0
""", passed=1, failed=1)
    assert "the webhook handler raised 2 times:" in text and "ZeroDivisionError" in text


def test_django_sees_the_tests_transaction(pytester, passes):
    pytester.makeini("[pytest]\nDJANGO_SETTINGS_MODULE = settings\nscheduler0_mock_environment = true")
    pytester.makepyfile(settings="""
import os

SCHEDULER = os.environ["SCHEDULER0_BASE_URL"]
SECRET_KEY, ROOT_URLCONF, USE_TZ = "test", "urls", True
INSTALLED_APPS = ["django.contrib.contenttypes", "django.contrib.auth"]
MIDDLEWARE = ["django.middleware.common.CommonMiddleware"]
DATABASES = {"default": {"ENGINE": "django.db.backends.sqlite3", "NAME": "db", "TEST": {"NAME": "test.db"}}}
""", urls="""
from django.contrib.auth.models import Group
from django.http import HttpResponse
from django.urls import path

def due(request):
    Group.objects.create(name=f"after {Group.objects.count()}")
    return HttpResponse()

urlpatterns = [path("due", due), path("broken", lambda request: 1 / 0)]
""")
    passes("""
import asyncio, pytest
from django.contrib.auth.models import Group
from django.core.asgi import get_asgi_application
from django.core.wsgi import get_wsgi_application
from scheduler0_mock.forwarding import RECEIVERS
from scheduler0_mock.receivers.handling import Handling

@pytest.mark.parametrize("application", [get_wsgi_application, get_asgi_application])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_due(db, scheduler0_mock, application):
    Group.objects.create(name="uncommitted")
    scheduler0_mock.deliver_to(application(), "/due")
    scheduler0_mock.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"})
    scheduler0_mock.advance(days=1)
    scheduler0_mock.client()._post("/executors/456/test-invoke", {})
    asyncio.run(scheduler0_mock.advance_async(days=1))
    assert [each.name for each in Group.objects.order_by("id")] == ["uncommitted", "after 1", "after 2", "after 3"]
    scheduler0_mock.deliver_to(application(), "/broken")
    assert scheduler0_mock.advance(days=1).failed == 1
    assert list(map(type, RECEIVERS[scheduler0_mock.url].errors)) == [ZeroDivisionError]
""", count=2)


@pytest.mark.asyncio
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
async def test_a_manual_run_reaches_the_tests_loop_as_the_report_advises(scheduler0_mock):
    loop = asyncio.get_running_loop()

    async def handle(webhook):
        assert asyncio.get_running_loop() is loop

    scheduler0_mock.deliver_to(handle)
    daily(scheduler0_mock)
    assert scheduler0_mock.run(1).state == "failed"
    assert "await asyncio.to_thread(scheduler0_mock.run, 1)" in advice(RECEIVERS[scheduler0_mock.url], False)[0]
    assert (await asyncio.to_thread(scheduler0_mock.run, 1)).state == "success"
