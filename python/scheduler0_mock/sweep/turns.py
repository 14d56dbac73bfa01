"""Makes the two copies of an overlapping webhook take turns, so that a race shows in every run.

A thread pauses at each call that the application's code makes, until the other one has made its next. Tests often give
all threads one SQLite connection, which production does not. So transactions on it run one after the other.
"""

import asyncio
import inspect
import operator
import sqlite3
import sys
import threading
from collections.abc import Awaitable
from contextlib import suppress
from types import FrameType
from typing import Any, NamedTuple, Optional

import pytest

from ..receivers.handling import HANDLING, Handling
from ..receivers.receiver import Receiver
from ..receivers.targets import Target
from ..world import World
from . import thread_internals as internals
from .callers import handler_frames
from .sources import Role, Sources

PAUSE_SECONDS = 0.002
#: A thread waits this long for the other to take its turn. After `MOST_MISSED_TURNS` timeouts in a run, it waits only
#: for `PAUSE_SECONDS`.
TURN_SECONDS = 0.25
MOST_MISSED_TURNS = 6
#: The server sends up to ten pairs of overlapping webhooks, so only this many copies wait for each other.
MOST_COPIES = 20
ACCEPT_SECONDS = 0.1
#: Workers count as finished when none has paused for this long.
QUIET_SECONDS = 0.05
#: The maximum number of pauses during one call of the control API, and in the whole run.
MOST_PAUSES = (200, 600)
#: How long a thread waits for another thread's transaction, and how long a test waits for worker threads.
WAIT_SECONDS = 1


class _Use(NamedTuple):
    """The latest use of a SQLite connection."""

    thread: int
    is_in_call: bool
    #: This is False for a transaction that encloses the whole test.
    owns_transaction: bool


