"""Creates a test's worlds on the server, with their options and seeds."""

import os
from collections.abc import Iterable
from typing import Any
from urllib.parse import quote

import pytest

from ..control import seed_body
from ..errors import MockError
from ..files import read_bytes
from ..server import Server, default_api_level, unobserved_world
from ..world import World, note_set_up
from . import run_report
from .next_test import NextTest
from .own_world import OwnWorld
from .run_servers import servers_of
from .run_world import unmute
from .set_up import set_up_request
from .world_names import reserve_name


class WorldSetUp:
    def __init__(self, item: pytest.Item, server: Server, next_test: NextTest, collects_reports: bool) -> None:
        self._item = item
        self._server = server
        self._next_test = next_test
        self._collects_reports = collects_reports
        self._has_ended = False

    def new_world(self, name: str) -> World:
        """Returns a client for a world that does not exist yet."""
        if not self._server.is_running:
            self._server.start()  # Another test has brought it down.
        servers_of(self._item.config).started(self._server)
        return unobserved_world(self._server, reserve_name(self._item, self._server, name))

    def apply(self, own: OwnWorld) -> None:
        """Sets a world up, at its first use and after each reset."""
        config = self._item.config
        request: dict[str, Any] = {
            **set_up_request(config, own.options),
            "name": self._item.nodeid,
            "report": own.is_in_reports and self._collects_reports,
            "defaults": {"apiLevel": default_api_level(self._server)},
        }
        # The server expects no effect of a fault among the options, so the test's own get a call each.
        own_faults = request["options"].pop("faults") if own.expects_faults else {}
        own.expects_faults = False
        self._next_test.expect(request)
        overlap = self._next_test.overlap
        prepared = overlap.take(own.world, request) if overlap else None
        response = prepared or own.world.call("PUT", "test", request)
        if "seed" in own.options:
            response = self._load_seed(own)
        for name, parameters in own_faults.items():
            own.world.call("PUT", f"faults/{quote(name, safe='')}", parameters)
        note_set_up(own.world, response["login"])
        run_report.note_warnings(config, response["warnings"])
        if response["rules"]:
            own.is_strict = True

    def _load_seed(self, own: OwnWorld) -> Any:
        seed, place = seed_body(own.options["seed"]), "seed"
        if isinstance(seed, (str, os.PathLike)):
            place = os.fspath(seed)
            seed = read_bytes(os.path.join(self._item.path.parent, place))
        try:
            response = own.world.call("PUT", "test/seed?mute=true" if own.has_copied_jobs else "test/seed", seed)
        except MockError as error:
            raise MockError(f"{place}: {error}") from None
        if own.has_copied_jobs and self._has_ended:  # The test itself has asked for this world, or reset it.
            unmute(own.world)
        return response

    def end(self, worlds: Iterable[OwnWorld]) -> None:
        """Ends the test's set-up. From now on, copied jobs send their webhooks like any others."""
        self._has_ended = True
        for own in worlds:
            if own.has_copied_jobs:
                unmute(own.world)
