"""What `--database` keeps beside its file: named worlds, snapshots, and the copies for `undo`."""

import gzip
import random
import sqlite3
import stat
import threading
import time
from contextlib import closing

import pytest
from support.checkout import ROOT
from support.raw_world import RawWorld
from support.receivers import receiver

from scheduler0_mock import Server

NOW = "2026-01-01T00:00:00Z"


def add_job(world, data):
    world.call("POST", "jobs", {"spec": "@daily", "data": data})


def jobs(world):
    return [job["data"] for job in world.call("GET", "jobs")["jobs"]]


def names(server):
    return [world["name"] for world in server.world().call("GET", "worlds")["worlds"]]


def fill(server):
    """`Fixtures/stored-worlds/format1` has the files of a server after this."""
    for world in (server.world(), server.world("mine")):
        add_job(world, "before the reset")
        world.call("POST", "seed/reload")
        add_job(world, "first")
        world.call("PUT", "snapshots/one")
        for _ in range(2):
            world.call("POST", "clock/advance?undoable=true", {"by": "30d"})
        add_job(world, "later")


def assert_filled(server):
    assert names(server) == ["default", "mine"]
    for world in (server.world(), server.world("mine")):
        assert (jobs(world), world.call("GET", "clock")["now"]) == (["first", "later"], "2026-03-02T00:00:00Z")
        assert "POST /__admin/jobs" in world.call("POST", "clock/undo", {"all": True}, taken=(412,))["error"]
        assert world.call("POST", "clock/undo", {"all": True, "force": True})["clock"]["now"] == NOW
        world.call("POST", "clock/undo", {"force": True})
        assert jobs(world) == ["before the reset"]
        world.call("POST", "snapshots/one/restore")
        assert jobs(world) == ["first"]


@pytest.fixture
def database(tmp_path):
    return tmp_path / "dev.db"


@pytest.mark.parametrize("end", [Server.stop, Server.kill])
def test_what_the_user_made_outlasts_a_restart(database, end):
    with Server(database=database, now=NOW) as server:
        fill(server)
        server.world("of-a-test").call("PUT", "test", {})
        for name in ("of-a-test", "contract-suite-1", "dropped"):
            add_job(server.world(name), "temporary")
        server.drop("dropped")
        assert {stat.S_IMODE(file.stat().st_mode) for file in database.parent.glob("dev.db*")} == {0o600}
        end(server)
    with Server(database=database) as server:
        assert_filled(server)


def test_the_series_before_a_reset_can_be_undone_after_a_restart(database):
    with Server(database=database, now=NOW) as server:
        server.world().call("POST", "clock/advance?undoable=true", {"by": "2d"})
        server.world().call("POST", "seed/reload")
    with Server(database=database) as server:
        server.world().call("POST", "clock/undo", {})
        assert server.world().call("POST", "clock/undo", {"all": True})["clock"]["now"] == NOW


def test_a_repeated_reset_keeps_the_way_back(database):
    with Server(database=database, now=NOW) as server:
        add_job(server.world(), "kept")
        for _ in range(3):
            server.world().call("POST", "seed/reload")
    with Server(database=database) as server:
        server.world().call("POST", "clock/undo", {})
        assert jobs(server.world()) == ["kept"]


@pytest.mark.parametrize("restarts", [False, True])
def test_an_undone_reset_does_not_end_the_series(database, restarts):
    with Server(database=database, now=NOW) as server:
        server.world().call("POST", "clock/advance?undoable=true", {"by": "2d"})
        server.world().call("POST", "seed/reload")
        if restarts:
            server.stop()
            server.start()
        server.world().call("POST", "clock/undo", {})
        server.world().call("POST", "clock/advance?undoable=true", {"by": "2d"})
        assert server.world().call("POST", "clock/undo", {"all": True})["clock"]["now"] == NOW


@pytest.mark.parametrize("folder", sorted((ROOT / "Fixtures/stored-worlds").iterdir()), ids=lambda path: path.name)
def test_each_stored_format_opens_whole(database, folder):
    for file in folder.iterdir():
        (database.parent / file.stem).write_bytes(gzip.decompress(file.read_bytes()))
    with Server(database=database) as server:
        assert_filled(server)


def test_deleting_the_database_gives_a_fresh_start(database):
    with Server(database=database, now=NOW) as server:
        fill(server)
        server.kill()
    database.unlink()
    with Server(database=database) as server:
        assert names(server) == ["default"] and server.world().call("GET", "snapshots") == {"snapshots": []}
        assert server.world().call("GET", "clock/history")["undoAll"] is None


def test_a_damaged_file_is_named_and_left_alone(database, cli):
    with Server(database=database):
        beside = database.with_name("dev.db-worlds")
    beside.write_text("my notes, which are no database")
    result = cli("serve", "--port", "0", "--database", database)
    assert result.returncode == 2 and "dev.db-worlds: it is not a database" in result.stderr
    assert beside.read_text().startswith("my notes")


