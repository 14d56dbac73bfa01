"""Tells someone whose `pytest` cannot run this project's suites what to type instead."""

import sys
from importlib.util import find_spec
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent
ADVICE = """this project's suites need a build and environments of their own. Type one of these instead:
  make test          the Swift tests and the samples
  make test-all      every suite
  .ci/pytest FILE    one file of IntegrationTests/e2e, after `make debug`
  pytest FILE        a test of your own, after `pip install .`"""


def pytest_addoption() -> None:
    """This hook runs before a suite's own conftest.py imports the package."""
    is_suite_environment = Path(sys.prefix).parent.name == ".venv"
    if not is_suite_environment and not find_spec("scheduler0_mock"):
        raise pytest.UsageError(ADVICE)


def pytest_configure(config: pytest.Config) -> None:
    """No single environment can run a folder that holds several suites."""
    if {Path(argument).resolve() for argument in config.args} & {ROOT, ROOT / "IntegrationTests", ROOT / "Examples"}:
        raise pytest.UsageError(ADVICE)
