"""The hooks around a test that runs under a variant. They are registered only when a run has one."""

import warnings
from collections.abc import Iterator
from contextlib import nullcontext
from typing import Any

import pytest

from ..plugin.markers import nearest_first
from .options import RUN, SweepOptions
from .run import VariantRun


def begin_variant(item: pytest.Item, variant: object) -> None:
    """Puts an ordinary run of a test under the variant of the command line, or else under the given one."""
    variant = item.config.option.scheduler0_mock_variant or variant
    if variant and RUN not in item.stash:
        item.stash[RUN] = VariantRun(item, str(variant), SweepOptions(item.config).time_limit(item), is_rerun=False)


@pytest.hookimpl(hookwrapper=True, trylast=True)
def pytest_runtest_setup(item: pytest.Item) -> Iterator[None]:
    markers = nearest_first(item)
    begin_variant(item, next((each.kwargs["variant"] for each in markers if "variant" in each.kwargs), None))
    with item.stash[RUN].phase("setup") if RUN in item.stash else nullcontext():
        yield


@pytest.hookimpl(hookwrapper=True, trylast=True)
def pytest_runtest_call(item: pytest.Item) -> Iterator[None]:
    with item.stash[RUN].phase("call") if RUN in item.stash else nullcontext():
        yield


@pytest.hookimpl(hookwrapper=True, trylast=True)
def pytest_runtest_teardown(item: pytest.Item) -> Iterator[None]:
    with item.stash[RUN].phase("teardown") if RUN in item.stash else nullcontext():
        yield


@pytest.hookimpl(hookwrapper=True, tryfirst=True)
def pytest_runtest_makereport(item: pytest.Item, call: "pytest.CallInfo[None]") -> Iterator[None]:
    """Records a failure from the test's final report, because other plugins may change the outcome."""
    run = item.stash.get(RUN, None)
    # A subtest is reported while its test is still running.
    if run and (call.excinfo or call.when != "setup") and not run.is_in_phase:
        run.finish()
    outcome: Any = yield
    if not run or outcome.excinfo:
        return
    report = outcome.get_result()
    if report.failed:
        run.failed_with(call.excinfo.value if call.excinfo else None, report.longreprtext)
    if run.is_rerun:
        return
    if call.when == "call" and report.passed and run.violation:
        report.outcome, report.longrepr = "failed", f"{run.variant}: {run.violation}"
    if call.when == "teardown":
        del item.stash[RUN]
        if run.traces and not run.failure and not any(trace["isApplied"] for trace in run.traces):
            with warnings.catch_warnings():
                warnings.simplefilter("always")  # This keeps `-W error` from ending the session.
                item.warn(pytest.PytestWarning(f"the variant {run.variant} never occurred in this test"))
