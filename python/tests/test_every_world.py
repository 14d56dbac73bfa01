"""Strict mode and reports cover every world of a run, whoever owns the server."""

import json
import sys

import pytest

from scheduler0_mock import Server
from scheduler0_mock.binary import find_program

STRICT, ACCEPT = "--scheduler0-mock-strict", "--scheduler0-mock-accept-difference"
HEADER = """
import os, pytest
from scheduler0_mock import Server

def create(world, spec="0 0 9 * * *", **more):
    job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "spec": spec, **more}
    world.client()._post("/jobs", [{**job, "startDate": "2099-01-01T09:00:00Z"}])

@pytest.fixture(scope="module")
def shared(scheduler0_mock_server):
    return scheduler0_mock_server.world("x")
"""
OWN_SERVER = """
@pytest.fixture(scope="session")
def scheduler0_mock_server():
    with Server() as server:
        yield server
"""


@pytest.fixture(params=["plugin", "fixture", "url", "exec"])
def run(request, pytester):
    """Runs tests on a server of each kind of owner."""

    def run(source, *arguments):
        pytester.makepyfile(HEADER + (OWN_SERVER if request.param == "fixture" else "") + source)
        if request.param == "exec":
            return pytester.run(find_program(), "exec", "--", sys.executable, "-m", "pytest", *arguments)
        if request.param != "url":
            return pytester.runpytest_subprocess(*arguments)
        with Server() as server:
            return pytester.runpytest_subprocess("--scheduler0-mock-url", server.url, *arguments)

    return run


def test_a_modules_world_fails_the_test_that_uses_it_wrongly(run, pytester):
    result = run("""
def test_five_fields(shared): create(shared, "0 9 * * *")
def test_correct(shared): create(shared)
def test_ignored(scheduler0_mock_server): create(scheduler0_mock_server.world(), colour="red")

@pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")
def test_accepted(shared): create(shared, "0 9 * * *")

def test_own_world(scheduler0_mock): create(scheduler0_mock)
""", STRICT, "--scheduler0-mock-fail-on-ignored", "--scheduler0-mock-report=json=report.json")
    result.assert_outcomes(passed=3, failed=2)
    result.stdout.fnmatch_lines(["  in world x: spec `0 9*", "FAILED *test_five_fields*", "FAILED *test_ignored*"])
    assert json.loads((pytester.path / "report.json").read_text())["counts"]["exchanges"] == 5


def test_a_strict_marker_covers_only_its_test(pytester):
    """A start that does not match the spec fails a test only in strict mode."""
    pytester.makepyfile(HEADER + OWN_SERVER + """
def test_lax(shared): create(shared, "0 0 8 * * *")

@pytest.mark.scheduler0_mock(strict=True)
@pytest.mark.parametrize("spec", ["0 0 9 * * *", "0 0 8 * * *"])
def test_strict(shared, spec): create(shared, spec)
""")
    pytester.runpytest_subprocess().assert_outcomes(passed=2, failed=1)


def test_the_teardown_of_a_session_is_checked(fails):
    fails(HEADER + """
@pytest.fixture(scope="session")
def late(scheduler0_mock_server):
    yield
    create(scheduler0_mock_server.world("x"), "0 0 8 * * *")

def test_it(late): pass
""", STRICT, passed=1, errors=1)


@pytest.mark.parametrize("server", ["", OWN_SERVER], ids=["plugin", "fixture"])
def test_nothing_is_lost_with_kill_and_start(pytester, passes, server):
    result = passes(HEADER + server + """
def test_before(scheduler0_mock): create(scheduler0_mock)

def test_crash(scheduler0_mock, scheduler0_mock_server):
    create(scheduler0_mock)
    scheduler0_mock_server.kill()
    create(scheduler0_mock_server.start().world("x"))

def test_after(scheduler0_mock): create(scheduler0_mock)
""", STRICT, "--scheduler0-mock-report=json=report.json", count=3)
    assert (result.ret, json.loads((pytester.path / "report.json").read_text())["counts"]["exchanges"]) == (0, 4)


@pytest.mark.parametrize("options, code", [([], 0), ([STRICT], 1), (["--scheduler0-mock-min-coverage=0.1", "-n1"], 1)])
def test_lost_findings_do_not_pass_a_gate(passes, options, code):
    result = passes(HEADER + """
def test_crash(shared, scheduler0_mock_server):
    create(shared)
    os.kill(scheduler0_mock_server.pid, 9)
    os.waitid(os.P_PID, scheduler0_mock_server.pid, os.WEXITED | os.WNOWAIT)

def test_after(scheduler0_mock): create(scheduler0_mock)
""", *options, count=2)
    assert (result.ret, "ended before its findings were read" in result.stdout.str()) == (code, True)


def test_a_difference_after_a_thousand_other_causes_still_fails(fails):
    text = fails(HEADER + """
def test_it(scheduler0_mock):
    for start in range(0, 1100, 10):
        create(scheduler0_mock, **{f"field{number}": 1 for number in range(start, start + 10)})
    create(scheduler0_mock, "0 0 8 * * *")
""", STRICT)
    assert "first-run-at-start-date: the test passed" in text


FIVE_FIELDS = HEADER + "def test_it(scheduler0_mock): create(scheduler0_mock, '0 9 * * *')"


def test_each_way_to_accept_a_difference_works(pytester, fails, passes):
    text = fails(FIVE_FIELDS, STRICT, ACCEPT, "executor-required")
    assert f"or {ACCEPT} cron-seconds-first" in text
    marker = text.partition("If that is meant, add ")[2].partition("\n")[0]
    marked = FIVE_FIELDS.replace("def test_it", f"{marker}\ndef test_it")
    assert "cron-seconds-first (1, accepted)" in passes(marked, STRICT).stdout.str()
    command = [sys.executable, "-m", "pytest", STRICT]
    assert pytester.run(find_program(), "exec", "--fail-on-differences", "--", *command).ret == 0
    passes(FIVE_FIELDS, STRICT, "-o", "scheduler0_mock_accept_difference=executor-required, cron-seconds-first")
    options = ["exec", "--fail-on-differences"]
    assert pytester.run(find_program(), *options, "--accept-difference=cron-seconds-first", "--", *command).ret == 0
    refused = pytester.run(find_program(), *options, "--", *command[:-1])
    assert (refused.ret, "--accept-difference cron-seconds-first" in refused.stderr.str()) == (1, True)


def test_a_misspelt_difference_is_rejected(pytester):
    result = pytester.runpytest_subprocess(ACCEPT, "cron-second-first")
    assert (result.ret, "did you mean cron-seconds-first" in result.stderr.str()) == (4, True)
