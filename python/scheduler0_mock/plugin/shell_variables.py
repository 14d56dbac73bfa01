"""In a test that has a world, the connection variables that came from the shell never lead to production."""

import os
from collections.abc import Iterator, Mapping
from typing import TYPE_CHECKING, Any

import pytest

from . import shell_server
from .options import EXEC, environment_lines

if TYPE_CHECKING:
    from ..world import World

#: The values that fixtures see before and after the test's world. Nothing listens on port 0.
_NOWHERE = {
    "SCHEDULER0_BASE_URL": "http://127.0.0.1:0/this-fixture-needs-scheduler0_mock_environment",
    "SCHEDULER0_ACCOUNT_ID": "0",
    **{f"SCHEDULER0_{name}": "no-world-yet" for name in ("API_KEY", "API_SECRET", "USERNAME", "PASSWORD")},
}
_WORKER_KEY = "scheduler0_mock_shell_variables"


def watch(config: pytest.Config) -> None:
    """Call this before a conftest.py can set variables."""
    given = {name: os.environ[name] for name in _NOWHERE if os.environ.get(name)}
    if given and not config.stash[EXEC] and not environment_lines(config):
        config.pluginmanager.register(_ShellVariables(given))


class _ShellVariables:
    def __init__(self, given: dict[str, str]) -> None:
        self._given = given
        #: The values that this plugin has set last.
        self._ours: dict[str, str] = {}
        self._has_world = False

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node: Any) -> None:
        """An xdist worker also inherits what a conftest.py has set, so only the controller knows the shell's part."""
        node.workerinput[_WORKER_KEY] = self._given

    def pytest_sessionstart(self, session: pytest.Session) -> None:
        if hasattr(session.config, "workerinput"):
            self._given = session.config.workerinput.get(_WORKER_KEY, {})
        shell_server.guard(session.config, self._given.get("SCHEDULER0_BASE_URL", ""))

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        if "scheduler0_mock_worlds" in getattr(item, "fixturenames", ()):
            self._set(_NOWHERE)

    def pytest_scheduler0_mock_world_ready(self, name: str, world: "World") -> None:
        if not (name and self._has_world):  # The main world takes over from one with a name.
            self._set(world.environment)
        self._has_world = True

    def pytest_scheduler0_mock_world_finished(self) -> None:
        self._has_world = False
        self._set(_NOWHERE)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_teardown(self) -> Iterator[None]:
        yield
        self._set(self._given)

    def _set(self, values: Mapping[str, str]) -> None:
        """A variable that a fixture has set stays as it is."""
        self._ours = {
            name: values[name] for name, given in self._given.items()
            if os.environ.get(name) in (given, _NOWHERE[name], self._ours.get(name, given))
        }
        os.environ.update(self._ours)
