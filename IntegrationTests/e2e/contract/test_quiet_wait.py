"""A run only reads until a restarted node is quiet. NodeActivityTests.swift has the windows."""

import json
import time
from datetime import datetime, timedelta, timezone
from email.utils import format_datetime

import pytest
from support.cluster_stand_in import TEST_KEY, OPERATOR, envelope, gateway, mock, run

from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest

START = datetime(2020, 1, 1, tzinfo=timezone.utc)
CONTRACT = ["contract", "--only", "projects"]


def date(second):
    return START + timedelta(seconds=second)


def busy(second):
    return envelope(200, [{"jobId": second, "executionTime": date(second + 3).isoformat()}])


def against(schedule_queue, *command, version=2, too_fast=None, login=OPERATOR, failures=()):
    """Runs a command on a node whose clock gains 50 s after each reading. Returns the seconds of the writes too.

    During the wait, a request that follows another within half a second gets the status `too_fast`. Each path
    in `failures` gets one 503.
    """
    second, writes, next_turn, failures = 0, [], 0, list(failures)

    def respond(request):
        nonlocal second, next_turn
        if request.path in failures:
            failures.remove(request.path)
            return envelope(503, "peer cannot accept requests")
        if too_fast and not writes and request.path.startswith("/cluster/"):
            if time.monotonic() < next_turn:
                return envelope(too_fast, "slow down")
            next_turn = time.monotonic() + 0.5
        if request.method != "GET":
            writes.append(second)
        if not request.path.startswith("/cluster/dump/"):
            return request.send(url)
        now = second
        response = envelope(200, [{"id": 1, "version": version, "dateCreated": date(-3600).isoformat()}])
        if request.path.endswith("/schedule-queue"):
            response, second = schedule_queue(now), now + 50
        response.headers["Date"] = format_datetime(date(now), usegmt=True)
        return response

    with mock(profile="documented", no_admin=True) as url, gateway(respond) as front:
        return run(*command, "--base-url", front.url, *login, "--timeout", 20), writes


def test_the_first_write_comes_when_the_node_is_quiet():
    result, writes = against(lambda second: busy(20) if second < 23 else envelope(200, []), *CONTRACT)
    assert (result.returncode, writes[0]) == (0, 150), result.stdout + result.stderr
    assert "waiting until no job that may run only once is due" in result.stderr


@pytest.mark.parametrize("command", [[*CONTRACT, "--profile-file"], ["calibrate", "--check"]], ids=lambda each: each[0])
def test_a_run_that_gives_up_has_written_nothing(tmp_path, command):
    (tmp_path / "profile.json").write_text(json.dumps({"profile": "documented", "quirks": {"zero-dates": False}}))
    result, writes = against(busy, *command, tmp_path / "profile.json")
    assert (result.returncode, writes) == (2, [])
    assert "not quiet within 90 s" in result.stderr and '"running-jobs-are-requeued": false' in result.stderr
    assert "--may-harm" not in result.stderr


@pytest.mark.parametrize(
    "failures", [["/cluster/list-nodes"], ["/credentials", "/projects", "/cluster/list-nodes", "/accounts/123"]])
def test_an_admin_key_keeps_its_protection_after_a_passing_503(failures):
    result, writes = against(busy, *CONTRACT, login=TEST_KEY, failures=failures)
    assert (result.returncode, writes) == (2, []) and "may run only once" in result.stderr


def test_may_harm_warns_and_goes_on():
    result, writes = against(busy, *CONTRACT, "--may-harm")
    assert (result.returncode, writes[0]) == (0, 200) and "could end the node" in result.stdout


@pytest.mark.parametrize("status", [500, 503, None])
def test_a_dump_that_fails_for_a_moment_is_read_again(status):
    failures = [status] * (1 if status else 3)

    def briefly_failing(second):
        if not failures:
            return busy(second)
        if not failures.pop():
            raise ConnectionError
        return envelope(status, "try later")

    result, writes = against(briefly_failing, *CONTRACT)
    assert (result.returncode, writes) == (2, []) and "may run only once" in result.stderr


@pytest.mark.parametrize("status, version", [(429, 2), (503, 1)], ids=["restarted node", "new node"])
def test_a_rate_limit_only_slows_the_wait(status, version):
    result, writes = against(lambda _: envelope(200, []), *CONTRACT, version=version, too_fast=status)
    assert result.returncode == 0 and writes and "could not be read" not in result.stderr, result.stderr


