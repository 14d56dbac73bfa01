"""`save`, and recordings that begin in the middle of a world's life."""

import ctypes
import json
import os
import resource
import signal
import sqlite3

import pytest
from support.calls import JOB, api, fill
from support.raw_world import NOW, RawWorld
from support.receivers import receiver

from scheduler0_mock import Server

DAILY = {**JOB, "startDate": "2026-01-01T09:00:00Z"}


@pytest.fixture
def save(cli, tmp_path):
    """Saves a world, and returns the file once `save` has replayed it."""

    def run(world):
        result = cli("save", "bug.json", "--url", world.url)
        assert result.returncode == 0 and "save again" not in result.stderr, result.stderr
        return json.loads((tmp_path / "bug.json").read_text())

    return run


def test_a_resumed_database_of_3000_jobs_replays(tmp_path, save):
    options = {"database": tmp_path / "dev.db", "now": NOW, "deliveries": "simulated", "execution_quota": "unlimited"}
    with Server(**options) as server:
        server.world().load({"jobs": [JOB] * 3000})
    with Server(**options) as server:
        assert server.world().advance(days=1).fired == 3000
        server.world().reset()
        assert server.world().advance(days=1).fired == 0
        assert len(save(server)["start"]["checkpoint"]["world"]["state"]["jobs"]) == 3000


def test_the_ids_of_deleted_rows_are_not_used_again_in_a_replay(tmp_path, save):
    for number in (1, 2):
        with Server(database=tmp_path / "dev.db", now=NOW) as server:
            api(server, "POST", "/__sink/a")
            assert server.world().call("GET", "sinks/a")["received"][0]["id"] == number
            server.world().call("DELETE", "sinks/a")
            save(server)


@pytest.mark.parametrize("clock", [
    {"mode": "real"},
    pytest.param({"mode": "frozen"}, marks=pytest.mark.slow),
    pytest.param({"mode": "ticking", "rate": 60}, marks=pytest.mark.slow),
])
@pytest.mark.scheduler0_mock(profile="server", deliveries="simulated")
def test_at_its_limit_a_recording_keeps_the_latest_steps(scheduler0_mock, save, clock):
    world = scheduler0_mock
    world.call("PUT", "clock", clock)
    task = api(world, "POST", "/api/v1/jobs", [{**JOB, "spec": "0 * * * * *"}]).json()["data"]
    fill(world, 17)
    assert api(world, "GET", f"/api/v1/async-tasks/{task}").ok
    assert api(world, "GET", "/api/v1/executions?limit=100").ok
    file = save(world)
    assert file["start"]["omittedSteps"] > 0 and file["stepCount"] >= 10
    assert [step for step in file["steps"] if step["kind"] == "api"][-1]["request"]["path"] == "/api/v1/executions"


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_recording_can_begin_inside_an_advance(scheduler0_mock, save):
    world = scheduler0_mock
    with receiver(lambda handler: (fill(world, 4), handler.reply(500))) as app:
        world.call("PUT", "forwarding", {"to": app.url, "path": "/due"})
        api(world, "POST", "/api/v1/jobs", [{**DAILY, "retryMax": 1}])
        assert world.advance(days=3).failed == 3
    world.jobs()
    assert save(world)["steps"][0]["continued"]


def test_a_state_document_that_is_too_long_for_a_step_replays(scheduler0_mock, save):
    scheduler0_mock.call("PUT", "state", json.dumps({"jobs": [JOB]}).encode() + b" " * (9 << 20))
    assert scheduler0_mock.advance(days=1).fired == 1
    assert save(scheduler0_mock)["stepCount"] == 1


def test_forwarding_and_snapshots_outlast_the_reset_command(scheduler0_mock, cli, save):
    world = scheduler0_mock
    with receiver() as app:
        world.call("PUT", "forwarding", {"to": app.url, "path": "/due", "webhookSecret": "hush-1234"})
        api(world, "POST", "/api/v1/jobs", [{**DAILY, "data": '{"password": "hush-5678"}'}])
        snapshot = world.snapshot("restored")
        world.snapshot("unused")
        cli("reset", "--url", world.url, check=True)
        snapshot.restore()
        assert world.advance(days=1).succeeded == len(app.seen) == 1
    file = save(world)
    assert ["world" in row for row in file["start"]["checkpoint"]["snapshots"]] == [True, False]
    assert "hush" not in json.dumps(file)


def test_the_commands_own_reads_are_left_out(cli, save):
    with Server(now=NOW) as server:
        for command in (["status"], ["jobs"], ["clock"], ["advance", "1h"]):
            cli(*command, "--url", server.url, check=True)
        server.world().call("GET", "jobs")
        assert [step["request"]["path"] for step in save(server)["steps"]] == ["/clock/advance", "/jobs"]


