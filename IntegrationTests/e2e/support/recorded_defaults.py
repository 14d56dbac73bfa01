"""More scenarios for record_runs.py: send times, and a seed's Flask-APScheduler jobs. Each fails at its end."""

import pytest
import requests
from application import api

ANA = {"id": "ana", "timezone": "Europe/Lisbon"}
NIGHTS = {"id": "bo", "timezone": "UTC", "working_hours": {"days": ["Friday"], "start": "22:00", "end": "06:00"}}
EXPLAINED = {"include_score_breakdown": True, "include_rejected_summary": True, "suggestion_count": 1}
SEARCHES = [
    {"recipients": [ANA], "sender": {"timezone": "Asia/Tokyo"}, "metadata": {}},
    {"recipients": [ANA, NIGHTS], "group_policy": {"strategy": "best_effort"}, "message": {"priority": "HIGH"}},
    {"recipients": [NIGHTS], "constraints": {"working_hours_only": True, "minimum_delay_seconds": 7200}},
    {"recipients": [ANA], "constraints": {"earliest_send_at": "2026-06-01T00:00:00Z"}},
    {"recipients": [ANA], "message": {"priority": "urgent"}},
    {"recipients": [{"timezone": "Mars"}]},
]
NESTED = {"id": "nested", "func": "tasks:nested", "trigger": {"type": "cron", "hour": 9}}


@pytest.mark.parametrize("profile", ["documented", "server"])
def test_send_times(scheduler0_mock, profile):
    scheduler0_mock.settings(profile=profile)
    for search in SEARCHES:
        api(scheduler0_mock, "POST", "ai/suggestions/time", {**search, "options": EXPLAINED})
    for path in ("ai/send-time-suggestions", "send-time-suggestions"):
        api(scheduler0_mock, "POST", path, SEARCHES[0])
    pytest.fail()


def miss_a_run(world):
    requests.post(f"{world.url}/scheduler/pause")
    world.advance(days=1)
    requests.post(f"{world.url}/scheduler/resume")
    requests.get(f"{world.url}/scheduler/jobs")
    world.function_calls()
    world.settings()


@pytest.mark.scheduler0_mock(flask_job_defaults={"max_instances": 3}, seed={"flaskJobs": [NESTED]})
def test_one_job_default(scheduler0_mock):
    miss_a_run(scheduler0_mock)
    pytest.fail()


def test_one_job_default_in_a_seed(scheduler0_mock):
    scheduler0_mock.load({"settings": {"flaskJobDefaults": {"coalesce": False}}, "flaskJobs": [NESTED]})
    miss_a_run(scheduler0_mock)
    pytest.fail()


def test_a_listed_job(scheduler0_mock):
    listed = {"id": "tea", "func": None, "trigger": "cron", "hour": "9", "next_run_time": "2026-01-02T09:00:00+00:00"}
    scheduler0_mock.load({"flaskJobs": [listed]})
    scheduler0_mock.advance(days=2)
    scheduler0_mock.jobs()
    miss_a_run(scheduler0_mock)
    pytest.fail()
