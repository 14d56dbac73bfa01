"""The execution quota: how it is reported, set and lifted."""

import contextlib
import json
import sqlite3

import pytest
import requests
from support.login import LOGIN

from scheduler0_mock import Server

JOB = {"spec": "0 */5 * * * *", "startDate": "2026-01-01T00:05", "executorId": 456}
PAUSED = {**JOB, "status": "inactive", "modifiedBy": "system"}
OPTIONS = {"now": "2026-01-01", "deliveries": "simulated"}
#: Jobs stop after the attempt that finds the quota at 0, so a quota of 1,000 allows 1,001 runs.
NOTICE = "The execution quota stopped 1 job of account 123 at 2026-01-04T11:25:00Z."


@pytest.fixture
def seed(tmp_path):
    path = tmp_path / "seed.json"
    path.write_text(json.dumps({"jobs": [JOB, PAUSED]}))
    return path


def reasons(world):
    return [job["reason"] for job in world.call("GET", "jobs")["jobs"]]


def test_the_cause_outlasts_the_renewal_and_lifting_restarts_only_stopped_jobs(cli, seed):
    with Server(seed_file=seed, **OPTIONS) as server:
        world, url = server.world(), ["--url", server.url]
        advance = cli("advance", "7d", *url)
        assert "1001 runs" in advance.stdout and NOTICE in advance.stderr
        assert "quota unlimited" in cli("run", 1, *url).stderr
        world.advance(days=40)
        assert reasons(world) == ["quota", "inactive"]
        for command in (["jobs"], ["status"], ["advance", "--next"]):
            assert NOTICE in cli(*command, *url).stderr
        assert "account 123 has 1000 runs left" in cli("status", *url).stdout
        assert requests.delete(f"{server.url}/__admin/test?keep=true").headers["X-Mock-Quota"] == NOTICE
        lifted = cli("quota", "unlimited", *url)
        assert (lifted.stdout, lifted.stderr) == ("Quota: unlimited\nRestarted 1 job.\n", "")
        assert reasons(world) == [None, "inactive"]
        assert world.advance(days=7).fired == 2016


def test_exec_reports_an_exhausted_quota_and_the_option_lifts_it(cli, program, seed):
    command = ["--seed-file", seed, "--now", "2026-01-01", "--deliveries", "simulated", "--", program, "advance", "7d"]
    log = cli("exec", *command).stderr
    assert "start the server with --execution-quota unlimited" in log
    assert "exec: the execution quota stopped jobs in 1 world" in log
    assert "2016 runs" in cli("exec", "--execution-quota", "unlimited", *command).stdout


@pytest.mark.parametrize("statuses", [["inactive"], ["active", "inactive"]])
def test_a_job_that_was_paused_after_its_stop_stays_paused(seed, statuses):
    with Server(seed_file=seed, execution_quota=2, **OPTIONS) as server:
        world = server.world()
        assert world.advance(days=1, minutes=1).fired == 3
        for status in statuses:
            world.call("PUT", "jobs/1", {"status": status})
        world.call("PUT", "settings", {"executionQuota": 5})
        assert reasons(world) == ["inactive", "inactive"]


def test_a_number_applies_to_renewals_and_new_accounts():
    with Server(execution_quota=7, **OPTIONS) as server:
        world = server.world()
        world.call("POST", "jobs", {"spec": "0 0 9 1 1 *", "timezone": "UTC"})
        world.advance(days=40)
        assert requests.post(f"{server.url}/api/v1/accounts", json={"name": "New"}, headers=LOGIN).ok
        assert [account["remaining"] for account in world.call("GET", "quota")["accounts"]] == [7, 7, 7]


@pytest.mark.parametrize("quota", ["unlimited", 5000])
def test_the_option_restarts_the_jobs_of_a_database(cli, seed, tmp_path, quota):
    options = {"seed_file": seed, "database": tmp_path / "db", **OPTIONS}
    with Server(**options) as server:
        server.world().call("PUT", "settings", {"executionQuota": 3})
        assert server.world().advance(days=40).fired == 4
    with Server(execution_quota=quota, **options) as server:
        assert server.world().advance(hours=1).fired == 12
        left = server.world().call("GET", "state")["accounts"][1]["executionCount"]
        assert cli("save", "bug.json", "--url", server.url).returncode == 0
    assert cli("replay", "bug.json").returncode == 0
    with Server(execution_quota=quota, **options) as server:
        assert server.world().call("GET", "state")["accounts"][1]["executionCount"] == left


def test_a_database_from_before_the_cause_was_stored_still_opens(seed, tmp_path):
    """Its release followed the documentation."""
    options = {"seed_file": seed, "database": tmp_path / "db", "profile": "documented", **OPTIONS}
    with Server(**options) as server:
        server.world().advance(days=7)
    with contextlib.closing(sqlite3.connect(tmp_path / "db")) as database:
        database.executescript("DROP TABLE quota_stops; DELETE FROM grdb_migrations WHERE identifier LIKE '6 %'")
    with Server(execution_quota="unlimited", **options) as server:
        assert reasons(server.world()) == [None, "inactive"]


@pytest.mark.parametrize("is_old, notice", [(False, NOTICE), (True, NOTICE.replace("11:25", "11:20"))])
def test_saved_state_keeps_the_cause(seed, is_old, notice):
    with Server(seed_file=seed, profile="documented" if is_old else None, **OPTIONS) as server:
        world = server.world()
        world.advance(days=7)
        state = world.call("GET", "state")
        if is_old:
            del state["quotaStops"]
        world.call("PUT", "state", state)
        assert world.call("GET", "quota")["message"] == notice
    seed.write_text(json.dumps(state))
    with Server(seed_file=seed, execution_quota="unlimited") as server:
        assert reasons(server.world()) == [None, "inactive"]


@pytest.mark.parametrize("value", [-1, 1.5, "5", "all", True, 10**9 + 1])
def test_an_invalid_quota_is_rejected(scheduler0_mock, value):
    response = requests.put(f"{scheduler0_mock.url}/__admin/settings", json={"executionQuota": value})
    assert response.status_code == 400 and '"unlimited"' in response.json()["error"]
