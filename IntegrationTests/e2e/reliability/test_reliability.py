"""Stored state stays consistent, and no request stalls the server."""

import shutil
import socket
import sqlite3
import subprocess
import time
from contextlib import closing

import pytest
from support.raw_world import NOW, RawWorld

from scheduler0_mock import Server


@pytest.fixture
def server(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    with Server(now=NOW, database="world.db") as running:
        yield running


@pytest.fixture
def world(server):
    return RawWorld(server.url)


def daily_job(world):
    return world.job("0 0 9 * * *", startDate="2026-01-01T09:00:00Z")


def finished_task(world, path):
    """A new task has no output in its first two reads."""
    task = [world.api("GET", path) for _ in range(3)][-1]
    assert task["output"]
    return task


def test_restoring_a_backup_restores_the_flask_scheduler(world):
    world.flask_job("hourly", hours=1)
    world.api("POST", "cluster/backup-to-file", {"destPath": "a.db"})
    world.ok("POST", "/scheduler/pause")
    world.api("POST", "cluster/restore", {"filePath": "a.db"})
    assert world.admin("GET", "state")["flaskScheduler"]["state"] == "running"
    assert world.advance("P1D")["fired"] == 24


def test_setting_the_clock_back_replans_both_apis(world):
    # The job has started before the new time, and has not run since.
    world.admin("PUT", "state", {"jobs": [{"spec": "0 0 9 * * *", "startDate": "2025-01-01T09:00:00Z"}]})
    world.flask_job("daily", trigger="cron", hour=9)
    world.flask_job("postponed", trigger="cron", hour=9, next_run_time="2027-01-01T00:00:00Z")
    for expected in "2025-06-01T09:00:00Z", "2025-06-02T09:00:00Z":
        world.admin("PUT", "clock", {"mode": "frozen", "now": "2025-06-01T00:00:00Z"})
        planned = [job["next"] for job in world.admin("GET", "jobs")["jobs"]]
        assert planned == [expected, expected, "2027-01-01T00:00:00Z"]
        world.advance("P1D")


def test_the_database_file_is_complete_after_a_stop(server, world, tmp_path):
    daily_job(world)
    server.stop()
    assert not (tmp_path / "world.db-wal").exists()
    with Server(database=shutil.copy("world.db", "copy.db")) as copy:
        assert RawWorld(copy.url).api("GET", "jobs")["total"] == 1


@pytest.mark.parametrize("work", [("clock/advance", {"by": "PT1H"}), ("jobs/1/run", None)])
@pytest.mark.parametrize("way", ["reset", "snapshot", "state"])
def test_earlier_work_leaves_a_replaced_world_alone(world, way, work):
    if way != "reset":
        daily_job(world)
    state = world.admin("GET", "state")
    world.admin("PUT", "snapshots/a")
    world.admin("POST", "reset")
    with socket.create_server(("127.0.0.1", 0)) as hanging:
        url = f"http://127.0.0.1:{hanging.getsockname()[1]}/"
        hook = {"name": "n", "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST", "createdBy": "test"}
        # A job without a startDate runs at once, so its webhook is under way when the work arrives.
        world.job("0 * * * * *", executorId=world.api("POST", "executors", hook)["id"])
        waiting = world.send("POST", f"/__admin/{work[0]}", work[1])
        # A queued request cannot be observed, so give it time to arrive.
        time.sleep(0.5)
        world.admin("GET", "clock")
        ways = {"reset": ("POST", "reset"), "snapshot": ("POST", "snapshots/a/restore")}
        world.admin(*ways.get(way, ("PUT", "state", state)))
    assert waiting()[0] == 409
    assert world.admin("GET", "state") == state
    assert world.admin("GET", "deliveries")["total"] == 0


def test_a_restore_ends_the_advance_that_runs_it(world):
    world.api("POST", "cluster/backup-to-file", {"destPath": "a.db"})
    world.admin("PUT", "tasks", {"mode": "after", "delay": "PT1S"})
    world.api("POST", "cluster/restore", {"filePath": "a.db"})
    assert world.advance("P2D")["to"] == NOW


def test_a_restore_keeps_the_restored_tasks(world):
    path = f"async-tasks/{daily_job(world)}"
    task = finished_task(world, path)
    world.api("POST", "cluster/backup-to-file", {"destPath": "a.db"})
    world.admin("POST", "reset")
    restore = world.api("POST", "cluster/restore", {"filePath": "a.db"})["requestId"]
    assert world.api("GET", path) == task
    assert world.api("GET", f"async-tasks/{restore}")["output"] == "Restore completed"


def test_calls_that_fail_on_a_locked_database_change_nothing(world):
    daily_job(world)
    world.admin("PUT", "faults/slow", {"delay": "PT0S"})
    views = ["state", "settings", "requests", "differences", "functions/a:b"]
    before = [world.admin("GET", view) for view in views]
    with closing(sqlite3.connect("world.db")) as other:
        other.execute("BEGIN IMMEDIATE")
        for method, path, body in [
            ("PUT", "faults/status", {"status": 503}),
            ("DELETE", "faults", None),
            ("PUT", "tasks", {"mode": "manual"}),
            ("PUT", "clock", {"mode": "real"}),
            ("PUT", "settings", {"profile": "server"}),
            ("PUT", "functions/a:b", {"result": "missing"}),
            ("PUT", "state", {}),
            ("POST", "reset", None),
        ]:
            assert world.send(method, f"/__admin/{path}", body)()[0] == 503, path
            assert [world.admin("GET", view) for view in views] == before, path


def test_node_zero_survives_a_round_trip(world):
    world.api("POST", "cluster/add-node?nodeId=0&nodeAddress=a&clientAddress=b")
    world.round_trip()
    assert [node["id"] for node in world.admin("GET", "state")["nodes"]] == [0]


def test_world_names_are_utf8(world):
    for name, status in {"a%FF": 404, "a%FE": 404, "a%C3": 404, "a%C3%A9": 200, "a%ef%bf%bd": 200}.items():
        assert world.send("GET", f"/worlds/{name}/__admin/clock")()[0] == status, name


def test_the_largest_sink_is_evicted(world):
    world.ok("POST", "/__sink/small", "x")
    for _ in range(5):
        world.ok("POST", "/__sink/large", "x" * 8_000_000)
    with closing(sqlite3.connect("world.db")) as db:
        assert dict(db.execute("SELECT sink, COUNT(*) FROM sink_requests GROUP BY sink")) == {"small": 1, "large": 4}


@pytest.mark.scheduler0_mock(accept_difference="unknown-route")
def test_long_unknown_paths_get_404(world):
    for prefix in "", "/api/v1", "/__admin", "/scheduler":
        for path in "/a" * 900, "/jobs" * 1000, "/" + "a" * 7000:
            assert world.send("GET", prefix + path)()[0] == 404


def test_forecasts_are_complete_or_say_so(server, world):
    world.api("PUT", "accounts/123/execution-count", {"count": 10_000})
    world.job("0 * * * * *", startDate="2026-01-01T00:01:00Z")
    assert len(server.world().upcoming(days=1)) == 1440
    assert world.admin("GET", "schedule")["truncated"] is True
    assert world.admin("GET", "schedule?limit=1440")["truncated"] is False
    later = world.admin("GET", "timeline?from=2026-02-01T00:00:00Z&to=2026-02-01T01:00:00Z&step=1000")
    assert (later["truncated"], len(later["lanes"][0]["marks"])) == (False, 61)
    endless = world.admin("GET", "timeline?to=9999-01-01T00:00:00Z")
    assert endless["truncated"] is True
    assert endless["lanes"][0]["truncatedAt"] > endless["lanes"][0]["marks"][-1]["until"]


def test_an_unread_log_stalls_nothing(program):
    command = [program, "serve", "--port", "0", "--log-level", "debug"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, bufsize=0) as process:
        try:
            world = RawWorld(process.stdout.readline().decode().split()[-1])
            for _ in range(2):
                world.admin("GET", "health")
                for _ in range(40):
                    assert world.send("GET", "/scheduler/" + "a" * 5000)()[0] == 404
                log = process.stderr.read(1 << 20)
            assert b"droppedLines=" in log
            for _ in range(40):
                world.send("GET", "/scheduler/" + "a" * 5000)()
            process.terminate()
            assert process.wait(30) == 0
        finally:
            process.kill()
