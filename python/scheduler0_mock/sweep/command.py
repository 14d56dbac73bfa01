"""The hooks under `scheduler0-mock sweep -- pytest`, where the command chooses the variants."""

from collections.abc import Iterator
from typing import Any

import pytest

from ..plugin.pytest_internals import failure_of
from ..world import World
from .facts import FactReporter
from .failures import describe_failure, describe_text
from .options import RUN

_REPORTER = pytest.StashKey[FactReporter]()


def pytest_scheduler0_mock_world_ready(item: pytest.Item, world: World) -> None:
    if RUN in item.stash:
        return
    if _REPORTER not in item.stash:
        item.stash[_REPORTER] = FactReporter(item)
    item.addfinalizer(item.stash[_REPORTER].close)
    item.stash[_REPORTER].watch(world)


@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item, call: "pytest.CallInfo[None]") -> Iterator[None]:
    reporter, error = item.stash.get(_REPORTER, None), failure_of(item, call)
    # The failure report reads the world, and must not pass for the test going on.
    if reporter and error and not isinstance(error.value, pytest.skip.Exception):
        reporter.failed(describe_failure(error.value, reporter.callers))
    outcome: Any = yield
    if reporter and not outcome.excinfo and outcome.get_result().failed:
        reporter.failed(describe_text(outcome.get_result().longreprtext))
