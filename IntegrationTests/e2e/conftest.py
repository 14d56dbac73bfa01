"""Black-box tests of the built program. Run them with `make test-e2e`, or one file with `.ci/pytest FILE`."""

import os
import subprocess

import pytest

try:
    from scheduler0_mock import Server
    from scheduler0_mock.binary import find_program
except ModuleNotFoundError as error:
    raise pytest.UsageError(f"{error}: type `.ci/pytest FILE`, `make test-e2e` or `make test-all` instead") from None

pytest_plugins = ["pytester"]
#: Most tests are of the documented behaviour, and make mistakes on purpose. The others use the fixture `no_options`.
DOCUMENTED = {"SCHEDULER0_MOCK_PROFILE": "documented", "SCHEDULER0_MOCK_STRICT": "0"}
os.environ.update(DOCUMENTED)


def pytest_configure(config):
    config.addinivalue_line("markers", "extra: needs Go, Node, a gateway or a browser, so `test-e2e-extra` runs it")
    config.addinivalue_line("markers", "slow: sweeps an application, generates inputs or takes long, so CI omits it")
    config.addinivalue_line("markers", "any_pytest: does not depend on pytest, so it is not repeated with the oldest")


@pytest.fixture(scope="session", autouse=True)
def documented_servers():
    """A `Server` does not read the variable."""
    create = Server.__init__

    def create_documented(self, **options):
        if os.environ.get("SCHEDULER0_MOCK_PROFILE") == "documented" and "profile_file" not in options:
            options.setdefault("profile", "documented")
        create(self, **options)

    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(Server, "__init__", create_documented)
        yield


@pytest.fixture
def no_options(monkeypatch):
    """The programs that the test starts have their defaults."""
    for name in DOCUMENTED:
        monkeypatch.delenv(name)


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
