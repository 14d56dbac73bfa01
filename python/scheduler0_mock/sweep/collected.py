"""A plugin that remembers the files from which pytest has collected a test function."""

from pathlib import Path

import pytest

TEST_FILES = pytest.StashKey[set[Path]]()


def pytest_itemcollected(item: pytest.Item) -> None:
    if isinstance(item, pytest.Function):  # Doctests and linters' items are in the application's own files.
        item.config.stash.setdefault(TEST_FILES, set()).add(item.path)
