"""Files at rest are complete, and the log of a killed server is applied to its own database alone."""

import shutil
import sqlite3
import time
from contextlib import closing

import pytest
from support.calls import api

from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest


@pytest.fixture
def database(tmp_path):
    return tmp_path / "dev.db"


def add_jobs(server, data, count=1):
    for world in (server.world(), server.world("mine")):
        for _ in range(count):
            world.call("POST", "jobs", {"spec": "@yearly", "startDate": "2099-01-01", "data": data})


def work(database, data, count=1, *, is_killed=False):
    with Server(database=database) as server:
        add_jobs(server, data, count)
        if is_killed:
            server.kill()


def contents(database):
    """Returns the data of the jobs in both worlds, and the log of the start."""
    with Server(database=database) as server:
        jobs = [{job["data"] for job in server.world(name).call("GET", "jobs")["jobs"]} for name in (None, "mine")]
    for file in (database, f"{database}-worlds"):
        with closing(sqlite3.connect(file)) as connection:
            assert connection.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
    return jobs, server.log


def copy(source, target, suffixes=("", "-worlds")):
    for suffix in suffixes:
        shutil.copy(f"{source}{suffix}", f"{target}{suffix}")


@pytest.mark.parametrize("source", ["earlier copy", "colleague"])
def test_files_that_are_copied_over_keep_their_contents(database, tmp_path, source):
    other = tmp_path / "other.db"
    work(other, "restored", 40)
    if source == "earlier copy":
        copy(other, database)
    work(database, "killed", 3, is_killed=True)
    copy(other, database)
    jobs, log = contents(database)
    assert jobs == [{"restored"}] * 2 and "set aside as" in log and "dev.db-wal-aside-1" in log


def test_a_backup_of_the_same_run_keeps_its_contents(database, tmp_path):
    with Server(database=database, backup_dir=tmp_path / "backups") as server:
        add_jobs(server, "restored")
        operator = {"auth": ("username", "password"), "headers": {"X-Peer": "cmd"}}
        assert api(server, "POST", "/api/v1/cluster/backup", **operator).ok
        add_jobs(server, "killed")
        server.kill()
    shutil.copy(next((tmp_path / "backups").glob("*.db")), database)
    assert contents(database)[0] == [{"restored"}, set()]


def test_a_database_that_returns_gets_its_log_back(database, tmp_path):
    work(database, "killed", is_killed=True)
    database.rename(tmp_path / "old.db")
    work(database, "meanwhile")
    (tmp_path / "old.db").replace(database)
    jobs, log = contents(database)
    assert jobs == [{"killed"}] * 2 and "dev.db-wal-aside-1 belongs to this database" in log


def test_a_log_without_a_number_is_kept_when_its_database_is_gone(database, tmp_path):
    """Releases before 0.14.0 wrote such logs."""
    work(database, "first")
    with closing(sqlite3.connect(database)) as connection:
        connection.execute("UPDATE jobs SET data = 'killed'")
        connection.commit()
        shutil.copy(f"{database}-wal", tmp_path / "gone.db-wal")
    log = contents(tmp_path / "gone.db")[1]
    assert "give the log its old name again" in log and (tmp_path / "gone.db-wal-aside-1").stat().st_size > 0


def test_a_log_that_is_copied_with_its_database_is_applied(database, tmp_path):
    work(database, "killed", is_killed=True)
    copy(database, tmp_path / "other.db", ["", "-wal", "-worlds", "-worlds-wal"])
    jobs, log = contents(tmp_path / "other.db")
    assert jobs == [{"killed"}] * 2 and "aside" not in log


def test_a_log_is_still_told_apart_after_a_checkpoint(database, tmp_path):
    work(database, "first")
    copy(database, tmp_path / "earlier.db")
    with Server(database=database) as server:
        # Together these are longer than the log, which then begins anew.
        job = {"spec": "@yearly", "data": "x" * 3_000_000}
        for _ in range(12):
            server.world().call("PUT", "state", {"extends": "quickstart", "jobs": [job]})
        server.world().reset()
        add_jobs(server, "killed")
        server.kill()
    copy(database, tmp_path / "whole.db", ["", "-wal", "-worlds", "-worlds-wal"])
    assert contents(tmp_path / "whole.db")[0] == [{"killed"}, {"first", "killed"}]
    copy(tmp_path / "earlier.db", database)
    assert contents(database)[0] == [{"first"}] * 2


def wait_for_rest(database):
    deadline = time.monotonic() + 10
    while any(file.stat().st_size for file in database.parent.glob("*-wal")):
        assert time.monotonic() < deadline
        time.sleep(0.05)


def test_the_files_of_an_idle_server_can_be_copied_and_stashed(database, tmp_path):
    with Server(database=database) as server:
        for data in ("first", "second"):
            add_jobs(server, data)
            wait_for_rest(database)
        copy(database, tmp_path / "copy.db")
        for suffix in ("", "-worlds"):  # git replaces a file with a new one.
            shutil.move(shutil.copy(f"{database}{suffix}", tmp_path / "stash"), f"{database}{suffix}")
    for file in (database, tmp_path / "copy.db"):
        jobs, log = contents(file)
        assert jobs == [{"first", "second"}] * 2 and "aside" not in log


@pytest.mark.parametrize("is_idle", [True, False])
def test_a_file_that_is_copied_over_a_running_servers_is_left_alone(database, tmp_path, is_idle):
    backup = tmp_path / "backup.db"
    with Server(database=database) as server:
        add_jobs(server, "restored")
        wait_for_rest(database)
        shutil.copy(database, backup)
        add_jobs(server, "later", 30)
        wait_for_rest(database)
        if not is_idle:
            add_jobs(server, "in the log")
        shutil.copyfile(backup, database)
        project = {"name": "p", "description": "d", "createdBy": "me"}
        assert api(server, "POST", "/api/v1/projects", project).status_code == 500
        assert api(server, "GET", "/api/v1/healthcheck").status_code == 503
    with closing(sqlite3.connect(database)) as connection:
        assert connection.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
    assert database.read_bytes() == backup.read_bytes()
    assert contents(database)[0][0] == {"restored"}


def test_a_vacuumed_copy_does_not_get_a_killed_servers_log(database, tmp_path):
    with Server(database=database) as server:
        add_jobs(server, "restored", 30)
        with closing(sqlite3.connect(database)) as connection:
            connection.execute("VACUUM INTO ?", [str(tmp_path / "copy.db")])
        add_jobs(server, "killed")
        server.kill()
    shutil.copy(tmp_path / "copy.db", database)
    assert contents(database)[0][0] == {"restored"}


def test_no_file_with_a_named_world_is_deleted(database, tmp_path):
    work(database, "kept")
    shutil.copy(database, tmp_path / "earlier.db")
    work(database, "kept")
    for _ in range(5):
        shutil.copy(tmp_path / "earlier.db", database)
        with Server(database=database, now="2026-01-01") as server:
            server.world().call("POST", "clock/advance?undoable=true", {"by": "1d"})
    assert [file.name for file in tmp_path.glob("*aside*")] == ["dev.db-worlds-aside-1"]
