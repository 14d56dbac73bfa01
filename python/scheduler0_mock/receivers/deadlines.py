"""Starts work at a deadline that is usually cancelled long before, without waking a thread for each."""

import math
from collections.abc import Callable
from time import CLOCK_MONOTONIC, clock_gettime  # freezegun and time-machine 2 stop `time.monotonic`.

from .threads import Signal, new_lock, start_thread

Action = Callable[[], None]


class Deadlines:
    def __init__(self) -> None:
        self._lock = new_lock()
        self._times: dict[Action, float] = {}
        self._changed = Signal()
        #: When the watching thread looks next. It is infinite if there is no such thread.
        self._next_look = math.inf

    def add(self, seconds: float, action: Action) -> None:
        """Runs `action` on a new thread after that time."""
        with self._lock:
            self._times[action] = time = clock_gettime(CLOCK_MONOTONIC) + seconds
            if self._next_look == math.inf:
                start_thread("deadlines", self._watch)
            elif time < self._next_look:
                self._changed.set()
            self._next_look = min(time, self._next_look)

    def cancel(self, action: Action) -> bool:
        """Returns False if the action has been started."""
        with self._lock:
            return self._times.pop(action, None) is not None

    def rest(self) -> None:
        """Ends the watching thread now if no deadline is left, instead of at its next look."""
        self._changed.set()

    def _watch(self) -> None:
        while True:
            with self._lock:
                now = clock_gettime(CLOCK_MONOTONIC)
                for action in [each for each, time in self._times.items() if time <= now]:
                    del self._times[action]
                    start_thread("deadline", action)
                self._next_look = next_look = min(self._times.values(), default=math.inf)
            if next_look == math.inf:
                return
            self._changed.wait(next_look - now)
