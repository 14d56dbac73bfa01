"""Every use of pytest's private attributes, and the differences between its supported versions."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from functools import partial
from types import SimpleNamespace
from typing import Any, Optional

import pytest


def ini_text(config: pytest.Config, key: str) -> str:
    """Returns an ini option as a string, with one line for each element of a list.

    The keys are registered as strings, but TOML also has lists, booleans and numbers. For those, `getini` of pytest 9
    warns or raises, so they are read from the parsed file.
    """
    # pytest 9.0.0 and 9.0.1 have the table under its public name.
    table = vars(config).get("_inicfg") or vars(config).get("inicfg") or {}
    written = getattr(table.get(key), "value", "")
    value = config.getini(key) if isinstance(written, str) else written
    return "\n".join(map(str, value)) if isinstance(value, list) else str(value)


def fixture_definitions(item: pytest.Item) -> dict[str, list[Any]]:
    """The fixtures of a test by name, overridden ones first. Each definition has `scope` and `func`."""
    return getattr(getattr(item, "_fixtureinfo", None), "name2fixturedefs", {})


def requested_fixtures(item: Any) -> list[str]:
    """Returns the names of the fixtures that a test requests, including duplicates.

    The order is pytest's: the ini file, autouse fixtures, `usefixtures`, and then the test's arguments.
    """
    autouse = item.session._fixturemanager._getautousenames
    names = list(autouse(item.nodeid if "nodeid" in autouse.__code__.co_varnames[:2] else item))  # An ID in pytest 7.
    names += [name for marker in item.iter_markers("usefixtures") for name in marker.args]
    return names + list(getattr(getattr(item, "_fixtureinfo", None), "argnames", ()))


def running_test(config: pytest.Config) -> Optional[pytest.Item]:
    """Returns the test that is being set up or run. A hook for it would slow every run that has no use for the mock."""
    state = getattr(config.pluginmanager.get_plugin("session"), "_setupstate", None)
    return next((node for node in getattr(state, "stack", ()) if isinstance(node, pytest.Item)), None)


def add_last_finalizer(item: pytest.Item, finalizer: Callable[[], None]) -> None:
    """Runs `finalizer` after all the test's function-scoped fixtures are torn down, even those already set up."""
    item.session._setupstate.stack[item][0].insert(0, finalizer)


def watch_finalizers(item: pytest.Item, on_error: Callable[[BaseException], None]) -> None:
    """Calls `on_error` as soon as one of a test's finalizers has failed, before the remaining ones run."""

    def watched(finalizer: Callable[[], object]) -> None:
        __tracebackhide__ = True
        try:
            finalizer()
        except (pytest.skip.Exception, pytest.xfail.Exception, KeyboardInterrupt):
            raise
        except BaseException as error:
            on_error(error)
            raise

    if entry := item.session._setupstate.stack.get(item):
        entry[0][:] = [partial(watched, each) for each in entry[0]]


def tear_down_until(session: pytest.Session, node: Any) -> None:
    """Tears down the fixtures that `node` and its parents do not own, or all fixtures if `node` is None."""
    session._setupstate.teardown_exact(node)


@contextmanager
def keeping_session_fixtures(session: pytest.Session) -> Iterator[None]:
    """Keeps pytest from tearing down session-scoped fixtures after the last test."""
    tear_down: Any = session._setupstate.teardown_exact
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(session._setupstate, "teardown_exact", lambda following: tear_down(following or session))
        yield


def prepare_rerun(item: Any) -> bool:
    """Forgets the captured output and the instance of the test's class. Returns False if pytest keeps that instance."""
    item._report_sections.clear()
    if not getattr(item, "cls", None):
        return True
    instance = item.instance
    vars(item).pop("_instance", None)  # Before pytest 8.2, only the bound method holds the instance.
    vars(item)["_obj"] = None
    return instance is None or item.instance is not instance


def expects_failure(item: pytest.Item) -> bool:
    """Whether `pytest.fail` would end the test as xfailed."""
    # Without pytest's skipping plugin the mark has no effect.
    if item.config.getoption("runxfail", True) or not item.get_closest_marker("xfail"):
        return False
    # Every pytest run loads this module, so a rename must break only the tests that need the function.
    from _pytest.skipping import evaluate_xfail_marks

    mark = evaluate_xfail_marks(item)
    if mark is None or mark.raises is None:
        return mark is not None
    return isinstance(mark.raises, (type, tuple)) and issubclass(pytest.fail.Exception, mark.raises)


def raise_from_wrapper(outcome: Any, error: BaseException) -> None:
    """Makes a hook fail from a `hookwrapper`, after its `yield`."""
    if not hasattr(outcome, "force_exception"):  # Before pluggy 1.1.
        raise error
    outcome.force_exception(error)


def filter_hooks(manager: Any, takes_part: Callable[[str, Any], bool], patch: pytest.MonkeyPatch) -> None:
    """Has a pluggy manager call only some implementations of its hooks."""
    call = manager._inner_hookexec

    def filtered(hook: Any, implementations: Any, *more: Any) -> Any:
        name = getattr(hook, "name", hook)  # Before pluggy 1.0 it is the hook's caller.
        return call(hook, [each for each in implementations if takes_part(name, each)], *more)

    patch.setattr(manager, "_inner_hookexec", filtered)


def junit_writers(config: pytest.Config) -> list[Any]:
    return [each for each in config.pluginmanager.get_plugins() if type(each).__name__ == "LogXML"]


def add_failed_case(config: pytest.Config, nodeid: str, title: str, details: str) -> None:
    """Adds a failed case to `--junitxml` and to the terminal's short summary. Other plugins are not notified."""
    path, _, name = nodeid.partition("::")
    text: Any = _FailureText(title, details)
    call, end = (
        pytest.TestReport(nodeid, (path, None, name), {}, "failed", text, "call"),
        pytest.TestReport(nodeid, (path, None, name), {}, "passed", None, "teardown"),
    )
    for writer in junit_writers(config):
        writer.pytest_runtest_logreport(call)
        writer.pytest_runtest_logreport(end)
    config.stash.setdefault(_ADDED_CASES, []).append(call)


def count_added_cases(terminal: Any) -> None:
    """Adds the cases of `add_failed_case` to the terminal's count of failures.

    Call this from `pytest_terminal_summary`, which runs after the FAILURES section and before the short summary.
    """
    if cases := terminal.config.stash.get(_ADDED_CASES, None):
        terminal._add_stats("failed", cases)


class _FailureText:
    """A failure's text with a `reprcrash`, from which pytest takes the one-line summary.

    On CI, pytest would print a plain string in full in the short summary.
    """

    def __init__(self, title: str, details: str) -> None:
        self.reprcrash = SimpleNamespace(message=title.partition("\n")[0])
        self._text = f"{title}\n{details}".strip()

    def __str__(self) -> str:
        return self._text


_ADDED_CASES = pytest.StashKey[list[pytest.TestReport]]()
