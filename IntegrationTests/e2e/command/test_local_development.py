"""The terminal commands, `export`, `--forward-to` and the application's clock."""

import json
import os
import re
import subprocess
import threading
import time
from datetime import datetime, timedelta, timezone

import pytest
from support.receivers import receiver
import requests
from scheduler0 import NewClient
from scheduler0.types import PromptJobRequest
from support.calls import JOB, api
from support.checkout import ROOT
from support.login import LOGIN
from support.terminal import on_terminal

from scheduler0_mock import Server

DOCS = ROOT / "docs"
LOGIN_FLAGS = ["--api-key", "api-key", "--api-secret", "api-secret", "--account-id", "123"]


def blocks(language, page="guides/local-development.md"):
    return re.findall(rf"```{language}\n(.*?)```", (DOCS / page).read_text(), re.S)


@pytest.fixture
def app():
    def respond(request):
        server.calls.append((request.path, request.headers, json.loads(request.body), datetime.now(timezone.utc)))
        request.reply(server.status, b"thank you \x1b[2J")

    with receiver(respond) as server:
        server.calls, server.status = [], 200
        yield server


def create(world, path, body):
    response = requests.post(f"{world.url}/api/v1/{path}", json=body, headers=LOGIN)
    assert response.ok, response.text
    return response.json()["data"]


def add_jobs(world, url="https://app.invalid/hooks/remind?v=2", count=1, **fields):
    executor = create(world, "executors", {
        "name": "app", "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST", "createdBy": "me",
        "webhookSecret": "hush-1"})
    job = {"projectId": 123, "executorId": executor["id"], "timezone": "UTC", "createdBy": "me", "spec": "0 30 9 * * *"}
    job["startDate"] = f"{world.now + timedelta(hours=14, minutes=30):%F}T09:30:00Z"  # This is the spec's next time.
    for start in range(0, count, 50):
        task = create(world, "jobs", [
            {**job, "data": json.dumps({"user": "ada@example.com", "n": n}), **fields}
            for n in range(start, min(count, start + 50))])
        while requests.get(f"{world.url}/api/v1/async-tasks/{task}", headers=LOGIN).json()["data"]["state"] < 2:
            pass


def test_the_guides_commands_work(scheduler0_mock, app, tmp_path):
    add_jobs(scheduler0_mock)
    (serve, _, export), (commands,) = blocks("sh"), blocks("sh", "reference/terminal.md")
    shell = {"cwd": tmp_path, "text": True, "env": {**os.environ, "KEY": "api-key", "SECRET": "api-secret"}}
    subprocess.run(["sh", "-ec", export.replace("https://staging.example", scheduler0_mock.url)], check=True, **shell)
    serve = serve.replace("3000", app.url).replace("\\", "").split() + ["--port", "0", "--seed-file", "staging.json"]
    with subprocess.Popen(serve, stdout=subprocess.PIPE, stderr=subprocess.PIPE, **shell) as server:
        try:
            shell["env"]["SCHEDULER0_BASE_URL"] = server.stdout.readline().split()[-1]
            result = subprocess.run(["sh", "-ec", commands], capture_output=True, **shell)
            client = NewClient(shell["env"]["SCHEDULER0_BASE_URL"], "v1", api_key="api-key", api_secret="api-secret",
                               account_id="123")
            assert client.create_job_from_prompt(PromptJobRequest(prompt="Send the report every day at 9am"))
        finally:
            server.terminate()
        assert f"webhook POST {app.url}/hooks/remind" in server.stderr.read()
    assert result.returncode == 0, result.stderr
    assert result.stderr.count("now frozen") == 1
    for words in ["at 09:30 every day", "thank you", "2 runs, 2 succeeded", "Fault on: status", "clock was set back"]:
        assert words in result.stdout
    assert "\x1b" not in result.stdout
    assert [call[0] for call in app.calls[:4]] == ["/hooks/remind?v=2"] * 4


def test_the_guides_webhook_is_the_one_sent(app):
    with Server(now="2026-01-01", forward_to=app.url) as server:
        add_jobs(server.world())
        server.world().advance(days=1)
    path, headers, body, _ = app.calls[0]
    head, shown = blocks("http", "reference/webhooks.md")[0].split("\n\n")
    first, *lines = head.splitlines()
    assert first == f"POST {path} HTTP/1.1"
    assert dict(line.split(": ") for line in lines) == {**headers, "Host": "localhost:3000"}
    assert json.loads(shown) == body


def test_exec_forwards_webhooks(cli, program, app, tmp_path):
    executor = {"id": 1, "type": "webhook_url", "webhookUrl": "http://app.invalid/hook"}
    seed = {"executors": [executor], "jobs": [{"spec": "0 0 9 * * *", "executorId": 1}]}
    (tmp_path / "seed.json").write_text(json.dumps(seed))
    options = ["--seed-file", "seed.json", "--now", "2026-01-01", "--forward-to", app.url]
    done = cli("exec", *options, "--", program, "advance", "2d")
    assert done.returncode == 0, done.stderr
    assert [call[0] for call in app.calls] == ["/hook"] * 2


