"""The same handler in each framework, and middleware to put around it. This is also Django's URL configuration."""

import json
import threading
from types import SimpleNamespace

import fastapi
import flask
import litestar
import quart
from django.contrib.auth.models import Group
from django.core.asgi import get_asgi_application
from django.core.wsgi import get_wsgi_application
from django.http import HttpResponse
from django.urls import path
from sentry_sdk.integrations.asgi import SentryAsgiMiddleware
from sentry_sdk.integrations.wsgi import SentryWsgiMiddleware
from starlette.middleware.base import BaseHTTPMiddleware

from scheduler0_mock.receivers.handling import HANDLING

SECRET = "X-Webhook-Secret"
urlpatterns = []


class Probe:
    """Keeps what the handler has seen. It finds the test's row only inside the test's transaction."""

    def __init__(self, error=None):
        self.calls = []
        self.error = error

    def handle(self, *request):
        self._keep(Group.objects.get().name, *request)

    async def handle_async(self, *request):
        self._keep((await Group.objects.aget()).name, *request)

    def _keep(self, row, body, secret, scheme=None, host=None, state=None):
        handling, thread = HANDLING.get(), threading.current_thread()
        assert not handling.is_responded
        request = {"body": body, "secret": secret, "scheme": scheme, "host": host, "state": state}
        self.calls.append(SimpleNamespace(row=row, thread=thread, handling=handling, **request))
        if self.error:
            raise self.error


def with_fastapi(probe):
    app = fastapi.FastAPI()

    @app.post("/due")
    async def due(request: fastapi.Request):
        url, state = request.url, request.scope["state"]
        await probe.handle_async(await request.json(), request.headers[SECRET], url.scheme, url.netloc, state)

    return app


def with_litestar(probe):
    @litestar.post("/due")
    async def due(request: litestar.Request) -> None:
        url, state = request.url, request.scope["state"]
        await probe.handle_async(await request.json(), request.headers[SECRET], url.scheme, url.netloc, state)

    return litestar.Litestar([due], logging_config=None, openapi_config=None)


def with_quart(probe):
    app, request = quart.Quart("shop"), quart.request

    @app.post("/due")
    async def due():
        state = request.scope["state"]
        await probe.handle_async(await request.json, request.headers[SECRET], request.scheme, request.host, state)
        return ""

    return app


def with_asgi(probe):
    async def app(scope, receive, send):
        if scope["type"] == "lifespan":
            for _ in ("startup", "shutdown"):
                await send({"type": (await receive())["type"] + ".complete"})
            return
        body = json.loads((await receive())["body"])
        headers = {name.decode(): value.decode() for name, value in scope["headers"]}
        await probe.handle_async(body, headers[SECRET.lower()], scope["scheme"], headers["host"], scope["state"])
        await send({"type": "http.response.start", "status": 200, "headers": []})
        await send({"type": "http.response.body"})

    return app


def with_flask(probe):
    app, request = flask.Flask("shop"), flask.request

    @app.post("/due")
    def due():
        probe.handle(request.json, request.headers[SECRET], request.scheme, request.host)
        return ""

    return app


def with_django(probe, get_application=get_wsgi_application):
    def due(request):
        probe.handle(json.loads(request.body), request.headers[SECRET], request.scheme, request.get_host())
        return HttpResponse()

    urlpatterns[:] = [path("due", due)]
    return get_application()


def with_wsgi(probe):
    def app(environ, start_response):
        body = json.loads(environ["wsgi.input"].read(int(environ["CONTENT_LENGTH"])))
        probe.handle(body, environ["HTTP_X_WEBHOOK_SECRET"], environ["wsgi.url_scheme"], environ["HTTP_HOST"])
        start_response("200 OK", [])
        return []

    return app


def with_function(probe):
    return lambda webhook, headers: probe.handle(webhook, headers[SECRET])


def with_coroutine(probe):
    async def due(webhook, headers):
        await probe.handle_async(webhook, headers[SECRET])

    return due


#: The interface of each stack, and the function that builds its application.
STACKS = {
    "fastapi": ("asgi", with_fastapi),
    "litestar": ("asgi", with_litestar),
    "quart": ("asgi", with_quart),
    "asgi": ("asgi", with_asgi),
    "django-asgi": ("asgi", lambda probe: with_django(probe, get_asgi_application)),
    "django": ("wsgi", with_django),
    "flask": ("wsgi", with_flask),
    "wsgi": ("wsgi", with_wsgi),
    "function": ("function", with_function),
    "coroutine": ("function", with_coroutine),
}


def in_function(inner, interface):
    async def asgi(scope, receive, send):
        await inner(scope, receive, send)

    return {
        "asgi": asgi,
        "wsgi": lambda environ, start_response: inner(environ, start_response),
        "function": lambda webhook, headers: inner(webhook, headers),
    }[interface]


def in_object(inner, interface):
    class Handler:
        def __init__(self, function):
            self.function = function

        def __call__(self, webhook, headers):
            return self.function(webhook, headers)

    def in_another_task(app):
        return SentryAsgiMiddleware(BaseHTTPMiddleware(app, lambda request, call_next: call_next(request)))

    return {"asgi": in_another_task, "wsgi": SentryWsgiMiddleware, "function": Handler}[interface](inner)


MIDDLEWARE = {"bare": lambda inner, interface: inner, "function": in_function, "object": in_object}
