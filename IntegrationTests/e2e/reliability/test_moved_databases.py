"""`PATH-worlds` stays with its database, whatever is done to the files between two starts."""

import gzip
import random
import shutil
import sqlite3
import subprocess
import time
from contextlib import closing, contextmanager

import pytest
from support.calls import JOB, api
from support.checkout import ROOT

from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest
NOW = "2026-01-01T00:00:00Z"


@pytest.fixture
def database(tmp_path):
    return tmp_path / "dev.db"


def add_job(world, data):
    return world.call("POST", "jobs", {"spec": "@yearly", "startDate": "2027-01-01", "data": data}, taken=(503,))


def jobs(world):
    return [job["data"] for job in world.call("GET", "jobs")["jobs"]]


def advance(world):
    world.call("POST", "clock/advance?undoable=true", {"by": "1d"})


def work(database, name):
    """Leaves a job, a move and a named world."""
    with Server(database=database, now=NOW) as server:
        add_job(server.world(), name)
        advance(server.world())
        add_job(server.world(name), name)


def start(database):
    """Returns the named worlds and the log of a start."""
    with Server(database=database) as server:
        return [world["name"] for world in server.world().call("GET", "worlds")["worlds"]][1:], server.log


def set_aside(database):
    return sorted(file.name.removeprefix("dev.db-worlds-") for file in database.parent.glob("*-aside-*"))


def unpack(format, database):
    for file in (ROOT / "Fixtures/stored-worlds" / format).iterdir():
        (database.parent / file.stem).write_bytes(gzip.decompress(file.read_bytes()))


@contextmanager
def locked(database):
    with closing(sqlite3.connect(f"{database}-worlds")) as other:
        other.execute("BEGIN IMMEDIATE")
        yield


@pytest.mark.parametrize("format", ["format1", "format2"])
def test_a_database_that_returns_gets_its_worlds_back(database, tmp_path, cli, format):
    unpack(format, database)
    database.rename(tmp_path / "old.db")
    (tmp_path / "seed.json").write_text('{"jobs": [{"executorId": 1}]}')
    failed = cli("serve", "--port", "0", "--database", database, "--seed-file", "seed.json")
    assert failed.returncode == 2 and "set aside as" in failed.stderr
    work(database, "meanwhile")
    database.rename(tmp_path / "new.db")
    (tmp_path / "old.db").rename(database)
    worlds, log = start(database)
    assert worlds == ["mine"] and "is taken back" in log
    (tmp_path / "new.db").rename(database)
    assert start(database)[0] == ["meanwhile"]


@pytest.mark.parametrize("source", ["earlier copy", "copy made while running", "colleague", "earlier release"])
def test_undo_keeps_the_jobs_of_a_database_that_was_copied_over(database, tmp_path, source):
    copy = tmp_path / "other" / "dev.db"
    copy.parent.mkdir()
    with Server(database=database, now=NOW) as server:
        advance(server.world())
        add_job(server.world(), "restored")
        if source == "copy made while running":
            with closing(sqlite3.connect(database)) as live, closing(sqlite3.connect(copy)) as target:
                live.backup(target)
    if source == "earlier copy":
        shutil.copy(database, copy)
        work(database, "later")
    elif source == "colleague":
        work(copy, "restored")
    elif source == "earlier release":
        unpack("format1", copy)
    shutil.copy(copy, database)
    with Server(database=database) as server:
        before = jobs(server.world())
        advance(server.world())
        server.world().call("POST", "clock/undo", {"all": True})
        assert jobs(server.world()) == before != [] and "dev.db-worlds" in server.log


def test_both_files_can_be_moved_or_copied_together(database, tmp_path):
    work(database, "mine")
    for suffix in ("", "-worlds"):
        shutil.copy(f"{database}{suffix}", tmp_path / f"copy.db{suffix}")
    for file in (database, tmp_path / "copy.db"):
        worlds, log = start(file)
        assert worlds == ["mine"] and "aside" not in log


def test_a_database_that_has_run_elsewhere_keeps_its_worlds_and_undo_asks(database, tmp_path):
    work(database, "mine")
    with Server(database=database.rename(tmp_path / "moved.db")) as server:
        add_job(server.world(), "elsewhere")
    with Server(database=(tmp_path / "moved.db").rename(database)) as server:
        assert jobs(server.world("mine")) == ["mine"]
        assert "would discard" in server.world().call("POST", "clock/undo", {}, taken=(412,))["error"]


def test_every_file_with_a_named_world_is_kept(database):
    for number in range(4):
        work(database, f"w{number}")
        database.unlink()
    assert start(database)[0] == [] and set_aside(database) == ["aside-1", "aside-2", "aside-3", "aside-4"]
    # The manual's way to use a file whose database is gone.
    with closing(sqlite3.connect(f"{database}-worlds-aside-3")) as file, closing(sqlite3.connect(database)) as new:
        new.execute(f"PRAGMA user_version = {file.execute('SELECT 2 * MAX(number) + 1 FROM stamps').fetchone()[0]}")
    assert start(database)[0] == ["w2"]


