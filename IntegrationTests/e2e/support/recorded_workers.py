"""More scenarios for record_runs.py: workers, bounded prompts and read-only fields. Each fails at its end."""

from application import api
from test_jobs import BY, HOOK, read_all
from test_scenarios import DAILY, JOB, each_profile

pytestmark = each_profile
NINE = "2026-01-01T09:00:00Z"


def test_worker(scheduler0_mock, profile):
    api(scheduler0_mock, "POST", "local-executors", {**BY, "name": "worker", "command": "true"})
    once = {**JOB, "executorId": 457, "startDate": "2026-01-01T00:01:00Z"}
    yearly = {**DAILY, "spec": "0 0 9 1 1 *", "endDate": "2026-06-01T00:00:00Z"}
    api(scheduler0_mock, "POST", "jobs", [once, {**DAILY, "executorId": 457}, yearly])
    api(scheduler0_mock, "GET", "local-executors/457/jobs")
    for minutes in (1, 600):
        scheduler0_mock.advance(minutes=minutes)
        scheduler0_mock.jobs()
        scheduler0_mock.call("GET", "jobs/1/schedule")
    row = {"state": 1, "executionVersion": 1, "lastExecutionTime": NINE, "nextExecutionTime": NINE}
    rows = [{**row, "jobId": job, "uniqueId": str(job)} for job in (1, 2)]
    api(scheduler0_mock, "POST", "local-executors/457/executions", rows)
    api(scheduler0_mock, "GET", "local-executors/457/jobs")
    scheduler0_mock.call("GET", "failures")
    scheduler0_mock.jobs()
    api(scheduler0_mock, "DELETE", "projects/123", BY)
    read_all(scheduler0_mock)


def test_bounded_prompts(scheduler0_mock, profile):
    for schedule in (
        "every 30 minutes starting at 8pm tonight until 11pm",
        "every hour tonight from 10pm until 2am",
        "every day from December 28 to January 3 at 8pm",
        "every day at 9am",
    ):
        body = {"prompt": f"Remind me to stretch {schedule}", "timezone": "Europe/Berlin"}
        api(scheduler0_mock, "POST", "ai/prompt", body)
        api(scheduler0_mock, "POST", "ai/schedule", {**JOB, **body})
    scheduler0_mock.advance(hours=26)
    read_all(scheduler0_mock)


def test_read_only_fields(scheduler0_mock, profile):
    api(scheduler0_mock, "POST", "executors/456/test-invoke", {"executionTime": "2027-01-01T09:00:00"})
    for fields in ({"dateCreated": "2026-01-01 09:00:00"}, {"id": "456"}):
        api(scheduler0_mock, "PUT", "executors/456", {**HOOK, **fields})
        api(scheduler0_mock, "POST", "executors", {**HOOK, **fields})
    api(scheduler0_mock, "PUT", "ai/settings", {"date_created": "today"})
    read_all(scheduler0_mock)
