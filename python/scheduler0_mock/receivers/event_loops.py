"""Finds the event loop on which an application's resources live, and provides one where there is none."""

import _socket
import asyncio
import gc
import socket
import sys
import threading
from types import FrameType
from typing import Optional

from .threads import has_green_threads, start_thread

Loop = asyncio.AbstractEventLoop
#: A test may have replaced `socket.socket` before this module is imported.
_REAL_SOCKET = next(each for each in _socket.socket.__subclasses__() if each.__module__ == "socket")
_RUNNERS = {"run_forever", "run_until_complete"}
_COLLECTOR_LOCK = threading.Lock()


def current_loop() -> Optional[Loop]:
    try:
        return asyncio.get_running_loop()
    except RuntimeError:
        return None


def running_loops() -> dict[int, Loop]:
    """Returns the running event loops by thread ID. asyncio keeps no such list, so this reads the threads' stacks."""
    return {thread: loop for thread, frame in _innermost_frames().items() if (loop := _loop_run_by(frame))}


def _innermost_frames() -> dict[int, FrameType]:
    """Returns each thread's current frame.

    Garbage collection is paused, because Python 3.11 can deadlock if it collects a `threading.local` during this call.
    """
    with _COLLECTOR_LOCK:
        was_enabled = gc.isenabled()
        gc.disable()
        try:
            return sys._current_frames()
        finally:
            if was_enabled:
                gc.enable()


def _loop_run_by(frame: Optional[FrameType]) -> Optional[Loop]:
    """uvloop has no frames of its own, so this also looks at the function that has started a loop."""
    while frame:
        code = frame.f_code
        if code is asyncio.BaseEventLoop.run_forever.__code__ or _RUNNERS.intersection(code.co_names):
            variables = frame.f_locals
            # `asyncio.Runner` keeps its loop in an attribute.
            values = [*variables.values(), *getattr(variables.get("self"), "__dict__", {}).values()]
            loops: list[Loop] = [each for each in values if issubclass(type(each), Loop) and each.is_running()]
            if loops:
                return loops[0]
        frame = frame.f_back
    return None


def new_loop() -> Loop:
    """Creates an event loop.

    A loop wakes itself through a socket pair, which must be real even if the test stubs or forbids sockets.
    """
    replaced = socket.socket
    if replaced is _REAL_SOCKET or has_green_threads():
        return asyncio.new_event_loop()
    vars(socket)["socket"] = _REAL_SOCKET
    try:
        return asyncio.new_event_loop()
    finally:
        vars(socket)["socket"] = replaced


class BackgroundLoop:
    """An event loop on a thread of its own."""

    def __init__(self) -> None:
        self.loop = new_loop()
        start_thread("loop", self._run)

    def _run(self) -> None:
        self.loop.run_forever()
        close_idle(self.loop)

    def close(self) -> None:
        self.loop.call_soon_threadsafe(self.loop.stop)


def close_idle(loop: Loop) -> None:
    """Cancels the tasks that are left on a loop that is not running, and closes it. The caller must run no loop.

    The loop runs once more even without tasks, because AnyIO ends its threads in the callbacks of a finished one.
    """

    async def cancel() -> None:
        tasks = asyncio.all_tasks() - {asyncio.current_task()}
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    if not loop.is_closed():
        loop.run_until_complete(cancel())
    loop.close()
