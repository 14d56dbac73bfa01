"""What `deliver_to` finds out about its target, and the arguments for what it cannot."""

import asyncio
import functools
import threading
from contextlib import asynccontextmanager, closing

import flask
import litestar.testing
import pytest
import quart
from fastapi import FastAPI, Request
from fastapi.testclient import TestClient
from starlette.middleware.httpsredirect import HTTPSRedirectMiddleware
from starlette.middleware.trustedhost import TrustedHostMiddleware
from webhooks import daily, next_status, own_url, report

from scheduler0_mock.receivers.addresses import keep_redirect
from scheduler0_mock.receivers.handling import Response, Webhook


@pytest.fixture
def world(scheduler0_mock):
    daily(scheduler0_mock)
    return scheduler0_mock


def with_route(app, handler=lambda: ""):
    app.post("/due")(handler)
    return app


def with_lifespan():
    @asynccontextmanager
    async def lifespan(_):
        yield {"loop": asyncio.get_running_loop()}

    async def due(request: Request):
        assert request.state.loop is asyncio.get_running_loop()

    return with_route(FastAPI(lifespan=lifespan), due)


@pytest.mark.parametrize("interface, make", [("asgi", FastAPI), ("wsgi", lambda: flask.Flask("shop"))])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_an_application_with_star_args_needs_the_interface_that_the_report_names(world, interface, make):
    app = with_route(make())
    world.deliver_to(lambda *args: app(*args), "/due")
    assert (next_status(world), f'interface="{interface}"' in report(world)) == (500, True)
    world.deliver_to(lambda *args: app(*args), "/due", interface=interface)
    assert next_status(world) == 200


def test_a_subclass_with_star_args_has_its_frameworks_interface(world):
    class Traced(FastAPI):
        async def __call__(self, *args):
            await super().__call__(*args)

    world.deliver_to(with_route(Traced()), "/due")
    assert next_status(world) == 200


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_function_whose_decorator_supplies_an_argument_needs_the_interface(world):
    handler = functools.wraps(lambda webhook, session: None)(lambda webhook: 204)
    world.deliver_to(handler, "/due")
    assert (next_status(world), 'interface="function"' in report(world)) == (500, True)
    world.deliver_to(handler, interface="function")
    assert next_status(world) == 204


def test_the_lifespan_inside_a_middleware_is_told_from_its_twins(world):
    def wrap(inner):
        async def middleware(scope, receive, send):
            loops.append(asyncio.get_running_loop())
            await inner(scope, receive, send)

        return middleware

    api, loops = with_lifespan(), []
    with TestClient(wrap(with_lifespan())), TestClient(api) as client, TestClient(wrap(with_lifespan())):
        world.deliver_to(wrap(api), "/due")
        assert (next_status(world), loops[-1]) == (200, client.app_state["loop"])


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_hidden_lifespan_needs_the_argument_that_the_report_names(world):
    routes = {"http": with_lifespan()}

    async def router(scope, receive, send):
        await routes[scope["type"]](scope, receive, send)

    with TestClient(routes["http"]) as client:
        world.deliver_to(router, "/due")
        assert (next_status(world), "lifespan=client" in report(world)) == (500, True)
        for lifespan in [client, (client.app_state, client.app_state["loop"])]:
            world.deliver_to(router, "/due", lifespan=lifespan)
            assert next_status(world) == 200
    assert (next_status(world), "has ended" in report(world)) == (500, True)


ADVICE = ["lifespan=", "if the route is right"]
TOKEN = "f3a91c7be2d84056a1b9c0de77425e18"


@pytest.mark.parametrize("path, handler, advice", [
    ("/due", lambda: {}["data"], []),
    ("/due", asyncio.get_running_loop, []),
    ("/due", lambda: FastAPI().state.pool, ADVICE[:1]),
    (f"/{TOKEN}/due", lambda: "", ADVICE[1:]),
])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_advice_follows_from_the_failure(world, path, handler, advice):
    world.deliver_to(with_route(FastAPI(), handler), path)
    assert next_status(world) >= 400
    assert [each for each in [*ADVICE, TOKEN] if each in report(world)] == advice


def test_a_coroutine_runs_on_the_loop_of_litestars_client(world):
    async def due(webhook):
        assert threading.current_thread() is thread

    with litestar.testing.TestClient(litestar.Litestar(logging_config=None)) as client:
        thread = client.blocking_portal.call(threading.current_thread)
        world.deliver_to(due, lifespan=client)
        assert next_status(world) == 200


