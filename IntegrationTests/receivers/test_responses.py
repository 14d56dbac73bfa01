"""The completed response decides a webhook's outcome, and the clock waits for the work that follows it."""

import asyncio
import json
import threading
import time
from datetime import date
from http import HTTPStatus
from types import SimpleNamespace

import fastapi
import flask
import litestar.background_tasks
import pytest
import quart
from django.http import HttpResponse, StreamingHttpResponse
from hypercorn.middleware import DispatcherMiddleware
from starlette.background import BackgroundTask
from webhooks import daily, next_status, report
from werkzeug.exceptions import Forbidden, HTTPException

from scheduler0_mock.receivers.event_loops import close_idle
from scheduler0_mock.receivers.handling import HANDLING


def own(name, **attributes):
    return type(name, (SimpleNamespace,), {})(**attributes)


@pytest.mark.parametrize("result, status", [
    (own("FakeResponse", status_code=401), 401),
    (own("Response", status=401, body="", headers={}), 401),
    (own("SurveyResponse", respondent="ada", status=410), 200),
    ((own("SurveyResponse", status=410), 201), 201),
    (("invoice", 450), 450),
    (fastapi.Response(status_code=401), 401),
    (flask.Response(status=401), 401),
    (quart.Response(status=401), 401),
    (litestar.Response("", status_code=401), 401),
    (HttpResponse(status=401), 401),
    (Forbidden(), 403),
    ((Forbidden(), 401), 401),
    (HTTPException(response=flask.Response(status=401)), 401),
    (("no", 401), 401),
    (({"error": "no"}, HTTPStatus.UNAUTHORIZED, {}), 401),
    (("no", "401 UNAUTHORIZED"), 401),
    ((flask.Response(), 401), 401),
    ((flask.Response(status=401), {"Retry-After": "1"}), 401),
    (litestar.Response(""), 200),
    (("sent", 3), 200),
    ((7, 404), 200),
    (SimpleNamespace(status=500), 200),
    (False, 200),
])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_functions_result_decides_the_status(scheduler0_mock, result, status):
    daily(scheduler0_mock)
    for function in [lambda _: result, lambda _: asyncio.sleep(0, result)]:
        scheduler0_mock.deliver_to(function)
        assert next_status(scheduler0_mock) == status


def chunks(error):
    yield "half"
    if error:
        raise error


async def async_chunks(error):
    for chunk in chunks(error):
        yield chunk


@pytest.mark.parametrize("stream, status", [
    (chunks, 200),
    (async_chunks, 200),
    (lambda error: (chunks(error), 202), 202),
    (lambda error: flask.Response(chunks(error), 202), 202),
    (lambda error: fastapi.responses.StreamingResponse(chunks(error), 202), 202),
    (lambda error: litestar.response.Stream(async_chunks(error), status_code=202), 202),
    (lambda error: StreamingHttpResponse(chunks(error), status=202), 202),
])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_function_that_streams_is_run_to_its_end(scheduler0_mock, stream, status):
    daily(scheduler0_mock)
    scheduler0_mock.deliver_to(lambda _: stream(None))
    assert next_status(scheduler0_mock) == status
    scheduler0_mock.deliver_to(lambda _: stream(LookupError("no card")))
    assert (next_status(scheduler0_mock), "no card" in report(scheduler0_mock)) == (500, True)


@pytest.mark.parametrize("result, body", [
    (({"error": "no thé"}, 422), '{"error": "no thé"}'),
    (("no tea", 422, {}), "no tea"),
    ((b"no tea", 422), "no tea"),
    (["tea"], '["tea"]'),
    (({"on": date(2026, 1, 2), "row": object()}, 200), '{"on": "2026-01-02", "row": "<object>"}'),
    (({(1, 2): 3}, 200), "<a dict that is not JSON"),
    (({"token": "plum7-orchard"}, 401), '{"token": "***"}'),
    (fastapi.Response("no tea", 422), "no tea"),
    (flask.Response("no tea", 422), "no tea"),
    (quart.Response("no tea", 422), "no tea"),
    (litestar.Response({"tea": 0}, status_code=422), '{"tea": 0}'),
    (HttpResponse("no tea", status=422), "no tea"),
    (Forbidden("no tea"), "no tea"),
    (chunks(None), "half"),
    (fastapi.responses.StreamingResponse(async_chunks(None)), "half"),
])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_functions_body_is_in_the_delivery_log(scheduler0_mock, result, body):
    daily(scheduler0_mock)
    scheduler0_mock.deliver_to(lambda _: result)
    assert next_status(scheduler0_mock) < 500
    assert body in json.dumps(scheduler0_mock.call("GET", "deliveries/1")["answer"]["body"], ensure_ascii=False)


