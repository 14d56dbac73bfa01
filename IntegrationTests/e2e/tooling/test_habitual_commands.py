"""What a programmer types in a clone either works or says what to type."""

import os
import shutil
import sys
from pathlib import Path

import pytest
from support.checkout import ROOT
from support.client_packages import run

PACKAGE_TESTS = [("go", ["go", "test", "-timeout=60s", "./..."]), ("node", ["node", "--test"])]


@pytest.mark.parametrize("folder, arguments", [(".", []), (".", ["."]), ("IntegrationTests", []), ("Examples", [])])
def test_pytest_on_several_suites_says_what_to_type(folder, arguments):
    code, output = run(ROOT / folder, sys.executable, "-m", "pytest", "--collect-only", *arguments)
    assert code == pytest.ExitCode.USAGE_ERROR and "make test-all" in output, output


def collect_without_the_package(folder, *arguments):
    only_pytest = {"PYTHONPATH": str(Path(pytest.__file__).parents[1]), "PYTEST_PLUGINS": ""}
    command = [Path(sys.executable).resolve(), "-S", "-P", "-m", "pytest", "--collect-only"]
    return run(folder, *command, *arguments, **only_pytest)


def test_a_users_own_test_in_the_clone_does_not_need_the_package(tmp_path):
    shutil.copy(ROOT / "conftest.py", tmp_path)
    (tmp_path / "test_own.py").write_text("def test_own(): pass")
    code, output = collect_without_the_package(tmp_path, "test_own.py")
    assert code == 0, output


@pytest.mark.parametrize("folder", ["IntegrationTests/e2e/api", "python"])
def test_pytest_without_the_package_says_what_to_type(folder):
    code, output = collect_without_the_package(ROOT / folder)
    assert code == pytest.ExitCode.USAGE_ERROR and "make test-all" in output, output


@pytest.mark.parametrize("option", ["--help", "--markers"])
def test_pytest_describes_itself_at_the_root(option):
    code, output = run(ROOT, sys.executable, "-m", "pytest", option)
    assert code == 0 and "scheduler0_mock" in output, output


def test_a_suite_says_how_to_build_its_program(tmp_path, program):
    shutil.copy(ROOT / "Makefile", tmp_path)
    code, output = run(tmp_path, "make", "test-cron", "BUILD=debug")
    assert code and "run `make debug`" in output, output
    code, output = run(tmp_path, "make", "built", f"SCHEDULER0_MOCK_BINARY={program}")
    assert code == 0, output


@pytest.mark.extra
@pytest.mark.parametrize("package, command", PACKAGE_TESTS)
def test_a_packages_tests_ask_for_the_debug_build_and_then_use_it(tmp_path, program, package, command):
    folder = shutil.copytree(ROOT / package, tmp_path / package)
    path = os.pathsep.join(each for each in os.get_exec_path() if not Path(each, "scheduler0-mock").exists())
    code, output = run(folder, *command, PATH=path)
    assert code and output.count("run `make debug`") == 1, output
    (tmp_path / ".build/debug").mkdir(parents=True)
    (tmp_path / ".build/debug/scheduler0-mock").symlink_to(program)
    code, output = run(folder, *command, PATH=path, SCHEDULER0_MOCK_PROFILE="server")
    assert code == 0, output
