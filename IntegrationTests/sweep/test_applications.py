"""Applications on real frameworks, model-written without knowledge of the planner. Each bug is a patch.

asyncio with httpx: auctions, podpoller. A subprocess: backups, irrigate. FastAPI with SQLAlchemy: clinic, trials.
Django: gym, rentroll. Flask: standup, markdowns. docs/sweep.md has the score of the second of each pair.
"""

import re
import shutil
import subprocess
from pathlib import Path

import pytest

SWEEP = "--scheduler0-mock-sweep"
PLUGINS = {
    "auctions": ["pytest_asyncio.plugin"],
    "podpoller": ["pytest_asyncio.plugin"],
    "gym": ["pytest_django.plugin"],
    "rentroll": ["pytest_django.plugin"],
}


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
        ("irrigate", ["-k", "winterize"]),
        ("markdowns", ["-k", "sale"]),
        ("podpoller", ["-k", "dropped"]),
        ("rentroll", []),
        ("standup", []),
        ("trials", []),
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
        ("podpoller", "overlapping-refreshes", "announced", 200, "webhook-overlap"),
        ("rentroll", "accepted-is-not-created", "monthly", 4, "task-fails:createJobs"),
        ("trials", "stale-timer-trusted", "extension", 200, "transient-503:deleteJob"),
        ("standup", "first-page-only", "leaves_the_others", 200, "other-jobs"),
        ("standup", "list-error-means-empty", "leaves_the_others", 200, "transient-503:listJobs"),
    ],
)
def test_a_bug_is_a_finding(sweep, application, bug, test, budget, cause):
    """The budget ends the default plan after the variant that matters."""
    result = sweep(application, bug, "-k", test, f"{SWEEP}-budget={budget}")
    assert cause in re.findall(r"^\d+\. .*\[(\S+)\]$", result.stdout, re.MULTILINE), result.stdout
    assert result.returncode == 1


@pytest.mark.parametrize(
    ("application", "bug", "test", "words"),
    [
        ("gym", "debited-after-leaving", "leaving", "gave up silently"),
        ("standup", "utc-offset-frozen", "changing_the_hour", "in this season"),
        ("trials", "delete-before-replace", "extension", "had deleted the old job first"),
    ],
)
def test_a_bug_that_may_be_deliberate_is_a_risk(sweep, application, bug, test, words):
    result = sweep(application, bug, "-k", test)
    assert (result.returncode, words in result.stdout) == (0, True), result.stdout