def test_a_database_over_the_limit_is_named_with_the_remedy(cli, tmp_path, save):
    with Server(database=tmp_path / "dev.db"):
        pass
    database = sqlite3.connect(tmp_path / "dev.db", isolation_level=None)
    database.execute("INSERT INTO world VALUES ('ballast', ZEROBLOB(65 << 20))")
    database.close()
    with Server(database=tmp_path / "dev.db") as server:
        said = cli("save", "bug.json", "--url", server.url).stderr
        assert "larger than 64 MiB. 'scheduler0-mock reset --url " in said
        assert "incomplete" in cli("replay", "bug.json").stderr
        (tmp_path / "bug.json").write_text("an earlier recording")
        refused = cli("save", "bug.json", "--url", server.url)
        assert (refused.returncode, refused.stdout) == (2, "")
        assert "bug.json was not replaced" in refused.stderr
        assert (tmp_path / "bug.json").read_text() == "an earlier recording"
        cli("reset", "--url", server.url, check=True)
        fill(server.world(), 17)
        assert save(server)["start"]["omittedSteps"] > 0


@pytest.mark.slow
def test_an_incomplete_recording_with_steps_goes_only_to_a_new_or_empty_file(cli, tmp_path):
    (tmp_path / "empty.json").touch()
    (tmp_path / "default.json").write_text("an earlier recording")
    # No checkpoint is taken during a sweep's variant, so the steps reach their limit.
    (tmp_path / "large").write_bytes(b"{]" + b" " * (1 << 19))
    script = """
        put() { curl --silent --output /dev/null -X PUT "$SCHEDULER0_BASE_URL/__admin/$1" --data-binary "$2"; }
        put sweep '{"variant": "webhook-twice"}'
        for _ in $(seq 66); do put state @large; done
        for name in new empty default; do
            scheduler0-mock save $name.json --url "$SCHEDULER0_BASE_URL" >&2; echo $?
        done
        false
    """
    result = cli("exec", "--save", ".", "--", "sh", "-c", script)
    assert result.stdout.split()[:3] == ["0", "0", "2"], result.stderr
    assert (tmp_path / "default.json").read_text() == "an earlier recording"
    for name in ("new", "empty", "default-2"):
        assert cli("replay", f"{name}.json", "--until", 3).returncode == 0


def test_the_recording_of_an_unused_world_does_not_replace_a_good_one(cli, tmp_path):
    file = tmp_path / "bug.json"
    with Server() as used, Server() as unused:
        used.world().call("POST", "jobs", {"spec": "0 0 9 * * *"})
        for server in (unused, unused, used, used):
            cli("save", file.name, "--url", server.url, check=True)
        good = file.read_text()
        for command in ("wait", "jobs"):
            cli(command, "--url", unused.url, check=True)
        refused = cli("save", file.name, "--url", unused.url)
    assert (refused.returncode, file.read_text()) == (2, good)
    assert "bug.json was not replaced: nothing has happened in this world" in refused.stderr


def test_save_says_when_the_file_does_not_replay(cli, tmp_path):
    with Server(backup_dir=tmp_path) as server:
        world = RawWorld(server.url)
        world.api("POST", "cluster/backup-to-file", {"destPath": "a.db"})
        cli("save", "good.json", "--url", server.url, check=True)
        world.admin("POST", "seed/reload")
        world.api("POST", "cluster/restore", {"filePath": "a.db"})
        world.api("GET", "cluster/backup-restore-progress")
        for name, code in [("bug.json", 0), ("bug.json", 0), ("good.json", 2)]:
            saved = cli("save", name, "--url", server.url)
            assert saved.returncode == code and "does not replay past step" in saved.stderr
    assert cli("replay", "good.json").returncode == 0


def test_a_damaged_checkpoint_is_named(scheduler0_mock, cli, save, tmp_path):
    scheduler0_mock.call("POST", "seed/reload")
    file = save(scheduler0_mock)
    file["start"]["checkpoint"]["lastWebhookId"] = 2**63 - 1
    (tmp_path / "bug.json").write_text(json.dumps(file))
    result = cli("replay", "bug.json")
    assert result.returncode == 2 and "in /start/checkpoint, lastWebhookId is missing or invalid" in result.stderr


def limit_file_size():
    signal.signal(signal.SIGXFSZ, signal.SIG_IGN)
    resource.setrlimit(resource.RLIMIT_FSIZE, (100, 100))


@pytest.mark.parametrize("name", ["bug.json", "link.json"])
def test_a_write_that_fails_keeps_the_earlier_file(scheduler0_mock, cli, tmp_path, name):
    (tmp_path / "bug.json").write_text("earlier")
    (tmp_path / "link.json").symlink_to("bug.json")
    result = cli("save", name, "--url", scheduler0_mock.url, preexec_fn=limit_file_size)
    assert (result.returncode, result.stdout) == (2, "")
    assert [file.read_text() for file in tmp_path.iterdir()] == ["earlier"] * 2


def test_a_full_device_and_a_directory_exit_2(scheduler0_mock, cli, tmp_path):
    url = ["--url", scheduler0_mock.url]
    with open("/dev/full", "w") as full:
        assert cli("save", "-", *url, capture_output=False, stdout=full).returncode == 2
    result = cli("save", "recordings/", *url)
    assert result.returncode == 2 and "is a directory" in result.stderr and not list(tmp_path.iterdir())


