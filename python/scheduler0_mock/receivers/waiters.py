"""A test that waits for the server, as in `advance`, lends its thread or event loop to webhook handlers."""

import asyncio
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextvars import copy_context
from queue import SimpleQueue
from typing import Any, Optional, TypeVar

from .event_loops import Loop, current_loop

Result = TypeVar("Result")


def settle(future: "Future[Result]", work: Callable[[], Result]) -> None:
    """Does nothing if the future has been cancelled."""
    if future.set_running_or_notify_cancel():
        try:
            future.set_result(work())
        except BaseException as error:
            future.set_exception(error)


def on_new_thread(work: Callable[[], Result]) -> "Future[Result]":
    future: Future[Result] = Future()
    threading.Thread(target=settle, args=[future, work], name="scheduler0-mock call", daemon=True).start()
    return future


def ends_the_test(error: BaseException) -> bool:
    """Ctrl-C, a time limit or `pytest.fail` in a handler is not the application's failure."""
    return not isinstance(error, (Exception, asyncio.CancelledError))


class Waiter:
    """Created by the code that waits. `is_blocking` says whether that keeps its event loop, if any, from running."""

    def __init__(self, is_blocking: bool) -> None:
        self.is_blocking = is_blocking
        self.loop: Optional[Loop] = current_loop()
        self.context = copy_context()
        #: Whether a handler is using its thread.
        self.is_busy = False
        self._queue: SimpleQueue[Optional[tuple[Future[Any], Callable[[], Any]]]] = SimpleQueue()

    def submit(self, work: Callable[[], Result]) -> "Future[Result]":
        future: Future[Result] = Future()
        if self.loop and not self.is_blocking:
            self.loop.call_soon_threadsafe(settle, future, work, context=self.context.copy())
        else:
            self._queue.put((future, work))
        return future

    def work_until(self, done: "Future[Any]") -> None:
        done.add_done_callback(lambda _: self._queue.put(None))
        while submitted := self._queue.get():
            settle(*submitted)
            error = submitted[0].exception()
            if error and ends_the_test(error):
                raise error

    def cancel_rest(self) -> None:
        while not self._queue.empty():
            if submitted := self._queue.get():
                submitted[0].cancel()
