"""A test's world starts on Thursday, 1 January 2026, at midnight in UTC."""

from datetime import datetime, timedelta, timezone
from zoneinfo import ZoneInfo

import pytest
from safe_jobs import Keys, SafeJobs, first_delivery

NEW_YORK, AT_NINE = "America/New_York", "0 0 9 * * *"


@pytest.fixture
def jobs(scheduler0_mock):
    return SafeJobs(scheduler0_mock.client(), project_id=123, executor_id=456, author="shop")


@pytest.fixture
def runs(scheduler0_mock):
    """The data and the time in New York of each run that the handler has carried out."""
    keys, done = Keys(), []

    def handler(webhook):
        with first_delivery(webhook, keys) as is_first:
            if is_first:
                done.append(f"{webhook['job']['data']} {datetime.now(ZoneInfo(NEW_YORK)):%d %H}")

    scheduler0_mock.deliver_to(handler)
    return done


def test_a_job_runs_by_its_spec_in_its_zone(scheduler0_mock, jobs, runs):
    assert jobs.create("a", AT_NINE, NEW_YORK)["startDate"] == "2026-01-01T09:00:00-05:00"
    scheduler0_mock.advance(days=2)
    assert runs == ["a 01 09", "a 02 09"]


def test_a_one_time_job_runs_at_its_start_or_at_once(scheduler0_mock, jobs, runs):
    now = datetime.now(timezone.utc)
    jobs.create("later", zone=NEW_YORK, start=now + timedelta(hours=10))
    jobs.create("now", start=now)
    scheduler0_mock.advance(days=2)
    assert runs == ["now 31 19", "later 01 05"]


def test_the_data_changes_before_and_after_the_first_run(scheduler0_mock, jobs, runs):
    job = jobs.create("a", AT_NINE, NEW_YORK)
    for data in "bcd":
        jobs.change_data(job["id"], data)
        scheduler0_mock.advance(days=1)
    assert runs == ["b 01 09", "c 02 09", "d 03 09"] and jobs.get(job["id"])["retryMax"] == 2


def test_an_update_that_no_server_can_make_is_refused(scheduler0_mock, jobs, runs):
    job = jobs.create("a", start=datetime.now(timezone.utc) + timedelta(hours=1))
    with pytest.raises(ValueError):
        jobs.change_data(job["id"], "")
    scheduler0_mock.advance(days=1)
    with pytest.raises(ValueError):
        jobs.change_data(job["id"], "b")


def test_a_new_schedule_replaces_the_planned_run(scheduler0_mock, jobs, runs):
    job = jobs.change_schedule(jobs.create("a", AT_NINE, NEW_YORK)["id"], "0 0 17 * * FRI")
    scheduler0_mock.advance(days=9)
    assert runs == ["a 02 17", "a 09 17"] and job["id"] in [each["id"] for each in jobs.list_all()]


def test_a_paused_job_misses_its_runs_and_resumes(scheduler0_mock, jobs, runs):
    paused = jobs.pause(jobs.create("a", AT_NINE, NEW_YORK)["id"])
    scheduler0_mock.advance(days=3)
    jobs.resume(paused)
    scheduler0_mock.advance(days=2)
    assert runs == ["a 04 09", "a 05 09"]


def test_cancelling_can_be_repeated(scheduler0_mock, jobs, runs):
    job = jobs.create("a", AT_NINE)
    for _ in range(2):
        jobs.cancel(job["id"])
    assert scheduler0_mock.advance(days=2).fired == 0


@pytest.mark.scheduler0_mock(seed={"extends": "quickstart", "jobs": [{"spec": "@yearly"}] * 205})
def test_all_pages_are_listed(jobs):
    assert len({job["id"] for job in jobs.list_all()}) == 205


@pytest.mark.parametrize("fault", ["reset", "task-repeated", "webhook-twice", "webhook-overlap", "lost-result"])
def test_each_run_happens_once_under_a_fault(scheduler0_mock, jobs, runs, fault):
    scheduler0_mock.fault(fault, times=1)
    jobs.create("a", AT_NINE, NEW_YORK)
    scheduler0_mock.advance(days=3)
    assert runs == ["a 01 09", "a 02 09", "a 03 09"]


def test_the_retry_of_a_failed_webhook_is_no_repeat():
    keys, webhook = Keys(), {"job": {"id": 1}}
    with pytest.raises(OSError), first_delivery(webhook, keys):
        raise OSError
    with first_delivery(webhook, keys) as is_first:
        assert is_first
