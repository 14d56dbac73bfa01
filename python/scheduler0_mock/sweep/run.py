"""One run of a test under a variant: what its worlds saw, and why it failed."""

from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from typing import Any, Optional

import pytest

from ..errors import MockError
from ..world import World
from .facts import FactReporter, send
from .failures import describe_error, describe_text
from .steps import Steps
from .time_limit import time_limit


class VariantRun:
    """Collects the traces and the failure of one run. `variant` is a variant's ID, or empty for a plain run."""

    def __init__(self, item: pytest.Item, variant: str, seconds: float, is_rerun: bool) -> None:
        self.variant = variant
        self.seconds = seconds
        self.is_rerun = is_rerun
        self.is_in_phase = False
        #: The date on which the test's own worlds start, if it is neither the usual one nor the variant's.
        self.start: object = None
        #: Where the passing run sent webhooks. The server withholds those to other hosts.
        self.hosts: Optional[dict[str, Any]] = None
        #: Whether shared worlds are first put back as they were before the test.
        self.restores_worlds = False
        #: Whether the application had called the API before the test's own function began.
        self.has_calls_in_setup = True
        self.traces: list[dict[str, Any]] = []
        self.failure: Optional[dict[str, Any]] = None
        self.server_error: Optional[MockError] = None
        #: Set to a dictionary to have the recording of each world kept in it.
        self.recordings: Optional[dict[str, Any]] = None
        self._worlds: dict[str, tuple[World, bool]] = {}
        self._facts = FactReporter(item)
        self._steps: Optional[Steps] = None
        self._watches_setup = False
        self._phases: list[str] = []
        self._is_finished = False

    @property
    def setting(self) -> dict[str, Any]:
        """The body of `PUT sweep` for this run."""
        return {"variant": self.variant, **({"hosts": self.hosts} if self.hosts else {})}

    def notes(self) -> Iterator[str]:
        """Yields a note for the summary about each profiler or plugin that has interfered with this run."""
        if self._facts.turns and self._facts.turns.met_profiler:
            yield "Threads could not take turns under a profiler, so webhook-overlap may have missed a race."
        if self._steps and self._steps.met_profiler:
            yield "Under a profiler the sweep could not see what the application returned, so it judged by API calls."
        if self._phases.count("call") > 1:
            yield "Another plugin repeated the sweep's reruns, which can hide a failure. Switch it off with -p no:NAME."

    def watch_steps(self, in_setup: bool) -> None:
        """Records what the application returns to the test. Recording slows the run down, especially in fixtures."""
        self._steps = Steps(self._facts.callers, self._count_calls if self.variant else None)
        self._watches_setup = in_setup

    def _count_calls(self) -> int:
        return sum(send(world, "GET", "sweep")["applicationCalls"] for world, _ in self._worlds.values())

    def watch(self, name: str, world: World, is_shared: bool = False) -> None:
        if not any(world.url == each.url for each, _ in self._worlds.values()):
            world.call("PUT", "sweep", self.setting)
            self._worlds[name] = (world, is_shared)
            self._facts.watch(world)

    def finish(self) -> None:
        """Ends the variant before teardown, which cleans up and is not under test."""
        self._is_finished = True
        self._facts.close()
        worlds, self._worlds = self._worlds, {}
        for name, (world, is_shared) in worlds.items():
            try:
                trace = world.call("DELETE", "sweep")
                if is_shared and not trace["calls"]:
                    continue
                self.traces.append(trace)
                if self.recordings is not None:
                    self.recordings[name] = world.call("GET", "recording")
            except MockError as error:
                # An error from a shared world is ignored, because the test may have stopped a server of its own.
                self.server_error = self.server_error if is_shared else error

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
        }

    def failed_with(self, error: Optional[BaseException], report: str) -> None:
        self._facts.failed(describe_error(error, self._facts.callers) if error else describe_text(report))
        self.failure = self._facts.failure

    @contextmanager
    def phase(self, name: str) -> Iterator[None]:
        """Encloses the test's `setup`, `call` or `teardown`."""
        self._phases.append(name)
        if self._steps and name == "call" and not self.variant:
            with suppress(MockError):  # A fixture may have stopped a server of its own.
                self.has_calls_in_setup = self._count_calls() > 0
        with ExitStack() as stack:
            stack.enter_context(time_limit(self.seconds, lambda: self.is_in_phase))
            if self._steps and not self._is_finished and (name != "setup" or self._watches_setup):
                stack.enter_context(self._steps.watching(name))
            self.is_in_phase = True
            try:
                yield
            finally:
                self.is_in_phase = False
