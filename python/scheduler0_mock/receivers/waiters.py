"""A test that waits for the server, as in `advance`, lends its thread or event loop to webhook handlers."""

import asyncio
import threading
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future
from contextvars import copy_context
from functools import partial
from typing import Any, Optional, TypeVar

from .event_loops import Loop, current_loop
from .handling import Handling
from .outcomes import Outcome, settle
from .threads import Signal, start_thread

__tracebackhide__ = True
Result = TypeVar("Result")


def on_new_thread(work: Callable[[], Result]) -> "Future[Result]":
    future: Future[Result] = Future()
    def run() -> None:
        if future.set_running_or_notify_cancel():
            settle(future, work)

    start_thread("call", run)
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
        self._queue: deque[tuple[Outcome[Any], Callable[[], Any]]] = deque()
        #: The wait is over when the server has responded and these webhooks are released.
        self._hosted: list[Handling] = []
        self._has_response = False
        self._signal = Signal()
        #: While the waiting thread runs a loop, this future ends that run.
        self._woken: Optional[Future[None]] = None

    # Methods that run on a webhook's thread

    def reserve(self) -> bool:
        """Reserves the waiting thread, or returns False if another handler has it. After True, `call` must follow."""
        return self._reserved.acquire(blocking=False)

    def call(self, work: Callable[[], Result]) -> Result:
        outcome: Outcome[Result] = Outcome()
        try:
            with self._lock:
                if self._is_over:
                    raise WaitEnded
                if self.loop and not self.is_blocking:
                    self.loop.call_soon_threadsafe(outcome.settle, work, context=self.context.copy())
                else:
                    self._queue.append((outcome, work))
                    self._wake()
            return outcome.result()
        finally:
            self._reserved.release()

    def run_loop(self, loop: Loop, until: Handling) -> bool:
        """Makes the waiting thread run `loop`, or returns False if the wait is already over.

        The wait is extended until `until` is released, because a handler on that loop would otherwise stay suspended.
        """
        with self._lock:
            if not self._is_over:
                self._hosted = [each for each in self._hosted if not each.is_released] + [until]
                until.on_release.append(self._check_for_end)
                if self.hosted_loop is not loop:
                    self.hosted_loop = loop
                    self._wake()
            return not self._is_over

    # Methods that run on the test's thread

    def work_until(self, done: "Future[Any]") -> None:
        done.add_done_callback(self._note_response)
        while True:
            with self._lock:
                submitted = self._queue.popleft() if self._queue else None
                if not submitted and self._has_response and all(each.is_released for each in self._hosted):
                    return self.end()
                loop = None if submitted or not self.hosted_loop or self.hosted_loop.is_closed() else self.hosted_loop
                woken = self._woken = Future() if loop else None
            if submitted:
                outcome, work = submitted
                outcome.settle(work)
                if outcome.error and ends_the_test(outcome.error):
                    raise outcome.error
            elif loop and woken:
                loop.run_until_complete(asyncio.wrap_future(woken, loop=loop))
            else:
                self._signal.wait()

    def end(self) -> None:
        with self._lock:
            self._is_over = True
            while self._queue:
                self._queue.pop()[0].set_exception(WaitEnded())

    # Methods that run on any thread

    def _note_response(self, _: object) -> None:
        self._has_response = True
        self._wake()

    def _check_for_end(self) -> None:
        if self._has_response:
            self._wake()

    def _wake(self) -> None:
        with self._lock:
            if not self._woken:
                self._signal.set()
            elif not self._woken.done():
                self._woken.set_result(None)
