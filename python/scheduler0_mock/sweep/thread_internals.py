"""The private interfaces through which `Turns` follows threads and transactions, and their probes."""

import asyncio
import queue
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, thread
from contextlib import closing, suppress
from typing import Any

import pytest

from ..receivers.event_loops import BackgroundLoop
from .probe import probe

#: The function in which an asyncio server accepts a connection.
ACCEPT = "_accept_connection"


def before_new_work(action: Callable[[str], None], patch: pytest.MonkeyPatch) -> None:
    """Makes each thread call `action` when it takes work from a queue, a thread pool or an event loop.

    This reaches threads that started before the run, which have to set their profile function themselves.
    """

    def wrap(function: Any, name: str) -> Any:
        def act_and_call(*arguments: Any) -> Any:
            action(name)
            return function(*arguments)

        return act_and_call

    for owner, name in [(queue.Queue, "_get"), (thread._WorkItem, "run"), (asyncio.Handle, "_run")]:
        patch.setattr(owner, name, wrap(getattr(owner, name), name))


@probe
def can_reach_older_threads() -> bool:
    reached: set[str] = set()
    work: queue.Queue[None] = queue.Queue()
    with pytest.MonkeyPatch.context() as patch, ThreadPoolExecutor(1) as pool:
        before_new_work(reached.add, patch)
        work.put(None)
        pool.submit(work.get).result()
        with closing(BackgroundLoop()) as background:
            asyncio.run_coroutine_threadsafe(asyncio.sleep(0), background.loop).result(30)
    # uvloop does not run its callbacks through `asyncio.Handle`, so only two of the three patches are reached.
    expected = 3 if isinstance(background.loop, asyncio.BaseEventLoop) else 2
    return len(reached) >= expected and hasattr(asyncio.SelectorEventLoop, ACCEPT)


def follows_django_on_sqlite() -> bool:
    with suppress(Exception):  # Django may be absent, or imported and not configured.
        return sys.modules["django.db"].connection.vendor == "sqlite" and can_follow_django()
    return False


def atomic_codes() -> tuple[Any, Any]:
    atomic = sys.modules["django.db.transaction"].Atomic
    return atomic.__enter__.__code__, atomic.__exit__.__code__


can_follow_django = probe(atomic_codes)
