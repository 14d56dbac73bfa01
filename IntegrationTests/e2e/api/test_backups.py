"""Backups as a script sees them: their names, their tasks, their errors and what a restore brings back."""

from pathlib import Path

import pytest
import requests

from scheduler0_mock import Server

FIRST = "db-20260101-000000.db"
FROZEN = {"clock": "frozen", "now": "2026-01-01"}
DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z", "executorId": 456}


def call(world, method, path, body=None, account=1):
    headers = {"X-Peer": "cmd", "X-Account-ID": str(account)}
    url = f"{world.url}/api/v1/{path}"
    return requests.request(method, url, json=body, headers=headers, auth=("username", "password")).json()["data"]


def start(world, action, **body):
    return call(world, "POST", f"cluster/{action}", body or None)["requestId"]


def progress(world):
    return call(world, "GET", "cluster/backup-restore-progress")


def finish(world, action, **body):
    start(world, action, **body)
    assert progress(world)["status"] == "completed", progress(world)
    return progress(world)["backupPath"]


def test_a_new_world_keeps_the_backups_of_earlier_ones(tmp_path):
    contents = []
    for jobs in range(3):
        with Server(backup_dir=tmp_path, **FROZEN) as server:
            server.world().load({"extends": "quickstart", "jobs": [DAILY] * jobs})
            assert finish(server.world(), "backup") == FIRST
        contents.append((tmp_path / FIRST).read_bytes())
    assert [(tmp_path / f"{FIRST}{suffix}").read_bytes() for suffix in (".1", ".2", "")] == contents


def test_only_a_reset_frees_a_name(tmp_path):
    server = Server(backup_dir=tmp_path, database=tmp_path / "world", **FROZEN)
    with server:
        world = server.world()
        snapshot = world.snapshot()
        names = [finish(world, "backup"), finish(world, "backup-to-file", destPath="db-20260101-000000-2.db")]
        finish(world, "restore", filePath=FIRST)
        names.append(finish(world, "backup"))
        snapshot.restore()
    with server:
        world = server.world()
        assert len({*names, finish(world, "backup")}) == 4
        world.reset()
        assert finish(world, "backup") == FIRST


@pytest.mark.parametrize(("other", "state"), [("waits", 0), ("has run", 2), ("ran in another world", 3)])
def test_a_restore_neither_invents_nor_repeats_another_backup(scheduler0_mock, other, state):
    world = scheduler0_mock
    world.tasks("manual")
    waiting, done = start(world, "backup"), start(world, "backup")
    assert progress(world)["status"] == "in-progress"
    world.move_task(done, 2)
    file = Path(progress(world)["message"].partition("path: ")[2])
    file.rename(file.with_name("renamed.db"))
    if other != "waits":
        world.move_task(waiting, 2)
    if other == "ran in another world":
        world.reset()
        world.tasks("manual")
    world.move_task(start(world, "restore", filePath="renamed.db"), 2)
    assert [task["state"] for task in world.state()["asyncTasks"]] == [state, 2, 2]


@pytest.mark.parametrize("in_file", [False, True])
@pytest.mark.parametrize(("profile", "days"), [("documented", 1), ("server", 3)])
def test_only_a_real_restore_keeps_the_clock_and_the_sinks(tmp_path, in_file, profile, days):
    with Server(backup_dir=tmp_path, database=in_file and tmp_path / "world", profile=profile, **FROZEN) as server:
        world = server.world()
        world.load({"extends": "quickstart", "jobs": [DAILY]})
        snapshot, sink = world.snapshot(), world.sink("quickstart")
        world.advance(days=1)
        name = finish(world, "backup")
        world.advance(days=2)
        received = sink.received()
        world.fault("no-leader")
        world.end_faults()
        finish(world, "restore", filePath=name)
        assert call(world, "GET", "healthcheck")["raftStats"]["term"] == ("3" if profile == "server" else "2")
        assert (world.now.day, sink.received()) == (1 + days, received[:days])
        assert call(world, "GET", "executions/totals", account=123)["success"] == 1
        assert (world.advance(days=1).succeeded, len(sink.received())) == (1, days + 1)
        snapshot.restore()
        assert (world.now.day, sink.received()) == (1, [])


def test_a_real_task_belongs_to_account_1_if_there_is_one(scheduler0_mock):
    def task(starter, reader):
        request = call(scheduler0_mock, "POST", "cluster/backup", account=starter)["requestId"]
        return call(scheduler0_mock, "GET", f"async-tasks/{request}", account=reader)

    scheduler0_mock.settings(profile="server")
    assert "404" in task(123, 123)
    assert task(123, 1)["accountId"] == 1
    scheduler0_mock.load({"accounts": [{"id": 7, "name": "Shop"}]})
    assert task(7, 7)["state"] == 2


@pytest.mark.parametrize(
    ("folder", "name", "cause"),
    [("file/backups", "a.db", "not a directory"), ("backups", "missing/a.db", "no such file or directory")],
)
def test_an_error_names_the_path_and_the_cause(tmp_path, folder, name, cause):
    (tmp_path / "file").touch()
    with Server(backup_dir=tmp_path / folder) as server:
        start(server.world(), "backup-to-file", destPath=name)
        message = progress(server.world())["message"]
    assert str(tmp_path / folder / name) in message and cause in message


def test_a_later_server_restores_from_the_default_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    for action, body in [("backup", {}), ("restore", {"filePath": FIRST}), ("backup", {})]:
        with Server(**FROZEN) as server:
            assert finish(server.world(), action, **body) == FIRST
    assert (tmp_path / "backups" / FIRST).exists()


SCRIPT = """
def back_up(client):
    request, task = client.backup_database()["data"]["requestId"], {"state": 0}
    while task["state"] < 2:
        task = client.get_async_task(request)["data"]
    if task["state"] != 2:
        raise RuntimeError(task["output"])
    return task["output"].partition("path: ")[2]
"""
TESTS = """
import os, tempfile, pytest
from script import back_up

@pytest.mark.xfail(raises=ZeroDivisionError, strict=True)
def test_starts_the_server_elsewhere_and_fails(request, monkeypatch):
    with tempfile.TemporaryDirectory() as folder:
        monkeypatch.chdir(folder)
        world = request.getfixturevalue("scheduler0_mock")
        monkeypatch.undo()
    print("written to", back_up(world.client()))
    1 / 0

def test_backup_and_restore(scheduler0_mock):
    client, before = scheduler0_mock.client(), scheduler0_mock.now
    path = back_up(client)
    assert os.path.exists(path)
    scheduler0_mock.advance(days=1)
    client.restore_database(path)
    assert scheduler0_mock.now == before
"""


def test_a_strict_and_swept_run_passes_and_leaves_no_backup(pytester):
    pytester.makepyfile(script=SCRIPT, test_script=TESTS)
    accept = "--scheduler0-mock-accept-difference=backups-belong-to-system"
    result = pytester.runpytest_subprocess("-s", "--scheduler0-mock-strict", "--scheduler0-mock-sweep", accept)
    assert (result.ret, "real-server" in result.stdout.str()) == (0, False)
    file = Path(result.stdout.str().partition("written to ")[2].splitlines()[0])
    assert not file.parents[2].exists() and not (pytester.path / "backups").exists()
