"""Every suite runs in CI, or at night and before a release."""

import re
import subprocess

import pytest
from support.checkout import ROOT

# These targets prepare or group suites. `test-install` compiles the last commit several times, and is run by hand.
NO_SUITES = {"ci", "all", "extra", "wheel", "swift", "e2e", "preparation", "packages", "and-go-on", "install"}


@pytest.fixture(scope="module")
def makefile():
    """The variables and rules, as make has read them."""
    command = ["make", "--print-data-base", "--dry-run", "help"]
    return subprocess.run(command, cwd=ROOT, check=True, capture_output=True, text=True).stdout


def listed(makefile):
    return " ".join(re.findall(r"^(?:EXTRA_)?SUITES := (.*)", makefile, re.MULTILINE)).split()


def test_every_test_target_is_run_once_by_test_all(makefile):
    targets = set(re.findall(r"^test-([\w-]+):", makefile, re.MULTILINE)) - NO_SUITES
    assert sorted(listed(makefile)) == sorted(f"test-{name}" for name in targets)


def test_every_folder_of_tests_belongs_to_such_a_target(makefile):
    rule = re.compile(f"^({'|'.join(listed(makefile))}):", re.MULTILINE)
    recipes = "".join(filter(rule.search, makefile.split("\n\n")))
    folders = {folder.name for folder in (ROOT / "IntegrationTests").glob("[a-z]*/")}
    assert folders - set(re.findall(r"IntegrationTests/([\w-]+)", recipes)) == {"install", "fuzz"}
    e2e = ROOT / "IntegrationTests/e2e"
    assert not list(e2e.glob("test_*.py")), "only the files in the folders of e2e are run"


@pytest.mark.parametrize("workflow", ["nightly", "release"])
def test_a_workflow_runs_all_suites(workflow):
    assert "ci.yml\n    with: { all: true }" in (ROOT / f".github/workflows/{workflow}.yml").read_text()
