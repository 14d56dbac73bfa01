"""In a test that has a world, the connection variables that came from the shell never lead to production."""

from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack
from functools import partial
from typing import TYPE_CHECKING, Any, Optional

import pytest

from .. import observers
from .proxies import exemptions, has_proxy
from .pytest_internals import fixture_definitions
from .shell_forks import followed_by_children
from .shell_server import ShellServer
from .shell_subprocesses import ShellSubprocesses
from .shell_values import NOWHERE, URL, ShellValues

if TYPE_CHECKING:
    from ..world import World

_FIXTURE = "scheduler0_mock_worlds"
_WORKER_KEY = "scheduler0_mock_shell_variables"


def _is_skipped(item: pytest.Item) -> bool:
    """A condition in a string is not known yet."""
    conditions = [each for marker in item.iter_markers("skipif") for each in marker.args]
    return bool(item.get_closest_marker("skip")) or any(each is True for each in conditions)


class ShellVariables:
    def __init__(self, config: pytest.Config, given: dict[str, str]) -> None:
        self._values = ShellValues(given)
        self._server = ShellServer(given.get(URL, ""))
        cleanup = ExitStack()
        config.add_cleanup(cleanup.close)
        self._forks = cleanup.enter_context(followed_by_children(self._values, self._server))
        if URL in given and has_proxy():  # This holds for the whole run, because a client may read it at import.
            patch = cleanup.enter_context(pytest.MonkeyPatch.context())
            for name, value in exemptions("127.0.0.1").items():
                patch.setenv(name, value)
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
        #: The values for the running test or the wider fixture.
        self._current: Mapping[str, str] = given
        self._subprocesses = ShellSubprocesses(self._environment_of_child)

    @pytest.hookimpl(optionalhook=True)
    def pytest_configure_node(self, node: Any) -> None:
        """An xdist worker also inherits what a conftest.py has set, so only the controller knows the shell's part."""
        node.workerinput[_WORKER_KEY] = self._values.given

    def pytest_sessionstart(self, session: pytest.Session) -> None:
        if hasattr(session.config, "workerinput"):
            self._values.given = session.config.workerinput.get(_WORKER_KEY, {})
            self._of_test = self._current = self._values.given
            self._server.set_url(self._values.given.get(URL, ""))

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
        self._of_test = NOWHERE if _FIXTURE in self._fixtures else self._values.given
        # A fixture that holds a world may be about to get another parameter, so it does not count yet.
        self._set(self._of_test, is_blocked=self._of_test is NOWHERE)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_call(self) -> None:
        self._follow_test()

    def pytest_scheduler0_mock_world_ready(self, name: str, world: "World") -> None:
        if not name or self._of_test is NOWHERE or self._of_test is self._values.given:  # The main world takes over.
            self._of_test = world.environment
        self._follow_test()

    def pytest_scheduler0_mock_world_finished(self) -> None:
        self._of_test = NOWHERE
        self._follow_test()

    def _note_taken_world(self) -> None:
        """The variables stay, because such a test has to connect its clients itself."""
        self._has_taken_world = True
        self._set(self._current, is_blocked=True)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any, request: pytest.FixtureRequest) -> Iterator[None]:
        """A fixture that outlives its test is treated alike at its set-up and teardown, in any order of the tests."""
        if fixturedef.scope == "function":
            self._follow_test()
            yield
            return
        is_of_shell = fixturedef in self._of_shell or self._of_test is self._values.given
        values = self._values.given if is_of_shell else NOWHERE
        serves_world = fixturedef in self._of_worlds or not self._holding_worlds.isdisjoint(fixturedef.argnames)
        self._set(values, is_blocked=serves_world or not is_of_shell)
        earlier, self._has_taken_world = self._has_taken_world, False
        if is_of_shell:  # Its threads serve tests without a world too.
            self._server.work.mark(False)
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
        self._of_test, self._fixtures, self._has_taken_world = self._values.given, (), False
        self._follow_test()

    def _follow_test(self) -> None:
        has_world = self._has_taken_world or not self._holding_worlds.isdisjoint(self._fixtures)
        self._set(self._of_test, is_blocked=has_world or self._of_test is not self._values.given)

    def _set(self, values: Mapping[str, str], is_blocked: bool) -> None:
        self._current = values
        self._server.block(is_blocked)
        self._values.set(values)
        self._forks.publish(values)
        if is_blocked and URL in self._values.given:
            self._subprocesses.watch()

    def _environment_of_child(self, variables: Mapping[str, str]) -> Optional[Mapping[str, str]]:
        """Replaces the shell's URL under any name, and with it the shell's login."""
        if not self._server.is_off_limits:
            return None
        given = self._values.given
        url, values = given[URL].rstrip("/"), NOWHERE if self._current is given else self._current
        changes = {
            name: values[URL] + value.removeprefix(url) for name, value in variables.items()
            if isinstance(value, str) and f"{value}/".startswith(f"{url}/")
        }
        copied = {name: values[name] for name, value in given.items() if variables.get(name) == value}
        return {**variables, **changes, **copied} if changes else None
