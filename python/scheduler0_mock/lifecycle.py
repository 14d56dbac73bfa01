"""The worlds of one test, from set-up to deletion."""

import os
import re
import zlib
from typing import Any, Dict, Set

import pytest

from .errors import MockError
from .options import EXEC, SETTINGS, START, fail, is_on, marked, option
from .server import Server
from .world import World, sdk_level

_USED_NAMES = pytest.StashKey[Set[str]]()


class WorldsOfTest:
    def __init__(self, item: pytest.Item, server: Server) -> None:
        self.worlds: Dict[str, World] = {}
        self.failed = False
        self._item = item
        self._server = server
        self._options: Dict[str, Dict[str, Any]] = {}

    def get(self, name: str) -> World:
        """The world that the test calls `name`, set up at its first use."""
        if name not in self.worlds:
            item = self._item
            options = self._options[name] = marked(item)
            item.ihook.pytest_scheduler0_mock_configure(item=item, options=options)
            try:
                if not self._server.is_running:
                    self._server.start()  # Another test has brought it down.
                world = self._server.world(self._unique_name(name))
                try:
                    world.begin(lambda world: self._set_up(world, options))
                except BaseException:
                    self._end(world, keep=False)
                    raise
            except (MockError, OSError, ValueError) as error:
                fail(error)
            self.worlds[name] = world
            item.ihook.pytest_scheduler0_mock_world_ready(item=item, name=name, world=world)
        return self.worlds[name]

    def _unique_name(self, suffix: str) -> str:
        """Readable in a URL, and never used twice. It seeds the world's IDs, so it is random only where it must be."""
        item = self._item
        base = re.sub(r"[^\w.]+", "-", item.name, flags=re.ASCII)[:45].strip(".-") or "test"
        suffix = f"-{suffix}" if suffix else ""
        if not self._server._is_ours:
            return f"{base}-{os.urandom(6).hex()}{suffix}"
        used = item.config.stash.setdefault(_USED_NAMES, {"default"})
        name, attempt = base + suffix, 0
        while name in used:
            name = f"{base}-{zlib.crc32(ascii(item.nodeid).encode(), attempt):08x}{suffix}"
            attempt += 1
        used.add(name)
        return name

    def _set_up(self, world: World, options: Dict[str, Any]) -> None:
        clock, now = options.get("clock", "frozen"), options.get("now", START)
        settings = {"api_level": sdk_level(), "profile": option(self._item.config, "profile")}
        world.settings(**{**settings, **{name: options[name] for name in SETTINGS if name in options}})
        if clock == "frozen":
            world.freeze(now)
        elif clock == "ticking":
            world.tick(at=now)
        if "seed" in options:
            seed = options["seed"]
            world.load(os.path.join(self._item.path.parent, seed) if isinstance(seed, (str, os.PathLike)) else seed)
        faults = options.get("faults", {})
        if not isinstance(faults, dict):
            faults = {name: {} for name in ([faults] if isinstance(faults, str) else faults)}
        for name, parameters in faults.items():
            world.fault(name, **parameters)

    def check(self) -> None:
        """Fails the test if it has met something that its options forbid."""
        from . import story

        met = []
        try:
            for name, world in self.worlds.items():
                options = self._options[name]
                if options.get("audit", True) and is_on(options.get("strict", option(self._item.config, "strict"))):
                    met += list(story.breaches(world))
        except MockError as error:
            fail(error)
        if met:
            words = f"{', '.join(dict.fromkeys(met))}: green here, but --scheduler0-mock-strict is on"
            raise pytest.fail.Exception(words, pytrace=False)

    def finish(self) -> None:
        item = self._item
        # A failed test's worlds can be inspected on a server that outlives the run.
        keep = self.failed and not self._server._is_ours and not item.config.stash[EXEC]
        try:
            for name, world in self.worlds.items():
                item.ihook.pytest_scheduler0_mock_world_finished(item=item, name=name, world=world, failed=self.failed)
        finally:
            for name, world in self.worlds.items():
                self._end(world, keep and self._options[name].get("audit", True))

    def _end(self, world: World, keep: bool) -> None:
        try:
            if not keep:
                self._server.world().call("DELETE", "worlds/" + world.url.rpartition("/")[2])
        except MockError:
            pass  # The server has ended, which the test has already reported.
