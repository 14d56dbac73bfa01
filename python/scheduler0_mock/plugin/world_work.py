"""Recognises the work that a test with a world has started, because it may go on after that test.

An event loop passes a context variable on to its tasks. Threads and their pools have to be told.
"""

import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextvars import ContextVar
from functools import partial
from typing import Any
from weakref import WeakSet

from ..receivers.patching import call_before

__tracebackhide__ = True
_IS_OF_WORLD: ContextVar[bool] = ContextVar("scheduler0_mock_is_of_world")
#: A test may have replaced it by the time that it takes a world.
_THREAD = threading.Thread


class WorldWork:
    def __init__(self) -> None:
        self._is_marking = False
        self._threads: WeakSet[threading.Thread] = WeakSet()

    def mark(self, is_of_world: bool) -> None:
        """Says whose work is started from now on."""
        self._is_marking = is_of_world
        _IS_OF_WORLD.set(is_of_world)
        if is_of_world:
            call_before(_THREAD, "start", self._note_thread)
            call_before(ThreadPoolExecutor, "submit", self._note_task)

    @property
    def is_calling(self) -> bool:
        """A thread may run a task for another test than the one that has started it."""
        return _IS_OF_WORLD.get(threading.current_thread() in self._threads)

    def _note_thread(self, arguments: list[Any], keywords: dict[str, Any]) -> None:
        if self._is_marking or self.is_calling:
            self._threads.add(arguments[0])

    def _note_task(self, arguments: list[Any], keywords: dict[str, Any]) -> None:
        arguments[1:2] = [partial(_run, self._is_marking or self.is_calling, task) for task in arguments[1:2]]


def _run(is_of_world: bool, task: Callable[..., Any], /, *arguments: Any, **keywords: Any) -> Any:
    _IS_OF_WORLD.set(is_of_world)
    return task(*arguments, **keywords)
