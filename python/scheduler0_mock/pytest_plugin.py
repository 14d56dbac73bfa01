"""The pytest plugin: the fixture `scheduler0_mock`, a world of its own for each test.

pytest loads this module in every run, so whatever talks to the server is imported only when a test asks for a world.
"""

from typing import TYPE_CHECKING, Any, Callable, Iterator, List, Optional

import pytest

from . import hooks
from .files import real_files
from .options import (  # noqa: F401 (all have been importable from this module)
    CLOCKS, EXEC, MARKER, OPTIONS, SETTINGS, START, add_options, check_switches, choose, detect_exec, fail, is_strict,
    marked, option, read_run_settings,
)
from .sweep_options import RUN

if TYPE_CHECKING:
    from .lifecycle import WorldsOfTest
    from .server import Server
    from .world import World

pytest_plugins: List[str] = ["scheduler0_mock.run_report", "scheduler0_mock.sync_time", "scheduler0_mock.recordings", "scheduler0_mock.sweep_plugin"]

#: Of a report's section, before the world's URL.
TITLE = "scheduler0-mock: "

#: The worlds of the test that is running.
WORLDS = pytest.StashKey["WorldsOfTest"]()
_WILL_FINISH = pytest.StashKey[bool]()


def pytest_addhooks(pluginmanager: pytest.PytestPluginManager) -> None:
    pluginmanager.add_hookspecs(hooks)


def pytest_addoption(parser: pytest.Parser) -> None:
    add_options(parser)


def pytest_configure(config: pytest.Config) -> None:
    detect_exec(config)
    read_run_settings(config)
    check_switches(config)
    config.addinivalue_line(
        "markers",
        f"scheduler0_mock({', '.join(f'{name}=…' for name in MARKER + SETTINGS)}): the world of this test",
    )


@pytest.fixture(scope="session")
def scheduler0_mock_server(request: pytest.FixtureRequest) -> "Iterator[Server]":
    """The session's server: that of `scheduler0-mock exec`, the one given by URL, or a new one per xdist worker."""
    with real_files():
        from . import lifecycle, story  # noqa: F401 (imported before a test can fake the file system)
        from .errors import MockError
        from .server import Server

    config = request.config
    url = config.stash[EXEC].get("url") or option(config, "url")
    level = config.stash[EXEC].get("apiLevel")
    more = {"api_level": level} if level else {}
    # Tests run one at a time, and waking a second thread costs more than a request.
    server = Server(url=url, token=option(config, "token"), binary=option(config, "binary"), threads=1, **more)
    try:
        server.start()
        if not url:
            lifecycle.audit_server(config, server)
    except MockError as error:
        server.stop()
        fail(error)
    yield server
    lifecycle.collect_server_report(config, server)
    server.stop()


@pytest.fixture
def scheduler0_mock(scheduler0_mock_worlds: "Callable[[str], World]") -> "World":
    """A Scheduler0 cluster of this test's own, its clock frozen at the start of 2026."""
    return scheduler0_mock_worlds("")


@pytest.fixture
def scheduler0_mock_worlds(
    request: pytest.FixtureRequest, scheduler0_mock_server: "Server"
) -> "Callable[[str], World]":
    """For a test that needs more worlds than one: `scheduler0_mock_worlds("a")` is as new as `scheduler0_mock`."""
    from .lifecycle import WorldsOfTest

    worlds = request.node.stash[WORLDS] = WorldsOfTest(request.node, scheduler0_mock_server)
    return worlds.get


@pytest.hookimpl(tryfirst=True)
def pytest_fixture_setup(request: pytest.FixtureRequest) -> None:
    """Registers the end of a test's worlds before its first fixture, so every fixture can use them in its teardown."""
    if request.scope != "function" or _WILL_FINISH in request.node.stash:
        return
    stash = request.node.stash

    def finish() -> None:
        del stash[_WILL_FINISH]
        if WORLDS in stash:
            try:
                stash[WORLDS].finish()
            finally:
                del stash[WORLDS]

    stash[_WILL_FINISH] = True
    request.node.addfinalizer(finish)


@pytest.hookimpl(trylast=True)
def pytest_runtest_call(item: pytest.Item) -> None:
    """Runs after a test has passed."""
    if WORLDS in item.stash:
        item.stash[WORLDS].check()


@pytest.hookimpl(tryfirst=True)
def pytest_runtest_teardown(item: pytest.Item, nextitem: "Optional[pytest.Item]") -> None:
    if WORLDS in item.stash:
        item.stash[WORLDS].next_item = nextitem


@pytest.hookimpl(hookwrapper=True)
def pytest_runtest_makereport(item: pytest.Item, call: "pytest.CallInfo[None]") -> Iterator[None]:
    """Adds to a failed test what happened in its worlds."""
    outcome: Any = yield
    if outcome.excinfo or WORLDS not in item.stash or not outcome.get_result().failed:
        return
    report = outcome.get_result()
    item.stash[WORLDS].failed = True
    if RUN in item.stash and item.stash[RUN].is_rerun:
        return  # The sweep prints its own findings, not this report.
    for world in item.stash[WORLDS].worlds.values():
        section = (f"{TITLE}{world.url}", _describe(world))
        if item.config.getoption("xmlpath", None) and hasattr(report.longrepr, "addsection"):
            report.longrepr.addsection(*section)  # --junitxml leaves out a report's own sections.
        else:
            report.sections.append(section)


def _describe(world: "World") -> str:
    try:
        from . import story

        return story.tell(world)
    except (Exception, pytest.fail.Exception) as error:  # The test's patches are active; raising would end the run.
        return f"the world cannot be described: {error!r}"


@pytest.hookimpl(tryfirst=True)
def pytest_exception_interact(node: Any, report: Any) -> None:
    """The debugger asks before anything is reported: says now what happened."""
    terminal = node.config.pluginmanager.get_plugin("terminalreporter")
    if terminal and node.config.getoption("usepdb", False):
        for title, words in report.sections:
            if title.startswith(TITLE):
                terminal.write_sep("-", title)
                terminal.write_line(words)
