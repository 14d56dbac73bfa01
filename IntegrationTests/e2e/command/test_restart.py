"""What a restart of `serve --database` keeps, and how the commands explain it."""

import json
import shlex

import pytest
from support.calls import JOB
from support.raw_world import NOW

from scheduler0_mock import Server


@pytest.mark.parametrize("clock", [{"now": NOW}, {}])
def test_a_restart_is_no_reason_to_replace_a_recording(cli, tmp_path, clock):
    file, options = tmp_path / "bug.json", {"database": tmp_path / "dev.db", **clock}
    with Server(**options) as server:
        server.world().call("POST", "jobs", {"spec": "0 0 9 1 1 *"})
        if clock:
            server.world().advance(days=3)
        cli("save", file.name, "--url", server.url, check=True)
    good = file.read_text()
    with Server(**options) as server:
        assert cli("resend", 1, "--url", server.url).returncode == 2
        server.world().call("POST", "clock/advance", {"by": "PT1H", "dryRun": True})
        server.world().call("POST", "sentence", {"text": "daily"})
        refused = cli("save", file.name, "--url", server.url)
        assert (refused.returncode, file.read_text()) == (2, good)
        assert "nothing has happened in this world since its recording began" in refused.stderr
        cli("advance", "1d", "--url", server.url, check=True)
        cli("save", file.name, "--url", server.url, check=True)
    assert file.read_text() != good


def test_only_the_state_of_a_database_replaces_such_a_state(cli, tmp_path):
    options = {"database": tmp_path / "dev.db", "now": NOW}
    with Server(**options) as server:
        server.world().load({"jobs": [JOB]})
    with Server(**options) as resumed, Server() as unused:
        codes = [cli("save", "bug.json", "--url", server.url).returncode for server in (resumed, resumed, unused)]
    assert codes == [0, 0, 2]


def test_an_edited_seed_and_an_emptied_log_are_explained(cli, tmp_path):
    seed = tmp_path / "seed.json"
    seed.write_text(json.dumps({"jobs": [JOB]}))
    options = {"database": tmp_path / "dev.db", "now": NOW, "seed_file": seed}
    with Server(**options) as server:
        cli("run", 1, "--url", server.url, check=True)
    seed.write_text(json.dumps({"jobs": [JOB, JOB]}))
    with Server(**options) as server:
        refused = cli("resend", 1, "--url", server.url)
        assert refused.returncode == 2 and "a restart or a reset empties the log" in refused.stderr
        cli("reset", "--url", server.url, check=True)
        assert server.world().call("GET", "jobs")["total"] == 2
    assert "has no effect: the database already has data; 'scheduler0-mock reset --url " in server.log


@pytest.mark.scheduler0_mock(accept_difference="unused")
def test_every_listed_command_switches_its_fault_on(cli, scheduler0_mock):
    lines = [line.split("switch on")[1] for line in cli("faults").stdout.splitlines() if "  switch on  " in line]
    commands = [shlex.split(line.split(" (optional")[0]) for line in lines]
    assert ["scheduler0-mock", "faults", "on", "drip", "bytes=16", "delay=PT0.1S"] in commands
    for _, *arguments in commands:
        cli(*arguments, "--url", scheduler0_mock.url, check=True)
    assert len(scheduler0_mock.call("GET", "faults")["faults"]) == len(commands)


def test_faults_off_switches_nothing_on(cli, tmp_path):
    Server(database=tmp_path / "dev.db").start().stop()
    with Server(database=tmp_path / "dev.db", faults="status,new-field") as server:
        assert "--faults has no effect" in server.log
        assert cli("faults", "off", "--url", server.url).stdout == "No fault is on.\n"
        cli("reset", "--url", server.url, check=True)
        cli("faults", "off", "status", "--url", server.url, check=True)
        assert cli("faults", "off", "--url", server.url).stdout == "Fault on: new-field\n"
