"""Keeps other pytest plugins from retrying or reporting the sweep's reruns."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any

import pytest

from ..plugin.pytest_internals import filter_hooks

#: Hooks that would report a rerun as one more test.
REPORTING = {
    "pytest_runtest_logstart",
    "pytest_runtest_logreport",
    "pytest_runtest_logfinish",
    "pytest_exception_interact",
    "pytest_warning_recorded",
}
#: These plugins retry, time or report a test from hooks that are not in `REPORTING`.
PLUGINS = {"allure_pytest", "ddtrace", "flaky", "pytest_reportportal", "pytest_rerunfailures", "pytest_retry",
           "pytest_timeout", "qase"}  # fmt: skip


def _takes_part(hook: str, implementation: Any) -> bool:
    if not hook.startswith(("pytest_runtest_", "pytest_fixture_")):
        return hook not in REPORTING
    package = str(implementation.function.__module__).partition(".")[0]
    is_wrapper = implementation.hookwrapper or getattr(implementation, "wrapper", False)
    # A plugin that replaces pytest's protocol does so to repeat a test, or to run it elsewhere.
    replaces_protocol = hook == "pytest_runtest_protocol" and package != "_pytest" and not is_wrapper
    return not (hook in REPORTING or package in PLUGINS or replaces_protocol)


@contextmanager
def isolated(config: pytest.Config) -> Iterator[None]:
    with pytest.MonkeyPatch.context() as patch:
        filter_hooks(config.pluginmanager, _takes_part, patch)
        # Tests call Allure directly for steps and attachments, so Allure's own hooks are switched off too.
        if allure := sys.modules.get("allure_commons"):
            filter_hooks(allure.plugin_manager.get_plugin_manager(), lambda *_: False, patch)
        # A rerun's traceback is never shown. The native style is fastest, because the others parse each source file.
        patch.setattr(config.option, "tbstyle", "native", raising=False)
        yield


def hypothesis_settings(item: pytest.Item) -> Any:
    return getattr(getattr(item, "function", None), "_hypothesis_internal_use_settings", None)


def steady_hypothesis(item: pytest.Item) -> None:
    """Makes a Hypothesis test try the same examples in each rerun, and neither shrink nor store a failure."""
    function = getattr(item, "function", None)
    function = getattr(function, "__func__", function)
    if function and (settings := hypothesis_settings(item)):
        hypothesis = sys.modules["hypothesis"]
        # Each rerun has a new instance of the test's class and may be slow, which would fail these health checks.
        executors = [each for each in hypothesis.HealthCheck if each.name in ("differing_executors", "too_slow")]
        function._hypothesis_internal_use_settings = hypothesis.settings(
            settings,
            derandomize=True,
            database=None,
            deadline=None,
            phases=[hypothesis.Phase.explicit, hypothesis.Phase.generate],
            suppress_health_check=[*settings.suppress_health_check, *executors],
        )
