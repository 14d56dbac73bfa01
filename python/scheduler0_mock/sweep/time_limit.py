"""Interrupts a rerun that takes too long, at a place where the exception leaves no lock held."""

import signal
import sys
import threading
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from types import FrameType
from typing import Optional

from .failures import VariantTimeout

#: An exception in these modules can skip the release of a lock, so that urllib3 waits for its pool at exit.
LOCKING_MODULES = {"threading", "queue", "logging"}
RETRY_SECONDS = 0.002
#: A thread that is still at such a place after this many retries is blocked there, and is interrupted anyway.
MOST_RETRIES = 250
#: The interrupt is repeated, in case the application catches it.
REPEAT_SECONDS = 1


def _may_leak_lock(frame: FrameType) -> bool:
    # An exception in a profile function is unsafe too, because that function runs just before a lock's `__exit__`.
    profiler = getattr(sys.getprofile(), "__code__", None)
    is_in_profiler = any(each.f_code is profiler for each, _ in traceback.walk_stack(frame))
    return is_in_profiler or frame.f_globals.get("__name__") in LOCKING_MODULES


@contextmanager
def time_limit(seconds: float, applies: Callable[[], bool]) -> Iterator[None]:
    """Raises `VariantTimeout` in the enclosed code after `seconds`, and pauses pytest-timeout's timer meanwhile.

    It does nothing outside the main thread, because Python runs signal handlers only there.
    """
    if threading.current_thread() is not threading.main_thread():
        yield
        return
    retries = 0

    def interrupt(_: int, frame: Optional[FrameType]) -> None:
        nonlocal retries
        # On a busy machine, the retry can arrive before this function has returned.
        if not applies() or (frame and frame.f_code is interrupt.__code__):
            return
        if frame and retries < MOST_RETRIES and _may_leak_lock(frame):
            retries += 1
            signal.setitimer(signal.ITIMER_REAL, RETRY_SECONDS, REPEAT_SECONDS)
            return
        retries = 0
        raise VariantTimeout("the test did not finish in time (see --scheduler0-mock-sweep-timeout)")

    handler = signal.signal(signal.SIGALRM, interrupt)
    timer = signal.setitimer(signal.ITIMER_REAL, seconds, REPEAT_SECONDS)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, *timer)
        signal.signal(signal.SIGALRM, handler or signal.SIG_DFL)
