"""One application gets the same causes, whatever the layout of its project and the style of its tests."""

import shutil

import pytest
from projects import AS_DOCUMENTED, HERE, SWEEP, Sweep

CAUSES = {"other-jobs", "transient-503:deleteJob", "webhook-overlap"}
INSTALLED = ".tox/py/lib/site-packages"
STYLES = ["decorated", "async", "web", "web session-client", "uuids", "soft", "wording"]
CHANGES = {
    "flat": {},
    "src": {"application": "src"},
    "installed": {"application": INSTALLED},
    "deep tests": {"tests": "tests/integration/api"},
    "stated package": {"application": INSTALLED, "tests": "checks", "source": "shop"},
    "stated folder": {"application": "tests/sample", "source": "tests/sample"},
    **{each: {"style": each} for each in STYLES},
}


def sweep(folder, bugs, application=".", tests="tests", source="", style=""):
    for name, place in {"shop.py": application, "arrange.py": tests, "test_shop.py": tests}.items():
        (folder / place).mkdir(parents=True, exist_ok=True)
        shutil.copy(HERE / "invariance" / name, folder / place)
    (folder / "pytest.ini").write_text(f"[pytest]\nscheduler0_mock_source = {source}\n")
    # The shop lists its jobs without waiting for their tasks.
    variables = {**AS_DOCUMENTED, "BUGS": bugs, "STYLE": style}
    return Sweep(folder, plugins=["pytest_check.plugin"], paths=[folder / application], **variables)


@pytest.mark.parametrize("bugs", ["", "1"], ids=["correct", "bugs"])
@pytest.mark.parametrize("change", CHANGES)
def test_the_causes_stay_the_same(tmp_path, change, bugs):
    result = sweep(tmp_path, bugs, **CHANGES[change])
    assert (result.findings, result.risks) == (CAUSES if bugs else set(), set()), result.output
    assert result.exit_code == bool(bugs)
    assert ("Application (a guess" in result.output) == ("stated" not in change)
    assert ("and the installed shop\n" in result.output) == (change == "installed")


def test_an_installed_copy_is_recognised_among_other_distributions(tmp_path):
    (tmp_path / INSTALLED / "other-1.0.dist-info").mkdir(parents=True)
    (tmp_path / "src").mkdir()
    shutil.copy(HERE / "invariance/shop.py", tmp_path / "src")
    assert sweep(tmp_path, "1", application=INSTALLED).findings == CAUSES


def test_a_source_that_does_not_exist_is_refused_before_any_test(tmp_path, run_pytest):
    (tmp_path / "test_it.py").write_text("def test_it(): pass")
    result = run_pytest(SWEEP, "--scheduler0-mock-source=shpo")
    assert (result.returncode, "'shpo' is neither a folder" in result.stderr) == (4, True), result.stderr
    assert "passed" not in result.stdout
