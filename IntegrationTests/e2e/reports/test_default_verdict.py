"""What fails a test, and `exec`, with no option. `DefaultProfileTests` has the classes of the quirks."""

import json
import os
import sys
from pathlib import Path

import pytest

from scheduler0_mock import Server

JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "spec": "0 0 9 * * *"}
TESTS = f"""
import pytest, requests
from scheduler0_mock import Server
KEY = {{"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}}
JOB = {JOB}

def send(world, path, job=None):
    return requests.request("POST" if job else "GET", f"{{world.url}}/api/v1/{{path}}", json=job and [job], headers=KEY)

def run(world, handler):
    world.freeze("2026-01-01T00:00:00Z")
    world.deliver_to(handler)
    send(world, "jobs", JOB)
    world.advance(days=1)

def asserts(webhook):
    assert webhook["job"]["id"] == 7

MISTAKES = {{
    "cron-seconds-first": lambda world: send(world, "jobs", {{**JOB, "spec": "0 9 * * *"}}),
    "webhook-failed": lambda world: run(world, asserts),
    "missing-handler": lambda world: run(world, lambda environ, start_response: []),
    "unknown-route": lambda world: send(world, "job/1"),
    "ignored-input": lambda world: send(world, "jobs", {{**JOB, "cron": "0 0 9 * * *"}}),
    "unused": lambda world: world.fault("no-leader"),
}}

@pytest.mark.parametrize("name", MISTAKES)
def test_wrong(scheduler0_mock, name):
    MISTAKES[name](scheduler0_mock)

@pytest.mark.parametrize("name", [
    pytest.param(name, marks=pytest.mark.scheduler0_mock(**options))
    for name in MISTAKES for options in ({{"accept_difference": name}}, {{"strict": False}})
])
def test_excused(scheduler0_mock, name):
    MISTAKES[name](scheduler0_mock)

def test_wrong_in_a_shared_world(scheduler0_mock_server):
    MISTAKES["unknown-route"](scheduler0_mock_server.world("shared"))

def test_wrong_handler_in_a_shared_world(scheduler0_mock_server):
    run(scheduler0_mock_server.world("handler"), asserts)
    scheduler0_mock_server.drop("handler")

def test_wrong_handler_on_a_server_of_its_own():
    with Server() as server:
        run(server.world(), asserts)

def test_wrong_handler_that_was_replaced(scheduler0_mock):
    run(scheduler0_mock, asserts)
    scheduler0_mock.deliver_to(lambda webhook: None)

@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_excused_in_a_shared_world(scheduler0_mock_server):
    run(scheduler0_mock_server.world("excused"), asserts)

@pytest.mark.scheduler0_mock(strict=True)
def test_wrong_in_strict_mode(scheduler0_mock):
    send(scheduler0_mock, "jobs", JOB)

@pytest.mark.xfail(strict=True)
def test_expected_to_fail(scheduler0_mock):
    MISTAKES["unknown-route"](scheduler0_mock)

@pytest.mark.scheduler0_mock(seed={{"extends": "quickstart", "jobs": [{{**JOB, "spec": "0 9 * * *"}}]}}, strict=True)
def test_right_with_a_seed(scheduler0_mock):
    send(scheduler0_mock, "jobs")

def test_right_and_quiet(scheduler0_mock):
    run(scheduler0_mock, len)
    assert send(scheduler0_mock, "executors/99").status_code == 200
    assert send(scheduler0_mock, "projects/99").status_code == 404

def test_wrong_under_a_fault(scheduler0_mock):
    scheduler0_mock.fault("wrong-secret")
    run(scheduler0_mock, asserts)
"""


@pytest.mark.parametrize("prefix", [[], ["scheduler0-mock", "exec", "--"]], ids=["alone", "under exec"])
def test_only_the_mistakes_fail_and_each_says_how_to_accept_it(pytester, prefix):
    pytester.makepyfile(test_it=TESTS)
    command = [*prefix, sys.executable, "-m", "pytest", "-q", "-rfE"]
    result = pytester.run(*command)
    failed = [line.split("::")[1].split()[0] for line in result.outlines if line.startswith(("FAILED", "ERROR"))]
    assert len(failed) == 12 and all(name.startswith("test_wrong") for name in failed), failed
    for name in (each[len("test_wrong["):-1] for each in failed if "[" in each):
        assert f'accept_difference="{name}"' in result.stdout.str()
    assert "AssertionError: assert 1 == 7" in result.stdout.str()
    assert pytester.run(*command, "-k", "not wrong").ret == 0
    quiet = pytester.run(*command, "-k", "quiet")
    assert quiet.ret == 0 and "unknown-executor" not in quiet.stdout.str() + quiet.stderr.str()


