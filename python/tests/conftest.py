"""The wheel as its users have it: installed, and tried with tests such as theirs, each in a pytest of its own."""

import os
import pathlib
import sys
import time

import pytest

pytest_plugins = ["pytester"]
PROGRAM = pathlib.Path(sys.prefix, "bin", "scheduler0-mock")


@pytest.fixture(autouse=True)
def clean(monkeypatch):
    """What the person who runs these tests has set is not for the tests inside."""
    for name in list(os.environ):
        if name.startswith("SCHEDULER0_") or name == "PYTEST_ADDOPTS":
            monkeypatch.delenv(name)


@pytest.fixture
def documented(monkeypatch):
    """For a test of the documented behaviour: the programs that it starts have that profile."""
    monkeypatch.setenv("SCHEDULER0_MOCK_PROFILE", "documented")


@pytest.fixture
def mistakes(monkeypatch):
    """For a test that makes mistakes on purpose: they are only warnings in the programs that it starts."""
    monkeypatch.setenv("SCHEDULER0_MOCK_STRICT", "0")


@pytest.fixture(autouse=True)
def no_server_left():
    """Whatever a test does, a server it has started is gone soon after. (Seen on Linux only, by /proc.)"""
    before = servers()
    yield
    limit = time.monotonic() + 10
    while servers() - before and time.monotonic() < limit:
        time.sleep(0.05)
    assert not servers() - before


def servers():
    """The processes that run the installed program, whoever has started them."""
    found = set()
    for process in pathlib.Path("/proc").glob("[0-9]*"):
        try:
            if os.path.samefile(process / "exe", PROGRAM):
                found.add(process.name)
        except OSError:
            continue  # It has ended, or is somebody else's.
    return found


@pytest.fixture
def passes(pytester):
    """Runs a test file in a pytest of its own; all of its tests must pass."""

    def run(source, *arguments, count=1):
        pytester.makepyfile(source)
        result = pytester.runpytest_subprocess(*arguments)
        result.assert_outcomes(passed=count)
        return result

    return run


@pytest.fixture
def fails(pytester):
    """Runs a test file in which one test must fail; answers what is printed."""

    def run(source, *arguments, **outcomes):
        pytester.makepyfile(source)
        result = pytester.runpytest_subprocess(*arguments)
        result.assert_outcomes(**(outcomes or {"failed": 1}))
        return result.stdout.str()

    return run
