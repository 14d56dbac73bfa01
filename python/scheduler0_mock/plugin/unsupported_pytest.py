"""The plugin on a pytest that is too old: only the tests that ask for a world fail."""

from typing import Any

import pytest


def pytest_configure(config: Any) -> None:
    config.addinivalue_line("markers", "scheduler0_mock: needs pytest 7 or later")


@pytest.fixture(scope="session")
def scheduler0_mock_server() -> None:
    pytest.fail(f"scheduler0-mock needs pytest 7 or later, and this is pytest {pytest.__version__}", pytrace=False)


@pytest.fixture
def scheduler0_mock(scheduler0_mock_server: None) -> None:
    """Needs pytest 7 or later."""


@pytest.fixture
def scheduler0_mock_worlds(scheduler0_mock_server: None) -> None:
    """Needs pytest 7 or later."""