def test_the_files_of_an_open_database_are_not_replaced(cli, tmp_path):
    (tmp_path / "link").symlink_to("dev.db")
    for count in (1, 2):
        with Server(database=tmp_path / "dev.db", now=NOW) as server:
            for name in ("dev.db", "link", "dev.db-wal", "dev.db-shm"):
                result = cli("save", name, "--url", server.url)
                assert result.returncode == 2 and "open database" in result.stderr
            assert server.world().call("POST", "jobs", {"spec": "@daily"})["id"] == count


@pytest.mark.parametrize("mode", [0o600, 0o666])
@pytest.mark.parametrize("name", ["bug.json", "link.json"])
def test_a_replaced_file_keeps_its_permissions_and_links(scheduler0_mock, cli, tmp_path, mode, name):
    file = tmp_path / "bug.json"
    file.touch()
    file.chmod(mode)
    (tmp_path / "link.json").symlink_to("bug.json")
    cli("save", name, "--url", scheduler0_mock.url, check=True)
    assert file.stat().st_mode & 0o777 == mode and "steps" in json.loads(file.read_text())


def obey_permissions():
    """Root would write into any folder."""
    pr_capbset_drop, cap_dac_override = 24, 1
    if os.geteuid() == 0:
        assert ctypes.CDLL(None).prctl(pr_capbset_drop, cap_dac_override, 0, 0, 0) == 0


def test_a_writable_file_in_a_read_only_folder_is_overwritten(scheduler0_mock, cli, tmp_path):
    file, command = tmp_path / "bug.json", ["save", "bug.json", "--url", scheduler0_mock.url]
    file.write_text("earlier")
    tmp_path.chmod(0o500)
    assert cli(*command, preexec_fn=lambda: (obey_permissions(), limit_file_size())).returncode == 2
    assert file.read_text() == "earlier"
    cli(*command, preexec_fn=obey_permissions, check=True)
    assert "steps" in json.loads(file.read_text())


def test_dev_stdout_is_written_through(scheduler0_mock, cli):
    assert '"steps"' in cli("save", "/dev/stdout", "--url", scheduler0_mock.url, check=True).stdout


def test_an_invalid_seed_is_named_as_the_recordings(scheduler0_mock, cli, save, tmp_path):
    file = save(scheduler0_mock)
    file["start"].update(seed={"extends": "quickstart", "jobs": [{**JOB, "timezone": "Mars"}]}, awaitsSeed=False)
    (tmp_path / "bug.json").write_text(json.dumps(file))
    assert "scheduler0-mock: the recording's seed: at " in cli("replay", "bug.json").stderr


def test_a_misspelt_world_or_file_replaces_nothing(cli, tmp_path):
    Server(database=tmp_path / "stopped.db").start().stop()
    (tmp_path / "good.json").write_text("an earlier recording")
    with Server() as server:
        for file, world, reason in [("good.json", "typo", "does not exist"), ("stopped.db", "default", "a database")]:
            before = (tmp_path / file).read_bytes()
            result = cli("save", file, "--world", world, "--url", server.url)
            assert (result.returncode, reason in result.stderr, (tmp_path / file).read_bytes()) == (2, True, before)
        assert cli("save", "new.json", "--url", server.url).returncode == 0


@pytest.mark.parametrize("option, text", [("seed_file", '{"jobs": []}'), ("profile_file", '{"profile": "server"}')])
def test_the_servers_input_files_are_not_replaced(cli, tmp_path, option, text):
    for name in ("input.json", "copy.json"):
        (tmp_path / name).write_text(text)
    (tmp_path / "link.json").symlink_to("input.json")
    with Server(now=NOW, **{option: tmp_path / "input.json"}) as server:
        server.world().advance(hours=1)
        for name in ("input.json", "link.json"):
            result = cli("save", name, "--url", server.url)
            assert result.returncode == 2 and f"the server's --{option.replace('_', '-')}" in result.stderr
        assert cli("save", "copy.json", "--url", server.url).returncode == 0
    assert (tmp_path / "input.json").read_text() == text


@pytest.mark.parametrize("fault", ["webhook-twice", "webhook-overlap", "wrong-secret"])
def test_a_sinks_copies_of_one_instant_replay(scheduler0_mock, save, cli, tmp_path, fault):
    for _ in range(2):
        scheduler0_mock.call("POST", "jobs", {"spec": "0 0 * * * *", "startDate": "2026-01-01T01:00:00Z"})
    scheduler0_mock.fault(fault)
    scheduler0_mock.sink("quickstart").answer(401 if fault == "wrong-secret" else 200)
    scheduler0_mock.advance(days=2)
    received = scheduler0_mock.call("PUT", "sinks/quickstart", {"answers": []})["received"]
    count = 3 if fault == "wrong-secret" else 2
    expected = (([1] * count + [2] * count) * 48)[-100:]
    assert [json.loads(each["body"])["job"]["id"] for each in received] == expected
    save(scheduler0_mock)
    assert [cli("replay", "bug.json").returncode for _ in range(3)] == [0] * 3
