"""More scenarios for record_runs.py: Flask-APScheduler, seeds and newer responses. Each fails at its end."""

import pytest
import requests

JOB = {"id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 9}
NESTED = {"id": "nested", "func": "tasks:nested", "trigger": {"type": "cron", "hour": 9}}


def operate(world, method, path, body=None, account=None):
    headers = {"X-Peer": "cmd", "X-Account-ID": account}
    requests.request(method, f"{world.url}/api/v1/{path}", json=body, auth=("username", "password"), headers=headers)


@pytest.mark.scheduler0_mock(
    flask_prefix="/cron",
    flask_timezone="Asia/Shanghai",
    flask_auth="ada:green-tea",
    flask_job_stores=["durable"],
    flask_executors=["slow"],
)
def test_flask_settings(scheduler0_mock):
    url, login = f"{scheduler0_mock.url}/cron/jobs", ("ada", "green-tea")
    requests.get(url)
    for fields in ({"jobstore": "durable", "executor": "slow"}, {"id": "typo", "executor": "solw"}, {"hour": 25}):
        requests.post(url, json={**JOB, **fields}, auth=login)
    scheduler0_mock.function("tasks:tea", result="raises", message="no water")
    scheduler0_mock.jobs()
    scheduler0_mock.advance(days=2)
    scheduler0_mock.function_calls()
    requests.get(url, auth=login)
    pytest.fail()


@pytest.mark.scheduler0_mock(
    flask_job_defaults={"misfire_grace_time": 30}, seed={"flaskJobs": [{**JOB, "coalesce": "no"}, NESTED]}
)
def test_flask_seed(scheduler0_mock):
    requests.post(f"{scheduler0_mock.url}/scheduler/pause")
    scheduler0_mock.advance(days=2)
    requests.post(f"{scheduler0_mock.url}/scheduler/resume")
    requests.get(f"{scheduler0_mock.url}/scheduler/jobs")
    scheduler0_mock.function_calls()
    pytest.fail()


@pytest.mark.scheduler0_mock(seed={"flaskJobs": [JOB]})
def test_flask_manual_run(scheduler0_mock):
    scheduler0_mock.run("flask:tea")
    scheduler0_mock.jobs()
    scheduler0_mock.call("PUT", "jobs/flask:tea", {"status": "inactive"})
    pytest.fail()


@pytest.mark.parametrize("accounts", [[], [{"id": 8}]], ids=["none", "one"])
def test_no_system_account(scheduler0_mock, accounts):
    scheduler0_mock.load({"accounts": accounts})
    operate(scheduler0_mock, "POST", "cluster/backup")
    operate(scheduler0_mock, "GET", "accounts/1")
    operate(scheduler0_mock, "GET", "projects", account="1")
    operate(scheduler0_mock, "POST", "accounts", {"name": "Shop"})
    pytest.fail()


@pytest.mark.scheduler0_mock(faults=["precise-dates", "new-field"])
def test_newer_responses(scheduler0_mock):
    operate(scheduler0_mock, "GET", "projects", account="123")
    requests.post(f"{scheduler0_mock.url}/scheduler/jobs", json=JOB)
    pytest.fail()
