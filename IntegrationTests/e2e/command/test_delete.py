"""`delete` and its control operation."""

import json

import pytest
from support.calls import JOB, api
from support.raw_world import NOW, RawWorld

from scheduler0_mock import Server

FLASK_JOB = {"id": "tea/1", "func": "tasks:tea", "trigger": "cron", "hour": 9}


@pytest.fixture
def world(scheduler0_mock):
    scheduler0_mock.load({"jobs": [JOB] * 3})
    api(scheduler0_mock, "POST", "/scheduler/jobs", FLASK_JOB)
    return scheduler0_mock


def ids(world):
    return [job["id"] for job in world.call("GET", "jobs")["jobs"]]


@pytest.mark.scheduler0_mock(accept_difference="unused")
def test_jobs_of_both_apis_are_deleted_and_that_replays(world, cli):
    world.fault("job-gone")
    result = cli("delete", 1, "flask:tea/1", 3, 1, "--url", world.url, check=True)
    assert result.stdout == "Job 1 is deleted.\nJob flask:tea/1 is deleted.\nJob 3 is deleted.\n"
    assert ids(world) == [2]
    world.call("DELETE", "faults")
    assert world.advance(days=1).fired == 1
    assert json.loads(cli("delete", 2, "--json", "--url", world.url).stdout) == {"deleted": [2]}
    cli("save", "bug.json", "--url", world.url, check=True)
    cli("replay", "bug.json", check=True)


@pytest.mark.parametrize(
    ("unknown", "message"),
    [(9, "job 9 does not exist"), ("flask:coffee", "job flask:coffee does not exist"), ("tea/1", "flask:tea/1?")],
)
def test_an_unknown_id_deletes_nothing(world, cli, unknown, message):
    before = ids(world)
    result = cli("delete", 1, unknown, 2, "--url", world.url)
    assert (result.returncode, result.stdout) == (2, "") and message in result.stderr
    assert ids(world) == before


def test_a_misspelt_world_is_not_created(cli):
    with Server() as server:
        result = cli("delete", 1, "--world", "typo", "--url", server.url)
    assert result.returncode == 2 and "the world 'typo' does not exist; no job was deleted" in result.stderr


@pytest.mark.parametrize("profile", ["documented", "server"])
def test_the_effect_is_that_of_the_delete_of_the_api(profile):
    with Server(now=NOW, profile=profile) as server:
        by_api, by_control = RawWorld(f"{server.url}/worlds/a"), RawWorld(f"{server.url}/worlds/b")
        for world in (by_api, by_control):
            world.admin("POST", "jobs", {"spec": "0 0 9 * * *"})
            world.admin("PUT", "jobs/1", {"status": "inactive"})
        by_api.ok("DELETE", "/api/v1/jobs/1", {"deletedBy": "page"})
        by_control.admin("DELETE", "jobs/1")
        assert by_control.admin("GET", "state")["jobs"] == by_api.admin("GET", "state")["jobs"]
        assert by_control.admin("GET", "jobs")["total"] == 0