def test_xdist_workers_under_exec_do_not_share_a_world_of_the_same_name(pytester):
    pytester.makepyfile("""
        def test_it(scheduler0_mock_server):
            world = scheduler0_mock_server.world("shared")
            world.call("POST", "jobs", {"spec": "0 0 9 * * *"})
            assert len(scheduler0_mock_server.world("shared").jobs()) == 1
            assert world.url.endswith(("/worlds/shared-gw0", "/worlds/shared-gw1"))
            scheduler0_mock_server.drop("shared")
            assert world.jobs() == []
    """)
    command = ["scheduler0-mock", "exec", "--", sys.executable, "-m", "pytest", "-n2", "--dist=each"]
    assert "2 passed" in pytester.run(*command).stdout.str()


def curl(path, job=None):
    body = f"-d '{json.dumps([job])}'" if job else ""
    login = "-H X-API-Key:api-key -H X-Secret-Key:api-secret -H X-Account-ID:123"
    return f"curl -s {login} {body} $SCHEDULER0_BASE_URL/{path}"


RAW_TEST = "curl -s -X PUT -d '{\"options\":{}}' $SCHEDULER0_BASE_URL/worlds/a/__admin/test; "


@pytest.mark.parametrize("options, strict, script, code", [
    ([], "", curl("api/v1/jobs", JOB), 0),
    ([], "1", curl("api/v1/jobs", JOB), 1),
    (["--strict", "--profile=server"], "", curl("api/v1/jobs", JOB), 1),
    ([], "", curl("api/v1/jobs", {**JOB, "retryMax": 5}), 0),
    ([], "", curl("api/v1/jobs", {**JOB, "spec": "0 9 * * *"}), 1),
    ([], "", curl("api/v1/job/1"), 1),
    ([], "", RAW_TEST + curl("worlds/a/api/v1/job/1"), 1),
    ([], "0", curl("api/v1/job/1"), 0),
    (["--accept-difference=unknown-route"], "", curl("api/v1/job/1"), 0),
    ([], "", curl("api/v1/executions-totals"), 0),
    ([], "", "true", 2),
    (["--min-operations=0"], "", "true", 0),
])
def test_the_exit_code_of_exec(cli, options, strict, script, code):
    result = cli("exec", *options, "--", "sh", "-c", script, env={**os.environ, "SCHEDULER0_MOCK_STRICT": strict})
    assert result.returncode == code, result.stderr


@pytest.mark.parametrize("version, form", [("1.0.0", list), ("1.2.0", dict)])
def test_exec_takes_the_level_of_the_installed_sdk(cli, tmp_path, version, form):
    Path(tmp_path, f"lib/python3.11/site-packages/scheduler0-{version}.dist-info").mkdir(parents=True)
    script = curl("api/v1/prompt") + " -d '{\"prompt\":\"Please send the report every day at 9am.\"}'"
    result = cli("exec", "--", "/bin/sh", "-c", script, env={**os.environ, "VIRTUAL_ENV": str(tmp_path)})
    assert isinstance(json.loads(result.stdout)["data"], form) and f"Python SDK {version}" in result.stderr


def test_a_reproduced_quirk_is_explained_once_in_the_log_and_named_in_the_report(cli):
    with Server() as server:
        for _ in range(2):
            server.world().client().get_executor("99")
        assert server.log.count("unknown-executor-is-zero") == 1
        assert "unknown-executor-is-zero" in server.world().call("GET", "test/summary")["text"]
        assert server.world().call("GET", "requests/1")["quirks"][0]["name"] == "unknown-executor-is-zero"


@pytest.mark.parametrize("profile", ["lenient", pytest.param("server", marks=pytest.mark.slow)])
def test_the_contract_suite_expects_the_quirks_of_the_mock(cli, program, profile):
    result = cli("exec", "--profile", profile, "--", program, "contract", "--except", "runs,wire-limits,quotas")
    assert result.returncode == 0, result.stdout + result.stderr
