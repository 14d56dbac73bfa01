"""The hooks under `scheduler0-mock sweep -- pytest`, where the command chooses the variants."""

from collections.abc import Iterator
from typing import Any

import pytest

from ..world import World
from .facts import FactReporter
from .failures import describe_error, describe_text
from .options import RUN

_REPORTER = pytest.StashKey[FactReporter]()


def pytest_scheduler0_mock_world_ready(item: pytest.Item, world: World) -> None:
    if RUN in item.stash:
        return
    if _REPORTER not in item.stash:
        item.stash[_REPORTER] = FactReporter(item)
    item.addfinalizer(item.stash[_REPORTER].close)
    item.stash[_REPORTER].watch(world)


def pytest_runtest_makereport(item: pytest.Item, call: "pytest.CallInfo[None]") -> None:
    """Reports the test's exception to the server before the failure report reads the world.

    Otherwise those reads would look as if the test had continued after the fault.
    """
    reporter, error = item.stash.get(_REPORTER, None), call.excinfo
    if reporter and error and not isinstance(error.value, pytest.skip.Exception):
        reporter.failed(describe_error(error.value, reporter.callers))


class _SoftFailures:
    """A plugin that reports a failure which another plugin has put in the test's report."""

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Iterator[None]:
        outcome: Any = yield
        if _REPORTER in item.stash and not outcome.excinfo and outcome.get_result().failed:
            item.stash[_REPORTER].failed(describe_text(outcome.get_result().longreprtext))


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(_SoftFailures())
