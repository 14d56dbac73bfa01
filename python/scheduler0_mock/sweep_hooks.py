"""The hooks around a test that runs under a variant. They are registered only when a run has one."""

import warnings
from collections.abc import Iterator
from contextlib import nullcontext

import pytest

from .pytest_internals import failure_of
from .sweep_options import RUN


@pytest.hookimpl(hookwrapper=True, trylast=True)
def pytest_runtest_call(item: pytest.Item) -> Iterator[None]:
    with item.stash[RUN].time_limit() if RUN in item.stash else nullcontext():
        yield


pytest_runtest_setup = pytest_runtest_teardown = pytest_runtest_call


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item, call: "pytest.CallInfo[None]") -> None:
    run = item.stash.get(RUN, None)
    if not run:
        return
    failure = failure_of(item, call)
    if failure and not isinstance(failure.value, (pytest.skip.Exception, pytest.xfail.Exception)):
        run.failed_with(failure.value)
    # A subtest is reported while its test is still running.
    if (failure or call.when != "setup") and not run.is_in_phase:
        run.finish()
    if call.when == "teardown" and not run.is_rerun:
        del item.stash[RUN]
        if not run.failure and not any(trace["isApplied"] for trace in run.traces):
            with warnings.catch_warnings():
                warnings.simplefilter("always")  # As an error it would end the session.
                item.warn(pytest.PytestWarning(f"the variant {run.variant} never occurred in this test"))
