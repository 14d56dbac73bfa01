"""Lets the run's own server work while pytest reports one test and starts the next.

The next test's world is set up like the last one, and is used only if that test then asks for exactly this set-up.
The finished test's world is deleted meanwhile, and is gone before the next test gets its own.
"""

import json
import os
from collections.abc import Callable
from contextlib import suppress
from typing import Any, Optional

from ..errors import MockError
from ..world import World, start_call


class Overlap:
    def __init__(self) -> None:
        self._process = os.getpid()
        self._deletions: list[Callable[[], Any]] = []
        self._prepared: Optional[tuple[World, dict[str, Any], Callable[[], Any]]] = None

    @property
    def is_usable(self) -> bool:
        """A forked process must not read the responses that its parent waits for."""
        return self._process == os.getpid()

    def prepare(self, world: World, set_up: dict[str, Any]) -> None:
        """Sends a set-up request, which must hold only JSON values, and does not wait for the response."""
        self._discard()
        with suppress(MockError):
            self._prepared = (world, set_up, start_call(world, "PUT", "test", json.dumps(set_up).encode()))

    def take(self, world: World, set_up: dict[str, Any]) -> Any:
        """Returns the server's response if exactly this set-up was prepared, and otherwise None."""
        self._await_deletions()
        if self._prepared and (self._prepared[0].url, self._prepared[1]) == (world.url, set_up):
            response, self._prepared = self._prepared[2], None
            with suppress(MockError):
                return response()
        self._discard()
        return None

    def delete(self, start: Callable[[], Callable[[], Any]]) -> None:
        """`start` sends the request, and returns the function that waits for its response."""
        self._await_deletions()
        with suppress(MockError):
            self._deletions.append(start())
        if not self._prepared:  # The next test may never call `take`.
            self._await_deletions()

    def finish(self) -> None:
        self._discard()
        self._await_deletions()

    def _discard(self) -> None:
        prepared, self._prepared = self._prepared, None
        if prepared:
            with suppress(MockError):
                prepared[2]()
                start_call(prepared[0], "DELETE", "test")()

    def _await_deletions(self) -> None:
        while self._deletions:
            with suppress(MockError):
                self._deletions.pop()()
