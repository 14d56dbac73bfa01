"""Applications on real frameworks, model-written without knowledge of the planner.

asyncio with httpx: auctions, podpoller. A subprocess: backups, irrigate. FastAPI with SQLAlchemy: clinic, trials.
Django: gym, rentroll. Flask: standup, markdowns, publisher. Worker threads: digest. score.py runs every bug.
"""


import pytest
from projects import AS_DOCUMENTED, CORRECT, SWEEP, only, sweep_application

#: The correct versions of publisher and digest would really fail there.
DOCUMENTED_ONLY = f"{SWEEP}-skip=real-server"


@pytest.fixture
def sweep(tmp_path):
    def run(application, *arguments):
        # Under the defaults, the tests of these already fail without a sweep, as they would in production.
        fails = application in ("auctions", "digest", "publisher", "test_strict_data")
        return sweep_application(tmp_path, application, *arguments, **(AS_DOCUMENTED if fails else {}))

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
        ("publisher", [DOCUMENTED_ONLY, "-k", "rescheduling or deleting"]),
        ("digest", [DOCUMENTED_ONLY, "-k", "nightly"]),
        *((name, []) for name in CORRECT),
    ],
)
def test_a_correct_application_passes(sweep, application, arguments):
    result = sweep(application, None, *arguments)
    assert (result.exit_code, result.findings) == (0, set()), result.output
    assert "Not swept" not in result.output or application in CORRECT
    assert any(row["outcome"] == "passed" for row in result.rows)


@pytest.mark.parametrize(
    ("application", "bug", "test", "cause"),
    [
        ("auctions", "concurrent-close", "highest_bidder", "webhook-overlap"),
        ("auctions", "task-read-once", "highest_bidder", "task-unfinished:getAsyncTask"),
        ("backups", "exit-zero-on-failure", "nightly", "task-fails:createJobs"),
        ("backups", "post-retried-blindly", "nightly", "response-lost:createJobs"),
        ("clinic", "duplicate-sms", "day_before", "webhook-twice"),
        ("clinic", "failed-task-ignored", "day_before", "task-fails:createJobs"),
        ("gym", "double-debit", "every_month", "webhook-twice"),
        ("gym", "missing-secret-accepted", "every_month", "wrong-secret"),
        ("podpoller", "overlapping-refreshes", "announced", "webhook-overlap"),
        ("rentroll", "accepted-is-not-created", "monthly", "task-fails:createJobs"),
        ("trials", "stale-timer-trusted", "extension", "transient-503:deleteJob"),
        ("standup", "first-page-only", "leaves_the_others", "other-jobs"),
        ("standup", "list-error-means-empty", "leaves_the_others", "transient-503:listJobs"),
    ],
)
def test_a_bug_is_a_finding(sweep, application, bug, test, cause):
    result = sweep(application, bug, "-k", test, only(cause))
    assert (result.exit_code, cause in result.findings) == (1, True), result.output


@pytest.mark.parametrize(
    ("application", "bug", "test", "causes", "words"),
    [
        ("gym", "debited-after-leaving", "leaving", ["transient-503", "outage"], "gave up silently"),
        ("standup", "utc-offset-frozen", "changing_the_hour", ["daylight-saving"], "in this season"),
        ("trials", "delete-before-replace", "extension", ["transient-503", "outage"], "had deleted the old job first"),
    ],
)
def test_a_bug_that_may_be_deliberate_is_a_risk(sweep, application, bug, test, causes, words):
    result = sweep(application, bug, "-k", test, only(*causes))
    assert (result.exit_code, words in result.output) == (0, True), result.output


@pytest.mark.parametrize(
    ("application", "bug", "test", "outcome", "rule"),
    [
        ("publisher", "unknown_record", "deleting", "finding", "handler-accident"),
        ("publisher", "false_ack", "at_its_time", "finding", "failure-acknowledged"),
        ("publisher", "update_missing", "rescheduling", "risk", "gone-job-not-handled"),
        ("digest", "overlap", "nightly", "finding", "not-idempotent"),
        ("digest", "late_midnight", "nightly", "risk", "wrong-after-midnight"),
    ],
)
def test_a_publicly_reported_bug_is_listed(sweep, application, bug, test, outcome, rule):
    result = sweep(application, bug, DOCUMENTED_ONLY, "-k", test)
    assert (outcome, rule) in {(row["outcome"], row["rule"]) for row in result.rows}, result.output
    assert result.exit_code == (outcome == "finding")


def test_a_route_that_no_test_reaches_is_listed(sweep):
    result = sweep("digest", "wrong_method", f"{SWEEP}-budget=1", "-k", "nightly or repeated")
    assert "got no webhook):\n  GET /prune\nNo dependency of the handler was declared" in result.output
    assert result.exit_code == 0
