"""Files written by each release's own program (see record_release.py) open whole."""

import contextlib
import functools
import gzip
import json
import resource
import sqlite3
import subprocess

import pytest
import requests
from support.login import LOGIN
from support.record_release import call, next_two_days
from support.released_files import RELEASES

from scheduler0_mock import Server

FORMAT_1 = RELEASES / "6194e55"
# Without the API level of the installed SDK, which would override the one in a file.
serve = functools.partial(Server, api_level=None)
each_release = pytest.mark.parametrize(
    "release", sorted(file.parent for file in RELEASES.glob("*/state.json")), ids=lambda folder: folder.name
)


def each_file(name, *companions):
    """Releases whose file and its companions are the same are one case."""
    files = {
        tuple(file.with_name(each).read_bytes() for each in (name, *companions)): file
        for file in sorted(RELEASES.glob(f"*/{name}"))
    }
    assert files, name
    return pytest.mark.parametrize("file", list(files.values()), ids=lambda file: str(file.relative_to(RELEASES)))


def serve_as(release, **options):
    """A server with the release's default profile, under which its jobs have the runs that they had then."""
    is_realistic = '"profile":"realistic"' in (release / "state.json").read_text()
    return serve(profile=None if is_realistic else "documented", **options)


def known_fields(new, old):
    """`new` without the fields that were added since `old` was written."""
    if isinstance(old, dict) and isinstance(new, dict):
        return {key: known_fields(new[key], old[key]) for key in old if key in new}
    if isinstance(old, list) and isinstance(new, list) and len(new) == len(old):
        return [known_fields(*pair) for pair in zip(new, old, strict=True)]
    return new


def unpack(release, folder):
    folder.mkdir(exist_ok=True)
    for file in release.glob("*.gz"):
        (folder / file.stem).write_bytes(gzip.decompress(file.read_bytes()))
    return folder / "world.db"


def sql(path, script=""):
    """Runs the script and returns a dump of the database."""
    with contextlib.closing(sqlite3.connect(path)) as database:
        database.executescript(script)
        return list(database.iterdump())


def saved_state(file):
    """A state names its profile only if someone has chosen it."""
    state = json.loads(file.read_text())
    if state.get("settings", {}).get("profile") == "realistic":
        del state["settings"]["profile"]
    return state


def assert_whole(server, release, ignored=()):
    before, after = saved_state(release / "state.json"), server.world().state()
    before.pop("cluster", None)
    for task in before["asyncTasks"]:
        due = {key: task.pop(key, None) for key in ("dueAt", "sequence")}
        if due["dueAt"]:
            before["timers"].append({"name": "task", "subject": task["id"], **due})
    for name in before.keys() - set(ignored):
        if isinstance(before[name], list):
            after[name] = [{key: new[key] for key in old} for old, new in zip(before[name], after[name], strict=True)]
        elif isinstance(before[name], dict):
            after[name] = {key: after[name][key] for key in before[name]}
        assert after[name] == before[name], name
    for credential in before["credentials"]:
        login = LOGIN | {"X-API-Key": credential["apiKey"], "X-Secret-Key": credential["apiSecret"]}
        assert call(server.url, "GET", "/api/v1/projects", headers=login)["data"]["total"] == 1
    assert next_two_days(server.url) == json.loads((release / "next-two-days.json").read_text())


@each_release
def test_a_released_database_opens_whole(release, tmp_path):
    database = unpack(release, tmp_path)
    serve_as(release, database=database).start().stop()
    with serve_as(release, database=database) as server:
        assert_whole(server, release)


@each_file("state.json", "next-two-days.json")
def test_a_released_state_loads_whole(file):
    release = file.parent
    with serve_as(release, seed_file=release / "state.json") as server:
        assert_whole(server, release)
    with serve_as(release) as server:
        server.world().load(json.loads((release / "state.json").read_text()))
        assert_whole(server, release)


@each_file("seed.json")
def test_a_released_seed_loads(file):
    with serve(seed_file=file) as server:
        assert call(server.url, "GET", "/api/v1/executors/456")["data"]["name"] == "Quickstart sink"


@each_file("backup.db.gz", "state.json", "next-two-days.json")
@pytest.mark.parametrize("in_file", [False, True])
def test_a_released_backup_is_restored(file, tmp_path, in_file):
    release = file.parent
    unpack(release, tmp_path)
    original = (tmp_path / "backup.db").read_bytes()
    with serve_as(release, backup_dir=tmp_path, database=in_file and tmp_path / "new.db") as server:
        call(server.url, "POST", "/api/v1/cluster/restore", {"filePath": "backup.db"})
        # The backup is a little older than the state, and the restore is a task itself.
        server.world().advance(json.loads((release / "state.json").read_text())["clock"]["now"])
        assert_whole(server, release, ignored=["asyncTasks", "raftIndex"])
        assert (tmp_path / "backup.db").read_bytes() == original
        server.world().tasks("immediate")
        call(server.url, "POST", "/api/v1/cluster/backup-to-file", {"destPath": "backup.db"})
        assert {task["state"] for task in server.world().state()["asyncTasks"]} == {2}


def test_a_database_without_the_sources_of_its_settings_keeps_them_and_its_jobs(tmp_path):
    unpack(RELEASES / "48bf352", tmp_path)
    stored = {"profile": "documented", "flaskJobStores": ["durable"], "flaskTimezone": "Asia/Shanghai"}
    with serve(database=tmp_path / "configured.db", profile="server") as server:
        assert known_fields(server.world().settings(), stored) == stored
        assert server.world().advance(days=1).fired == 0
    assert "--profile has no effect" in server.log
    with serve(database=tmp_path / "configured.db", flask_executors="slow") as server:
        assert server.world().advance(days=1).succeeded == 1


