"""The hooks around a test that has worlds. They are registered on first use, so other runs are not slowed."""

import re
import sys
import time
from collections.abc import Callable, Iterator
from functools import partial
from traceback import format_exception_only
from typing import Any, Optional

import pytest

from ..control import query
from ..errors import MockError
from ..files import real_files
from ..forwarding import RECEIVERS
from ..printing import encodable, printable
from ..world import World, begin_teardown
from .keys import TITLE, WORLDS
from .options import IS_RERUN, environment_lines
from .pytest_internals import watch_finalizers
from .run_world import Writes
from .verdict import CLOCK_ADVICE

#: The worlds' reports when a clean-up failed. The worlds are deleted before pytest reports that failure.
_AT_CLEAN_UP = pytest.StashKey[dict[str, str]]()
_VARIABLES_ADVICE = (
    "If the application reads SCHEDULER0_BASE_URL at import, set scheduler0_mock_environment = true in the ini file. "
    "If a fixture reads it, let that fixture request scheduler0_mock."
)
#: How the usual clients word a connection to a port on which nothing listens.
_REFUSED = re.compile(r"Connection ?refused|connection attempts failed|Connect call failed", re.IGNORECASE)
_TRUST_ADVICE = (
    "  A client must trust the mock's authority, which is in scheduler0_mock.ca_file. If it reads its roots before the "
    "plugin starts, as aiohttp does under pytest-aiohttp, run `scheduler0-mock exec --tls -- pytest`."
)


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Runs after a test has passed."""
    if WORLDS in item.stash:
        item.stash[WORLDS].check()


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: Optional[pytest.Item]) -> None:
    if WORLDS in item.stash:
        item.stash[WORLDS].next_test.item = nextitem
        for world in item.stash[WORLDS].worlds.values():
            begin_teardown(world)
        if IS_RERUN not in item.stash:
            watch_finalizers(item, partial(_note_failed_clean_up, item))


def _note_failed_clean_up(item: pytest.Item, error: BaseException) -> None:
    if own := item.stash.get(WORLDS, None):
        own.verdict.has_failed = True
        item.stash[_AT_CLEAN_UP] = _describe_worlds(item, "".join(format_exception_only(type(error), error)))


def _describe_worlds(item: pytest.Item, output: str, has_run: bool = True) -> dict[str, str]:
    worlds = item.stash[WORLDS].worlds.values() if WORLDS in item.stash else ()
    has_fixed_url = bool(environment_lines(item.config))
    return {world.url: _describe(world, output, has_fixed_url, has_run) for world in worlds}


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: "pytest.CallInfo[None]") -> Iterator[None]:
    """Adds to a failed test what happened in its worlds."""
    outcome: Any = yield
    if outcome.excinfo:
        return
    report, own = outcome.get_result(), item.stash.get(WORLDS, None)
    if own and call.when == "setup" and report.passed:
        _after_set_up(item, own.end_set_up)
    if own and call.when == "call":
        own.verdict.has_passed |= report.passed
        # Each subtest has a report too, and the test's own is the last.
        own.verdict.is_reported_as_passed = report.passed
    if own and report.failed:
        own.verdict.has_failed = True
    # The sweep prints its own findings, not this report.
    if report.failed and IS_RERUN not in item.stash:
        output = "\n".join([report.longreprtext, *dict(report.sections).values()]) if own else ""
        texts = item.stash.get(_AT_CLEAN_UP, None) or _describe_worlds(item, output, call.when != "setup")
        for url in [url for url, receiver in RECEIVERS.items() if receiver.errors and url not in texts]:
            texts[url] = "\n".join(_handler_errors(url))  # This world outlives the test.
        _add_sections(item, report, texts)
    if call.when == "teardown":
        item.stash[_AT_CLEAN_UP] = {}
        for receiver in RECEIVERS.values():
            receiver.forget_failures()


def _after_set_up(item: pytest.Item, action: Callable[[], None]) -> None:
    """Runs `action` once the test is set up.

    pytest runs unittest's `setUp` in the call phase. If jobs may have been copied, `action` waits for `setUp` too.
    """
    case: Any = getattr(item, "instance", None)
    unittest = sys.modules.get("unittest")
    if not (unittest and isinstance(case, unittest.TestCase) and environment_lines(item.config)):
        return action()
    is_async = isinstance(case, unittest.IsolatedAsyncioTestCase)
    name = "asyncSetUp" if is_async else "setUp"
    original = getattr(case, name)

    def set_up() -> Any:
        result = original()
        action()
        return result

    async def set_up_async() -> None:
        await original()
        action()

    patch = pytest.MonkeyPatch()
    patch.setitem(vars(case), name, set_up_async if is_async else set_up)
    item.addfinalizer(patch.undo)


def _add_sections(item: pytest.Item, report: Any, texts: dict[str, str]) -> None:
    for url, text in texts.items():
        section = (f"{TITLE}{url}", encodable(printable(text)))
        if item.config.getoption("xmlpath", None) and hasattr(report.longrepr, "addsection"):
            report.longrepr.addsection(*section)  # --junitxml leaves out a report's own sections.
        else:
            report.sections.append(section)


def _describe(world: World, output: str, has_fixed_url: bool, has_run: bool) -> str:
    try:
        now = time.strftime("%FT%TZ", time.gmtime(time.time()))
        parameters = query(application_time=now, clock_advice=CLOCK_ADVICE)
        try:
            # The application's clock does not matter if it cannot connect.
            trust = _certificate_advice(world, output)
            report = world.call("GET", "test/summary" + ("" if trust else parameters))["text"].rstrip("\n")
            cause, *rest = re.split(r"\n(?! )", report, maxsplit=1)
            lines = [*trust, cause, *_handler_advice(world), *rest]
            if not (trust or has_fixed_url) and (_REFUSED.search(output) or (has_run and not Writes(world).has_any())):
                lines.append(_VARIABLES_ADVICE)
        except MockError as error:
            lines = [str(error)]
        return "\n".join([*lines, *_handler_errors(world.url)])
    except (Exception, pytest.fail.Exception) as error:  # The test's patches are active; raising would end the run.
        return f"the world cannot be described: {error!r}"


def _certificate_advice(world: World, output: str) -> list[str]:
    """A failed handshake reaches no world, so its signs are the test's output and the lack of requests."""
    if not world.url.startswith("https:"):
        return []
    if "CERTIFICATE_VERIFY_FAILED" in output:
        return ["https: a client has rejected a certificate, probably the mock's", _TRUST_ADVICE]
    if not world.call("GET", "requests?limit=1")["requests"]:
        return ["https: no request has arrived, so a client may have rejected the mock's certificate", _TRUST_ADVICE]
    return []


def _handler_advice(world: World) -> list[str]:
    if world.url not in RECEIVERS:
        return []
    with real_files():
        from ..receivers import handler_errors

    return handler_errors.advice(RECEIVERS[world.url], bool(world.call("GET", "deliveries?limit=1")["deliveries"]))


def _handler_errors(url: str) -> list[str]:
    if url not in RECEIVERS:
        return []
    with real_files():
        from ..receivers import handler_errors

    return handler_errors.describe(RECEIVERS[url])


@pytest.hookimpl(tryfirst=True)
def pytest_exception_interact(node: Any, report: Any) -> None:
    """Prints what happened in the test's worlds now, because `--pdb` opens its prompt before the final report."""
    terminal = node.config.pluginmanager.get_plugin("terminalreporter")
    if terminal and node.config.getoption("usepdb", False):
        for title, words in report.sections:
            if title.startswith(TITLE):
                terminal.write_sep("-", title)
                terminal.write_line(words)
