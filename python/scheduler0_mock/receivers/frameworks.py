"""Special cases for Django, Flask, Litestar and Quart. No framework is imported unless it is in use."""

import asyncio
import sys
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from contextvars import ContextVar
from typing import Any

from .handling import HANDLING

#: The Quart applications that a webhook has reached, each with the background tasks that it had before.
_EARLIER_TASKS: ContextVar[dict[Any, set[Any]]] = ContextVar("scheduler0_mock_earlier_tasks")


def _instances(layers: list[Any], module: str, name: str) -> list[Any]:
    kind = getattr(sys.modules.get(module), name, ())
    return [each for each in layers if issubclass(type(each), kind)] if kind else []


def as_test_client_calls(application: Any) -> Any:
    """Replaces Django's ASGI handler with its WSGI handler, so that views run on the test's thread, not a new one."""
    if _instances([application], "django.core.handlers.asgi", "ASGIHandler"):
        return __import__("django.core.handlers.wsgi", fromlist=["WSGIHandler"]).WSGIHandler()
    return application


def host_of(layers: list[Any]) -> str:
    """The `Host` that the framework's test client sends, which test settings allow."""
    for application in _instances(layers, "flask", "Flask") + _instances(layers, "quart", "Quart"):
        if application.config["SERVER_NAME"]:
            return str(application.config["SERVER_NAME"])
    return "localhost" if _instances(layers[:1], "flask", "Flask") else "testserver"


@asynccontextmanager
async def finishing_background_tasks(layers: list[Any]) -> AsyncIterator[None]:
    """Waits for Quart's background tasks. Other frameworks finish theirs before the ASGI call returns."""
    earlier = {each: set(each.background_tasks) for each in _instances(layers, "quart", "Quart")}
    _EARLIER_TASKS.set(earlier)
    if signals := sys.modules.get("quart.signals"):
        signals.request_started.connect(_note_quart)  # A mounted application is not in `layers`.
    yield
    while added := [task for each in earlier for task in set(each.background_tasks) - earlier[each] if not task.done()]:
        await asyncio.wait(added)


async def _note_quart(application: Any, **details: Any) -> None:
    _EARLIER_TASKS.get({}).setdefault(application, set(application.background_tasks))


def watch_exceptions(layers: list[Any], watched: set[tuple[str, str]]) -> None:
    """Subscribes to the exceptions that frameworks turn into responses. Calling this twice does no harm.

    `watched` has the signals that earlier calls have subscribed to, and gets the new ones.
    """
    for application in _instances(layers, "litestar", "Litestar"):
        if _note_server_error not in application.after_exception:
            application.after_exception.append(_note_server_error)
    for name, signal, receiver in [
        ("django.core.signals", "got_request_exception", _note_exception),
        ("flask.signals", "got_request_exception", _note_exception),
        ("quart.signals", "got_request_exception", _note_exception_async),
        ("quart.signals", "got_background_exception", _note_exception_async),
    ]:
        module = sys.modules.get(name)
        if module is None or (name, signal) in watched:
            continue
        # Before Flask 2.3, signals need an optional package.
        if hasattr(module, signal) and getattr(module, "signals_available", True):
            getattr(module, signal).connect(receiver)
            watched.add((name, signal))


def _note_exception(sender: object = None, **details: Any) -> None:
    if handling := HANDLING.get(None):
        handling.note(details.get("exception", sys.exc_info()[1]))


async def _note_exception_async(sender: object = None, **details: Any) -> None:
    _note_exception(sender, **details)


async def _note_server_error(error: Exception, scope: object) -> None:
    """Litestar also announces the exceptions that an application handles, so only the response can tell."""
    if handling := HANDLING.get(None):
        handling.announced.append(error)
