"""One run of a test under a variant: what its worlds saw, and why it failed."""

import signal
import threading
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from typing import Any, Optional

import pytest

from ..errors import MockError
from ..forwarding import RECEIVERS
from ..world import World
from .callers import Callers, is_library
from .failures import VariantTimeout, describe_failure, describe_text, is_thread_conflict
from .labels import Labels
from .steps import Steps
from .turns import Turns


class VariantRun:
    """`variant` is an ID that the server has planned, or empty for a plain run."""

    def __init__(self, item: pytest.Item, variant: str, seconds: float, is_rerun: bool) -> None:
        self.variant = variant
        self.seconds = seconds
        self.is_rerun = is_rerun
        self.is_in_phase = False
        #: The date on which the test's own worlds start, if it is not the usual one.
        self.start: object = variant.partition("@")[2]
        #: Whether shared worlds are first put back as they were before the test.
        self.restores_worlds = False
        self.traces: list[dict[str, Any]] = []
        self.failure: Optional[dict[str, Any]] = None
        self.server_error: Optional[MockError] = None
        #: Set to a dictionary to have the recording of each world kept in it.
        self.recordings: Optional[dict[str, Any]] = None
        self._worlds: dict[str, tuple[World, bool]] = {}
        self._has_thread_conflict = False
        self._callers = Callers(item)
        self._patch = pytest.MonkeyPatch()
        self._labels = Labels(self._callers.describe_stack, self._patch)
        self._steps: Optional[Steps] = None
        self._turns = Turns(self._patch) if variant == "webhook-overlap" else None
        self._is_finished = False

    def watch_steps(self) -> None:
        """This slows the test down, so it is done only where the planner needs it."""
        self._steps = Steps(self._callers, self._count_calls if self.variant else None)

    def _count_calls(self) -> int:
        return sum(world.call("GET", "sweep")["applicationCalls"] for world, _ in self._worlds.values())

    def watch(self, name: str, world: World, is_shared: bool = False) -> None:
        if not any(world.url == each.url for each, _ in self._worlds.values()):
            world.call("PUT", "sweep", {"variant": self.variant})
            self._worlds[name] = (world, is_shared)
            self._labels.add_server(world.url)

    def finish(self) -> None:
        """Ends the variant before teardown, which cleans up and is not under test."""
        self._is_finished = True
        self._patch.undo()
        if self._turns:
            self._turns.close()
        worlds, self._worlds = self._worlds, {}
        for name, (world, is_shared) in worlds.items():
            try:
                trace = world.call("DELETE", "sweep")
                if is_shared and not trace["calls"]:
                    continue
                self.traces.append(self._with_receiver(trace, world))
                if self.recordings is not None:
                    self.recordings[name] = world.call("GET", "recording")
            except MockError as error:
                # A test may well stop a server of its own.
                self.server_error = self.server_error if is_shared else error

    def _with_receiver(self, trace: dict[str, Any], world: World) -> dict[str, Any]:
        """Adds what only this process knows of the target of `deliver_to`."""
        receiver = RECEIVERS.get(world.url)
        if not receiver:
            return trace
        self._has_thread_conflict |= receiver.met_blocked_loop or any(map(is_thread_conflict, receiver.errors))
        code = getattr(receiver.target.application, "__code__", None)
        is_builtin = type(receiver.target.application) is type(len)
        # Something like `received.append` only collects webhooks, as a sink does.
        if receiver.target.is_function and (is_builtin or (code and is_library(code.co_filename))):
            trace["sinkWebhooks"] += trace["webhooks"]
            trace["webhooks"] = 0
        return trace if receiver.sees_headers else {**trace, "hasSecret": None}

    @property
    def violation(self) -> Optional[str]:
        """What the application did wrong, whether or not the test noticed."""
        return next(filter(None, (trace.get("violation") for trace in self.traces)), None)

    def as_json(self) -> dict[str, Any]:
        return {
            "variant": self.variant,
            "worlds": self.traces,
            "failure": self.failure,
            "steps": self._steps.steps if self._steps else None,
            "hasThreadConflict": self._has_thread_conflict,
        }

    def failed_with(self, error: Optional[BaseException], report: str) -> None:
        self.failure = self.failure or (describe_failure(error, self._callers) if error else describe_text(report))

    @contextmanager
    def phase(self) -> Iterator[None]:
        """Around the setup, the call and the teardown of the test."""
        with ExitStack() as stack:
            stack.enter_context(self._time_limit())
            if (watcher := self._turns or self._steps) and not self._is_finished:
                stack.enter_context(watcher.watching())
            self.is_in_phase = True
            try:
                yield
            finally:
                self.is_in_phase = False

    @contextmanager
    def _time_limit(self) -> Iterator[None]:
        """Interrupts a phase that takes too long. The timer of pytest-timeout is paused meanwhile."""
        if threading.current_thread() is not threading.main_thread():
            yield
            return

        def interrupt(*_: object) -> None:
            if self.is_in_phase:
                raise VariantTimeout("the test did not finish in time (see --scheduler0-mock-sweep-timeout)")

        handler = signal.signal(signal.SIGALRM, interrupt)
        # Repeated every second, in case the application catches it.
        timer = signal.setitimer(signal.ITIMER_REAL, self.seconds, 1)
        try:
            yield
        finally:
            signal.setitimer(signal.ITIMER_REAL, *timer)
            signal.signal(signal.SIGALRM, handler or signal.SIG_DFL)
