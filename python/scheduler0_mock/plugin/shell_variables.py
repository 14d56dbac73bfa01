"""In a test that has a world, the connection variables that came from the shell never lead to production."""

import os
from collections.abc import Iterator, Mapping, Sequence
from functools import partial
from typing import TYPE_CHECKING, Any, Optional

import pytest

from .. import observers
from .options import EXEC, environment_lines
from .pytest_internals import fixture_definitions
from .shell_server import ShellServer
from .shell_subprocesses import ShellSubprocesses

if TYPE_CHECKING:
    from ..world import World

_URL = "SCHEDULER0_BASE_URL"
#: What fixtures see before and after the test's world: the sample login, and a port on which nothing listens.
_NOWHERE = {
    _URL: "http://127.0.0.1:1/this-fixture-needs-scheduler0_mock-or-scheduler0_mock_environment",
    "SCHEDULER0_ACCOUNT_ID": "123", "SCHEDULER0_API_KEY": "api-key", "SCHEDULER0_API_SECRET": "api-secret",
    "SCHEDULER0_USERNAME": "username", "SCHEDULER0_PASSWORD": "password",
}
_FIXTURE = "scheduler0_mock_worlds"
_WORKER_KEY = "scheduler0_mock_shell_variables"


def watch(config: pytest.Config) -> None:
    """Call this before a conftest.py can set variables."""
    given = {name: os.environ[name] for name in _NOWHERE if os.environ.get(name)}
    if given and not config.stash[EXEC] and not environment_lines(config):
        config.pluginmanager.register(_ShellVariables(given))


def _is_skipped(item: pytest.Item) -> bool:
    """A condition in a string is not known yet."""
    conditions = [each for marker in item.iter_markers("skipif") for each in marker.args]
    return bool(item.get_closest_marker("skip")) or any(each is True for each in conditions)


class _ShellVariables:
    def __init__(self, given: dict[str, str]) -> None:
        self._given = given
        self._server = ShellServer("")
        #: What this plugin has set each variable to since it had the shell's value. A `monkeypatch` may restore any.
        self._ours: dict[str, set[str]] = {name: set() for name in _NOWHERE}
        #: The values for the running test, and the names of its fixtures.
        self._of_test: Mapping[str, str] = given
        self._fixtures: Sequence[str] = ()
        #: Whether the running test, or the wider fixture that is being set up, has taken a world from a `Server`.
        self._has_taken_world = False
        #: The names of the wider fixtures that have done so, until their teardown.
        self._holding_worlds: set[str] = set()
        #: The definitions of the fixtures that a test without a world uses, and of those that a test with one uses.
        self._of_shell: set[object] = set()
        self._of_worlds: set[object] = set()
        #: What a subprocess gets instead of a copy of the shell's variables, while its server is blocked.
        self._of_children: Mapping[str, str] = _NOWHERE
        self._subprocesses = ShellSubprocesses(self._environment_of_child)

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node: Any) -> None:
        """An xdist worker also inherits what a conftest.py has set, so only the controller knows the shell's part."""
        node.workerinput[_WORKER_KEY] = self._given

    def pytest_sessionstart(self, session: pytest.Session) -> None:
        if hasattr(session.config, "workerinput"):
            self._given = session.config.workerinput.get(_WORKER_KEY, {})
        self._server = ShellServer(self._given.get(_URL, ""))

    def pytest_collection_finish(self, session: pytest.Session) -> None:
        for item in session.items:
            if not _is_skipped(item):
                used = self._of_worlds if _FIXTURE in getattr(item, "fixturenames", ()) else self._of_shell
                used.update(*fixture_definitions(item).values())

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_protocol(self) -> Iterator[None]:
        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(observers, "world_taken", self._note_taken_world)
            yield

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        self._fixtures = getattr(item, "fixturenames", ())
        self._of_test = _NOWHERE if _FIXTURE in self._fixtures else self._given
        # A fixture that holds a world may be about to get another parameter, so it does not count yet.
        self._set(self._of_test, is_blocked=self._of_test is _NOWHERE)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_call(self) -> None:
        self._follow_test()

    def pytest_scheduler0_mock_world_ready(self, name: str, world: "World") -> None:
        if not name or self._of_test is _NOWHERE or self._of_test is self._given:  # The main world takes over.
            self._of_test = world.environment
        self._follow_test()

    def pytest_scheduler0_mock_world_finished(self) -> None:
        self._of_test = _NOWHERE
        self._follow_test()

    def _note_taken_world(self) -> None:
        """The variables stay, because such a test has to connect its clients itself."""
        self._has_taken_world = True
        self._block(True)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any, request: pytest.FixtureRequest) -> Iterator[None]:
        """A fixture that outlives its test is treated alike at its set-up and teardown, in any order of the tests."""
        if fixturedef.scope == "function":
            self._follow_test()
            yield
            return
        is_of_shell = fixturedef in self._of_shell or self._of_test is self._given
        values = self._given if is_of_shell else _NOWHERE
        serves_world = fixturedef in self._of_worlds or not self._holding_worlds.isdisjoint(fixturedef.argnames)
        self._set(values, is_blocked=serves_world or not is_of_shell)
        earlier, self._has_taken_world = self._has_taken_world, False
        yield
        if self._has_taken_world:
            self._holding_worlds.add(fixturedef.argname)
        self._has_taken_world = earlier
        request.addfinalizer(partial(self._set, values, self._server.is_blocked))
        self._follow_test()

    def pytest_fixture_post_finalizer(self, fixturedef: Any) -> None:
        if fixturedef.scope != "function":
            self._holding_worlds.discard(fixturedef.argname)
            self._follow_test()

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_teardown(self) -> Iterator[None]:
        yield
        self._of_test, self._fixtures, self._has_taken_world = self._given, (), False
        self._follow_test()

    def _follow_test(self) -> None:
        has_world = self._has_taken_world or not self._holding_worlds.isdisjoint(self._fixtures)
        self._set(self._of_test, is_blocked=has_world or self._of_test is not self._given)

    def _set(self, values: Mapping[str, str], is_blocked: bool) -> None:
        """A variable that a fixture has set stays as it is. If that is the URL, so does the login."""
        self._block(is_blocked)
        self._of_children = _NOWHERE if values is self._given else values
        if _URL in self._given and _URL in os.environ and not self._is_ours(_URL):
            return
        for name in filter(self._is_ours, self._given):
            os.environ[name] = values[name]
            self._ours[name] = set() if values is self._given else {*self._ours[name], values[name]}

    def _block(self, is_blocked: bool) -> None:
        self._server.block(is_blocked)
        if is_blocked and _URL in self._given:
            self._subprocesses.watch()

    def _environment_of_child(self, variables: Mapping[str, str]) -> Optional[Mapping[str, str]]:
        """Replaces the shell's URL under any name, and with it the shell's login."""
        if not self._server.is_off_limits:
            return None
        url = self._given[_URL].rstrip("/")
        changes = {
            name: self._of_children[_URL] + value.removeprefix(url) for name, value in variables.items()
            if isinstance(value, str) and f"{value}/".startswith(f"{url}/")
        }
        copied = {name: self._of_children[name] for name, value in self._given.items() if variables.get(name) == value}
        return {**variables, **changes, **copied} if changes else None

    def _is_ours(self, name: str) -> bool:
        return os.environ.get(name) in {self._given[name], *self._ours[name]}
