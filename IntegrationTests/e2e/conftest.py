"""Black-box tests of the built program. Run them with `make test-e2e`, or one file with `.ci/pytest FILE`."""

import subprocess

import pytest

try:
    from scheduler0_mock.binary import find_program
except ModuleNotFoundError as error:
    raise pytest.UsageError(f"{error}: type `.ci/pytest FILE`, `make test-e2e` or `make test-all` instead") from None

pytest_plugins = ["pytester"]


def pytest_configure(config):
    config.addinivalue_line("markers", "extra: needs Go, Node, a gateway or a browser, so `test-e2e-extra` runs it")
    config.addinivalue_line("markers", "slow: sweeps an application, generates inputs or takes long, so CI omits it")
    config.addinivalue_line("markers", "any_pytest: does not depend on pytest, so it is not repeated with the oldest")


@pytest.fixture
def documented(monkeypatch):
    """For a test of the documented behaviour: the programs that it starts have that profile."""
    monkeypatch.setenv("SCHEDULER0_MOCK_PROFILE", "documented")


@pytest.fixture
def mistakes(monkeypatch):
    """For a test that makes mistakes on purpose: they are only warnings in the programs that it starts."""
    monkeypatch.setenv("SCHEDULER0_MOCK_STRICT", "0")


@pytest.fixture(scope="session")
def program():
    """The path of the program under test."""
    return find_program()


@pytest.fixture
def cli(program, tmp_path):
    """Runs the program in `tmp_path` and returns the CompletedProcess. Keywords go to `subprocess.run`."""

    def run(*arguments, **options):
        options = {"cwd": tmp_path, "capture_output": True, "text": True, "timeout": 120, **options}
        return subprocess.run([program, *map(str, arguments)], **options)

    return run
