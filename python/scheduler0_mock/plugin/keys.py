"""The names that the fixtures share with the hooks around a test."""

from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from .lifecycle import WorldsOfTest  # noqa: F401

#: The title of a failure report's section is this prefix followed by the world's URL.
TITLE = "scheduler0-mock: "

#: The worlds of the test that is running.
WORLDS = pytest.StashKey["WorldsOfTest"]()
