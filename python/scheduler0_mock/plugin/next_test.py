"""What a test leaves for the next one: a world that the server sets up while pytest reports this test."""

from typing import Any, Optional

import pytest

from ..server import Server, unobserved_world
from .overlap import Overlap
from .world_names import unused_name


class NextTest:
    def __init__(self, current: pytest.Item, server: Server, overlap: Optional[Overlap]) -> None:
        #: The next test. pytest names it when the current test's teardown begins.
        self.item: Optional[pytest.Item] = None
        #: None if the server may not work between tests, and every call waits for its response.
        self.overlap = overlap if overlap and overlap.is_usable else None
        self._current = current
        self._server = server
        self._request: Optional[dict[str, Any]] = None

    def expect(self, request: dict[str, Any]) -> None:
        """Notes the current test's newest set-up request, which the next test will probably repeat."""
        self._request = request

    def prepare(self) -> None:
        """Starts to set up the next test's world, if that test is likely to ask for the same set-up.

        The clock must be frozen, because a running clock would reveal that the world was set up early.
        """
        item, request = self.item, self._request
        if not (self.overlap and item and request and self._server.url):
            return
        is_frozen = request["options"].get("clock", "frozen") == "frozen"
        if is_frozen and self._asks_for_same_world(item):
            world = unobserved_world(self._server, unused_name(item, self._server))
            self.overlap.prepare(world, {**request, "name": item.nodeid})

    def _asks_for_same_world(self, item: pytest.Item) -> bool:
        if "scheduler0_mock" not in getattr(item, "fixturenames", ()):
            return False
        return item.get_closest_marker("scheduler0_mock") is self._current.get_closest_marker("scheduler0_mock")
