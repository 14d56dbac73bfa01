"""The options of a sweep, and what it keeps with each test."""

import argparse
from typing import TYPE_CHECKING, Any
from weakref import WeakKeyDictionary

import pytest

from ..plugin.options import as_list, marked

if TYPE_CHECKING:
    from .run import VariantRun

RUN: "pytest.StashKey[VariantRun]" = pytest.StashKey()
#: How long the ordinary run of a test took, in seconds.
DURATION = pytest.StashKey[float]()
#: Maps the URL of each world that a test shares with others to its state before the test's ordinary run.
SHARED = pytest.StashKey[dict[str, Any]]()
#: Whether the test may use a world that other xdist workers use too.
HAS_FOREIGN_WORLD = pytest.StashKey[bool]()
#: The command-line parser of each pytest run in this process. pytest hands it out only in `pytest_addoption`.
PARSERS: "WeakKeyDictionary[pytest.PytestPluginManager, pytest.Parser]" = WeakKeyDictionary()
ACCEPT = "--scheduler0-mock-sweep-accept"


def add_options(parser: pytest.Parser) -> None:
    add = parser.getgroup("scheduler0-mock").addoption
    add(
        "--scheduler0-mock-sweep",
        action="store_true",
        help="rerun passing tests under lost responses, duplicate webhooks and awkward dates",
    )
    add("--scheduler0-mock-sweep-all", action="store_true", help="sweep with every fault; fail on risks")
    add("--scheduler0-mock-sweep-budget", type=count, metavar="N", help="maximum variants per test (default: 200)")
    add(
        "--scheduler0-mock-sweep-timeout",
        type=seconds,
        metavar="SECONDS",
        help="time limit of a variant (default: 10 plus five times the passing run)",
    )
    add(ACCEPT, action="append", default=[], metavar="CAUSE", help="accept a known finding, such as webhook-twice")
    add("--scheduler0-mock-sweep-skip", action="append", default=[], metavar="CAUSE", help="do not try this cause")
    source = "a package or folder of the application, which the sweep otherwise guesses; repeatable"
    add("--scheduler0-mock-source", action="append", metavar="PACKAGE|FOLDER", help=source)
    parser.addini("scheduler0_mock_source", source)
    add("--scheduler0-mock-variant", metavar="ID", help="run the tests under one variant that a sweep printed")


def count(text: str) -> int:
    if not 0 < int(text) <= 1_000_000:
        raise argparse.ArgumentTypeError(f"{text} is not a number from 1 to 1000000")
    return int(text)


def seconds(text: str) -> float:
    if not 0 < float(text) <= 86_400:
        raise argparse.ArgumentTypeError(f"{text} is not a number of seconds above 0 and up to 86400")
    return float(text)


class SweepOptions:
    def __init__(self, config: pytest.Config) -> None:
        given = config.option
        self.all: bool = given.scheduler0_mock_sweep_all
        self.is_on: bool = (given.scheduler0_mock_sweep or self.all) and not given.scheduler0_mock_variant
        self.budget = given.scheduler0_mock_sweep_budget
        self.variant = given.scheduler0_mock_variant
        self._timeout = given.scheduler0_mock_sweep_timeout
        self._accept = as_list(given.scheduler0_mock_sweep_accept)
        self.skip = as_list(given.scheduler0_mock_sweep_skip)

    def time_limit(self, item: pytest.Item) -> float:
        """Returns the limit in seconds. A test that has not run before, as in a reproduction, gets a minute."""
        return float(self._timeout or 10 + 5 * round(item.stash.get(DURATION, 10)))

    def accepted(self, item: pytest.Item) -> list[str]:
        return [*self._accept, *as_list(marked(item).get("accept"))]