@pytest.mark.parametrize("profile", ["documented", "server"])
@pytest.mark.scheduler0_mock(profile="server", deliveries="simulated")
def test_an_export_keeps_times_but_no_secret_or_address(scheduler0_mock, cli, app, tmp_path, profile):
    source = scheduler0_mock
    add_jobs(source, app.url.replace("//", "//me:hush-2@") + "/a%20b?api_key=hush-3&x=1", 120, spec="0 30 9 * *")
    add_jobs(source, app.url, spec="@every 7h", startDate=None)
    source.advance(hours=8)
    source.fault("status", status=429, retry_after=1, after=1, times=1)
    before = source.requests()[-1].id
    result = cli("export", "--base-url", source.url + "/api/v1", *LOGIN_FLAGS)
    assert result.returncode == 0, result.stderr
    assert "jobs: 121 of 121" in result.stderr and "429" in result.stderr
    assert {row.method for row in source.requests(since=before)} == {"GET"}
    assert "hush" not in result.stdout + result.stderr and "127.0.0.1" not in result.stdout
    (tmp_path / "seed.json").write_text(result.stdout)
    with Server(seed_file=tmp_path / "seed.json", now="2026-01-01T08:00:00Z", profile=profile) as server:
        copy = server.world()
        assert [job.next for job in copy.jobs()] == [job.next for job in source.jobs()]
        assert requests.get(f"{copy.url}/api/v1/jobs", headers=LOGIN).json()["data"]["total"] == 121
        assert copy.advance(hours=2).succeeded == len(copy.sink("executor-457").received()) == 120
    assert app.calls == []


def test_a_failed_export_prints_no_seed(scheduler0_mock, cli):
    scheduler0_mock.fault("status", status=500, where={"path": "/executors"})
    result = cli("export", "--base-url", scheduler0_mock.url, *LOGIN_FLAGS)
    assert (result.returncode, result.stdout) == (2, "")
    assert "returned 500" in result.stderr


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_failures_are_named(scheduler0_mock, cli, app):
    add_jobs(scheduler0_mock, app.url, 2)
    app.status = 500
    url = ["--url", scheduler0_mock.url]
    assert cli("run", 1, *url).returncode == 1
    assert re.search(r"2 +n: 1 +3 +3 failed .*500", cli("advance", "--to", "2026-01-04", *url).stdout)
    assert "failed" in cli("jobs", *url).stdout


def test_an_advance_counts_only_its_own_runs(scheduler0_mock, cli, app):
    add_jobs(scheduler0_mock, app.url)
    scheduler0_mock.advance(days=2)
    scheduler0_mock.freeze("2026-01-01")
    output = cli("advance", "3d", "--url", scheduler0_mock.url).stdout
    assert re.search(r"n: 0 +1 +success", output) and "The table counts" not in output, output


def test_commands_take_world_token_and_json_options_and_explain_errors(cli):
    with Server(admin_token="t") as server:
        url = ["--url", server.url]
        assert "--admin-token" in cli("jobs", *url).stderr
        options = [*url, "--admin-token", "t", "--world", "a", "--json"]
        assert "did not exist" in cli("reset", *options).stderr
        for command, words in [
            ("advance soon", "soon"), ("advance 1h --next", "one of"), ("run 9", "job 9"),
            ("run 9", "'scheduler0-mock jobs --url "), ("faults on statu", "'scheduler0-mock faults' lists"),
            ("faults on statu", "status"),
            ("faults on status 503", "key=value"), ("faults on status times=1 times=2", "twice"),
        ]:
            result = cli(*command.split(), *options)
            assert result.returncode == 2 and words in result.stderr, result.stderr
        assert json.loads(cli("clock", *options).stdout)["mode"] == "real"
        assert json.loads(cli("advance", "1h", *options).stdout)["fired"] == 0
        assert (server.world("a").clock().mode, server.world().clock().mode) == ("ticking", "real")
    result = cli("jobs", *url)
    assert result.returncode == 2 and "scheduler0-mock serve" in result.stderr


@pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")
def test_tail_prints_events_as_they_happen(scheduler0_mock, program, app):
    command = [program, "tail", "--url", scheduler0_mock.url]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as tail:
        deadline = threading.Timer(30, tail.kill)
        deadline.start()
        assert "Following" in tail.stderr.readline()
        add_jobs(scheduler0_mock, app.url, spec="0 9 * * *")
        scheduler0_mock.advance(days=1)
        wanted = {"POST /api/v1/jobs  202", "difference  cron-seconds-first", f"webhook  job 1  {app.url}  200"}
        while wanted and (line := tail.stdout.readline()):
            wanted = {words for words in wanted if words not in line}
        deadline.cancel()
        tail.kill()
    assert not wanted


