"""The names that the fixtures share with the hooks around a test."""

from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from .lifecycle import WorldsOfTest  # noqa: F401

#: Of a report's section, before the world's URL.
TITLE = "scheduler0-mock: "

#: The worlds of the test that is running.
WORLDS = pytest.StashKey["WorldsOfTest"]()
