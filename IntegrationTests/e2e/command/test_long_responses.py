"""What a terminal shows of a long response to a webhook."""

import html
import json
import textwrap

import pytest
from support.calls import executor
from support.receivers import receiver
from support.terminal import on_terminal

pytestmark = pytest.mark.scheduler0_mock(accept_difference="webhook-failed")

DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}
PAGE = (
    "<!DOCTYPE html>\n<html><head><title>KeyError\n at /due</title><style>" + "td { top: 0 }\n" * 99
    + "</style><script>if (a < b) hide()</script></head><body><pre>&#x27;plan&#x27;\x1b[2J</pre>"
    + "<p>a setting</p>\n" * 999
)
TRACEBACK = "Traceback (most recent call last):\n" + '  File "routing.py", line 7, in app\n    await call()\n' * 30
ERRORS = ["ExceptionGroup: 3 tasks", "KeyError: 'plan'", "ValueError: no seats", "OSError: no disk"]
GROUP = "".join(
    textwrap.indent(TRACEBACK + error, "    | " if number else "  | ") + "\n    +----------------\n"
    for number, error in enumerate(ERRORS)
)
NODE = "TypeError: no plan\n" + "    at next (router.js:7:1)\n" * 60


@pytest.mark.parametrize("body, parts", [
    pytest.param(PAGE, ["KeyError at /due\n'plan'\\u{1b}[2J a setting"], id="page"),
    pytest.param(NODE + "    at the end", ["TypeError: no plan", "at the end"], id="error first"),
    pytest.param(TRACEBACK + "KeyError: 'plan'" + "\n" * 20, ["Traceback", "KeyError: 'plan'"], id="error last"),
    pytest.param(
        'Traceback:\n  File "app.py", line 1\nSQLError: no table\n' + "column\n" * 50, ["SQLError"], id="early error"),
    pytest.param(GROUP.replace("\n", "\r\n"), ERRORS, id="exception group"),
    pytest.param(
        TRACEBACK + "ValidationError: 9 errors\n" + "plan\n  Field required\n" * 9 + "the end",
        ["ValidationError: 9 errors", "the end"], id="error of many lines"),
    pytest.param(
        TRACEBACK + "IntegrityError: " + "column, " * 300 + "the end", ["IntegrityError: column", "the end"],
        id="error of one long line"),
    pytest.param(
        f"<html><title>500</title><pre>{html.escape(TRACEBACK)}KeyError: &#x27;plan&#x27;</pre><p>Powered by</p>",
        ["500\nTraceback", "KeyError: 'plan'"], id="traceback in a page"),
    pytest.param("the start " + "one line " * 2000 + "end", ["the start", "end"], id="line"),
    pytest.param(json.dumps({"errors": [*range(500), "the end"]}), ['"errors"', "the end"], id="json"),
    pytest.param(
        json.dumps({"status": 500, "code": 7, "path": "/due", "message": "no plan", "stack": [*range(100, 150)]}),
        ["no plan", *map(str, [*range(100, 109), *range(141, 150)])], id="json with the message in row 5"),
])
def test_a_terminal_shows_the_error_in_a_long_response(scheduler0_mock, program, body, parts):
    with receiver(lambda request: request.reply(500, body.encode())) as app:
        scheduler0_mock.call("POST", "jobs", {**DAILY, "executorId": executor(scheduler0_mock, app.url)})
        lines = on_terminal([program, "run", "1", "--url", scheduler0_mock.url], 80)
    text = "\n".join(lines)
    assert len(lines) <= 40 and [part for part in [*parts, "--json"] if part not in text] == [], text
    screen = "\n".join(lines[-23:])
    assert [part for part in parts if "Error" in part and part not in screen] == [], text


@pytest.mark.parametrize("name", ["run", "resend"])
def test_only_a_terminal_gets_a_long_response_shortened(scheduler0_mock, cli, program, name):
    with receiver(lambda request: request.reply(500, (NODE + "the middle\n" + NODE).encode())) as app:
        scheduler0_mock.call("POST", "jobs", {**DAILY, "executorId": executor(scheduler0_mock, app.url)})
        scheduler0_mock.run(1)
        command = [name, "1", "--url", scheduler0_mock.url]
        assert "the middle" not in "".join(on_terminal([program, *command], 80))
        assert "the middle" in cli(*command).stdout
        assert "the middle" in "".join(on_terminal([program, *command, "--json"], 80))


@pytest.mark.parametrize("body, errors", [
    (TRACEBACK + ERRORS[1], ERRORS[1:2]),
    (GROUP, ERRORS),
    (f"<html><title>500</title><pre>{html.escape(TRACEBACK + ERRORS[1])}</pre>", ERRORS[1:2]),
    (json.dumps({"detail": {"traceback": TRACEBACK + ERRORS[1]}}), ERRORS[1:2]),
    (f"{ERRORS[1]}\n{TRACEBACK}{ERRORS[1]}", ERRORS[1:2]),
    (TRACEBACK + "KeyError: \x1b[2J", ["KeyError: \\u{1b}[2J"]),
], ids=["text", "group", "page", "json", "already at the start", "control character"])
def test_a_jobs_description_has_the_start_of_a_traceback_and_its_exception(scheduler0_mock, cli, program, body, errors):
    with receiver(lambda request: request.reply(500, body.encode())) as app:
        scheduler0_mock.call("POST", "jobs", {**DAILY, "executorId": executor(scheduler0_mock, app.url)})
        scheduler0_mock.run(1)
    command = ["jobs", "1", "--url", scheduler0_mock.url]
    for text in ("\n".join(on_terminal([program, *command], 80)), cli(*command).stdout):
        assert "routing.py" in text and [text.count(error) for error in errors] == [1] * len(errors), text
