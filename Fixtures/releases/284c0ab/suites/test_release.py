"""A user's tests, written for the Python package 0.5.0. Never edit this file."""

from zoneinfo import ZoneInfo

import pytest
import requests

from scheduler0_mock import Server

TEA = {"id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 12}
LISTED = {**TEA, "func": None, "hour": "12", "next_run_time": "2026-01-02T12:00:00+00:00"}
NESTED = {"id": "tea", "func": "tasks:tea", "trigger": {"type": "cron", "hour": 12}}


@pytest.mark.scheduler0_mock(strict=True, seed={"flaskJobs": [LISTED]})
def test_a_week(scheduler0_mock):
    assert scheduler0_mock.advance(days=7).succeeded == len(scheduler0_mock.function_calls(":tea")) == 6
    assert requests.get(f"{scheduler0_mock.url}/scheduler/jobs/tea").json()["func"] is None


@pytest.mark.scheduler0_mock(flask_timezone=ZoneInfo("Asia/Tokyo"), seed={"flaskJobs": [TEA]})
def test_a_zone_object(scheduler0_mock):
    scheduler0_mock.advance(days=1)
    assert [call.at.hour for call in scheduler0_mock.function_calls()] == [3]


@pytest.mark.scheduler0_mock(flask_job_defaults={"misfire_grace_time": 30}, seed={"flaskJobs": [NESTED]})
def test_a_seeded_job_gets_a_default(scheduler0_mock):
    assert requests.get(f"{scheduler0_mock.url}/scheduler/jobs/tea").json()["misfire_grace_time"] == 30


@pytest.mark.scheduler0_mock(seed={"accounts": [{"id": 8}]})
def test_a_backup_without_account_1(scheduler0_mock):
    url = f"{scheduler0_mock.url}/api/v1/cluster/backup"
    assert requests.post(url, auth=("username", "password"), headers={"X-Peer": "cmd"}).status_code == 202


def test_a_job_outlives_a_forgotten_option(tmp_path):
    database = tmp_path / "dev.db"
    with Server(database=database, now="2026-01-01", flask_executors="slow") as server:
        assert requests.post(f"{server.url}/scheduler/jobs", json={**TEA, "executor": "slow"}).ok
    with Server(database=database) as server:
        assert server.world().advance(days=1).fired == 0
    with Server(database=database, flask_executors="slow") as server:
        assert server.world().advance(days=1).succeeded == 1
