"""What the commands, the server's log and a recording make of a webhook that was redirected."""

import json
import uuid

import pytest
from support.calls import executor
from support.ports import reserved_port
from support.raw_world import RawWorld
from support.receivers import receiver

from scheduler0_mock import Server

DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


def redirecting(location, then=200, page=b""):
    """Redirects `/due`. `{}` in the location becomes a new value each time."""

    def respond(request):
        if request.path == "/due":
            return request.reply(302, headers={"Location": location.format(uuid.uuid4())})
        request.reply(then, page)

    return receiver(respond)


def add_job(world, app):
    world.call("POST", "jobs", {**DAILY, "executorId": executor(world, f"{app.url}/due")})


@pytest.mark.parametrize("status, request_words", [(302, "GET without the body"), (307, "POST")])
@pytest.mark.scheduler0_mock(accept_difference="missing-handler")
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


def test_a_secret_of_the_response_is_masked_in_the_redirect(scheduler0_mock):
    with redirecting("/session/hush-hush-hush", page=b'{"password": "hush-hush-hush"}') as app:
        add_job(scheduler0_mock, app)
        scheduler0_mock.run(1)
    (row,) = scheduler0_mock.call("GET", "deliveries")["deliveries"]
    assert row["redirect"] == f"redirected with 302 to {app.url}/session/***, as GET without the body"


@pytest.mark.parametrize("location", ["/login?state={}", "/login/{}"])
@pytest.mark.scheduler0_mock(accept_difference=["missing-handler", "webhook-failed"])
def test_the_log_folds_failures_whose_redirects_differ(location):
    with redirecting(location, then=403) as app, Server(now="2026-01-01") as server:
        add_job(server.world(), app)
        server.world().advance(days=12)
    first, tenth = [line for line in server.log.splitlines() if "webhook POST" in line]
    assert f"redirected with 302 to {app.url}/login" in first and "(10 times so far)" in tenth


@pytest.mark.scheduler0_mock(accept_difference="missing-handler")
def test_advance_names_once_the_redirects_that_differ_in_the_query(scheduler0_mock, cli):
    with redirecting("/login?state={}") as app:
        add_job(scheduler0_mock, app)
        notes = cli("advance", "12d", "--url", scheduler0_mock.url).stderr.splitlines()
    assert len(notes) == 1 and f"redirected with 302 to {app.url}/login?state=" in notes[0]


@pytest.fixture
def recording(scheduler0_mock, cli, tmp_path):
    with redirecting("/due/") as app:
        add_job(scheduler0_mock, app)
        change = {**DAILY, "projectId": 123, "data": '{"redirect": "here"}', "modifiedBy": "me"}
        RawWorld(scheduler0_mock.url).api("PUT", "jobs/1", change)
        for command in ("advance 1d", "save bug.json", "resend 1", "save bug.json"):
            result = cli(*command.split(), "--url", scheduler0_mock.url)
            assert result.returncode == 0, result.stderr
    return tmp_path / "bug.json"


def test_a_resent_webhook_with_a_redirect_replays(cli, recording):
    assert "redirected with 302" in recording.read_text()
    assert "every response matches" in cli("replay", recording).stdout


@pytest.mark.parametrize("old, new", [("here", "there"), ("success", "failed")], ids=["API", "resend"])
def test_any_other_difference_still_fails_that_replay(cli, recording, old, new):
    file = json.loads(recording.read_text())
    step = next(step for step in file["steps"] if ("redirected" if old == "success" else old) in json.dumps(step))
    step["response"] = json.loads(json.dumps(step["response"]).replace(old, new))
    recording.write_text(json.dumps(file))
    result = cli("replay", recording)
    assert result.returncode == 1 and new in result.stdout
