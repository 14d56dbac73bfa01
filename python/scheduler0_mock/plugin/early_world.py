"""Sets up a test's world early, for the fixtures that run before `scheduler0_mock`.

With `sync_time` those fixtures read the world's time, and with `scheduler0_mock_environment` they reach the world
through the application. They still run before `scheduler0_mock`, so a marker that they apply takes effect, and the
world's clock overrides a clock that they set.
"""

from collections.abc import Iterator
from contextlib import suppress
from typing import TYPE_CHECKING, Any, Optional

import pytest

from . import sync_time
from .keys import WORLDS
from .options import environment_lines
from .pytest_internals import fixture_definitions, raise_from_wrapper, requested_fixtures

if TYPE_CHECKING:
    from .lifecycle import WorldsOfTest

_FIXTURE = "scheduler0_mock"
_FIRST_FIXTURE = "scheduler0_mock_worlds"
_SET_UP_ERRORS = (Exception, pytest.fail.Exception, pytest.skip.Exception)


class _EarlyWorld:
    def __init__(self, has_environment: bool) -> None:
        self._has_environment = has_environment
        self._handed_out: Optional[WorldsOfTest] = None

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any, request: pytest.FixtureRequest) -> Iterator[None]:
        item = request.node
        # The world's set-up may fail because it needs this fixture, for example to write its seed. Any other error is
        # raised again at a later attempt.
        with suppress(*_SET_UP_ERRORS):
            self._follow_markers(item)
        if _FIRST_FIXTURE in fixturedef.argnames and self._is_early(item):
            self._handed_out = item.stash[WORLDS]
            if not self._has_environment or _asks_for_world(item):
                sync_time.take_over(request)
        outcome: Any = yield
        if self._has_environment and not outcome.excinfo:
            try:
                self._follow_markers(item)
            except _SET_UP_ERRORS as error:  # Otherwise the next fixture would write to the run's shared world.
                raise_from_wrapper(outcome, error)

    def _is_early(self, item: pytest.Item) -> bool:
        return WORLDS in item.stash and item.stash[WORLDS] is not self._handed_out and _FIXTURE in _fixture_names(item)

    def _follow_markers(self, item: pytest.Item) -> None:
        if not self._is_early(item):
            return
        worlds = item.stash[WORLDS]
        try:
            worlds.discard_if_outdated()
            if self._has_environment or sync_time.is_wanted(item):
                worlds.get("")
        except _SET_UP_ERRORS:
            worlds.discard("")
            raise


def pytest_collection_finish(session: pytest.Session) -> None:
    has_environment = bool(environment_lines(session.config))
    with_world = [item for item in session.items if _FIXTURE in _fixture_names(item)]
    early = [item for item in with_world if has_environment or sync_time.is_wanted(item)]
    for item in early:
        definitions = fixture_definitions(item)
        # A user's override of the fixture stays first, because it may call `deliver_to`, which has to happen before the
        # application is used.
        if has_environment and len(definitions.get(_FIXTURE, ())) == 1:
            _move_to_requested_place(item)
        _fixture_names(item).sort(key=lambda name: 1 if name == _FIRST_FIXTURE else _rank(definitions.get(name)))
    if early:
        session.config.pluginmanager.register(_EarlyWorld(has_environment))
    if any(map(sync_time.is_wanted, early)):
        session.config.pluginmanager.register(sync_time.WiderFixtures())


def _move_to_requested_place(item: pytest.Item) -> None:
    """Moves `scheduler0_mock` to the position at which the test requests it, or after the requested fixtures.

    The environment option adds it through `usefixtures`, which would put it first.
    """
    names, requested = _fixture_names(item), [*_own_requests(item), _FIXTURE]
    earlier = requested[: requested.index(_FIXTURE)]
    names.remove(_FIXTURE)
    names.insert(max((names.index(name) + 1 for name in earlier if name in names), default=0), _FIXTURE)


def _own_requests(item: pytest.Item) -> list[str]:
    """Returns the fixtures that the test requests, without the request that the environment option has added."""
    names = requested_fixtures(item)
    names.remove(_FIXTURE)
    return names


def _asks_for_world(item: pytest.Item) -> bool:
    definitions = [each for versions in fixture_definitions(item).values() for each in versions]
    return _FIXTURE in _own_requests(item) or any(_FIXTURE in each.argnames for each in definitions)


def _fixture_names(item: pytest.Item) -> list[str]:
    return getattr(item, "fixturenames", [])


def _rank(definitions: Optional[list[Any]]) -> int:
    return 0 if definitions and definitions[-1].scope != "function" else 2
