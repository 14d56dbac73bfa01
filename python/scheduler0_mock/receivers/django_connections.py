"""Lets a handler on any thread use the connections that hold the transaction of a Django test."""

import gc
import sys
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import cached_property
from typing import Any, Optional

from .event_loops import current_loop
from .handling import HANDLING, Handling


class DjangoConnections:
    """The test's database connections. Create it on the test's thread. It does nothing if Django is not in use."""

    def __init__(self) -> None:
        is_used = "django.db" in sys.modules and sys.modules["django.conf"].settings.configured
        self._db: Any = sys.modules["django.db"] if is_used else None
        self._of_caller = list(sys.modules["django.db"].connections.all()) if is_used else []
        self._is_caller_async = bool(current_loop()) or threading.current_thread() is not threading.main_thread()
        self._lock = threading.Lock()
        self._handlings: set[Handling] = set()
        self._disconnected: list[Any] = []
        self._loan_to_asgiref: Optional[ExitStack] = None

    def __bool__(self) -> bool:
        return bool(self._of_caller)

    @cached_property
    def _connections(self) -> list[Any]:
        """The connections to share with handlers.

        Django gives asynchronous code separate connections, but a test's transaction is on those of the main thread.
        """
        if not (self and self._is_caller_async):
            return self._of_caller
        # Django has no list of all connections.
        kinds, main = set(map(type, self._of_caller)), threading.main_thread().ident
        everyones = [each for each in gc.get_referrers(*kinds) if type(each) in kinds]
        of_test = {each.alias: each for each in everyones if each.in_atomic_block and each._thread_ident == main}
        return [of_test.get(each.alias, each) for each in self._of_caller]

    @contextmanager
    def shared_with(self, handling: Handling) -> Iterator[None]:
        """Shares the connections with a handler. Like Django's test client, it keeps the request from closing them."""
        with ExitStack() as stack:
            if self:
                self._begin(handling)
                stack.callback(self._end, handling)
            for connection in self._connections:
                connection.inc_thread_sharing()
                stack.callback(connection.dec_thread_sharing)
            if self._is_caller_async:
                self.lend_to_asgiref()  # The test's own queries must see what the handler writes.
            yield

    @contextmanager
    def lent(self) -> Iterator[None]:
        """Makes the current thread use the test's connections, as `LiveServerTestCase` does."""
        with ExitStack() as stack:
            for connection in self._connections:
                own = self._db.connections[connection.alias]
                stack.callback(self._db.connections.__setitem__, connection.alias, own)
                self._db.connections[connection.alias] = connection
                connection.inc_thread_sharing()
                stack.callback(connection.dec_thread_sharing)
            yield

    def lend_to_asgiref(self) -> None:
        """Shares the connections, until `close`, with the thread on which `sync_to_async` runs coroutines' queries."""
        with self._lock:
            if not self._loan_to_asgiref and any(each.in_atomic_block for each in self._connections):
                self._loan_to_asgiref = ExitStack()
                _asgiref_thread().submit(self._loan_to_asgiref.enter_context, self.lent())

    def close(self) -> None:
        if self._loan_to_asgiref:
            _asgiref_thread().submit(self._loan_to_asgiref.close)

    def _lend_to_request(self, scope: object = None, **_: Any) -> None:
        """Handles `request_started`, which Django's ASGI handler sends on the thread it has started for a request."""
        if scope and HANDLING.get(None) in self._handlings:
            for connection in self._connections:
                self._db.connections[connection.alias] = connection

    def _begin(self, handling: Handling) -> None:
        signals = sys.modules["django.core.signals"]
        with self._lock:
            self._handlings.add(handling)
            both = (signals.request_started, signals.request_finished)
            self._disconnected += [signal for signal in both if signal.disconnect(self._db.close_old_connections)]
            signals.request_started.connect(self._lend_to_request)

    def _end(self, handling: Handling) -> None:
        with self._lock:
            self._handlings.remove(handling)
            if not self._handlings:
                sys.modules["django.core.signals"].request_started.disconnect(self._lend_to_request)
                while self._disconnected:
                    self._disconnected.pop().connect(self._db.close_old_connections)


def _asgiref_thread() -> Any:
    return sys.modules["asgiref.sync"].SyncToAsync.single_thread_executor