def test_the_wait_obeys_retry_after():
    readings = []

    def limited_once(_):
        readings.append(time.monotonic())
        if len(readings) > 1:
            return envelope(200, [])
        response = envelope(429, "slow down")
        response.headers["Retry-After"] = "2"
        return response

    result, _ = against(limited_once, *CONTRACT)
    assert result.returncode == 0 and readings[1] - readings[0] >= 2


def test_a_retry_after_beyond_max_wait_ends_the_run():
    response = envelope(429, "slow down")
    response.headers["Retry-After"] = "86400"
    result, writes = against(lambda _: response, *CONTRACT)
    assert (result.returncode, writes) == (2, []) and "--max-wait" in result.stderr


@pytest.mark.parametrize("status, code, text", [(500, 0, "could not be read"), (503, 2, "schedule-queue returns 503")])
def test_a_dump_that_fails_until_the_limit(status, code, text):
    result, writes = against(lambda _: envelope(status, "no"), *CONTRACT)
    assert (result.returncode, bool(writes)) == (code, not code) and text in result.stderr


@pytest.mark.parametrize("command", ["contract", "calibrate"])
@pytest.mark.parametrize("login", [OPERATOR, TEST_KEY], ids=["operator", "key"])
def test_a_server_that_is_still_starting_gets_no_verdict(command, login):
    with Server() as server:
        server.world().fault("leader-not-ready")
        result = run(command, "--base-url", server.url, *login)
    assert result.returncode == 2 and "takes no writes yet" in result.stderr, result.stdout + result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("silent_paths, code", [("/", 2), ("/cluster/", 0)], ids=["node", "dumps"])
def test_half_a_minute_of_silence_ends_the_run_only_if_the_whole_node_is_silent(silent_paths, code):
    since = None

    def respond(request):
        nonlocal since
        if not since and request.path.startswith("/cluster/dump/"):
            since = time.monotonic()
        if since and time.monotonic() < since + 30 and request.path.startswith(silent_paths):
            raise ConnectionError
        return request.send(url)

    with mock(profile="documented", no_admin=True) as url, gateway(respond) as front:
        result = run(*CONTRACT, "--base-url", front.url, *OPERATOR)
    assert (result.returncode, "stopped responding" in result.stderr) == (code, code == 2), result.stderr


@pytest.mark.slow
def test_a_dump_that_never_responds_ends_the_run():
    def silent(_):
        raise ConnectionError

    result, writes = against(silent, *CONTRACT, "--may-harm")
    assert (result.returncode, writes) == (2, []) and "stopped responding" in result.stderr


@pytest.mark.parametrize("dump", [*(envelope(status, "no") for status in (400, 404, 501)), envelope(200, [7])])
def test_a_dump_that_cannot_be_read_stops_nothing(dump):
    result, _ = against(lambda _: dump, *CONTRACT)
    assert result.returncode == 0 and "could not be read" in result.stdout and "waiting" not in result.stderr


@pytest.mark.parametrize("status", [400, 409])
def test_one_refusal_does_not_cancel_the_wait(status):
    result, writes = against(lambda second: busy(second) if second else envelope(status, "no"), *CONTRACT)
    assert (result.returncode, writes) == (2, [])


@pytest.mark.parametrize("version, is_guarded", [(1, True), (2, False)], ids=["new node", "switched off"])
def test_other_runs_do_not_wait(tmp_path, version, is_guarded):
    (tmp_path / "profile.json").write_text(json.dumps({"quirks": {"running-jobs-are-requeued": is_guarded}}))
    result, writes = against(busy, *CONTRACT, "--profile-file", tmp_path / "profile.json", version=version)
    assert (result.returncode, writes[0]) == (0, 0)


@pytest.mark.parametrize("command", ["contract", "calibrate", "export"])
def test_a_key_without_its_account_is_told_what_is_missing(command):
    with mock(no_admin=True, profile="server") as url:
        result = run(command, "--base-url", url, *TEST_KEY[:4])
    assert result.returncode == 2 and "--account-id" in result.stderr


@pytest.mark.slow
def test_calibrating_a_cured_node_keeps_its_switch(tmp_path):
    file = tmp_path / "profile.json"
    file.write_text(json.dumps({"quirks": {"running-jobs-are-requeued": False}}))
    result, writes = against(busy, "calibrate", "--check", file, "--output", file)
    quirks = json.loads(file.read_text())["quirks"]
    assert (result.returncode, writes[0], quirks["running-jobs-are-requeued"]) == (0, 0, False) and len(quirks) > 50