class Turns:
    def __init__(self, sources: Sources, patch: pytest.MonkeyPatch) -> None:
        #: Whether a profiler has kept a thread from taking turns.
        self.met_profiler = False
        self._sources = sources
        self._never = threading.Event()
        self._lock = threading.Lock()
        self._is_closed = False
        #: The number of control API calls in progress. Threads take turns only then, as that is when webhooks arrive.
        self._calls = 0
        self._pauses = [0, 0]
        self._turn = threading.Condition()
        #: The thread that paused last, and whether it has given up waiting for the other.
        self._last = (0, False)
        self._missed_turns = 0
        self._paused_threads = 0
        self._started_coroutines = 0
        self._accepts = 0
        self._uses: dict[int, _Use] = {}
        self._atomic = threading.RLock()
        self._atomic_codes = internals.atomic_codes() if internals.follows_django_on_sqlite() else (None, None)
        #: Whether a thread has entered the user's code through a file of the application, and not of the tests.
        self._handler_is_in_application = False
        #: For each webhook that a target of `deliver_to` is handling, whether it has no second copy to wait for.
        self._is_alone: dict[Optional[Handling], bool] = {}
        original, call_handler, handle = World.call, Target.call, Receiver.handle

        def handle_in_turns(receiver: Receiver, handling: Handling) -> None:
            with self._turn:
                self._is_alone[handling] = not handling.is_paired
            handle(receiver, handling)
            with self._turn:
                del self._is_alone[handling]
                if len(self._is_alone) == 1:
                    self._is_alone = dict.fromkeys(self._is_alone, True)
                    self._turn.notify_all()

        def call_in_step(target: Target, handling: Handling, state: Any) -> Optional[Awaitable[None]]:
            rest = call_handler(target, handling, state)
            return self._in_step(rest) if rest and handling.is_paired else rest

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
        patch.setattr(Receiver, "handle", handle_in_turns)
        if internals.can_reach_older_threads():
            internals.before_new_work(lambda _: self._join(), patch)
        threading.setprofile(self._on_event)
        self._join()

    def close(self) -> None:
        """Stops the taking of turns. Each thread removes its own profile function at its next event."""
        self._is_closed = True
        threading.setprofile(None)

    def _join(self) -> None:
        current = sys.getprofile()
        if current is None:
            sys.setprofile(self._on_event)
        elif current != self._on_event:  # Another profiler is left alone, because it could not be put back.
            self.met_profiler = True

    def _on_event(self, frame: FrameType, event: str, value: Any) -> None:
        if self._is_closed:
            sys.setprofile(None)
        if self._is_closed or not self._calls:
            return
        caller = frame if event == "c_call" else frame.f_back if event == "call" else None
        if caller and self._sources.has_frame(caller) and all(map(operator.lt, self._pauses, MOST_PAUSES)):
            if not self._is_in_fake(caller) and not caller.f_code.co_flags & inspect.CO_COROUTINE:
                self._pause()
        if event.startswith("c_"):
            owner = getattr(value, "__self__", None)
            if issubclass(type(owner), (sqlite3.Connection, sqlite3.Cursor)):
                connection = getattr(owner, "connection", owner)
                try:
                    self._use(connection, is_beginning=event == "c_call")
                except sqlite3.Error:  # The connection is closed, and a new one may get its ID.
                    self._uses.pop(id(connection), None)
        elif event == "call" and frame.f_code.co_name == internals.ACCEPT and self._accepts < MOST_COPIES:
            # The test's own asyncio server overlaps the copies only if it accepts both connections together. This pause
            # gives the second one time to arrive.
            self._accepts += 1
            self._never.wait(ACCEPT_SECONDS)
        elif event == "call" and frame.f_code is self._atomic_codes[0]:
            self._atomic.acquire(timeout=WAIT_SECONDS)
        elif event == "return" and frame.f_code is self._atomic_codes[1]:
            with suppress(RuntimeError):  # The lock is not held if `acquire` timed out.
                self._atomic.release()

    def _is_in_fake(self, frame: FrameType) -> bool:
        """Whether the application has called a fake in a test file. Fakes count as atomic, so they get no pauses."""
        if not self._handler_is_in_application:
            roles = {self._sources[each.f_code.co_filename] for each in handler_frames(frame)}
            if Role.APPLICATION not in roles:
                return False
            self._handler_is_in_application = Role.TEST not in roles
        return self._sources[frame.f_code.co_filename] is Role.TEST

    async def _in_step(self, handler: Awaitable[None]) -> None:
        """Delays an async handler until the other copy starts. After that, coroutines take turns wherever they wait."""
        self._started_coroutines += 1
        for _ in range(int(TURN_SECONDS / PAUSE_SECONDS)):
            if self._started_coroutines % 2 == 0 or self._started_coroutines > MOST_COPIES:
                break
            self._never.wait(PAUSE_SECONDS)
            await asyncio.sleep(0)
        await handler

    def _pause(self) -> None:
        """Waits for the other thread's next call. If that is blocked or has finished, later pauses are short."""
        me = threading.get_ident()
        with self._turn:
            self._pauses = [each + 1 for each in self._pauses]
            is_alone = self._last == (me, True) or self._missed_turns >= MOST_MISSED_TURNS
            is_alone |= self._is_alone.get(HANDLING.get(None), False)
            self._last = (me, is_alone)
            self._turn.notify_all()
            self._paused_threads += 1
            if not self._turn.wait(PAUSE_SECONDS if is_alone else TURN_SECONDS) and self._last == (me, False):
                self._last = (me, True)
                self._missed_turns += 1
            self._paused_threads -= 1

    def _await_workers(self) -> None:
        """Waits for threads that go on after the handler's response, since taking turns has slowed them down."""
        seen = 0
        for _ in range(int(WAIT_SECONDS / QUIET_SECONDS)):
            if seen == self._pauses[0] and not self._paused_threads:
                return
            seen = self._pauses[0]
            self._never.wait(QUIET_SECONDS)

    def _use(self, connection: Any, is_beginning: bool) -> None:
        """Notes a call on a SQLite connection, after waiting for another thread's call or transaction to end."""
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
