"""Markers that a fixture applies after the test's world has been set up."""

from typing import Any, Optional

import pytest

from ..printing import warn
from .options import IS_RERUN, environment_lines, marked
from .own_world import OwnWorld
from .run_world import CopiedState, Writes, copy_of


class LateMarkers:
    def __init__(self, item: pytest.Item) -> None:
        #: The state that fixtures had created in the main world when a new marker forced its replacement.
        self.carried_state: Optional[CopiedState] = None
        self._item = item
        #: The markers' keywords when the newest world was set up.
        self._keywords: dict[str, Any] = {}
        #: Tracks writes to the main world, if fixtures can reach it through the application.
        self._writes: Optional[Writes] = None
        #: Whether a seed or a hook has filled the main world, and would fill its replacement again.
        self._is_prefilled = False

    def note_set_up(self) -> None:
        """Remembers the markers with which a world is about to be set up."""
        self._keywords = marked(self._item)

    def watch(self, main: OwnWorld) -> None:
        """Starts to track what fixtures write to the main world."""
        if environment_lines(self._item.config):
            self._writes = Writes(main.world)
            has_seed = "seed" in main.options and not isinstance(main.options["seed"], CopiedState)
            self._is_prefilled = self._writes.take() or has_seed

    def have_changed(self) -> bool:
        return marked(self._item) != self._keywords

    def has_state_to_carry(self) -> bool:
        return bool(self._writes and (self.carried_state or self._writes.has_any()))

    def carry_state(self, main: OwnWorld) -> bool:
        """Copies the main world's state for its replacement. Returns False if a seed or a hook would fill that too."""
        if self._is_prefilled or "seed" in marked(self._item):
            return False
        self.carried_state = copy_of(main.world)
        return True

    def warn_if_late(self) -> None:
        """Warns of the keywords that were given after the newest world was set up, and so had no effect."""
        if IS_RERUN in self._item.stash:
            return
        try:
            given = {name for name, value in marked(self._item).items() if value != self._keywords.get(name)}
        except pytest.fail.Exception:  # A misspelt keyword has had no effect either.
            given = {name for marker in self._item.iter_markers("scheduler0_mock") for name in marker.kwargs}
        if late := sorted(given - {"accept"}):  # The sweep reads `accept` after the test.
            warn(
                f"the marker's {', '.join(late)} came too late for this test's world; "
                "apply the marker before any fixture uses that world",
                stacklevel=1,
            )
