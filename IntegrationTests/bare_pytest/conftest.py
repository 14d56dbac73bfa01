"""pyproject.toml sends `pytest` here when it is run at the top of the repository without arguments."""

import pytest

ADVICE = """this project's suites need a build and environments of their own. Type one of these instead:
  make test          the Swift tests and the samples
  make test-all      every suite
  .ci/pytest FILE    one file of IntegrationTests/e2e, after `make debug`
  pytest FILE        a test of your own, after `pip install .`"""


def pytest_configure():
    raise pytest.UsageError(ADVICE)
