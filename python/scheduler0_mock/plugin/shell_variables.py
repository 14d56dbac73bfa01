"""While a test has a world, the connection variables that came from the shell lead to that world, not to production."""

import os
from typing import TYPE_CHECKING, Any

import pytest

from .options import EXEC, environment_lines

if TYPE_CHECKING:
    from ..world import World

_NAMES = [f"SCHEDULER0_{name}" for name in ("BASE_URL", "API_KEY", "API_SECRET", "ACCOUNT_ID", "USERNAME", "PASSWORD")]
_WORKER_KEY = "scheduler0_mock_shell_variables"


def watch(config: pytest.Config) -> None:
    """Call this before a conftest.py can set variables."""
    given = {name: os.environ[name] for name in _NAMES if os.environ.get(name)}
    if given and not config.stash[EXEC] and not environment_lines(config):
        config.pluginmanager.register(_ShellVariables(given))


class _ShellVariables:
    def __init__(self, given: dict[str, str]) -> None:
        self._given = given
        #: The value before the test and the world's value, for each variable that is replaced.
        self._replaced: dict[str, tuple[str, str]] = {}

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node: Any) -> None:
        """An xdist worker also inherits what a conftest.py has set, so only the controller knows the shell's part."""
        node.workerinput[_WORKER_KEY] = self._given

    def pytest_sessionstart(self, session: pytest.Session) -> None:
        if hasattr(session.config, "workerinput"):
            self._given = session.config.workerinput.get(_WORKER_KEY, {})

    def pytest_scheduler0_mock_world_ready(self, name: str, world: "World") -> None:
        if name and self._replaced:
            return
        self.pytest_scheduler0_mock_world_finished()  # The main world takes over from one with a name.
        variables = world.environment
        # A variable with another value has been set by a fixture.
        inherited = [each for each, value in self._given.items() if os.environ.get(each) == value]
        self._replaced = {each: (self._given[each], variables[each]) for each in inherited}
        os.environ.update({each: variables[each] for each in inherited})

    def pytest_scheduler0_mock_world_finished(self) -> None:
        for name, (before, ours) in self._replaced.items():
            if os.environ.get(name) == ours:
                os.environ[name] = before
        self._replaced = {}
