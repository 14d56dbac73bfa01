"""A command says what went wrong, and what it suggests is safe to paste."""

import os
import re
import shlex

import pytest
from support.calls import JOB, api
from support.receivers import receiver
from support.terminal import on_terminal

from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest
NOW = "2026-01-01T00:00:00Z"
DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


@pytest.fixture
def app():
    with receiver(lambda request: request.reply(403, server.body)) as server:
        server.body = b"wrong secret"
        yield server


@pytest.fixture
def server(app):
    with Server(now=NOW, forward_to=app.url) as server:
        server.world("my shop").call("POST", "jobs", DAILY)
        yield server


def test_only_reset_creates_a_world(cli, server):
    for line in [
        "jobs", "jobs 1", "status", "clock", "advance 1d", "run 1", "resend 1", "quota 5", "faults off", "tail",
        "faults on slow", "save new.json",
    ]:
        done = cli(*line.split(), "--url", server.url, "--world", "shpo")
        assert done.returncode == 2 and "The server has these: default, my shop." in done.stderr, line
    assert cli("jobs", "--url", f"{server.url}/worlds/shpo").returncode == 2
    assert cli(*shlex.split(re.search(r"'scheduler0-mock (.*)' creates it", done.stderr)[1])).returncode == 0
    assert cli("jobs", "--url", server.url, "--world", "shpo").returncode == 0


@pytest.mark.parametrize("way", ["url", "options", "variables"])
def test_a_suggestion_names_the_same_server_and_world(cli, server, way):
    world = server.world("my shop")
    options = {"url": ["--url", world.url], "options": ["--url", server.url, "--world", "my shop"]}.get(way, [])
    variables = {} if options else {"SCHEDULER0_BASE_URL": server.url, "SCHEDULER0_MOCK_WORLD": "my shop"}
    said = cli("advance", "1d", *options, env={**os.environ, **variables}).stderr
    words = shlex.split(re.search(r"go back with 'scheduler0-mock (.*)'\.", said)[1])
    assert words == ["undo", "--url", server.url, "--world", "my shop"]
    assert cli(*words).returncode == 0 and world.call("GET", "clock")["now"] == NOW


def test_every_suggestion_has_those_options_and_stays_on_one_line(program, server):
    options = ["--url", server.url, "--world", "my shop"]
    for line in ["resend --failed", "advance 1d", "jobs 9", "resend 9", *["faults on slow for=5s"] * 2, "reset"]:
        printed = on_terminal([program, *line.split(), *options], 40)
        suggestions = [text for text in printed if "'scheduler0-mock" in text]
        assert suggestions and all(f"{shlex.join(options)}'" in text for text in suggestions), (line, suggestions)


@pytest.mark.parametrize("body, reason", [
    (b"wrong\nsecret \x1b[2J", r"wrong secret \u{1b}[2J"),
    (b'{"detail": "wrong secret"}', '{"detail":"wrong secret"}'),
    (b"<!DOCTYPE html><html><style>p {}</style><body><p>CSRF verification failed.</p>", "CSRF verification failed."),
    (b'Traceback (most recent call last):\n  File "a.py", line 1, in f\n    f()\nKeyError: \'b\'\n', "KeyError: 'b'"),
])
def test_the_reason_of_a_refusal_is_printed(cli, server, app, body, reason):
    app.body = body
    for line in ("advance 1d", "resend --failed"):
        assert f"answered 403: {reason}" in cli(*line.split(), "--url", server.world("my shop").url).stdout


def test_replay_lists_the_fault_of_a_response(cli, server):
    server.world().fault("cut")
    with pytest.raises(OSError):
        api(server, "POST", "/api/v1/jobs", [{**JOB, "startDate": "2026-02-01T00:00:00Z"}])
    cli("save", "bug.json", "--url", server.url)
    assert re.search(r"POST /api/v1/jobs +202, fault cut$", cli("replay", "bug.json", "--list").stdout, re.MULTILINE)


def test_months_and_years_follow_the_calendar_everywhere(cli, server):
    assert "2027-07-01T00:00:00Z" in cli("advance", "1y6mo", "--url", server.url).stdout
    assert server.world().advance("1mo2d").to.isoformat() == "2027-08-03T00:00:00+00:00"
