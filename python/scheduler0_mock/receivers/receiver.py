"""Runs the target of `deliver_to` where the framework's test client would: on the test's thread or event loop.

While the test waits for the server, the request to the server is made by another thread, and the test's own runs the
handlers. A webhook that cannot wait for that is handled on the thread that has read it.
"""

import asyncio
import threading
from collections.abc import Awaitable, Callable, Iterator
from concurrent.futures import CancelledError, Future
from contextlib import contextmanager, suppress
from contextvars import copy_context
from typing import Any, Optional, TypeVar, Union

from . import frameworks
from .event_loops import BackgroundLoop, Loop, close_idle, current_loop, running_lifespan, running_loops
from .listener import Listener
from .targets import ApplicationFailed, Response, Target, Webhook
from .waiters import Waiter, ends_the_test, on_new_thread, settle

__tracebackhide__ = True
Result = TypeVar("Result")

#: Set by the server where no `advance` will come: `true`, or `pair` on two copies that are to overlap.
URGENT = "x-mock-urgent"
#: How long a webhook waits for the test's thread or loop, or for its copy.
WAIT_SECONDS = 2
#: How long the server waits for a handler.
DELIVERY_SECONDS = 30
#: The newest exceptions are kept.
MOST_ERRORS = 100


class _WaitEnded(Exception):
    """The test stopped waiting before it came to a handler, which has therefore not run."""


