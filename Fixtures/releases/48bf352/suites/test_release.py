"""A user's tests, written for the Python package 0.4.0. Never edit this file."""

import pytest
import requests

from scheduler0_mock import Server

TEA = {"id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 12, "args": ["green"], "kwargs": {"cup_size": 2}}


@pytest.mark.scheduler0_mock(strict=True, seed={"flaskJobs": [TEA]})
def test_a_week(scheduler0_mock):
    assert scheduler0_mock.advance(days=7).succeeded == len(scheduler0_mock.function_calls()) == 7


@pytest.mark.scheduler0_mock(
    flask_prefix="/cron", flask_timezone="Asia/Tokyo", flask_auth="ada:tea", flask_job_stores=["durable"],
    flask_executors=["slow"], flask_job_defaults={"max_instances": 2, "misfire_grace_time": None})
def test_a_configured_scheduler(scheduler0_mock):
    url, job = f"{scheduler0_mock.url}/cron/jobs", {**TEA, "jobstore": "durable", "executor": "slow"}
    assert requests.post(url, json=job).status_code == 401
    scheduler0_mock.check_decoded(requests.post(url, json=job, auth=("ada", "tea")).json())
    scheduler0_mock.function("tasks:tea", result="raises", message="no water", delay="36h")
    assert scheduler0_mock.advance(days=2).failed == 2
    call = scheduler0_mock.function_calls("tasks:tea")[0]
    assert (call.at.hour, call.func, call.job_id) == (3, "tasks:tea", "flask:tea")
    assert (call.args, call.kwargs) == (["green"], {"cup_size": 2})


@pytest.mark.scheduler0_mock(strict=True)
def test_the_mistakes_that_the_library_punishes(scheduler0_mock):
    url = f"{scheduler0_mock.url}/scheduler/jobs"
    assert requests.post(url, json={**TEA, "hour": 25}).status_code == 500
    assert requests.post(url, json={**TEA, "executor": "unknown"}).status_code == 200
    scheduler0_mock.advance(days=1)
    assert requests.get(url).json() == scheduler0_mock.function_calls() == []


@pytest.mark.scheduler0_mock(faults=["precise-dates", "new-field"])
def test_a_newer_server(scheduler0_mock):
    assert "." in scheduler0_mock.client().get_project("123")["data"]["dateCreated"]


def test_https():
    with Server(tls=True) as server:
        world = server.world("a")
        assert world.url.startswith("https://") and "SSL_CERT_FILE" in world.environment
        assert requests.get(f"{world.url}/api/v1/healthcheck", verify=world.ca_file).ok
        assert world.client().get_project("123")["success"]


def test_a_change_outlives_a_restart(tmp_path):
    options = {"database": tmp_path / "dev.db", "flask_timezone": "Asia/Tokyo"}
    with Server(**options) as server:
        server.world().settings(flask_timezone="Europe/Berlin")
    with Server(**options) as server:
        assert server.world().settings()["flaskTimezone"] == "Europe/Berlin"
