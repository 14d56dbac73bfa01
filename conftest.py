"""Tells someone whose `pytest` cannot run this project's suites what to type instead."""

from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parent
ADVICE = """this project's suites need a build and environments of their own. Type one of these instead:
  make test          the Swift tests and the samples
  make test-all      every suite
  .ci/pytest FILE    one file of IntegrationTests/e2e, after `make debug`
  pytest FILE        a test of your own, after `pip install -e .`
Examples/README.md says how to run the examples."""


@pytest.hookimpl(tryfirst=True)
def pytest_sessionstart(session: pytest.Session) -> None:
    """These folders hold several suites, or files that only look like tests."""
    folders = {ROOT, ROOT / "Examples", ROOT / "IntegrationTests", ROOT / "python"}
    if any(Path(argument).resolve() in folders for argument in session.config.args):
        raise pytest.UsageError(ADVICE)
