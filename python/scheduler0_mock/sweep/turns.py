"""Makes the two copies of an overlapping webhook take turns, so that a race shows in every run.

A thread pauses at each call that the application's code makes, until the other one has made its next. Tests often give
all threads one SQLite connection, which production does not. So transactions on it run one after the other.
"""

import asyncio
import inspect
import operator
import queue
import sqlite3
import sys
import threading
from collections.abc import Awaitable
from concurrent.futures import thread
from contextlib import suppress
from types import FrameType
from typing import Any, NamedTuple, Optional

import pytest

from ..receivers.handling import Handling
from ..receivers.targets import Target
from ..world import World
from .sources import Sources

PAUSE_SECONDS = 0.002
#: How long a thread waits for the other to take its turn, and how often in a run it does so in vain.
TURN_SECONDS = 0.25
MOST_MISSED_TURNS = 6
#: The server sends up to ten pairs.
MOST_COPIES = 20
ACCEPT_SECONDS = 0.1
#: Workers count as finished when none has paused for this long.
QUIET_SECONDS = 0.05
#: For each call of the control API, and for the whole run.
MOST_PAUSES = (200, 600)
#: How long a thread waits for another's transaction, and a test for workers.
WAIT_SECONDS = 1
#: Where a thread that is older than the run takes up new work. Only that thread can set its profile function.
HAND_OVERS = [(queue.Queue, "_get"), (thread._WorkItem, "run"), (asyncio.Handle, "_run")]


class _Use(NamedTuple):
    """Who used a connection last."""

    thread: int
    is_in_call: bool
    #: False for a transaction that is around the whole test.
    owns_transaction: bool


class Turns:
    def __init__(self, sources: Sources, patch: pytest.MonkeyPatch) -> None:
        #: Whether a profiler has kept a thread from taking turns.
        self.met_profiler = False
        self._sources = sources
        self._never = threading.Event()
        self._lock = threading.Lock()
        self._is_closed = False
        #: The calls of the control API that are under way; webhooks come during those.
        self._calls = 0
        self._pauses = [0, 0]
        self._turn = threading.Condition()
        #: The thread that paused last, and whether it has already waited in vain.
        self._last = (0, False)
        self._missed_turns = 0
        self._paused_threads = 0
        self._started_coroutines = 0
        self._accepts = 0
        self._uses: dict[int, _Use] = {}
        self._atomic = threading.RLock()
        self._atomic_codes: tuple[Any, Any] = (None, None)
        django = sys.modules.get("django.db")
        with suppress(Exception):  # Django may be imported and not configured.
            if django and django.connection.vendor == "sqlite":
                atomic = sys.modules["django.db.transaction"].Atomic
                self._atomic_codes = (atomic.__enter__.__code__, atomic.__exit__.__code__)
        original, call_handler = World.call, Target.call

        def call_in_step(target: Target, handling: Handling, state: Any) -> Optional[Awaitable[None]]:
            rest = call_handler(target, handling, state)
            return self._in_step(rest) if rest and handling.is_urgent else rest

        def call(world: World, method: str, *more: Any, **named: Any) -> Any:
            if method == "GET":
                return original(world, method, *more, **named)
            with self._lock:
                self._calls, self._pauses[0] = self._calls + 1, 0
            try:
                result = original(world, method, *more, **named)
                self._await_workers()
                return result
            finally:
                with self._lock:
                    self._calls -= 1

        patch.setattr(World, "call", call)
        patch.setattr(Target, "call", call_in_step)
        for owner, name in HAND_OVERS:
            patch.setattr(owner, name, self._joining(getattr(owner, name)))
        threading.setprofile(self._on_event)
        self._join()

    def close(self) -> None:
        """Each thread removes its profile function at its next event."""
        self._is_closed = True
        threading.setprofile(None)

    def _joining(self, function: Any) -> Any:
        def join_and_call(*arguments: Any) -> Any:
            self._join()
            return function(*arguments)

        return join_and_call

    def _join(self) -> None:
        current = sys.getprofile()
        if current is None:
            sys.setprofile(self._on_event)
        elif current != self._on_event:  # A profiler could not be put back.
            self.met_profiler = True

    def _on_event(self, frame: FrameType, event: str, value: Any) -> None:
        if self._is_closed:
            sys.setprofile(None)
        if self._is_closed or not self._calls:
            return
        caller = frame if event == "c_call" else frame.f_back if event == "call" else None
        if caller and self._sources.has_frame(caller) and all(map(operator.lt, self._pauses, MOST_PAUSES)):
            if not caller.f_code.co_flags & inspect.CO_COROUTINE:
                self._pause()
        if event.startswith("c_"):
            owner = getattr(value, "__self__", None)
            if issubclass(type(owner), (sqlite3.Connection, sqlite3.Cursor)):
                connection = getattr(owner, "connection", owner)
                try:
                    self._use(connection, is_beginning=event == "c_call")
                except sqlite3.Error:  # It is closed, and a new connection may get its ID.
                    self._uses.pop(id(connection), None)
        elif event == "call" and frame.f_code.co_name == "_accept_connection" and self._accepts < MOST_COPIES:
            # An asyncio server of the test's own handles the copies in step only if it accepts them together.
            self._accepts += 1
            self._never.wait(ACCEPT_SECONDS)
        elif event == "call" and frame.f_code is self._atomic_codes[0]:
            self._atomic.acquire(timeout=WAIT_SECONDS)
        elif event == "return" and frame.f_code is self._atomic_codes[1]:
            with suppress(RuntimeError):  # The wait had timed out.
                self._atomic.release()

    async def _in_step(self, handler: Awaitable[None]) -> None:
        """Coroutines take turns wherever they wait, so the two copies only have to begin together."""
        self._started_coroutines += 1
        for _ in range(int(TURN_SECONDS / PAUSE_SECONDS)):
            if self._started_coroutines % 2 == 0 or self._started_coroutines > MOST_COPIES:
                break
            self._never.wait(PAUSE_SECONDS)
            await asyncio.sleep(0)
        await handler

    def _pause(self) -> None:
        """The other thread may be waiting for a lock, or have finished. Then this one goes on with short pauses."""
        me = threading.get_ident()
        with self._turn:
            self._pauses = [each + 1 for each in self._pauses]
            is_alone = self._last == (me, True) or self._missed_turns >= MOST_MISSED_TURNS
            self._last = (me, is_alone)
            self._turn.notify_all()
            self._paused_threads += 1
            if not self._turn.wait(PAUSE_SECONDS if is_alone else TURN_SECONDS) and self._last == (me, False):
                self._last = (me, True)
                self._missed_turns += 1
            self._paused_threads -= 1

    def _await_workers(self) -> None:
        """Threads that go on after the handler's response take turns too, and the test must not overtake them."""
        seen = 0
        for _ in range(int(WAIT_SECONDS / QUIET_SECONDS)):
            if seen == self._pauses[0] and not self._paused_threads:
                return
            seen = self._pauses[0]
            self._never.wait(QUIET_SECONDS)

    def _use(self, connection: Any, is_beginning: bool) -> None:
        me = threading.get_ident()
        for _ in range(int(WAIT_SECONDS / PAUSE_SECONDS)):
            with self._lock:
                last = self._uses.get(id(connection), _Use(me, False, False))
                is_open = connection.in_transaction
                if last.thread == me or not (last.is_in_call or (last.owns_transaction and is_open)):
                    owns = not is_open or (last.thread == me and last.owns_transaction)
                    self._uses[id(connection)] = _Use(me, is_beginning, owns)
                    return
            if not is_beginning:
                return
            self._never.wait(PAUSE_SECONDS)
