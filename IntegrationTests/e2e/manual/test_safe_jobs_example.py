"""The tests of `Examples/safe-jobs` pass on both versions of the real server, and a sweep finds nothing."""

import shutil
import sys

import pytest
from support.checkout import ROOT

pytestmark = pytest.mark.any_pytest
PYTEST = [sys.executable, "-m", "pytest", "-q"]


@pytest.fixture
def example(tmp_path):
    ignore = shutil.ignore_patterns("node_modules")
    folder = shutil.copytree(ROOT / "Examples/safe-jobs", tmp_path / "example", ignore=ignore)
    (folder / "node_modules").mkdir()
    (folder / "node_modules/scheduler0-mock").symlink_to(ROOT / "node")
    return folder


@pytest.mark.parametrize(
    "command", [PYTEST, pytest.param(["node", "--test"], marks=pytest.mark.extra)], ids=["python", "node"])
@pytest.mark.parametrize("options", ["", "--profile=server", "--quirk=update-replaces-job"])
def test_they_pass_without_a_warning(cli, example, command, options):
    result = cli("exec", *options.split(), "--", *command, cwd=example)
    assert result.returncode == 0 and "differences from" not in result.stderr, result.stdout + result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("command", [
    [*PYTEST, "--scheduler0-mock-sweep"], ["scheduler0-mock", "sweep", "--", "node", "--test"]], ids=["python", "node"])
def test_a_sweep_finds_nothing(pytester, monkeypatch, example, command):
    monkeypatch.chdir(example)
    assert pytester.run(*command).ret == 0