def test_a_write_that_cannot_be_stored_is_not_acknowledged(database):
    with Server(database=database, now=NOW) as server:
        world = server.world("mine")
        # A job that ran at once could have its outcome unstored, and then even the first write is not made.
        world.call("POST", "jobs", {"spec": "@daily", "data": "stored", "startDate": "2026-02-01"})
        with closing(sqlite3.connect(database.with_name("dev.db-worlds"))) as other:
            other.execute("BEGIN IMMEDIATE")
            for name in ("first", "repeated"):
                project = {"name": name, "description": "d", "createdBy": "me"}
                status, body = RawWorld(world.url).send("POST", "/api/v1/projects", project)()
                assert status == 500 and "cannot be stored" in body["data"]
            assert "dev.db-worlds" in world.call("PUT", "snapshots/one", taken=(503,))["error"]
            assert jobs(world) == ["stored"]
            add_job(server.world(), "the default world has its own file")
        add_job(world, "later")
        server.kill()
    with Server(database=database) as server:
        world = server.world("mine")
        assert jobs(world) == ["stored", "later"]
        assert [project["name"] for project in world.state()["projects"]][1:] == ["first"]


@pytest.mark.parametrize("restarts", [False, True])
def test_a_deletion_that_cannot_be_stored_is_refused(database, restarts):
    with Server(database=database, now=NOW) as server:
        add_job(server.world("mine"), "kept")
        if restarts:
            server.stop()
            server.start()
        with closing(sqlite3.connect(database.with_name("dev.db-worlds"))) as other:
            other.execute("BEGIN IMMEDIATE")
            assert "locked" in server.world().call("DELETE", "worlds/mine", taken=(503,))["error"]
        add_job(server.world("mine"), "later")
        server.kill()
    with Server(database=database) as server:
        assert jobs(server.world("mine")) == ["kept", "later"]
        server.drop("mine")
        server.kill()
    with Server(database=database) as server:
        assert names(server) == ["default"]


@pytest.mark.parametrize(("earlier", "path"), [((), "seed/reload"), (("seed/reload", "clock/undo"), "clock/redo")])
def test_data_is_replaced_only_after_its_copy_is_stored(database, earlier, path):
    with Server(database=database, now=NOW) as server:
        world = server.world()
        add_job(world, "kept")
        world.call("PUT", "snapshots/makes-the-file")
        for each in earlier:
            world.call("POST", each)
        with closing(sqlite3.connect(database.with_name("dev.db-worlds"))) as other:
            other.execute("BEGIN IMMEDIATE")
            refusal = world.call("POST", path, taken=(500, 503))
            assert jobs(world) == ["kept"]
            assert "locked" in refusal["error"]
        world.call("POST", path)
        server.kill()
    with Server(database=database) as server:
        assert jobs(server.world()) == []
        server.world().call("POST", "clock/undo")
        assert jobs(server.world()) == ["kept"]


def test_the_jobs_of_a_stored_world_run_before_anybody_asks_for_it(database):
    called = threading.Event()
    with Server(database=database) as server:
        server.world("mine").call("POST", "jobs", {"spec": "* * * * * *"})
    with receiver(lambda request: (request.reply(), called.set())) as app:
        with Server(database=database, forward_to=app.url):
            assert called.wait(30)


def test_resend_says_that_a_restart_has_lost_the_failed_webhooks(database, cli):
    with Server(database=database, now=NOW) as server:
        add_job(server.world(), "fails")
        server.world().call("PUT", "faults/webhook-status", {"times": 1})
        server.world().advance(days=2)
    with Server(database=database) as server:
        result = cli("resend", "--failed", "--url", server.url)
        assert result.returncode == 2 and "a restart" in result.stderr


def test_a_kill_during_undo_redo_and_reset_loses_nothing(database):
    def churn(world):
        with pytest.raises(Exception, match="."):
            while True:
                for path in ("seed/reload", "clock/undo", "clock/redo", "clock/undo"):
                    world.call("POST", path)

    delays = random.Random(1)
    for attempt in range(7):
        with Server(database=database, now=NOW) as server:
            worlds = [server.world(), server.world("mine")]
            for world in worlds:
                if attempt == 0:
                    add_job(world, "kept")
                elif not jobs(world):
                    world.call("POST", "clock/undo")
                assert jobs(world) == ["kept"]
            threads = [threading.Thread(target=churn, args=(world,)) for world in worlds]
            for thread in threads:
                thread.start()
            time.sleep(delays.uniform(0.02, 0.2))
            server.kill()
            for thread in threads:
                thread.join()
    for name in ("dev.db", "dev.db-worlds"):
        file = sqlite3.connect(database.with_name(name))
        assert file.execute("PRAGMA integrity_check").fetchall() == [("ok",)]
        file.close()
