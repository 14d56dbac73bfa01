"""Collects the server's notes about set-up that never took effect, and groups them for the run's summary."""

from typing import Any

import pytest

#: Each note has the server's `cause` and `text`, and the `test`.
_NOTES = pytest.StashKey[list[dict[str, str]]]()
_NAMED_TESTS = 3


def notes_of(config: pytest.Config) -> list[dict[str, str]]:
    return config.stash.setdefault(_NOTES, [])


def note(item: pytest.Item, notes: list[Any]) -> None:
    notes_of(item.config).extend({**each, "test": item.nodeid} for each in notes)


def summary(config: pytest.Config) -> list[str]:
    """One entry for each cause. A further test has its own text only where that differs from the first's."""
    causes: dict[str, dict[str, str]] = {}
    for each in sorted(notes_of(config), key=lambda each: each["test"]):
        causes.setdefault(each["cause"], {})[each["test"]] = each["text"]
    lines = []
    for texts in causes.values():
        first, *others = texts
        place = f"{len(texts)} tests, first in {first}" if others else first
        lines += [f"scheduler0-mock: unused set-up in {place}", f"  {texts[first]}"]
        named = others if config.getoption("verbose", 0) > 0 else others[:_NAMED_TESTS]
        for test in named:
            lines += [f"  also in {test}", *([f"    {texts[test]}"] if texts[test] != texts[first] else [])]
        if len(named) < len(others):
            lines.append(f"  and in {len(others) - len(named)} more, which -v lists")
    if lines:
        lines += [
            "If a fixture has set it up, use that fixture only in the tests that need it.",
            'If a test means that, mark that test alone: @pytest.mark.scheduler0_mock(accept_difference="unused")',
        ]
    return lines
