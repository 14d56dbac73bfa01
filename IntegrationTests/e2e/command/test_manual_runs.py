"""The key of a manual run's webhook, and what the terminal says of redirects and long responses."""

import json

import pytest
from support.calls import executor
from support.ports import reserved_port
from support.receivers import receiver
from support.terminal import on_terminal

from scheduler0_mock import Server

DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}
PAGE = (
    "<!DOCTYPE html>\n<html><head><title>KeyError\n at /due</title><style>" + "td { top: 0 }\n" * 99
    + "</style><script>if (a < b) hide()</script></head><body><pre>&#x27;plan&#x27;\x1b[2J</pre>"
    + "<p>a setting</p>\n" * 999 + "the end"
)
each_profile = pytest.mark.parametrize("profile", ["documented", "server"])


def previous_runs(world):
    """The day, time and status of the run that each webhook names."""
    bodies = [json.loads(row["body"]) for row in world.state()["sinkRequests"]]
    dates = [body.get("lastExecutionDateTime", "0001") for body in bodies]
    return [
        "none" if date.startswith("0001") else f"{date[8:19]} {body['lastExecutionStatus']}"
        for date, body in zip(dates, bodies, strict=True)
    ]


@each_profile
def test_a_manual_run_is_the_next_webhooks_previous_run(scheduler0_mock, profile):
    scheduler0_mock.settings(profile=profile)
    scheduler0_mock.call("POST", "jobs", DAILY)
    scheduler0_mock.sink("quickstart").answer(500, 200)
    for hours in (1, 48):
        scheduler0_mock.run(1)
        scheduler0_mock.advance(hours=hours)
    scheduler0_mock.call("POST", "deliveries/2/send")
    assert previous_runs(scheduler0_mock) == [
        "none", "01T00:00:00 failed", "01T01:00:00 success", "01T09:00:00 success", "01T00:00:00 failed",
    ]


@each_profile
def test_a_retry_keeps_its_key_across_a_manual_run(scheduler0_mock, profile):
    scheduler0_mock.settings(profile=profile)
    scheduler0_mock.call("POST", "jobs", {**DAILY, "retryMax": 2})
    scheduler0_mock.sink("quickstart").answer(200, 500, 200)
    for time in ("2026-01-01T09:00:01Z", "2026-01-02T10:00:00Z"):
        scheduler0_mock.run(1)
        scheduler0_mock.advance(time)
    assert previous_runs(scheduler0_mock) == [
        "none", "01T00:00:00 success", "01T09:00:00 failed", "01T00:00:00 success", "01T09:00:01 success",
    ]


def test_a_manual_run_outlasts_a_restart_and_a_state_document(tmp_path):
    with Server(database=tmp_path / "dev.db", now="2026-01-01") as server:
        server.world().call("POST", "jobs", DAILY)
        server.world().run(1)
    with Server(database=tmp_path / "dev.db") as server:
        server.world("copy").load(server.world().state())
        for world in (server.world(), server.world("copy")):
            world.advance(days=1)
            assert previous_runs(world) == ["none", "01T00:00:00 success"]


@pytest.mark.parametrize("first", [["run", "1"], ["advance", "--next"]])
def test_run_says_when_two_runs_share_an_instant(scheduler0_mock, cli, first):
    scheduler0_mock.call("POST", "jobs", DAILY)
    commands = [first, ["run", "1"], ["advance", "--next"], ["advance", "--next"]]
    notes = [cli(*command, "--url", scheduler0_mock.url).stderr for command in commands]
    assert ["same lastExecutionDateTime" in note for note in notes] == [False, True, True, False]


@pytest.mark.parametrize("status, request_words", [(302, "GET without the body"), (307, "POST")])
def test_each_command_names_a_redirect(scheduler0_mock, cli, status, request_words):
    def respond(request):
        request.reply(status if request.path == "/due" else 200, headers={"Location": "/login?token=hush-hush-hush"})

    with receiver(respond) as app:
        scheduler0_mock.call("POST", "jobs", {**DAILY, "executorId": executor(scheduler0_mock, f"{app.url}/due")})
        for command in ("run 1", "resend 1", "jobs 1", "advance 1d"):
            result = cli(*command.split(), "--url", scheduler0_mock.url)
            output = result.stdout + result.stderr
            assert result.returncode == 0 and "hush-hush" not in output
            assert f"redirected with {status} to {app.url}/login?" in output and f", as {request_words}" in output


def test_a_redirect_is_named_when_its_target_does_not_respond(scheduler0_mock, cli):
    with reserved_port() as port:
        target = f"http://127.0.0.1:{port}/due"
        with receiver(lambda request: request.reply(301, headers={"Location": target})) as app:
            scheduler0_mock.call("POST", "jobs", {**DAILY, "executorId": executor(scheduler0_mock, app.url)})
            result = cli("run", "1", "--url", scheduler0_mock.url)
    assert result.returncode == 1 and f"redirected with 301 to {target}" in result.stdout


@pytest.mark.parametrize("body, start", [
    (PAGE, "KeyError at /due\n'plan'\\u{1b}[2J a setting"),
    ("Traceback\n" + "  a frame\n" * 500 + "the end", "Traceback\n  a frame"),
    ("one line " * 2000 + "the end", "one line one line"),
    (json.dumps({"errors": [*range(500), "the end"]}), '"errors"'),
], ids=["page", "lines", "line", "json"])
def test_only_a_terminal_gets_a_long_response_shortened(scheduler0_mock, cli, program, body, start):
    with receiver(lambda request: request.reply(500, body.encode())) as app:
        scheduler0_mock.call("POST", "jobs", {**DAILY, "executorId": executor(scheduler0_mock, app.url)})
        for name in ("run", "resend"):
            command = [name, "1", "--url", scheduler0_mock.url]
            lines = on_terminal([program, *command], 80)
            text = "\n".join(lines)
            assert len(lines) <= 24 and start in text and "--json" in text and "the end" not in text
            assert "the end" in cli(*command).stdout
            assert "the end" in "".join(on_terminal([program, *command, "--json"], 80))
