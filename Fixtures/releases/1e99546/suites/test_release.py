"""A user's tests, written for the Python package 0.8.0. Never edit this file."""

import pytest
import requests

LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
JOB = {"projectId": 123, "executorId": 456, "createdBy": "me", "timezone": "UTC"}


def post(world, path, body):
    response = requests.post(f"{world.url}/api/v1/{path}", json=body, headers=LOGIN)
    assert response.ok, response.text
    return response.json()["data"]


@pytest.mark.parametrize("schedule, runs", [
    ("every day from December 28 to January 3 at 8pm", 3),
    ("every hour tonight from 10pm until 2am", 5),
    ("every 30 minutes starting at 8pm tonight until 11pm", 7),
])
def test_a_week(scheduler0_mock, schedule, runs):
    post(scheduler0_mock, "ai/schedule", {**JOB, "prompt": f"Remind me to stretch {schedule}"})
    assert scheduler0_mock.advance(days=7).succeeded == runs


@pytest.mark.parametrize("prompt, cron", [
    ("Remind me to stretch every day at 9", "0 9 * * *"),
    ("Wake me up at 6:45 every day", "45 6 * * *"),
    ("Run the backup every day at 3:15", "15 3 * * *"),
    ("Check the queue every hour from 22:00 to 4:00", "0 0-4,22,23 * * *"),
])
def test_an_hour_without_am_or_pm(scheduler0_mock, prompt, cron):
    (job,) = post(scheduler0_mock, "ai/prompt", {"prompt": prompt})["providers"][0]["jobs"]
    assert job["cronExpression"] == cron
    assert "metadata" not in job


def test_a_job_awaits_its_report(scheduler0_mock):
    worker = post(scheduler0_mock, "local-executors", {"name": "w", "command": "true", "createdBy": "me"})["id"]
    post(scheduler0_mock, "jobs", [{**JOB, "executorId": worker, "startDate": "2026-01-01T00:01:00Z"}])
    requests.get(f"{scheduler0_mock.url}/api/v1/local-executors/{worker}/jobs", headers=LOGIN)
    scheduler0_mock.advance(minutes=1)
    assert scheduler0_mock.call("GET", "jobs/1/schedule")["reason"] == "awaits_report"
