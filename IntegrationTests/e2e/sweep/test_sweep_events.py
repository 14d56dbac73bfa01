"""Each event of the default plan finds its bug in one small service, and nothing in its correct twin."""

import re
import shutil

import pytest
from support.checkout import APPLICATIONS
from support.sweeping import SWEEP, causes, findings, paste, reproductions, risks, run_pytest

EACH_LINE = r"(?s:.*)orders.py:\d+ via orders.py:\d+ via orders.py:\d+"
#: By default these bugs fail the test itself, and name a quirk. Under the profile `documented` it takes a sweep.
FOUND_WITHOUT_A_SWEEP = {"reads-once": "task-events-first", "no-author": "job-creator-required"}


@pytest.fixture
def service(tmp_path):
    return shutil.copytree(APPLICATIONS / "orders", tmp_path / "orders")


@pytest.mark.parametrize(("bug", "quirk"), FOUND_WITHOUT_A_SWEEP.items())
def test_a_bug_that_production_always_shows_needs_no_sweep(service, bug, quirk):
    result = run_pytest(service, "suite.py::test_remind", BUG=bug)
    assert result.returncode == 1 and f"the mock did as production does:\n  {quirk}:" in result.stdout, result.stdout


def test_the_correct_service_has_no_findings(service):
    result = run_pytest(service, "suite.py", SWEEP)
    assert (result.returncode, risks(result.stdout)) == (0, {"task-repeated:createJobs"}), result.stdout
    assert re.search(r"Sweep: no findings in \d+ variants of 5 tests, 1 risk \(\d+ reruns\)", result.stdout)
    assert "Reported by the application:" in result.stdout
    assert "depends on when a webhook arrives" in result.stdout


@pytest.mark.parametrize(
    ("bug", "test", "expected", "words"),
    [
        ("ignores-task", "test_remind", {"task-fails:createJobs"}, "never read the task"),
        ("reads-once", "test_remind", {"task-unfinished:getAsyncTask", "real-server:task-events-first"}, "only once"),
        ("unfinished-is-done", "test_remind", {"task-fails:createJobs"}, "did not report the failure"),
        ("unfinished-is-done", "test_remind", {"task-fails-late:createJobs"}, "did not report the failure"),
        ("polls-forever", "test_remind", {"task-fails:createJobs"}, "kept repeating one request"),
        ("no-author", "test_remind", {"real-server:job-creator-required"}, "Send createdBy with each job"),
        ("late-commit", "test_send_at_once", {"webhook-early:createJobs"}, "the handler accepted the webhook"),
        ("no-lock", "test_remind", {"webhook-overlap"}, "Check and record a run in one step"),
        ("no-secret-check", "test_remind", {"wrong-secret"}, "accepted a webhook with a wrong secret"),
        ("first-page", "test_cancel", {"other-jobs"}, "Read pages"),
        ("first-page", "test_history", {"other-jobs"}, "Read pages"),
        ("error-is-empty", "test_cancel", {"transient-503:listJobs"}, "did not report the error" + EACH_LINE),
        ("gives-up-silently", "test_cancel", {"outage:listJobs"}, "gave up, and did not report the error"),
    ],
)
@pytest.mark.slow
def test_a_bug_is_found_and_its_finding_reproduces_and_replays(service, cli, request, bug, test, expected, words):
    # By default every task is unfinished at its first read, so a failure need not be late to be missed.
    if bug in FOUND_WITHOUT_A_SWEEP or "task-fails-late:createJobs" in expected:
        request.getfixturevalue("documented")
    if bug == "no-author":
        request.getfixturevalue("mistakes")
    limit = [f"{SWEEP}-timeout", "5"] if bug == "polls-forever" else []
    result = run_pytest(service, f"suite.py::{test}", SWEEP, "--scheduler0-mock-save", "saved", *limit, BUG=bug)
    assert (result.returncode, causes(result.stdout)) == (1, expected), result.stdout
    assert re.search(words, result.stdout)
    for command in reproductions(result.stdout):
        pasted = paste(command, service, BUG=bug)
        assert (pasted.returncode, "1 failed" in pasted.stdout) == (1, True), pasted.stdout
    recordings = re.findall(r"Recording: (.*)", result.stdout)
    assert len(recordings) == len(expected)
    for recording in recordings:
        assert "every response matches" in cli("replay", service / recording).stdout, recording


@pytest.mark.parametrize(
    ("bug", "test", "cause", "words"),
    [
        ("no-retries", "test_remind", "delivery-fails", "retryMax is 0"),
        ("deletes-others", "test_cancel", "other-jobs", "deleted jobs that it had not created"),
        ("no-pause", "test_cancel", "retry-after:listJobs", "retried without a pause"),
        ("deletes-first", "test_postpone", "transient-503:createJobs", "had deleted the old job first"),
    ],
)
@pytest.mark.slow
def test_a_risk_is_listed_and_does_not_fail_the_run(service, bug, test, cause, words):
    result = run_pytest(service, f"suite.py::{test}", SWEEP, BUG=bug)
    assert (result.returncode, findings(result.stdout)) == (0, set()), result.stdout
    assert cause in risks(result.stdout)
    assert words in result.stdout


@pytest.mark.usefixtures("documented", "mistakes")
def test_a_profile_file_stands_for_the_real_server(service):
    (service / "profile.json").write_text('{"quirks": {"zero-dates": true}}')
    arguments = ["suite.py::test_remind", SWEEP, "--scheduler0-mock-profile-file", "profile.json"]
    result = run_pytest(service, *arguments, BUG="no-author")
    assert result.returncode == 0, result.stdout


def test_a_race_between_duplicate_jobs_that_shows_once_does_not_make_the_test_flaky(tmp_path):
    (tmp_path / "app.py").write_text("""
import requests

def schedule(url):
    job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "startDate": "2026-01-02T00:00:00Z"}
    job["createdBy"] = "app"
    login = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
    for _ in range(2):
        try:
            return requests.post(f"{url}/api/v1/jobs", json=[job], headers=login).raise_for_status()
        except requests.ConnectionError:
            pass
""")
    (tmp_path / "test_race.py").write_text("""
from app import schedule

RACES = [True]

def test_once(scheduler0_mock):
    schedule(scheduler0_mock.url)
    if scheduler0_mock.advance(days=2).fired == 2:
        assert not (RACES and RACES.pop())
""")
    result = run_pytest(tmp_path, "test_race.py", SWEEP, f"{SWEEP}-budget=1")
    assert (result.returncode, risks(result.stdout)) == (0, {"response-lost:createJobs"}), result.stdout
    assert "it failed in only one of several reruns" in result.stdout