def test_a_given_loop_that_nobody_runs_is_run_and_left_open(world):
    with closing(asyncio.new_event_loop()) as loop:
        world.deliver_to(with_lifespan(), "/due", lifespan=({"loop": loop}, loop))
        assert world.advance(days=2).succeeded == 2
        world.deliver_to(None)
        assert not loop.is_closed()


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_trusted_host_needs_the_argument_that_the_report_names(world):
    app = TrustedHostMiddleware(with_route(FastAPI()), ["shop.invalid"])
    world.deliver_to(app, "/due")
    assert (next_status(world), "host=" in report(world)) == (400, True)
    world.deliver_to(app, "/due", host="shop.invalid")
    assert next_status(world) == 200


def test_quarts_server_name_is_the_default_host(world):
    app = quart.Quart("shop", subdomain_matching=True)
    app.config["SERVER_NAME"] = "shop.invalid"
    world.deliver_to(with_route(app), "/due")
    assert next_status(world) == 200


@pytest.mark.parametrize("path", ["/shop/due", "/due"])
@pytest.mark.parametrize("framework, make", [(flask, flask.Flask), (quart, quart.Quart)])
def test_an_application_under_a_prefix_sees_its_whole_url(world, framework, make, path):
    seen = []
    app = with_route(make("shop"), lambda: seen.append(framework.request.url) or "")
    world.deliver_to(app, path, host="https://shop.invalid:8443", root_path="/shop/")
    assert (next_status(world), seen) == (200, ["https://shop.invalid:8443/shop/due"])


@pytest.mark.parametrize("scheme", ["http", "https"])
def test_an_application_that_insists_on_https_is_reached(scheduler0_mock, scheme):
    scheduler0_mock.deliver_to(HTTPSRedirectMiddleware(with_route(FastAPI())), host=scheduler0_mock.url.split("/")[2])
    daily(scheduler0_mock, own_url(scheduler0_mock, scheme))
    assert next_status(scheduler0_mock) == 200


def test_a_redirect_to_the_executors_host_comes_back_to_the_handler(scheduler0_mock):
    url, seen = own_url(scheduler0_mock, "http", "/moved?a=b"), []
    app = with_route(flask.Flask("shop"), lambda: flask.redirect(url, 307))
    app.post("/moved", endpoint="moved")(lambda: seen.append(flask.request.url) or "")
    scheduler0_mock.deliver_to(app)
    daily(scheduler0_mock, own_url(scheduler0_mock, "http"))
    assert (next_status(scheduler0_mock), seen) == (200, [url])


@pytest.mark.parametrize("location, leaves", [
    ("https://www.shop.invalid/due", False), ("//shop.invalid", False), ("due/", False),
    ("http://127.0.0.1:7070/__sink/x", True), ("http://[", True),
])
def test_only_a_redirect_to_this_machine_leaves_the_receiver(location, leaves):
    kept = keep_redirect(Response(307, [("Location", location)]), Webhook("POST", "/due", "", [], b""), "", "receiver")
    assert kept.headers[0][1].partition("/__redirected/")[0] == (location if leaves else "receiver")


@pytest.mark.parametrize("target, arguments, words", [
    (print, {"interface": "ASGI"}, 'must be "asgi"'),
    (print, {"host": "shop.invalid/shop"}, "goes in root_path="),
    (print, {"host": "shop\r\nCookie: a"}, "must be like"),
    (print, {"root_path": "/shop"}, "does not apply to a function"),
    (FastAPI(), {"root_path": "shop"}, "must start with a slash"),
    (FastAPI(), {"lifespan": TestClient(FastAPI())}, "inside its `with` block"),
    (flask.Flask("shop"), {"lifespan": ({}, None)}, "does not apply to a WSGI"),
    (None, {"host": "shop.invalid"}, "only to an application or a function"),
])
def test_a_wrong_argument_is_named_and_the_earlier_target_stays(world, target, arguments, words):
    world.deliver_to(lambda _: 204)
    with pytest.raises((TypeError, ValueError), match=words):
        world.deliver_to(target, **arguments)
    assert next_status(world) == 204


def test_a_functions_headers_are_a_dict_that_ignores_case(world):
    seen = []
    world.deliver_to(lambda _, headers: seen.append(headers))
    world.advance(days=1)
    headers = seen[0].copy()
    assert isinstance(headers, dict) and "Content-Type" in list(headers)
    assert "content-type" in headers
    assert headers["content-type"] == headers.get("CONTENT-TYPE") == headers.pop("content-Type") == "application/json"
    assert ("Content-Type" in headers, headers.get("content-type", "none"), headers.get(1)) == (False, "none", None)


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_function_that_fails_as_an_application_is_told_of_interface(world):
    world.deliver_to(lambda payload, db: payload["job"], "/due")
    assert (next_status(world), 'interface="function"' in report(world)) == (500, True)
