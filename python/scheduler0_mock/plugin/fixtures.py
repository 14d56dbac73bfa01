"""The fixture `scheduler0_mock`, a world of its own for each test.

pytest loads this module in every run, so whatever talks to the server is imported only when a test asks for a world.
"""

from collections.abc import Callable, Iterator
from typing import TYPE_CHECKING

import pytest

from ..files import real_files
from ..receivers import threads  # noqa: F401 (imported before a fixture can patch `threading`)
from . import hooks
from .keys import WORLDS
from .options import (
    EXEC, MARKER, SETTINGS, add_options, check_switches, check_tls, environment_lines, fail, limit_webhook_hosts,
    read_run_settings,
)
from .pytest_internals import add_last_finalizer

if TYPE_CHECKING:
    from ..server import Server
    from ..world import World


def pytest_addhooks(pluginmanager: pytest.PytestPluginManager) -> None:
    pluginmanager.add_hookspecs(hooks)


def pytest_addoption(parser: pytest.Parser) -> None:
    add_options(parser)


@pytest.hookimpl(tryfirst=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> None:
    """Runs before pytest-django reads its settings."""
    from .variables import variables_of  # pytest warns if it is not the first to import a plugin.

    variables = variables_of(early_config)
    limit_webhook_hosts(early_config)
    if lines := environment_lines(early_config):
        from .environment import Environment

        early_config.pluginmanager.register(Environment(early_config, lines, variables))


def pytest_configure(config: pytest.Config) -> None:
    if EXEC not in config.stash:  # A conftest.py has loaded this plugin.
        pytest_load_initial_conftests(config)
    if environment_lines(config):
        config.addinivalue_line("usefixtures", "scheduler0_mock")  # Any test may reach the application.
    read_run_settings(config)
    check_switches(config)
    config.addinivalue_line(
        "markers",
        f"scheduler0_mock({', '.join(f'{name}=…' for name in MARKER + SETTINGS)}): the world of this test",
    )


def _register_runtest_hooks(config: pytest.Config) -> None:
    from . import runtest_hooks

    if not config.pluginmanager.has_plugin(runtest_hooks.__name__):
        config.pluginmanager.register(runtest_hooks)


@pytest.fixture(scope="session")
def scheduler0_mock_server(request: pytest.FixtureRequest) -> "Iterator[Server]":
    """The session's server: that of `scheduler0-mock exec`, the one given by URL, or a new one per xdist worker."""
    with real_files():
        from . import lifecycle, runtest_hooks  # noqa: F401 (imported before a test can fake the file system)
        from ..errors import MockError
        from .run_servers import start_for_run

    _register_runtest_hooks(request.config)
    try:
        server = start_for_run(request.config)
    except MockError as error:
        fail(error)
    if request.config.stash[EXEC].get("url") and hasattr(request.config, "workerinput"):
        # Without `exec` each worker has a server of its own, so tests may use the same name.
        server._suffix = f"-{request.config.workerinput['workerid']}"
    yield server
    if not environment_lines(request.config):  # With that option, the server runs until pytest exits.
        server.stop()


@pytest.fixture
def scheduler0_mock(scheduler0_mock_worlds: "Callable[[str], World]") -> "World":
    """A Scheduler0 cluster of this test's own, its clock frozen at the start of 2026."""
    return scheduler0_mock_worlds("")


@pytest.fixture
def scheduler0_mock_worlds(
    request: pytest.FixtureRequest, scheduler0_mock_server: "Server"
) -> "Callable[[str], World]":
    """Returns a function that gives the test more worlds by name, as in `scheduler0_mock_worlds("a")`."""
    from .lifecycle import WorldsOfTest

    _register_runtest_hooks(request.config)
    check_tls(request.config, scheduler0_mock_server.url)
    item = request.node
    worlds = item.stash[WORLDS] = WorldsOfTest(item, scheduler0_mock_server)

    def finish() -> None:
        try:
            worlds.finish()
        finally:
            del item.stash[WORLDS]

    add_last_finalizer(item, finish)  # Every fixture can use the worlds in its teardown.
    return worlds.get