def test_a_restart_names_a_frozen_clock_and_faults(program, tmp_path):
    with Server(database=tmp_path / "db") as server:
        server.world().freeze("2040-01-01")
        server.world().fault("slow")
    command = [program, "serve", "--port", "0", "--database", tmp_path / "db"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as again:
        requests.get(again.stdout.readline().split()[-1] + "/__admin/clock")
        again.terminate()
        log = again.stderr.read()
    assert "frozen at 2040-01-01" in log and "active faults: slow" in log


@pytest.mark.scheduler0_mock(now="2090-01-01")
def test_a_date_from_the_wall_clock_is_explained(scheduler0_mock):
    date = datetime.now(timezone.utc) + timedelta(hours=1)
    create(scheduler0_mock, "jobs", [{**JOB, "spec": "", "startDate": date.isoformat()}])
    (found,) = [row for row in scheduler0_mock.differences() if row.name == "past-dates-refused"]
    assert "two clocks differ" in found.sentence and "X-Mock-Now" in found.instead
    assert f"(startDate is {date:%Y-%m-%d}" in found.sentence


@pytest.mark.scheduler0_mock(now="2090-01-01")
def test_a_date_that_is_past_on_both_clocks_is_refused(scheduler0_mock):
    date = datetime.now(timezone.utc) - timedelta(hours=1)
    response = api(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "spec": "", "startDate": date.isoformat()}])
    assert (response.status_code, response.headers["X-Mock-Quirks"]) == (400, "past-dates-refused")
    text = scheduler0_mock.call("GET", "test/summary")["text"]
    assert "Send a startDate and endDate in the future" in text
    assert "two clocks differ" not in text and "X-Mock-Now" not in text


@pytest.mark.scheduler0_mock(sync_time=True)
def test_a_handler_sees_the_time_of_its_run(scheduler0_mock, app):
    add_jobs(scheduler0_mock, app.url, 2)
    scheduler0_mock.advance(days=2)
    times = [f"2026-01-0{day}T09:30:00Z" for day in (1, 1, 2, 2)]
    assert [f"{call[3]:%FT%TZ}" for call in app.calls] == [call[1]["X-Mock-Now"] for call in app.calls] == times
    scheduler0_mock.reset()
    assert time.time() == datetime(2026, 1, 1, tzinfo=timezone.utc).timestamp()


def test_sync_time_ends_with_its_test_under_exec_and_xdist(cli, tmp_path):
    after = f"\ndef test_after():\n    assert datetime.now().timestamp() >= {time.time()}\n"
    (sample,) = [block for block in blocks("python", "reference/python.md") if "sync_time=True" in block]
    (tmp_path / "test_it.py").write_text(sample + after)
    result = cli("exec", "--", "pytest", "-n1")
    assert "2 passed" in result.stdout, result.stdout


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_the_login_of_forward_to_is_sent_and_never_shown(app):
    with Server(now="2026-01-01", forward_to=app.url.replace("//", "//Me:Hush%40It@")) as server:
        world, app.status = server.world(), 500
        add_jobs(world)
        world.advance(days=1)
        shown = json.dumps([world.call("GET", path) for path in ("deliveries/1", "recording", "test/summary")])
    assert app.calls[0][1]["Authorization"] == "Basic TWU6SHVzaEBJdA=="
    assert "Hush" not in shown + server.log


def test_contract_passes_after_the_clock_was_set_back(cli):
    with Server(deliveries="simulated") as server:
        add_jobs(server.world())
        for command in (["advance", "3d"], ["clock", "real"], ["contract", *LOGIN_FLAGS, "--only", "executions"]):
            result = cli(*command, "--url", server.url)
            assert result.returncode == 0, result.stdout


def test_one_exec_restores_the_backup_of_an_earlier_one(cli, tmp_path):
    def run(*calls):
        curl = "curl -fsS -u username:password -H X-Peer:cmd $SCHEDULER0_BASE_URL"
        return cli("exec", "--", "sh", "-ec", "\n".join(curl + call for call in calls), check=True).stdout

    run("""/__admin/jobs -d '{"spec":"@daily","data":"kept"}'""", "/api/v1/cluster/backup -X POST")
    [backup] = (tmp_path / "backups").iterdir()
    assert '"kept"' in run(f"""/api/v1/cluster/restore -d '{{"filePath":"{backup.name}"}}'""", "/__admin/jobs")


def test_a_terminal_shows_a_jobs_runs_in_its_own_zone(scheduler0_mock, program, cli):
    job = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00+01:00", "timezone": "Europe/Berlin"}
    scheduler0_mock.call("POST", "jobs", job)
    scheduler0_mock.advance(days=1)
    command = ["jobs", "1", "--url", scheduler0_mock.url]
    times = re.findall(r"Jan 2026 (\S+ \S+)", "\n".join(on_terminal([program, *command], 120)))
    assert times == ["09:00:00 Europe/Berlin"] * 6
    assert "2026-01-02T08:00:00Z" in cli(*command).stdout


@pytest.mark.scheduler0_mock(faults=["slow", "new-field"], accept_difference="unused")
def test_faults_off_says_which_fault_is_off(scheduler0_mock, cli):
    printed = [cli("faults", "off", name, "--url", scheduler0_mock.url).stdout for name in ("slow", "new-field")]
    assert printed == ["Fault off: slow\nFault on: new-field\n", "No fault is on.\n"]
