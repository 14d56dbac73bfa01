"""Finds the worlds that a test does not get from the fixture `scheduler0_mock`, such as a session's."""

from collections.abc import Iterator
from contextlib import suppress
from typing import Any, Optional

import pytest

from ..errors import MockError
from ..forwarding import RECEIVERS
from ..plugin.options import EXEC, option
from ..plugin.pytest_internals import fixture_definitions
from ..server import Server
from ..world import World
from .options import HAS_FOREIGN_WORLD, RUN, SHARED


class SharedWorlds:
    """A plugin that saves such worlds when a test begins, and puts them back when a rerun begins.

    A test begins after its class, module and session fixtures are set up.
    """

    def __init__(self, config: pytest.Config) -> None:
        self._config = config
        #: The worlds that each fixture has opened. Worlds that were opened during an import are under the key None.
        self._opened: dict[Any, list[World]] = {None: []}
        self._is_importing = True
        self._fixtures: list[Any] = []
        self._item: Optional[pytest.Item] = None
        self._begun: Optional[set[str]] = None
        #: The worlds of an ordinary run that the test may turn out to use, with their state before it.
        self._traced: list[tuple[World, Any]] = []
        self._own_servers: set[str] = set()
        patch = pytest.MonkeyPatch()
        config.add_cleanup(patch.undo)
        open_world, start = Server.world, Server.start

        def world(server: Server, name: Optional[str] = None) -> World:
            opened = open_world(server, name)
            self._note(opened)
            return opened

        def started(server: Server) -> Server:
            start(server)
            if server._is_ours:
                self._own_servers.add(server.url)
            # A server that starts during a test with its own world is the plugin's restarted one, and is not shared.
            if self._begun is None or not self._has_own_world():
                self._note(server._world(None))
            return server

        patch.setattr(Server, "world", world)
        patch.setattr(Server, "start", started)

    def _has_own_world(self) -> bool:
        return "scheduler0_mock_worlds" in getattr(self._item, "fixturenames", ())

    def _note(self, world: World) -> None:
        if self._fixtures and self._fixtures[-1].scope != "function":
            self._opened[self._fixtures[-1]].append(world)
        elif self._is_importing:
            self._opened[None].append(world)
        if self._begun is not None:
            self._join(world)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_protocol(self, item: pytest.Item) -> Iterator[None]:
        self._item, self._is_importing = item, False
        yield
        self._item = self._begun = None

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any) -> Iterator[None]:
        if fixturedef.scope == "function":
            self._begin()
        else:
            self._opened[fixturedef] = []
        self._fixtures.append(fixturedef)
        outcome: Any = yield
        value = None if outcome.excinfo else outcome.get_result()
        if fixturedef.scope != "function" and type(value) is World:
            self._note(value)
        elif fixturedef.scope != "function" and type(value) is Server and value.url:
            self._note(value._world(None))
        self._fixtures.pop()

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_call(self) -> None:
        self._begin()

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_teardown(self, item: pytest.Item) -> None:
        self._begun, traced, self._traced = None, self._traced, []
        for world, state in traced:
            with suppress(MockError):  # The test has stopped its own server, and will start another.
                if not world.call("DELETE", "sweep")["calls"]:
                    continue
            item.stash.setdefault(SHARED, {})[world.url] = state

    def _begin(self) -> None:
        if self._item is None or self._begun is not None:
            return
        self._begun = set()
        definitions = [each for many in fixture_definitions(self._item).values() for each in many]
        if self._has_own_world():
            definitions = [each for each in definitions if each.argname != "scheduler0_mock_server"]
        elif url := self._config.stash[EXEC].get("url"):
            self._join(World(url, option(self._config, "token")))
        for owner in [None, *definitions]:
            for world in self._opened.get(owner, ()):
                self._join(world)

    def _join(self, world: World) -> None:
        item = self._item
        if item is None or self._begun is None or world.url in self._begun:
            return
        self._begun.add(world.url)
        run = item.stash.get(RUN, None)
        # Under xdist, a world on a server that this worker did not start is left alone, as others may be using it.
        if hasattr(self._config, "workerinput") and world.url.partition("/worlds/")[0] not in self._own_servers:
            item.stash[HAS_FOREIGN_WORLD] = True
            return
        with suppress(MockError):  # Its server has ended, or has no control API.
            if not run:
                self._traced.append((world, world.call("GET", "state")))
                world.call("PUT", "sweep", {})
                return
            if run.restores_worlds and (state := item.stash.get(SHARED, {}).get(world.url)):
                # Only a reset empties all logs, but it also ends the forwarding of webhooks. So a world that forwards
                # them has only its request log cleared.
                world.call(*(("DELETE", "requests") if world.url in RECEIVERS else ("POST", "reset")))
                world.call("PUT", "state", state)
            run.watch(f"shared-{len(self._begun)}", world, is_shared=True)
