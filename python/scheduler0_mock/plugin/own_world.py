"""A world that belongs to one test."""

from dataclasses import dataclass
from typing import Any

from ..world import World
from .run_world import CopiedState


@dataclass
class OwnWorld:
    world: World
    #: The keywords of the test's markers, as the hook `pytest_scheduler0_mock_configure` has left them.
    options: dict[str, Any]
    #: Whether findings in this world fail the test. The server decides that at the set-up.
    is_strict: bool = False
    #: Whether the faults in `options` are of the test's own marker, and have yet to be switched on.
    expects_faults: bool = False
    #: The report that was saved before the test stopped the server.
    saved_report: Any = None

    @property
    def is_in_reports(self) -> bool:
        """False if a hook has left the world out of strict mode and the reports, as the sweep does for its reruns."""
        return bool(self.options.get("audit", True))

    @property
    def has_copied_jobs(self) -> bool:
        seed = self.options.get("seed")
        return isinstance(seed, CopiedState) and bool(seed.get("jobs"))
