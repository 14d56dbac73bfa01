"""What a command quotes from a user or a receiver is no command to a terminal or a CI system."""

import json
import re

import pytest
from support import receivers
from support.calls import JOB, api, executor

from scheduler0_mock import Server

TEXT = "MARK\x1b[2J\x9b1m\r\n::error::a\n  ::add-mask::b ##[error]c ##vso[task.complete]"


def assert_is_text(output):
    assert "MARK" in output
    assert not re.search(r"[\x1b\x9b\r]|^\s*::|##\w*\[", output, re.MULTILINE), output


def printed(cli, *arguments):
    result = cli(*arguments, text=False)
    return (result.stdout + result.stderr).decode()


@pytest.fixture
def receiver():
    with receivers.receiver(lambda request: request.reply(500, TEXT.encode())) as server:
        yield server.url


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_run_jobs_and_advance_escape_users_text(scheduler0_mock, receiver, cli):
    job = {**JOB, "executorId": executor(scheduler0_mock, receiver), "data": TEXT}
    api(scheduler0_mock, "POST", "/api/v1/jobs", [job])
    for command in (["run", 1], ["jobs"], ["advance", "1d"]):
        assert_is_text(printed(cli, *command, "--url", scheduler0_mock.url))
    assert json.loads(printed(cli, "jobs", "--json", "--url", scheduler0_mock.url))["jobs"][0]["data"] == TEXT


@pytest.mark.parametrize(
    "seed", [{TEXT: 1}, {"jobs": [{"spec": TEXT}]}, {"jobs": [{"spec": "@daily", "timezone": TEXT}]}]
)
def test_seed_errors_escape_users_text(cli, tmp_path, seed):
    (tmp_path / "seed.json").write_text(json.dumps(seed))
    assert_is_text(printed(cli, "exec", "--seed-file", "seed.json", "--", "true"))


@pytest.mark.scheduler0_mock(accept_difference="unknown-route")
def test_replay_reports_and_the_log_escape_users_text(cli, tmp_path):
    with Server(log_level="debug") as server:
        world = server.world()
        world.call("PUT", "report")
        api(world, "POST", "/api/v1/jobs", [{**JOB, TEXT: 1, "retryMax": TEXT}])
        api(world, "GET", "/api/v1/MARK%1b%0a::error::%23%23[error]")
        recording = world.call("GET", "recording")
        (tmp_path / "report.json").write_text(json.dumps(world.call("GET", "report")))
    assert_is_text(server.log)
    assert_is_text(printed(cli, "report", "report.json", "--report", "text=-"))
    recording["steps"][-1]["request"]["path"] = f"/api/v1/{TEXT}"
    for changes in ({}, {"incomplete": TEXT}):
        recording["steps"][-1]["response"]["status"] = 200
        (tmp_path / "recording.json").write_text(json.dumps(recording | changes))
        assert_is_text(printed(cli, "replay", "recording.json"))


@pytest.mark.parametrize("values", [
    ["body=<p>Authorization: required</p>"], ["body=<p>hush-hush-hush</p>", 'headers={"X-Token":"hush-hush-hush"}'],
])
def test_each_value_of_a_fault_is_masked_alone(cli, values):
    with Server() as server:
        line = cli("faults", "on", "status", *values, "times=2", "--url", server.url).stdout
    assert line.endswith(" times=2\n") and "hush" not in line, line
