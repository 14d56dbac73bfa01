"""Applications on real frameworks, model-written without knowledge of the planner. Each bug is a patch.

auctions: asyncio and httpx. backups: a subprocess. clinic: FastAPI and SQLAlchemy. gym: Django. standup: Flask.
docs/sweep.md names the bugs that the sweep does not find.
"""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

SWEEP = "--scheduler0-mock-sweep"
PLUGINS = {"auctions": ["pytest_asyncio.plugin"], "gym": ["pytest_django.plugin"]}


@pytest.fixture
def sweep(tmp_path, run_pytest):
    def run(application, bug, *arguments):
        shutil.copytree(Path(__file__).parent / "applications" / application, tmp_path, dirs_exist_ok=True)
        if bug:
            subprocess.run(["patch", "-p1", "-i", f"bugs/{bug}.patch"], cwd=tmp_path, check=True)
        return run_pytest(SWEEP, *arguments, plugins=PLUGINS.get(application, []))

    return run


@pytest.mark.parametrize(
    ("application", "arguments"),
    [
        ("auctions", []),
        # Each rerun starts a Python process.
        ("backups", ["-k", "nightly", f"{SWEEP}-budget=6"]),
        ("clinic", []),
        ("gym", []),
        ("standup", []),
    ],
)
def test_a_correct_application_passes(sweep, application, arguments):
    result = sweep(application, None, *arguments)
    assert (result.returncode, "Not swept" in result.stdout) == (0, False), result.stdout
    assert re.search(r"Sweep: no findings in [1-9]\d* variants", result.stdout)


@pytest.mark.parametrize(
    ("application", "bug", "test", "budget", "cause"),
    [
        ("auctions", "concurrent-close", "highest_bidder", 10, "webhook-overlap"),
        ("auctions", "task-read-once", "highest_bidder", 6, "task-unfinished:getAsyncTask"),
        ("backups", "exit-zero-on-failure", "nightly", 4, "task-fails:createJobs"),
        ("backups", "post-retried-blindly", "nightly", 2, "response-lost:createJobs"),
        ("clinic", "duplicate-sms", "day_before", 9, "webhook-twice"),
        ("clinic", "failed-task-ignored", "day_before", 3, "task-fails:createJobs"),
        ("gym", "double-debit", "every_month", 9, "webhook-twice"),
        ("gym", "missing-secret-accepted", "every_month", 11, "wrong-secret"),
        ("standup", "first-page-only", "leaves_the_others", 200, "other-jobs"),
        ("standup", "list-error-means-empty", "leaves_the_others", 200, "transient-503:listJobs"),
    ],
)
def test_a_bug_is_a_finding(sweep, application, bug, test, budget, cause):
    """The budget ends the default plan after the variant that matters."""
    result = sweep(application, bug, "-k", test, f"{SWEEP}-budget={budget}")
    assert cause in re.findall(r"^\d+\. .*\[(\S+)\]$", result.stdout, re.MULTILINE), result.stdout
    assert result.returncode == 1
