"""Hooks that other pytest plugins and conftest files can implement."""

from typing import TYPE_CHECKING, Any, Dict

import pytest

if TYPE_CHECKING:
    from ..world import World


def pytest_scheduler0_mock_configure(item: pytest.Item, options: Dict[str, Any]) -> None:
    """Called before a world is set up. Change `options`, the marker's keywords, in place.

    With `options["audit"] = False` the world is left out of strict mode, the summary and reports.
    """


def pytest_scheduler0_mock_world_ready(item: pytest.Item, name: str, world: "World") -> None:
    """Called after a world is set up. `name` is empty for the `scheduler0_mock` fixture."""


def pytest_scheduler0_mock_world_finished(item: pytest.Item, name: str, world: "World", failed: bool) -> None:
    """Called after the test's function-scoped fixtures are torn down, before the world is deleted."""