def test_a_kill_after_the_contents_were_replaced_sets_nothing_aside(database, tmp_path):
    work(database, "mine")
    operator = {"auth": ("username", "password"), "headers": {"X-Peer": "cmd"}}

    def restore_backup(server):
        assert api(server, "POST", "/api/v1/cluster/backup", **operator).ok
        (file,) = (tmp_path / "backups").glob("*.db")
        assert api(server, "POST", "/api/v1/cluster/restore", {"filePath": file.name}, **operator).ok

    for replace in [
        restore_backup,
        lambda server: server.world().call("PUT", "state", {"extends": "quickstart"}),
        lambda server: server.world().call("POST", "seed/reload"),
        lambda server: server.world().call("POST", "clock/undo"),
    ]:
        with Server(database=database, backup_dir=tmp_path / "backups", profile="documented") as server:
            replace(server)
            server.kill()
    assert (start(database)[0], set_aside(database)) == (["mine"], [])


@pytest.mark.slow
def test_a_kill_during_a_start_or_a_stop_loses_nothing(database, program):
    unpack("format1", database)
    delays, longest_start = random.Random(1), 0.1
    for attempt in range(60):
        began = time.monotonic()
        with subprocess.Popen([program, "serve", "--port=0", "--database", database], stdout=subprocess.PIPE) as mock:
            if attempt % 2:
                mock.stdout.readline()
                longest_start = time.monotonic() - began
                mock.terminate()
            time.sleep(delays.uniform(0, 0.01 if attempt % 2 else longest_start))
            mock.kill()
    assert (start(database)[0], set_aside(database)) == (["mine"], [])


@pytest.mark.parametrize("loss", ["locked", "deleted"])
def test_a_file_that_takes_no_write_refuses_control_writes_and_fails_the_health_check(database, loss):
    with Server(database=database, now=NOW) as server:
        world = server.world("mine")
        add_job(world, "stored")
        if loss == "deleted":
            database.with_name("dev.db-worlds").unlink()
        with locked(database if loss == "locked" else database.with_name("other")):
            assert api(server, "GET", "/__admin/health").status_code == 503
            assert loss in add_job(world, "refused")["error"]
            for method, path in [("POST", "seed/reload"), ("PUT", "snapshots/one")]:
                assert loss in server.world().call(method, path, taken=(503,))["error"]
            assert jobs(world) == ["stored"] and server.world().call("GET", "snapshots") == {"snapshots": []}
        assert api(server, "GET", "/__admin/health").status_code == (200 if loss == "locked" else 503)


def test_undo_asks_after_a_kill_if_a_write_could_not_be_noted(database):
    with Server(database=database, now=NOW) as server:
        advance(server.world())
        with locked(database):
            assert api(server, "POST", "/api/v1/jobs", [{**JOB, "startDate": "2027-01-01T00:00:00Z"}]).ok
            server.kill()
    for _ in range(2):
        with Server(database=database) as server:
            assert "would discard" in server.world().call("POST", "clock/undo", {}, taken=(412,))["error"]


def test_a_name_in_two_unicode_forms_is_one_world(database):
    composed, decomposed = "caf\u00e9", "cafe\u0301"
    for count, name in enumerate([composed, decomposed, composed]):
        with Server(database=database, now=NOW) as server:
            assert len(jobs(server.world(name))) == count
            add_job(server.world(name), name)
    with Server(database=database) as server:
        server.drop(decomposed)
    assert start(database)[0] == []


def test_both_worlds_of_such_a_name_in_format_1_open(database):
    unpack("format1", database)
    with closing(sqlite3.connect(f"{database}-worlds")) as file, file:
        for name in ("caf\u00e9", "cafe\u0301"):
            file.execute("INSERT INTO worlds SELECT ?, is_running, history FROM worlds WHERE name = 'mine'", [name])
            columns = "image, number, head, bytes"
            file.execute(f"INSERT INTO pages SELECT ?, {columns} FROM pages WHERE world = 'mine'", [name])
    with Server(database=database) as server:
        assert jobs(server.world("caf\u00e9")) == jobs(server.world("caf\u00e9-2")) == ["first", "later"]


def test_only_a_changed_seed_is_said_to_have_no_effect(database, tmp_path):
    seed = tmp_path / "seed.json"
    logs = []
    for text in ['{"extends": "quickstart"}', '{ "extends":"quickstart" }', '{"extends": "full"}']:
        seed.write_text(text)
        with Server(database=database, seed_file=seed, now=NOW) as server:
            advance(server.world())
            add_job(server.world("mine"), "mine")
            logs.append(server.log)
            url = server.world("mine").url
    assert ["has no effect" in log for log in logs] == [False, False, True]
    assert f"'scheduler0-mock reset --url {url}'" in logs[2]
