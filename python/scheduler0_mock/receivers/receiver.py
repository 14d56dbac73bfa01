"""Takes a world's webhooks for the target of `deliver_to`, and keeps what went wrong for the failure report.

While the test waits for the server, another thread makes the request, so that the test's own can run the handlers.
"""

import asyncio
import threading
from collections.abc import Callable, Iterator
from concurrent.futures import Future
from contextlib import contextmanager, suppress
from dataclasses import replace
from typing import Optional, TypeVar
from urllib.parse import quote

from . import frameworks
from .addresses import keep_redirect, restore_redirected
from .advice import advice_for, advice_without_path, no_response
from .connections import Connection
from .deadlines import Deadlines
from .dispatcher import Dispatcher
from .handling import Handling, Response, Webhook
from .listener import Listener
from .targets import Target
from .waiters import Waiter, ends_the_test, on_new_thread

__tracebackhide__ = True
Result = TypeVar("Result")

#: The server sets this header on two copies that must be handled at the same time. One waits this long for the other.
_PAIR, _PAIR_SECONDS = "x-mock-pair", 2
#: This header holds the scheme and host of the executor's own URL.
_ORIGIN = "x-mock-origin"
#: If the world sets a webhook timeout, this header holds it in milliseconds, or `none`.
_TIMEOUT = "x-mock-timeout"
#: This header of a response names the handler's exception, which a framework's error page does not.
_ERROR = "x-mock-error"
_USUAL_TIMEOUT = 30_000
#: A receiver keeps this many exceptions, and drops the oldest.
MOST_ERRORS = 100
_LONGEST_ERROR = 4000


class Receiver:
    def __init__(self, target: Target, has_path: bool, report_error: Callable[[str], None]) -> None:
        """`report_error` tells the server of an exception that the webhook's response does not show."""
        self.target = target
        self.sees_headers = target.sees_headers
        self.errors: list[BaseException] = []
        #: Hints about the failed webhooks, for the failure report.
        self.advice: set[str] = set()
        #: A hint for the failure report, which holds until the first webhook arrives.
        self.advice_if_unused = [] if has_path else advice_without_path(target)
        #: What a wait has raised last. A handler's error on the test's thread reaches `errors` only afterwards.
        self._raised: Optional[BaseException] = None
        self._report_error = report_error
        self._dispatcher = Dispatcher(target)
        self._lock = threading.Lock()
        self._pair = threading.Barrier(2)
        self._delegate = threading.local()
        self._watched_signals: set[tuple[str, str]] = set()
        self._deadlines = Deadlines()
        self._listener = Listener(self._respond)
        self.url = self._listener.url

    @property
    def met_blocked_loop(self) -> bool:
        return self._dispatcher.met_blocked_loop

    @property
    def met_blocked_wait(self) -> bool:
        return self._dispatcher.met_blocked_wait

    def forget_failures(self) -> None:
        self.errors, self.advice = [], set()

    def close(self) -> None:
        self._dispatcher.close()
        self._listener.close()
        self._deadlines.rest()

    # Methods that the test calls

    def wait(self, call: Callable[[], Result]) -> Result:
        """Makes a call of the control API, and handles the webhooks that arrive before its response."""
        if getattr(self._delegate, "is_active", False):
            return call()
        with self._waiting(is_blocking=True) as waiter:
            response = self._start(call)
            waiter.work_until(response)
        return response.result()

    async def wait_async(self, call: Callable[[], Result]) -> Result:
        with self._waiting(is_blocking=False):
            return await asyncio.wrap_future(self._start(call))

    def _start(self, call: Callable[[], Result]) -> "Future[Result]":
        def delegated() -> Result:
            self._delegate.is_active = True
            return call()

        return on_new_thread(delegated)

    @contextmanager
    def _waiting(self, is_blocking: bool) -> Iterator[Waiter]:
        earlier = self.errors
        try:
            with self._dispatcher.waiting(is_blocking) as waiter:
                yield waiter
        except BaseException as raised:
            self._raised = raised
            raise
        for error in self.errors:
            if ends_the_test(error) and error not in earlier and error is not self._raised:
                raise error

    # Methods that run on a webhook's thread

    def _respond(self, webhook: Webhook, connection: Connection) -> None:
        """Holds the response back until background work is done, because the server moves the clock once it has one.

        A complete response is sent shortly before the server's timeout, even if work is still running.
        """
        pair, origin, timeout = webhook.take_headers(_PAIR, _ORIGIN, _TIMEOUT)
        scheme, _, executor_host = (origin or "http://").partition("://")
        webhook.scheme, webhook.host = self.target.scheme or scheme, self.target.host
        restore_redirected(webhook)
        handling = Handling(webhook, is_paired=pair is not None)

        seconds = None if timeout == "none" else int(timeout or _USUAL_TIMEOUT) / 1000
        margin = min(1.0, seconds / 4) if seconds else 0

        def release(is_last: bool) -> None:
            handling.release()
            if response := handling.response:
                if handling.errors:
                    error = (_ERROR, quote(_headline(handling.errors[0])[:_LONGEST_ERROR // 4]))
                    response = replace(response, headers=[*response.headers, error])
                connection.respond(keep_redirect(response, webhook, executor_host, self.url), is_last)

        def release_early() -> None:
            handling.wait_for_response(margin)
            with suppress(OSError):
                release(is_last=True)

        if seconds:
            self._deadlines.add(seconds - margin, release_early)
        if handling.is_paired:
            with suppress(threading.BrokenBarrierError):
                self._pair.wait(_PAIR_SECONDS)
        self.handle(handling)
        # Once `release_early` has begun, the connection must carry no other webhook for it to respond to.
        release(is_last=bool(seconds) and not self._deadlines.cancel(release_early))

    def handle(self, handling: Handling) -> None:
        """Runs the handler and its background work, and always sets a response. Every webhook passes through here."""
        try:
            frameworks.watch_exceptions(self.target.layers, self._watched_signals)
            self._dispatcher.run(handling)
            if not handling.is_responded:
                raise RuntimeError(no_response(self.target))
        except BaseException as error:
            handling.note(error)
            handling.respond(Response(500, body=_headline(error)))
        if handling.response and handling.response.status >= 500:
            for announced in handling.announced:
                handling.note(announced)
        if handling.response and handling.response.status < 400:
            for each in handling.errors:
                if isinstance(each, Exception):
                    self._report_error(_headline(each)[:_LONGEST_ERROR].decode(errors="replace"))
        with self._lock:
            self.errors = [*self.errors, *handling.errors][-MOST_ERRORS:]
            self.advice = self.advice.union(advice_for(self.target, handling))
            self.advice_if_unused = []


def _headline(error: BaseException) -> bytes:
    return f"{type(error).__name__}: {error}".encode(errors="replace")
