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


@pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")
def test_a_job_whose_spec_needs_a_quirk_is_held(tmp_path):
    options = {"database": tmp_path / "dev.db", "now": "2026-01-01"}
    with Server(quirk="cron-seconds-first", **options) as server:
        server.world().call("POST", "jobs", {"spec": "0 30 9 * *"})
    with Server(**options) as server:
        server.world().advance(days=2)
        assert "such as job 1, are kept" in server.log
    with Server(quirk="cron-seconds-first", **options) as server:
        assert server.world().advance(days=2).succeeded == 2


def test_a_held_job_that_is_replaced_stays_held(restarted):
    world = restarted.world()
    for job in ["new", "old", "new", "old"]:
        flask(world, "POST", "/jobs", {**JOB, "id": job, "replace_existing": True})
    assert world.advance(days=2).fired == 0
    assert [job["id"] for job in world.call("GET", "jobs")["jobs"]] == ["flask:old"]
    world.settings(flask_executors=["slow"])
    assert world.advance(days=1).succeeded == 1


def test_each_job_that_fell_due_while_it_was_held_is_named(tmp_path):
    options = {"database": tmp_path / "dev.db", "now": "2026-01-01"}
    dates = {"first": "2026-01-02", "second": "2026-01-02", "later": "2026-02-01"}
    with Server(flask_executors="slow", **options) as server:
        for name, date in dates.items():
            job = {"id": name, "func": "tasks:poll", "trigger": "date", "run_date": date, "executor": "slow"}
            flask(server.world(), "POST", "/jobs", job)
    with Server(**options) as server:
        server.world().advance(days=2)
    with Server(flask_executors="slow", **options) as server:
        assert server.world().advance(days=40).succeeded == 1
    assert [name for name in dates if f'"{name}" fell due' in server.log] == ["first", "second"]


@pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")
def test_a_spec_that_is_read_differently_is_replanned(tmp_path):
    options = {"database": tmp_path / "dev.db", "now": "2026-01-01"}
    with Server(profile="server", **options) as server:
        server.world().call("POST", "jobs", {"spec": "0 5 9 * *"})
        server.world().advance(hours=1)
    daily, monthly = "2026-01-01T09:05:00Z", "2026-01-09T05:00:00Z"
    starts = [("server", daily, False), (None, monthly, True), (None, monthly, False), ("server", daily, True)]
    for profile, next_run, warns in starts:
        with Server(profile=profile, **options) as server:
            assert server.world().call("GET", "jobs")["jobs"][0]["next"] == next_run
        assert ("job 1, now run at other times" in server.log) == warns


@pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")
def test_a_held_spec_points_to_the_profile_and_blocks_no_setting(tmp_path, cli):
    options = {"database": tmp_path / "dev.db", "now": "2026-01-01"}
    with Server(profile="server", **options) as server:
        server.world().call("POST", "jobs", {"spec": "0 30 9 * *"})
        server.world().advance(hours=1)
    with Server(**options) as server:
        world = server.world()
        assert "needs another --profile" in cli("jobs", "--url", world.url).stdout
        world.settings(flask_timezone="Asia/Tokyo")
        world.settings(profile="server")
        assert world.advance(days=1).succeeded == 1
        assert cli("save", "recording.json", "--url", world.url).stderr == ""
        assert requests.put(f"{world.url}/__admin/settings", json={"profile": "documented"}).status_code == 409


def test_a_profile_file_that_loses_is_named(tmp_path):
    (tmp_path / "profile.json").write_text('{"profile": "server"}')
    with Server(database=tmp_path / "dev.db") as server:
        server.world().settings(profile="documented")
    with Server(database=tmp_path / "dev.db", profile_file=tmp_path / "profile.json") as server:
        assert server.world().call("GET", "settings")["profile"] == "documented"
    assert "the setting profile from --profile-file" in server.log


@pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")
def test_a_held_job_can_be_paused_and_loaded_and_runs_later(tmp_path):
    options = {"database": tmp_path / "dev.db", "now": "2026-01-01"}
    with Server(**options) as server:
        server.world().call("POST", "jobs", {"spec": "30 7 * * MON-FRI", "startDate": "2026-01-01T07:30:00Z"})
    with Server(profile="server", **options) as server:
        world, copy = server.world(), server.world("copy")
        for status in ["inactive", "active"]:
            world.call("PUT", "jobs/1", {"status": status, "data": "changed"})
            assert world.state()["jobs"][0]["status"] == status
        copy.load(world.state())
        for each in [world, copy]:
            assert each.advance(days=1).fired == 0
            each.settings(profile="documented")
            assert each.advance(days=1).succeeded == 1


def test_a_state_loads_with_the_invalid_spec_of_a_deleted_job(scheduler0_mock):
    scheduler0_mock.load({"jobs": [{"spec": "30 7 * * MON-FRI", "dateDeleted": "-1d"}]})
    scheduler0_mock.settings(profile="server")
    state = scheduler0_mock.state()
    scheduler0_mock.load(state)
    assert scheduler0_mock.state() == state


def test_the_jobs_that_a_later_clock_removes_are_named(tmp_path):
    with Server(database=tmp_path / "dev.db") as server:
        for number in range(23):
            job = {"id": f"bill-{number}", "func": "shop:bill", "trigger": "date", "run_date": "2090-01-05"}
            flask(server.world(), "POST", "/jobs", job)
    with Server(database=tmp_path / "dev.db", now="2090-02-01") as server:
        assert server.world().jobs() == []
    names = ", ".join(f"flask:bill-{number}" for number in range(20))
    assert f"removed 23 jobs whose last run did not start: {names} and 3 more" in server.log


def test_a_seeded_job_gets_only_the_named_defaults_after_a_restart_and_in_a_replay(tmp_path, cli):
    options = {"database": tmp_path / "dev.db", "now": "2026-01-01", "flask_job_defaults": "max_instances=3"}
    Server(**options).start().stop()
    with Server(**options) as server:
        world = server.world()
        world.load({"flaskJobs": [{"id": "tea", "func": "tasks:tea", "trigger": {"type": "cron", "hour": 9}}]})
        flask(world, "POST", "/pause")
        world.advance(days=1)
        flask(world, "POST", "/resume")
        assert len(world.function_calls()) == 1
        assert requests.get(f"{world.url}/scheduler/jobs/tea").json()["max_instances"] == 3
        assert cli("save", "bug.json", "--url", world.url).stderr == ""