class Receiver:
    #: False runs every handler as an urgent one is run. A test that fails then has a handler tied to its thread.
    uses_test_thread = True

    def __init__(self, target: Any) -> None:
        self.target = Target(target)
        self.sees_headers = self.target.sees_headers
        self.errors: list[BaseException] = []
        #: Whether a coroutine had to run on another loop, because a synchronous call blocked the test's.
        self.met_blocked_loop = False
        self._thread = threading.get_ident()
        self._context = copy_context()
        self._connections = frameworks.DjangoConnections()
        self._changed = threading.Condition()
        self._waiters: list[Waiter] = []
        self._is_closed = False
        self._pair = threading.Barrier(2)
        self._delegate = threading.local()
        self._foreground: Optional[Loop] = None
        #: A future for each handler that is to run on that loop, done when the handler is.
        self._on_foreground: set[Future[None]] = set()
        self._background: Optional[BackgroundLoop] = None
        self._listener = Listener(self._respond, self.target.host)
        self.url = self._listener.url

    def close(self) -> None:
        with self._changed:
            self._is_closed = True
            self._changed.notify_all()
        self._listener.close()
        if self._foreground and not self._foreground.is_running():
            close_idle(self._foreground)
        if self._background:
            self._background.close()

    # The test's side

    def wait(self, call: Callable[[], Result]) -> Result:
        """Makes a call of the control API, and handles the webhooks that arrive before its response."""
        if getattr(self._delegate, "is_active", False):
            return call()
        if self.target.is_async and not current_loop() and threading.get_ident() == self._thread:
            self._foreground = self._foreground or asyncio.new_event_loop()
            return self._foreground.run_until_complete(self._wait_and_finish_handlers(call))
        with self._waiting(is_blocking=True) as waiter:
            response = self._start(call)
            waiter.work_until(response)
        return response.result()

    async def wait_async(self, call: Callable[[], Result]) -> Result:
        with self._waiting(is_blocking=False):
            return await asyncio.wrap_future(self._start(call))

    async def _wait_and_finish_handlers(self, call: Callable[[], Result]) -> Result:
        """The loop stops afterwards, which would leave a handler on it suspended."""
        try:
            return await self.wait_async(call)
        finally:
            with self._changed:
                unfinished = list(self._on_foreground)
            if unfinished:
                await asyncio.wait(list(map(asyncio.wrap_future, unfinished)), timeout=DELIVERY_SECONDS)

    def _start(self, call: Callable[[], Result]) -> "Future[Result]":
        def delegated() -> Result:
            self._delegate.is_active = True
            return call()

        return on_new_thread(delegated)

    @contextmanager
    def _waiting(self, is_blocking: bool) -> Iterator[Waiter]:
        waiter, earlier = Waiter(is_blocking), self.errors
        with self._changed:
            self._waiters.append(waiter)
            self._changed.notify_all()
        try:
            yield waiter
        finally:
            with self._changed:
                self._waiters.remove(waiter)
            waiter.cancel_rest()
        for error in self.errors:
            if ends_the_test(error) and error not in earlier:
                raise error

    # The webhook's side

    def _respond(self, webhook: Webhook) -> Response:
        urgency = next((value for name, value in webhook.headers if name.lower() == URGENT), None)
        webhook.headers = [(name, value) for name, value in webhook.headers if name.lower() != URGENT]
        if urgency == "pair":
            with suppress(threading.BrokenBarrierError):
                self._pair.wait(WAIT_SECONDS)
        while True:
            with self._changed:
                if not (urgency or self._waiters or self._is_closed):
                    self._changed.wait(WAIT_SECONDS)
                if self._is_closed:
                    return Response(503, body=b"deliver_to() has ended")
                waiter = self._waiters[-1] if self._waiters else None
            try:
                return self._handle(webhook, waiter)
            except _WaitEnded:
                continue
            except ApplicationFailed as failure:
                return self._failed(failure.__cause__ or failure, failure.response)
            except BaseException as error:
                return self._failed(error, None)

    def _handle(self, webhook: Webhook, waiter: Optional[Waiter]) -> Response:
        loop, state = self._loop_and_state(waiter) if self.target.is_async else (None, {})

        def call() -> Union[Response, Awaitable[Response]]:
            with self._connections.shared(), frameworks.reporting_exceptions(self._note):
                return self.target.call(webhook, state)

        context = (waiter.context if waiter else self._context).copy()
        result = self._on_test_thread(call, waiter) or context.run(call)
        if isinstance(result, Response):
            return result
        return context.run(self._await, result, loop or self._loop_and_state(waiter)[0], waiter)

    def _on_test_thread(self, call: Callable[[], Result], waiter: Optional[Waiter]) -> Optional[Result]:
        """None if that thread is not available."""
        # Django refuses queries on a thread that has an event loop.
        if not waiter or not self.uses_test_thread or self.target.is_async or (waiter.loop and self._connections):
            return None
        with self._changed:
            if waiter not in self._waiters:
                raise _WaitEnded
            if waiter.is_busy:
                return None
            waiter.is_busy = True
            result = waiter.submit(call)
        try:
            return result.result()
        except CancelledError:
            if result.cancelled():
                raise _WaitEnded from None
            raise
        finally:
            waiter.is_busy = False

    def _loop_and_state(self, waiter: Optional[Waiter]) -> tuple[Loop, dict[str, Any]]:
        """The loop of the application's lifespan, else the test's, else one of our own."""
        running = running_loops()
        loop = (waiter and waiter.loop) or running.get(self._thread)
        loops = list(filter(None, {loop, *running.values()}))
        lifespan = running_lifespan(self.target.application, loops) if self.target.is_asgi else None
        loop, state = lifespan or (loop, {})
        if waiter and waiter.is_blocking and loop and loop is waiter.loop:
            self.met_blocked_loop, loop = True, None
        if loop is self._foreground and not self.uses_test_thread:
            loop = None
        return loop or self._background_loop(), state

    def _background_loop(self) -> Loop:
        with self._changed:
            self._background = self._background or BackgroundLoop()
            return self._background.loop

    def _await(self, response: Awaitable[Response], loop: Loop, waiter: Optional[Waiter]) -> Response:
        finished: Future[None] = Future()
        with self._changed:
            if loop is self._foreground and any(each.loop is loop for each in self._waiters):
                self._on_foreground.add(finished)
            elif loop is self._foreground:  # It is about to stop.
                loop = self._background_loop()
        try:
            return self._run_on(loop, response, may_be_blocked=not waiter)
        finally:
            with self._changed:
                self._on_foreground.discard(finished)
            finished.set_result(None)

    def _run_on(self, loop: Loop, response: Awaitable[Response], may_be_blocked: bool) -> Response:
        outcome: Future[Response] = Future()

        async def run() -> None:
            try:
                outcome.set_result(await response)
            except BaseException as error:
                outcome.set_exception(error)
                if isinstance(error, KeyboardInterrupt):
                    raise

        task: Future[asyncio.Task[None]] = Future()
        started = threading.Event()
        task.add_done_callback(lambda _: started.set())
        loop.call_soon_threadsafe(settle, task, lambda: asyncio.ensure_future(run()))
        # A synchronous call of the API, such as a test invocation, may block the loop until this webhook is handled.
        if may_be_blocked and not started.wait(WAIT_SECONDS) and task.cancel():
            self.met_blocked_loop = True
            asyncio.run_coroutine_threadsafe(run(), self._background_loop())
        return outcome.result()

    def _failed(self, error: BaseException, sent: Optional[Response]) -> Response:
        self._note(error)
        return sent or Response(500, body=f"{type(error).__name__}: {error}".encode(errors="replace"))

    def _note(self, error: BaseException) -> None:
        if not any(error is each for each in self.errors):
            self.errors = [*self.errors[1 - MOST_ERRORS :], error]
