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
    ("jobs", "deliveries/pending"), ("jobs 1", "failures"), ("status", "forwarding"), ("reset", "seed/reload"),
])
@pytest.mark.parametrize("status", [400, 404, 500])
def test_a_failing_operation_is_an_error(cli, url, command, path, status):
    with changing(url, statuses={path: status}) as server:
        done = cli(*command.split(), "--url", server.url)
    assert (done.returncode, "not today" in done.stderr) == (2, True)


@pytest.mark.parametrize("step, code", [(-1, 2), (0, 0), (1, 2)])
def test_a_server_must_have_the_same_minor_version(cli, url, step, code):
    major, minor, _ = cli("--version").stdout.split(".")
    version = f"{major}.{int(minor) + step}.99"
    with changing(url, lambda row: {**row, "version": version} if "uptimeSeconds" in row else row) as server:
        done = cli("advance", "1d", "--url", server.url)
    assert done.returncode == code
    assert (f"of scheduler0-mock {major}.{minor}, but {server.url} has version {version}" in done.stderr) == bool(code)
    assert ("2026-01-01T" in cli("clock", "--url", url).stdout.splitlines()[0]) == bool(code)


def test_a_failed_query_is_not_an_empty_list(tmp_path):
    with Server(now="2026-01-01", database=tmp_path / "world.db") as server:
        with closing(sqlite3.connect(tmp_path / "world.db")) as database:
            database.execute("ALTER TABLE executors RENAME TO lost")
        response = Request("GET", "/__admin/forwarding", {}).send(server.url)
    assert (response.status, b"no such table: executors" in response.body) == (500, True)