def test_the_original_is_kept_and_no_other_file_is_replaced(tmp_path):
    original = sql(unpack(FORMAT_1, tmp_path / "original"))
    (tmp_path / "world.db.format1").write_text("an earlier copy")
    serve(database=unpack(FORMAT_1, tmp_path)).start().stop()
    assert (tmp_path / "world.db.format1").read_text() == "an earlier copy"
    assert sql(tmp_path / "world.db.format1-2") == original
    assert {(tmp_path / name).stat().st_mode & 0o777 for name in ("world.db", "world.db.format1-2")} == {0o600}


@pytest.mark.parametrize("stage", ["copy", "replacement"])
def test_an_interrupted_migration_loses_nothing(program, tmp_path, stage):
    """A file size limit ends the process in the middle of a write, at the same place on every run."""
    database = unpack(FORMAT_1, tmp_path)
    original = sql(database)
    limit = database.stat().st_size // (2 if stage == "copy" else 1)
    result = subprocess.run(
        [program, "serve", "--port", "0", "--database", database], cwd=tmp_path, timeout=60, check=False,
        capture_output=True, preexec_fn=lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (limit, limit)),
    )
    assert result.returncode != 0
    assert (tmp_path / "world.db.format1").exists() == (stage == "replacement")
    assert sql(database) == original
    with serve_as(FORMAT_1, database=database) as server:
        assert_whole(server, FORMAT_1)


def test_a_damaged_secret_is_named_and_nothing_changes(cli, tmp_path):
    database = unpack(FORMAT_1, tmp_path)
    damaged = sql(database, "UPDATE credentials SET secret = zeroblob(40) WHERE id = 2")
    result = cli("serve", "--port", 0, "--database", database)
    assert result.returncode == 2 and "credentials.secret of row 2" in result.stderr
    assert sql(database) == damaged


@pytest.mark.parametrize(
    ("cluster", "status"),
    [
        ({"state": "starting"}, 503),
        ({"state": "leader_not_ready"}, 503),
        ({"state": "no_leader"}, 503),
        ({"state": "follower", "leader": "http://127.0.0.1:1"}, 302),
        ({"state": "write_failure"}, 500),
    ],
)
def test_the_cluster_state_survives_in_every_form(tmp_path, cluster, status):
    database = unpack(FORMAT_1, tmp_path)
    sql(database, f"INSERT INTO world VALUES ('weather', '{json.dumps(cluster)}')")
    with serve(database=database) as server:
        server.world("state").load(json.loads((FORMAT_1 / "state.json").read_text()) | {"cluster": cluster})
        for world in map(server.world, [None, "state"]):
            project = {"name": "new", "description": "new", "createdBy": "me"}
            write = {"url": f"{world.url}/api/v1/projects", "json": project, "headers": LOGIN, "allow_redirects": False}
            assert requests.post(**write, timeout=60).status_code == status
            world.call("DELETE", "faults")
            assert requests.post(**write, timeout=60).status_code == 201


def test_a_saved_snapshot_has_the_fields_of_both_releases(scheduler0_mock):
    assert scheduler0_mock.call("PUT", "snapshots/a") == {"name": "a", "snapshots": ["a"]}


def test_a_released_baseline_still_accepts_its_findings(cli):
    """Written by `contract --har baseline.har --baseline baseline.json --write-baseline`. 6194e55 had no baselines."""
    check = ["contract", "--har", RELEASES / "8d9993b/baseline.har"]
    assert cli(*check).returncode == 1
    assert cli(*check, "--baseline", RELEASES / "8d9993b/baseline.json").returncode == 0


@each_file("seed.yaml", "seed-yaml-state.json")
def test_a_released_yaml_seed_gives_the_same_state(file):
    before = saved_state(file.with_name("seed-yaml-state.json"))
    with serve_as(file.parent, seed_file=file) as server:
        assert known_fields(server.world().state(), before) == before


@each_file("profile.json")
def test_a_released_profile_file_gives_the_same_settings(file):
    before = json.loads(file.read_text())
    assert set(before["quirks"].values()) == {True, False}
    with serve(profile_file=file) as server:
        assert known_fields(server.world().call("GET", "settings"), before) == before


def seen_statuses(coverage):
    """The totals of the coverage follow today's OpenAPI document, so only what was seen must stay."""
    rows = coverage["rows"]
    counts = {(row["operationId"], each["status"]): each["count"] for row in rows for each in row["documented"]}
    totals = {name: coverage[name]["seen"] for name in ("statuses", "operations")}
    return {key: count for key, count in counts.items() if count}, totals


@each_file("report.json.gz")
def test_a_released_json_report_keeps_every_field(cli, tmp_path, file):
    unpack(file.parent, tmp_path)
    before = json.loads((tmp_path / "report.json").read_text())
    result = cli("report", "report.json", "--report", "json=merged.json")
    assert result.returncode == 1, result.stderr
    del before["verdict"]  # A sentence, which may be reworded.
    after = json.loads((tmp_path / "merged.json").read_text())
    assert seen_statuses(after.pop("coverage")) == seen_statuses(before.pop("coverage"))
    assert known_fields(after, before) == before


@each_release
def test_the_version_was_raised_after_the_release(cli, release):
    released, current = (release / "version.txt").read_text(), cli("--version").stdout
    assert list(map(int, current.split("."))) > list(map(int, released.split(".")))