def after_fastapi(work):
    app = fastapi.FastAPI()

    @app.post("/due", status_code=202)
    def due(tasks: fastapi.BackgroundTasks):
        tasks.add_task(work)

    return app


def after_flask(work):
    app, response = flask.Flask("shop"), flask.Response(status=202)
    response.call_on_close(work)
    app.post("/due")(lambda: response)
    return app


def after_quart(work):
    app = quart.Quart("shop")

    @app.post("/due")
    async def due():
        app.add_background_task(work)
        return "", 202

    return app


def after_mounted_quart(work):
    app = fastapi.FastAPI()
    app.mount("/", after_quart(work))
    return app


def after_dispatched_quart(work):
    return DispatcherMiddleware({"": after_quart(work)})


def after_another_task_of_quart(work):
    async def first():
        await asyncio.sleep(0.05)
        quart.current_app.add_background_task(work)

    return after_quart(first)


def after_starlette_response(work):
    return lambda _: fastapi.Response(status_code=202, background=BackgroundTask(work))


def after_litestar_response(work):
    return lambda _: asyncio.sleep(0, litestar.Response("", background=litestar.background_tasks.BackgroundTask(work)))


def after_flask_response(work):
    response = flask.Response(status=202)
    response.call_on_close(work)
    return lambda _: response


@pytest.mark.parametrize("after", [
    after_fastapi, after_flask, after_quart, after_mounted_quart, after_dispatched_quart, after_another_task_of_quart,
    after_starlette_response, after_litestar_response, after_flask_response,
])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_the_clock_waits_for_background_work_and_its_exception_fails_no_run(scheduler0_mock, after):
    seen = []

    def work():
        HANDLING.get().wait_for_response(30)
        time.sleep(0.05)
        seen.append((scheduler0_mock.now.day, HANDLING.get().is_responded))
        raise LookupError("no card")

    scheduler0_mock.deliver_to(after(work), "/due")
    daily(scheduler0_mock)
    assert (scheduler0_mock.advance(days=2).succeeded, seen) == (2, [(1, True), (2, True)])
    assert "raised 2 times" in report(scheduler0_mock)


@pytest.mark.parametrize("after", [after_fastapi, after_flask, after_quart])
def test_background_work_that_outlasts_the_timeout_is_no_failure(scheduler0_mock, after):
    finished = threading.Event()

    def work():
        while not scheduler0_mock.deliveries():
            time.sleep(0.1)
        finished.set()

    scheduler0_mock.settings(webhook_timeout="4s")
    scheduler0_mock.deliver_to(after(work), "/due")
    daily(scheduler0_mock)
    assert (next_status(scheduler0_mock), finished.wait(30)) == (202, True)


def test_a_loop_calls_its_last_callbacks_before_it_closes():
    """AnyIO ends its worker threads in such a callback, and Python cannot exit while they live."""
    loop, called = asyncio.new_event_loop(), []
    loop.call_soon(called.append, "done")
    close_idle(loop)
    close_idle(loop)
    assert (called, loop.is_closed()) == (["done"], True)


@pytest.mark.parametrize("is_in_a_loop", [False, True])
def test_a_handlers_tasks_end_with_its_delivery(scheduler0_mock, is_in_a_loop):
    tasks = []

    async def due(_):
        tasks.append(asyncio.create_task(asyncio.sleep(3600)))

    async def end():
        scheduler0_mock.deliver_to(None)

    scheduler0_mock.deliver_to(due)
    daily(scheduler0_mock)
    assert next_status(scheduler0_mock) == 200
    if is_in_a_loop:
        asyncio.run(end())
    else:
        scheduler0_mock.deliver_to(None)
    assert (tasks[0].cancelled(), tasks[0].get_loop().is_closed()) == (True, True)


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_handler_that_never_responds_times_out(scheduler0_mock):
    scheduler0_mock.settings(webhook_timeout="1s")
    scheduler0_mock.deliver_to(lambda _: asyncio.sleep(3600))
    daily(scheduler0_mock)
    assert scheduler0_mock.advance(days=1).failed == 1
