"""Checks the private interfaces that a sweep relies on, so that a change in one of them is never silent."""

import asyncio
import sys
from collections.abc import Iterator
from contextlib import closing
from typing import Any, Optional

import pytest

from ..plugin.pytest_internals import fixture_definitions
from ..receivers.event_loops import BackgroundLoop, running_loops
from ..receivers.lifespans import running_lifespan
from . import bytecode, thread_internals
from .isolation import hypothesis_settings
from .probe import probe
from .targets import can_read_mocks


def failed_checks(item: pytest.Item) -> list[dict[str, str]]:
    """Returns a body of `POST sweep/self-check` for each check that fails."""
    failed = [*_of_python(), *_of_libraries(item)]
    return [{"message": message, **({"lost": lost} if lost else {})} for lost, message in failed]


#: Each failure is a pair: the kind of fact that can no longer be observed, if any, and a sentence for the summary.
_Failures = Iterator[tuple[Optional[str], str]]


def _of_python() -> _Failures:
    if not bytecode.can_read_origins():  # No lost fact is named, since the server sees that errors lack an origin.
        yield None, "Telling a crash from a deliberate raise: this Python's bytecode is unknown."
    if sys.getprofile() is None and not bytecode.can_read_returns():
        yield "returns", "Watching what the application returns: this Python's bytecode is unknown."
    if not thread_internals.can_reach_older_threads():
        yield None, "Races in older threads and asyncio servers: they get work in an unknown way, as under gevent."
    if not _can_find_lifespans():
        yield "threads", "Finding the application's event loop and lifespan: this Python's frames are unknown."
    if not can_read_mocks():
        yield None, "Checking a handler behind a Mock: this unittest.mock is unknown, so every Mock counts as a sink."


def _of_libraries(item: pytest.Item) -> _Failures:
    if "scheduler0_mock" in getattr(item, "fixturenames", ()) and not fixture_definitions(item):
        yield "callers", "Telling fixtures from the application: this pytest does not show a test's fixtures."
    if "pytest_check" in sys.modules and not can_read_soft_failures():
        yield "firstFailure", "Noticing a soft assertion at once: this pytest-check is unknown."
    if "django.db.transaction" in sys.modules and not thread_internals.can_follow_django():
        yield "threads", "Keeping two threads' transactions apart: this Django's atomic() is unknown."
    if getattr(getattr(item, "function", None), "is_hypothesis_test", False) and not hypothesis_settings(item):
        yield None, "Repeating the same examples in each rerun: this Hypothesis is unknown. Set derandomize=True."
    if "pyfakefs.pytest_plugin" in sys.modules and not _can_pause_pyfakefs():
        yield "callers", "Reading the project's files during a test: this pyfakefs is unknown."


def soft_failures() -> list[str]:
    """Reads pytest-check's failures from its log, because it has no hook and reports them only after the test."""
    return list(sys.modules["pytest_check.check_log"].get_failures())


can_read_soft_failures = probe(lambda: soft_failures() is not None)
_can_pause_pyfakefs = probe(lambda: hasattr(sys.modules["pyfakefs.fake_filesystem_unittest"].Patcher, "PATCHER"))


@probe
def _can_find_lifespans() -> bool:
    async def application(scope: dict[str, Any]) -> bool:
        return running_lifespan([application], running_loops().values()) is not None

    with closing(BackgroundLoop()) as background:
        return asyncio.run_coroutine_threadsafe(application({"type": "lifespan"}), background.loop).result(30)
