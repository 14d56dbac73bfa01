"""One run of a test under a variant: what its worlds saw, and why it failed."""

import re
import signal
import threading
import traceback
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any, Optional

import pytest

from .errors import MockError
from .sweep_callers import Callers, is_library, is_transport
from .world import World

PROGRAMMING_ERRORS = (AttributeError, NameError, TypeError)
#: Addresses of objects and of worlds differ from run to run.
VOLATILE = re.compile(r" at 0x[0-9a-f]+|(?<=127\.0\.0\.1):\d+|/worlds/[^/\s'\"]+")


class VariantTimeout(BaseException):
    """Not an `Exception`, so that a retry loop does not catch it."""


class VariantRun:
    """`variant` is an ID that the server has planned, or empty for a plain run."""

    def __init__(self, item: pytest.Item, variant: str, seconds: float, is_rerun: bool) -> None:
        self.variant = variant
        self.seconds = seconds
        self.is_rerun = is_rerun
        self.is_in_phase = False
        self.traces: list[dict[str, Any]] = []
        self.failure: Optional[dict[str, Any]] = None
        self.server_error: Optional[MockError] = None
        #: Set to a dictionary to have the recording of each world kept in it.
        self.recordings: Optional[dict[str, Any]] = None
        self._worlds: dict[str, World] = {}
        self._callers = Callers(item)
        self._patch = pytest.MonkeyPatch()

    def watch(self, name: str, world: World) -> None:
        world.call("PUT", "sweep", {"variant": self.variant})
        self._worlds[name] = world
        self._callers.label_requests(world, self._patch)

    def finish(self) -> None:
        """Ends the variant before teardown, which cleans up and is not under test."""
        self._patch.undo()
        worlds, self._worlds = self._worlds, {}
        try:
            for name, world in worlds.items():
                self.traces.append(world.call("DELETE", "sweep"))
                if self.recordings is not None:
                    self.recordings[name] = world.call("GET", "recording")
        except MockError as error:
            self.server_error = error

    def as_json(self) -> dict[str, Any]:
        return {"variant": self.variant, "worlds": self.traces, "failure": self.failure}

    def failed_with(self, error: BaseException) -> None:
        if self.failure:
            return
        frames = [
            (frame, line)
            for frame, line in traceback.walk_tb(error.__traceback__)
            if not is_library(frame.f_code.co_filename) and not is_transport(frame.f_globals.get("__name__"))
        ]
        causes = _causes(error)
        if isinstance(error, VariantTimeout):
            kind, frames = "timeout", []
        elif not frames or self._callers.is_test_code(frames[-1][0]) or isinstance(error, AssertionError):
            kind = "test"
        else:
            kind = "errorHandler" if causes and isinstance(error, PROGRAMMING_ERRORS) else "application"
        self.failure = {
            "kind": kind,
            "message": _describe(error),
            "location": self._callers.place(*frames[-1]) if frames else None,
            "causes": [_describe(cause) for cause in causes],
        }

    @contextmanager
    def time_limit(self) -> Iterator[None]:
        """Interrupts a phase of the test that takes too long. The timer of pytest-timeout is paused meanwhile."""
        if threading.current_thread() is not threading.main_thread():
            yield
            return

        def interrupt(*_: object) -> None:
            if self.is_in_phase:
                raise VariantTimeout("the test did not finish in time (see --scheduler0-mock-sweep-timeout)")

        handler = signal.signal(signal.SIGALRM, interrupt)
        # Repeated every second, in case the application catches it.
        timer = signal.setitimer(signal.ITIMER_REAL, self.seconds, 1)
        self.is_in_phase = True
        try:
            yield
        finally:
            self.is_in_phase = False
            signal.setitimer(signal.ITIMER_REAL, *timer)
            signal.signal(signal.SIGALRM, handler or signal.SIG_DFL)


def _causes(error: BaseException) -> list[BaseException]:
    chain = [error]
    while (cause := chain[-1].__cause__ or chain[-1].__context__) and cause not in chain:
        chain.append(cause)
    return chain[1:]


def _describe(error: BaseException) -> str:
    text = VOLATILE.sub("", str(error).strip().partition("\n")[0])
    text = text if len(text) <= 200 else text[:200] + "..."
    status = getattr(getattr(error, "response", None), "status_code", None)
    return text if text.startswith("assert ") else f"{type(error).__name__}{f' {status}' if status else ''}: {text}"
