"""Finds the event loop on which an application's resources live, and provides one where there is none."""

import asyncio
import sys
import threading
from collections.abc import Iterator
from concurrent.futures import Future
from types import FrameType
from typing import Any, Optional

Loop = asyncio.AbstractEventLoop


def current_loop() -> Optional[Loop]:
    try:
        return asyncio.get_running_loop()
    except RuntimeError:
        return None


def running_loops() -> dict[int, Loop]:
    """By the ID of their thread. asyncio keeps no such list, so this reads the threads' stacks."""
    loops = {}
    for thread, innermost in sys._current_frames().items():
        frame: Optional[FrameType] = innermost
        while frame and frame.f_code is not asyncio.BaseEventLoop.run_forever.__code__:
            frame = frame.f_back
        if frame and "self" in frame.f_locals:
            loops[thread] = frame.f_locals["self"]
    return loops


def running_lifespan(application: object, loops: list[Loop]) -> Optional[tuple[Loop, dict[str, Any]]]:
    """The loop and state of an ASGI lifespan that the test has started, as `with TestClient(app)` does."""
    for loop in loops:
        for task in asyncio.all_tasks(loop):
            for variables in _variables_of_callers(task.get_coro()):
                scope = variables.get("scope")
                if type(scope) is dict and scope.get("type") == "lifespan" and variables.get("self") is application:
                    return loop, scope.get("state", {})
    return None


def _variables_of_callers(coroutine: Any) -> Iterator[Any]:
    while frame := getattr(coroutine, "cr_frame", None):
        if "scope" in frame.f_code.co_varnames + frame.f_code.co_cellvars:
            yield frame.f_locals
        coroutine = coroutine.cr_await


class BackgroundLoop:
    """An event loop on a thread of its own."""

    def __init__(self) -> None:
        started: Future[tuple[Loop, asyncio.Event]] = Future()

        async def run() -> None:
            stopped = asyncio.Event()
            started.set_result((asyncio.get_running_loop(), stopped))
            await stopped.wait()

        threading.Thread(target=lambda: asyncio.run(run()), name="scheduler0-mock loop", daemon=True).start()
        self.loop, self._stopped = started.result()

    def close(self) -> None:
        self.loop.call_soon_threadsafe(self._stopped.set)


def close_idle(loop: Loop) -> None:
    """Cancels the tasks that are left on a loop that is not running, and closes it."""

    async def cancel() -> None:
        tasks = asyncio.all_tasks() - {asyncio.current_task()}
        for task in tasks:
            task.cancel()
        await asyncio.gather(*tasks, return_exceptions=True)

    if asyncio.all_tasks(loop) and not current_loop():
        loop.run_until_complete(cancel())
    loop.close()
