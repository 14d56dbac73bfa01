"""The command-line options of the Flask-APScheduler API. IntegrationTests/flask compares it with the library."""

import json
import re
import sys

import pytest
import requests
from support.listening import listening

from scheduler0_mock import Server

DASHBOARD = "http://localhost:5173"
LOGIN = ("ada", "te:a")
JOB = {"id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 9}
OPTIONS = {"now": "2031-01-01T00:00:00Z", "flask_timezone": "Asia/Shanghai", "flask_auth": "ada:te:a"}


def test_options_apply_to_seeds_and_survive_a_state_copy(tmp_path):
    seed = tmp_path / "seed.json"
    seeded = {"id": "seeded", "name": "seeded", "func": "tasks:tea", "trigger": {"type": "cron", "hour": 9}}
    seed.write_text(json.dumps({"flaskJobs": [seeded]}))
    with Server(seed_file=str(seed), strict_contract=True, **OPTIONS) as server, Server(now=OPTIONS["now"]) as other:
        other.world("a").call("PUT", "state", server.world("a").call("GET", "state"))
        for url in (f"{each.url}/worlds/a/scheduler/jobs" for each in (server, other)):
            assert requests.post(url, json=JOB).status_code == 401
            assert requests.post(url, json=JOB, auth=LOGIN).status_code == 200
            runs = [job["next_run_time"] for job in requests.get(url, auth=LOGIN).json()]
            assert runs == ["2031-01-01T09:00:00+08:00"] * 2


def test_jobs_keep_their_zone_and_settings_are_stored(tmp_path):
    database = str(tmp_path / "mock.db")
    with Server(database=database, **OPTIONS) as server:
        requests.post(f"{server.url}/scheduler/jobs", json=JOB, auth=LOGIN)
        server.world().call("PUT", "settings", {"flaskTimezone": "Europe/Berlin", "flaskAuth": ""})
    with Server(database=database, now=OPTIONS["now"]) as server:
        url = f"{server.url}/scheduler/jobs"
        assert requests.patch(f"{url}/tea", json={"hour": 10}).json()["next_run_time"] == "2031-01-01T10:00:00+08:00"
        assert requests.post(url, json={**JOB, "id": "new"}).json()["next_run_time"] == "2031-01-01T09:00:00+01:00"


@pytest.mark.parametrize("executors, missing", [("other", '"fast", "slow"'), ("fast", '"slow"'), ("slow,fast", None)])
def test_a_restart_names_the_executors_that_it_lacks(program, cli, tmp_path, capfd, executors, missing):
    database = str(tmp_path / "mock.db")
    with Server(database=database, now=OPTIONS["now"], flask_executors="slow,fast") as server:
        for name in ["slow", "fast", "default"]:
            assert requests.post(f"{server.url}/scheduler/jobs", json={**JOB, "id": name, "executor": name}).ok
    with listening(program, "serve", "--port", 0, "--database", database, "--flask-executors", executors) as url:
        status = cli("status", "--url", url).stdout
    for text in [capfd.readouterr().err, status]:
        assert re.findall("add (.*) to --flask-executors", text) == ([missing] if missing else [])


def test_a_server_takes_a_list_of_executors():
    with Server(flask_executors=["slow", "mail"], flask_auth=LOGIN) as server:
        settings = server.world().settings()
    assert (settings["flaskExecutors"], settings["flaskAuth"]) == (["slow", "mail"], "ada:te:a")


def test_a_seed_may_use_an_executor_that_only_the_tests_configure(cli, tmp_path):
    seed = tmp_path / "seed.json"
    seed.write_text(json.dumps({"flaskJobs": [{**JOB, "executor": "slow"}]}))
    result = cli("exec", "--seed-file", str(seed), "--min-operations", "0", "--", "true")
    assert result.returncode == 0 and "--flask-executors" not in result.stderr


def test_status_shows_the_settings_but_not_the_password(cli):
    with Server(flask_prefix="/api/scheduler", **OPTIONS) as server:
        status = cli("status", "--url", server.url).stdout
    lines = ["flaskTimezone Asia/Shanghai", "flaskAuth is set", "flaskPrefix /api/scheduler"]
    assert re.findall("flask.*", status) == lines


def test_an_allowed_origin_reaches_only_the_flask_api():
    with Server(allowed_origin=DASHBOARD + "/", **OPTIONS) as server:
        url, origin = f"{server.url}/scheduler/jobs", {"Origin": DASHBOARD}
        asked = {"Access-Control-Request-Method": "PATCH", "Access-Control-Request-Headers": "authorization"}
        preflight = requests.options(f"{url}/tea", headers={**origin, **asked})
        assert "PATCH" in preflight.headers["Access-Control-Allow-Methods"]
        assert preflight.headers["Access-Control-Allow-Headers"] == "authorization"
        responses = [preflight, requests.get(url, headers=origin), requests.get(url, headers=origin, auth=LOGIN)]
        assert [response.status_code for response in responses] == [200, 401, 200]
        assert {response.headers["Access-Control-Allow-Origin"] for response in responses} == {DASHBOARD}
        for target, page in [(url, "http://localhost:5174"), (f"{server.url}/__admin/state", DASHBOARD)]:
            rejected = requests.get(target, headers={"Origin": page}, auth=LOGIN)
            assert (rejected.status_code, rejected.headers.get("Access-Control-Allow-Origin")) == (403, None)


@pytest.mark.parametrize(
    ("option", "value", "example"),
    [
        ("--flask-timezone", "Shanghai", "Asia/Shanghai"),
        ("--flask-auth", "ada", "USER:PASSWORD"),
        ("--allowed-origin", "*", DASHBOARD),
        ("--allowed-origin", "http://localhost:3000/app", DASHBOARD),
    ],
)
def test_invalid_values_are_rejected(cli, option, value, example):
    result = cli("serve", "--port", "0", option, value)
    assert result.returncode == 2
    assert option in result.stderr
    assert example in result.stderr


@pytest.mark.parametrize("command", [["exec"], ["sweep", "--variant", "webhook-twice"]])
def test_a_commands_server_takes_the_prefix_and_origins(cli, command):
    check = f"""
import os, requests
url = os.environ["SCHEDULER0_BASE_URL"] + "/api/scheduler/jobs"
response = requests.get(url, headers={{"Origin": "{DASHBOARD}"}})
print(response.json(), response.headers["Access-Control-Allow-Origin"])
"""
    options = ["--flask-prefix", "/api/scheduler", "--allowed-origin", DASHBOARD]
    done = cli(*command, *options, "--", sys.executable, "-c", check)
    assert f"[] {DASHBOARD}" in done.stdout, done.stderr
