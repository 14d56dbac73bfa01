"""The terminal commands with a server of another release, which a gateway imitates, and with a failing database."""

import json
import sqlite3
from contextlib import closing
from urllib.parse import urlsplit

import pytest
from support.cluster_stand_in import Request, Response, gateway

from scheduler0_mock import Server

SEED = {"extends": "quickstart", "jobs": [{"spec": "0 0 9 * * *", "executorId": 456, "data": "tea"}]}


@pytest.fixture
def url():
    with Server(now="2026-01-01") as server:
        server.world("default").load(SEED)
        yield server.url


def changing(url, change=lambda row: row, statuses=None):
    """Passes each JSON object of a response through `change`, and fails the control calls in `statuses`."""

    def respond(request):
        if status := (statuses or {}).get(urlsplit(request.target).path.removeprefix("/__admin/")):
            return Response(status, b'{"error": "not today"}')
        response = request.send(url)
        if response.body:
            response.body = json.dumps(json.loads(response.body, object_hook=change)).encode()
        return response

    return gateway(respond)


def without(*names):
    return lambda row: {name: value for name, value in row.items() if name not in names}


@pytest.mark.parametrize("command, change, error", [
    ("jobs", without("timezone"), "GET /__admin/jobs: /jobs/0/timezone is missing"),
    ("jobs", without("jobs"), "GET /__admin/jobs: /jobs is missing"),
    ("advance 1d", without("failed"), "POST /__admin/clock/advance: /failed is missing"),
    ("quota", lambda row: {**row, "stoppedJobs": "2"}, "GET /__admin/quota: /stoppedJobs is not an integer"),
    ("clock", lambda row: {**row, "nextDue": "soon"}, "GET /__admin/clock: /nextDue is not an RFC 3339 date"),
])
def test_a_response_that_cannot_be_read_is_an_error(cli, url, command, change, error):
    with changing(url, change) as server:
        done = cli(*command.split(), "--url", server.url)
    assert (done.returncode, done.stdout) == (2, "")
    assert error in done.stderr


@pytest.mark.parametrize("command, path", [
    ("jobs", "deliveries/pending"), ("jobs 1", "failures"), ("status", "forwarding"), ("reset", "quota"),
])
def test_a_failing_operation_is_not_taken_for_an_older_server(cli, url, command, path):
    with changing(url, statuses={path: 500}) as server:
        done = cli(*command.split(), "--url", server.url)
    assert (done.returncode, "not today" in done.stderr) == (2, True)


def test_an_older_server_may_lack_fields_and_operations(cli, url):
    unknown = {"deliveries/pending": 400, "failures": 404, "forwarding": 405, "quota": 404, "seed/reload": 404}
    expected = {"advance 2d": "2 runs, 2 succeeded", "jobs": "09:00:00Z success", "jobs 1": "tea", "reset": "Reset"}
    with changing(url, without("label", "notices", "cutShort"), unknown) as server:
        for command, text in expected.items():
            done = cli(*command.split(), "--url", server.url)
            assert (done.returncode, done.stderr, text in done.stdout) == (0, "", True), command


def test_a_newer_server_may_add_fields_and_states(cli, url):
    def newer(row):
        return {**row, "priority": 7, **({"state": "deferred"} if "attempts" in row else {})}

    with changing(url, newer) as server:
        assert "1 run, 1 succeeded" in cli("advance", "1d", "--url", server.url).stdout
        assert "09:00:00Z deferred" in cli("jobs", "--url", server.url).stdout
        assert json.loads(cli("jobs", "--json", "--url", server.url).stdout)["jobs"][0]["priority"] == 7


def test_a_failed_query_is_not_an_empty_list(tmp_path):
    with Server(now="2026-01-01", database=tmp_path / "world.db") as server:
        with closing(sqlite3.connect(tmp_path / "world.db")) as database:
            database.execute("ALTER TABLE executors RENAME TO lost")
        response = Request("GET", "/__admin/forwarding", {}).send(server.url)
    assert (response.status, b"no such table: executors" in response.body) == (500, True)


def test_a_server_without_a_history_of_moves_still_advances(cli, url):
    def respond(request):
        is_new = any(name in request.target for name in ("undo", "clock/history", "deliveries/failed", "webhook-hosts"))
        return Response(400, b'{"error": "unknown"}') if is_new else request.send(url)

    with gateway(respond) as server:
        for command in ("clock real", "advance 1d", "clock freeze 2040-01-01", "run 1 1", "resend 1 2", "status"):
            done = cli(*command.split(), "--url", server.url)
            assert (done.returncode, "undo" in done.stdout + done.stderr) == (0, False), (command, done.stderr)
        for command in ("undo", "resend --failed"):
            done = cli(*command.split(), "--url", server.url)
            assert (done.returncode, f"too old for '{command}'" in done.stderr) == (2, True)
