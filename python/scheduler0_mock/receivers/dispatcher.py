"""Runs a handler where the framework's test client would: on the test's thread or event loop.

The thread is available only while the test waits for a control call, such as an advance. At any other time a handler
runs on another thread, as in production, and a coroutine runs on another loop if the test's is blocked.
"""

import asyncio
import threading
from collections.abc import Awaitable, Iterator
from contextlib import contextmanager, nullcontext, suppress
from contextvars import copy_context
from functools import partial
from typing import Optional

from .django_connections import DjangoConnections
from .event_loops import BackgroundLoop, Loop, close_idle, current_loop, new_loop, running_loops
from .handling import HANDLING, Handling, Response
from .lifespans import Lifespan, running_lifespan
from .outcomes import Outcome
from .targets import Target
from .waiters import WaitEnded, Waiter, on_new_thread

__tracebackhide__ = True

#: A loop that does not start a coroutine within this time is taken to be in a synchronous call of the API.
_BLOCKED_SECONDS = 0.25


class Dispatcher:
    """Chooses the thread and event loop for each call of the handler. Create it on the test's thread."""

    def __init__(self, target: Target) -> None:
        #: Whether a coroutine had to run on another loop, because a synchronous call blocked the test's.
        self.met_blocked_loop = False
        #: Whether that call was an advance, or another one that has an asynchronous form.
        self.met_blocked_wait = False
        self._target = target
        self._thread = threading.get_ident()
        self._context = copy_context()
        self._connections = DjangoConnections()
        self._lock = threading.RLock()
        self._waiters: list[Waiter] = []
        self._is_closed = False
        #: The loops that were found blocked, and have not run since.
        self._blocked: set[Loop] = set()
        #: The loop that a synchronous test runs while it waits. It is a lifespan's idle loop, or one created here.
        self._foreground: Optional[Loop] = None
        self._background: Optional[BackgroundLoop] = None

    def close(self) -> None:
        with self._lock:
            self._is_closed = True
        if self._foreground and not self._foreground.is_running() and not self._target.lifespan:
            close = partial(close_idle, self._foreground)
            if current_loop():
                on_new_thread(close).result()
            else:
                close()
        if self._background:
            self._background.close()
        self._connections.close()

    @contextmanager
    def waiting(self, is_blocking: bool) -> Iterator[Waiter]:
        """Lends the caller's thread or event loop to the handlers."""
        waiter = Waiter(is_blocking)
        with self._lock:
            # Tasks that earlier handlers have started go on meanwhile.
            if self._can_run_foreground(waiter):
                waiter.hosted_loop = self._foreground
            self._waiters.append(waiter)
        try:
            yield waiter
        finally:
            with self._lock:
                self._waiters.remove(waiter)
                waiter.end()

    def run(self, handling: Handling) -> None:
        """Runs the handler, waits for it to finish, and propagates its exception."""
        while True:
            with self._lock:
                if self._is_closed:
                    return handling.respond(Response(503, body=b"deliver_to() has ended"))
                waiter = self._waiters[-1] if self._waiters else None
            with suppress(WaitEnded), self._connections.shared_with(handling) if self._connections else nullcontext():
                return self._run_with(waiter, handling)

    def _run_with(self, waiter: Optional[Waiter], handling: Handling) -> None:
        target = self._target
        handling.is_outside_wait = not waiter
        running = running_loops() if target.is_async else {}
        lifespan = self._lifespan(waiter, running)
        handling.lacks_lifespan = target.interface == "asgi" and not lifespan

        def call() -> Optional[Awaitable[None]]:
            handling.is_inside_loop = current_loop() is not None
            token = HANDLING.set(handling)
            try:
                with self._connections.lent() if self._connections and not target.is_async else nullcontext():
                    return target.call(handling, lifespan.state if lifespan else {})
            finally:
                HANDLING.reset(token)

        context = (waiter.context if waiter else self._context).copy()
        if target.is_async:
            rest = context.run(call)  # This only creates the coroutine.
        # Django refuses queries on a thread that has an event loop.
        elif waiter and not (waiter.loop and self._connections) and waiter.reserve():
            rest = waiter.call(call)
        else:
            # On the connection's thread, a handler would see the thread-local values of earlier webhooks.
            rest = on_new_thread(partial(context.run, call)).result()
        if rest is not None:
            self._connections.lend_to_asgiref()
            loop = self._loop_for(handling, lifespan.loop if lifespan else None, waiter, running or running_loops())
            context.run(self._await, rest, handling, loop, may_be_blocked=not waiter)

    def _lifespan(self, waiter: Optional[Waiter], running: dict[int, Loop]) -> Optional[Lifespan]:
        given = self._target.lifespan
        if given and given.loop.is_closed():
            raise RuntimeError("the lifespan= of deliver_to() has ended; move the clock inside its `with` block")
        if given or self._target.interface != "asgi":
            return given
        loops = [waiter.loop if waiter else None, *running.values()]
        return running_lifespan(self._target.layers, filter(None, dict.fromkeys(loops)))

    def _can_run_foreground(self, waiter: Waiter) -> bool:
        return waiter.thread == self._thread and not waiter.loop

    def _loop_for(
        self, handling: Handling, of_lifespan: Optional[Loop], waiter: Optional[Waiter], running: dict[int, Loop]
    ) -> Loop:
        """Chooses a coroutine's loop. It prefers the lifespan's loop, then the test's, and then one created here."""
        loop = of_lifespan or (waiter and waiter.loop) or running.get(self._thread)
        if loop and waiter and loop is waiter.loop:
            self.met_blocked_loop |= waiter.is_blocking
            self.met_blocked_wait |= waiter.is_blocking
            return self._background_loop() if waiter.is_blocking else loop
        if loop and loop.is_running() and loop is not self._foreground:
            return loop
        with self._lock:
            for host in filter(self._can_run_foreground, reversed(self._waiters)):
                self._foreground = self._foreground or of_lifespan or new_loop()
                if host.run_loop(self._foreground, until=handling):
                    return self._foreground
        return self._background_loop()

    def _background_loop(self) -> Loop:
        with self._lock:
            self._background = self._background or BackgroundLoop()
            return self._background.loop

    def _await(self, rest: Awaitable[None], handling: Handling, loop: Loop, may_be_blocked: bool) -> None:
        outcome: Outcome[None] = Outcome()

        async def run() -> None:
            HANDLING.set(handling)  # A task has a context of its own.
            try:
                await rest
                outcome.set_result(None)
            except BaseException as error:
                outcome.set_exception(error)
                if isinstance(error, KeyboardInterrupt):
                    raise

        task: Outcome[asyncio.Task[None]] = Outcome()
        loop.call_soon_threadsafe(task.settle, lambda: asyncio.ensure_future(run()))
        # A synchronous call of the API may block the loop until this webhook is handled.
        if may_be_blocked and not task.wait(0 if loop in self._blocked else _BLOCKED_SECONDS) and task.claim():
            self.met_blocked_loop = True
            self._blocked.add(loop)
            loop.call_soon_threadsafe(self._blocked.discard, loop)
            asyncio.run_coroutine_threadsafe(run(), self._background_loop())
        outcome.result()
