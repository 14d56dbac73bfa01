"""What the test clients of Django and Flask do around a request. No framework is imported unless it is in use."""

import sys
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from typing import Any


def as_test_client_calls(application: Any) -> Any:
    """Django's ASGI handler would run each view on a new thread, outside the test's transaction."""
    asgi = sys.modules.get("django.core.handlers.asgi")
    if asgi and isinstance(application, asgi.ASGIHandler):
        return __import__("django.core.handlers.wsgi", fromlist=["WSGIHandler"]).WSGIHandler()
    return application


def host_of(application: Any) -> str:
    """The `Host` that the framework's test client sends, which test settings allow."""
    flask = sys.modules.get("flask")
    if flask and isinstance(application, flask.Flask):
        return str(application.config["SERVER_NAME"] or "localhost")
    return "testserver"


@contextmanager
def reporting_exceptions(report: Callable[[BaseException], None]) -> Iterator[None]:
    """Django and Flask turn an exception into a response. Their signals show it, here those of this thread."""
    thread = threading.get_ident()

    def receive(sender: object = None, **details: Any) -> None:
        error = details.get("exception") or sys.exc_info()[1]
        if error and threading.get_ident() == thread:
            report(error)

    with ExitStack() as stack:
        for name in ("django.core.signals", "flask.signals"):
            module = sys.modules.get(name)
            # Before Flask 2.3, signals need an optional package.
            if module and getattr(module, "signals_available", True):
                module.got_request_exception.connect(receive)
                stack.callback(module.got_request_exception.disconnect, receive)
        yield


class DjangoConnections:
    """The database connections of the thread that creates this object; none if Django is not in use."""

    def __init__(self) -> None:
        is_used = "django.db" in sys.modules and sys.modules["django.conf"].settings.configured
        self._db: Any = sys.modules["django.db"] if is_used else None
        self._connections = list(sys.modules["django.db"].connections.all()) if is_used else []
        self._lock = threading.Lock()
        self._users = 0
        self._disconnected: list[Any] = []

    def __bool__(self) -> bool:
        return bool(self._connections)

    @contextmanager
    def shared(self) -> Iterator[None]:
        """Lets the current thread use them, as `LiveServerTestCase` does, and keeps a request from closing them."""
        with ExitStack() as stack:
            if self:
                self._count_user(1)
                stack.callback(self._count_user, -1)
            for connection in self._connections:
                own = self._db.connections[connection.alias]
                stack.callback(self._db.connections.__setitem__, connection.alias, own)
                self._db.connections[connection.alias] = connection
                connection.inc_thread_sharing()
                stack.callback(connection.dec_thread_sharing)
            yield

    def _count_user(self, change: int) -> None:
        signals, close = sys.modules["django.core.signals"], self._db.close_old_connections
        with self._lock:
            self._users += change
            if self._users:
                both = (signals.request_started, signals.request_finished)
                self._disconnected += [signal for signal in both if signal.disconnect(close)]
            while self._disconnected and not self._users:
                self._disconnected.pop().connect(close)
