"""A restart without an option costs no stored job."""

import pytest
import requests

from scheduler0_mock import Server

JOB = {"id": "old", "func": "tasks:poll", "trigger": "cron", "hour": 9, "executor": "slow"}


def flask(world, method, path, body=None):
    response = requests.request(method, f"{world.url}/scheduler{path}", json=body)
    assert response.ok, response.text


@pytest.fixture
def restarted(tmp_path):
    """A server that lacks the executor of its overdue job."""
    with Server(database=tmp_path / "dev.db", flask_executors="slow", now="2026-01-01") as server:
        flask(server.world(), "POST", "/jobs", JOB)
    with Server(database=tmp_path / "dev.db") as server:
        assert server.world().advance(days=2).fired == 0
        yield server


def test_a_stored_job_is_held_and_a_new_one_is_removed(restarted, cli, tmp_path):
    world = restarted.world()
    flask(world, "POST", "/jobs", {**JOB, "id": "new", "executor": "solw"})
    for path in ["/pause", "/resume", "/jobs/old/pause", "/jobs/old/resume"]:
        flask(world, "POST", path)
    world.advance(days=2)
    (job,) = world.call("GET", "jobs")["jobs"]
    assert (job["id"], job["blockedBy"]) == ("flask:old", "its executor is not configured")
    assert 'but do not run: add "slow"' in restarted.log
    (tmp_path / "recording.json").write_bytes(requests.get(f"{world.url}/__admin/recording").content)
    assert cli("replay", "recording.json").returncode == 0
    restarted.stop()
    with Server(database=tmp_path / "dev.db", flask_executors="slow") as server:
        assert server.world().advance(days=1).succeeded == 1


REMEDIES = {
    "setting": lambda world: world.settings(flask_executors=["slow"]),
    "other executor": lambda world: flask(world, "PATCH", "/jobs/old", {"executor": "default"}),
    "state": lambda world: world.load({**world.state(), "settings": {"flaskExecutors": ["slow"]}}),
}


@pytest.mark.parametrize("remedy", REMEDIES)
def test_a_held_job_runs_once_it_has_an_executor(restarted, remedy):
    REMEDIES[remedy](restarted.world())
    assert restarted.world().advance(days=1).succeeded == 1


def test_a_job_whose_spec_needs_a_quirk_is_held(tmp_path):
    options = {"database": tmp_path / "dev.db", "now": "2026-01-01"}
    with Server(quirk="cron-seconds-first", **options) as server:
        server.world().call("POST", "jobs", {"spec": "0 30 9 * *"})
    with Server(**options) as server:
        server.world().advance(days=2)
        assert "such as job 1, are kept" in server.log
    with Server(quirk="cron-seconds-first", **options) as server:
        assert server.world().advance(days=2).succeeded == 2
