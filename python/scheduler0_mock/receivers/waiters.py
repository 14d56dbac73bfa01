"""A test that waits for the server, as in `advance`, lends its thread or event loop to webhook handlers."""

import asyncio
import threading
from collections import deque
from collections.abc import Callable
from concurrent.futures import CancelledError, Future
from contextvars import copy_context
from functools import partial
from typing import Any, Optional, TypeVar

from .event_loops import Loop, current_loop
from .threads import start_thread

__tracebackhide__ = True
Result = TypeVar("Result")


def settle(future: "Future[Result]", work: Callable[[], Result]) -> None:
    """Runs `work` and stores its result or exception in the future, unless the future has been cancelled."""
    if future.set_running_or_notify_cancel():
        try:
            future.set_result(work())
        except BaseException as error:
            future.set_exception(error)


def on_new_thread(work: Callable[[], Result]) -> "Future[Result]":
    future: Future[Result] = Future()
    start_thread("call", settle, future, work)
    return future


async def in_thread(work: Callable[[], Result]) -> Result:
    """Like `asyncio.to_thread`, whose pool would hang if the test has patched `threading`."""
    return await asyncio.wrap_future(on_new_thread(partial(copy_context().run, work)))


def ends_the_test(error: BaseException) -> bool:
    """Whether a handler's exception is meant for the test, as with Ctrl-C, a test timeout or `pytest.fail`."""
    return not isinstance(error, (Exception, asyncio.CancelledError))


class WaitEnded(Exception):
    """The test stopped waiting before it could run a handler, so the handler has not run."""


class Waiter:
    """One wait for the server.

    The waiting code creates it. `is_blocking` says whether the wait blocks that code's event loop, if it has one.
    """

    def __init__(self, is_blocking: bool) -> None:
        self.is_blocking = is_blocking
        self.thread = threading.get_ident()
        self.loop: Optional[Loop] = current_loop()
        self.context = copy_context()
        #: The loop that the waiting thread runs while it has no handler to call.
        self.hosted_loop: Optional[Loop] = None
        self._lock = threading.RLock()
        self._is_over = False
        self._reserved = threading.Lock()
        self._queue: deque[tuple[Future[Any], Callable[[], Any]]] = deque()
        #: The wait is over when all of these are done.
        self._awaited: list[Future[Any]] = []
        self._woken: Future[None] = Future()

    # Methods that run on a webhook's thread

    def reserve(self) -> bool:
        """Reserves the waiting thread, or returns False if another handler has it. After True, `call` must follow."""
        return self._reserved.acquire(blocking=False)

    def call(self, work: Callable[[], Result]) -> Result:
        future: Future[Result] = Future()
        try:
            with self._lock:
                if self._is_over:
                    raise WaitEnded
                if self.loop and not self.is_blocking:
                    self.loop.call_soon_threadsafe(settle, future, work, context=self.context.copy())
                else:
                    self._queue.append((future, work))
                    self._wake()
            return future.result()
        except CancelledError:
            if future.cancelled():
                raise WaitEnded from None
            raise
        finally:
            self._reserved.release()

    def run_loop(self, loop: Loop, until: "Future[Any]") -> bool:
        """Makes the waiting thread run `loop`, or returns False if the wait is already over.

        The wait is extended until `until` is done, because a handler on that loop would otherwise be left suspended.
        """
        with self._lock:
            if not self._is_over:
                self.hosted_loop = loop
                self._also_wait_for(until)
                self._wake()
            return not self._is_over

    # Methods that run on the test's thread

    def work_until(self, done: "Future[Any]") -> None:
        self._also_wait_for(done)
        while True:
            with self._lock:
                self._awaited = [each for each in self._awaited if not each.done()]
                submitted = self._queue.popleft() if self._queue else None
                if not (submitted or self._awaited):
                    return self.end()
                woken = self._woken = Future()
            if submitted:
                settle(*submitted)
                error = submitted[0].exception()
                if error and ends_the_test(error):
                    raise error
            elif self.hosted_loop and not self.hosted_loop.is_closed():
                self.hosted_loop.run_until_complete(asyncio.wrap_future(woken, loop=self.hosted_loop))
            else:
                woken.result()

    def end(self) -> None:
        with self._lock:
            self._is_over = True
            while self._queue:
                self._queue.pop()[0].cancel()

    def _also_wait_for(self, future: "Future[Any]") -> None:
        with self._lock:
            self._awaited.append(future)
        future.add_done_callback(lambda _: self._wake())

    def _wake(self) -> None:
        with self._lock:
            if not self._woken.done():
                self._woken.set_result(None)
