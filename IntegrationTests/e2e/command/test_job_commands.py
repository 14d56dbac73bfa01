"""Finding, describing and changing one job among many, and the totals of `advance`."""

import json
import re

import pytest
from support.calls import api
from support.raw_world import NOW, RawWorld
from support.receivers import receiver
from support.terminal import on_terminal, tail
from test_terminal import JOB

from scheduler0_mock import Server

EXECUTORS = [{"id": 456, "webhookUrl": "/__sink/good"}, {"id": 2, "name": "Billing", "webhookUrl": "/__sink/bad"}]
FAILING = {**JOB, "executorId": 2}


def load(world, jobs, statuses=(500,)):
    sinks = [{"name": "bad", "answers": [{"status": status} for status in statuses]}]
    world.call("PUT", "state", {"executors": EXECUTORS, "jobs": jobs, "sinks": sinks})


@pytest.fixture
def command(cli, scheduler0_mock):
    def run(*arguments, code=0):
        result = cli(*arguments, "--url", scheduler0_mock.url)
        assert result.returncode == code, result.stderr
        return result.stderr if code == 2 else result.stdout

    return run


@pytest.mark.parametrize(("failing", "shown"), [(2, "1 failed"), (100, "1, 2, 3 and 97 more")])
def test_300_jobs_take_a_line_each_and_their_failures_one_screen(scheduler0_mock, program, command, failing, shown):
    load(scheduler0_mock, [{**(FAILING if n < failing else JOB), "data": f"remind customer {n}"} for n in range(300)])
    url = ["--url", scheduler0_mock.url]
    lines = [line for line in on_terminal([program, "advance", "1d", *url], 80) if not line.startswith("Advancing")]
    assert len(lines) < 24 and shown in lines[1]
    assert f"300 runs, {300 - failing} succeeded, {failing} failed." in " ".join(lines)
    assert on_terminal([program, "jobs", *url], 80)[301] == f"300 jobs, {failing} failed."
    assert len(command("advance", "1d").splitlines()) == 302


@pytest.mark.parametrize("profile", ["documented", "server"])
@pytest.mark.parametrize(("last", "totals"), [(500, "0 succeeded, 1 failed"), (200, "1 succeeded, 0 failed")])
def test_totals_add_up_while_a_run_is_retried(scheduler0_mock, command, profile, last, totals):
    scheduler0_mock.call("PUT", "settings", {"profile": profile})
    load(scheduler0_mock, [{"startDate": "+1h", "executorId": 2, "retryMax": 2}], [500, 500, last])
    for _ in range(2):
        _, row, line = command("advance", "--next").splitlines()
        assert re.search(r" 1 +1 retrying \(.*answered 500: .*\)$", row)
        assert line.endswith(": 1 run, 0 succeeded, 0 failed, 1 retrying.")
    _, row, _, line = command("advance", "--next").splitlines()
    assert ("1 failed" if last == 500 else "success") in row and line.endswith(f": 1 run, {totals}.")


def test_filters_combine(scheduler0_mock, command):
    def found(*options):
        return [job["id"] for job in json.loads(command("jobs", "--json", *options))["jobs"]]

    load(scheduler0_mock, [{**JOB, "data": json.dumps({"to": "Zoë"})}, FAILING, {**FAILING, "retryMax": 1}, JOB])
    assert command("pause", 4) == "Job 4 is inactive.\n"
    for _ in range(2):  # The second call ends the first attempt of job 3.
        command("advance", "--next")
    assert [found("--outcome", outcome) for outcome in ("success", "failed", "never")] == [[1], [2, 3], [4]]
    assert [found("--status", status) for status in ("active", "inactive", "retrying")] == [[1, 2, 3], [4], [3]]
    assert found("--search", "york zoë") == [1]
    assert command("jobs", "--search", "billing", "--status", "inactive") == "No job matches.\n"
    assert "not both" in command("jobs", 1, "--status", "active", code=2)


def test_a_job_is_described_and_its_webhook_sent_again(scheduler0_mock, command):
    load(scheduler0_mock, [{**FAILING, "data": "tea \x1b[2J"}], [200, 500, 503, 200])
    command("advance", "2d")
    text = " ".join(command("jobs", 1).split())
    assert "Data tea " in text and "\x1b" not in text
    assert f"Executor 2 (Billing) POST {scheduler0_mock.url}/__sink/bad" in text
    assert "Next runs 2026-01-05T14:30:00Z" in text
    assert "Last runs 2026-01-02T14:30:00Z failed 2026-01-01T14:30:00Z success" in text
    assert re.search(r'Webhook 2 \S+ 500 in \S+ ms {"received":true} Webhook 1', text)
    assert "failed: answered 503" in command("resend", 2, code=1)
    assert command("resend", 2).startswith("Webhook 2, sent again as 4, succeeded")
    for name in ("jobs", "pause", "resume", "resend"):
        assert "'scheduler0-mock jobs" in command(name, 99, code=2)


def test_a_flask_job_is_described_paused_and_resumed(scheduler0_mock, command):
    RawWorld(scheduler0_mock.url).flask_job("a b", hours=1)
    command("advance", "90m")
    assert "2026-01-01T01:00:00Z  success" in command("jobs", "flask:a b")
    assert "inactive" in command("pause", "flask:a b")
    assert command("resume", "flask:a b").endswith("is active. Next run: 2026-01-01T02:00:00Z\n")


@pytest.mark.scheduler0_mock(profile="server")
def test_resume_wakes_a_job_that_the_api_would_leave_idle(scheduler0_mock, command):
    load(scheduler0_mock, [JOB])
    command("pause", 1)
    command("advance", "3d")
    assert command("resume", 1) == "Job 1 is active. Next run: 2026-01-04T00:00:00Z\n"
    assert scheduler0_mock.advance(next=1).fired == 1


def test_failed_runs_are_reported_with_their_job(program):
    with Server(now=NOW, log_level="info") as server:
        executors = [{"id": 1, "command": "true"}, *EXECUTORS]
        jobs = [{"id": 7, "spec": "0 0 1,2,3 * * *", "executorId": 1}, {**JOB, "id": 8}]
        server.world().load({"executors": executors, "jobs": jobs})
        server.world().fault("webhook-refused")
        with tail(program, server.url) as process:
            server.world().advance(days=1)
            row = next(row for row in map(json.loads, process.stdout) if row["type"] == "failure")
        assert (row["jobId"], row["count"]) == (7, 3) and "lease" in row["reason"]
    assert re.search(r"run failed: local executor 1 .*job=7", server.log)
    assert re.search(r"webhook POST .*job=8", server.log)


@pytest.mark.parametrize(
    ("fault", "is_sent"),
    [("webhook-status", False), ("webhook-refused", False), ("webhook-timeout", False), ("webhook-new-field", True)],
)
def test_the_commands_name_a_fault(scheduler0_mock, command, fault, is_sent):
    load(scheduler0_mock, [FAILING])
    scheduler0_mock.call("PUT", "faults/mine", {"fault": fault})
    for name in ("run", "resend"):
        text = command(name, 1, code=1)
        assert "fault mine" in text and ("from http" in text) == is_sent
    text = command("advance", "1d")
    assert "fault mine" in text and ("/__sink/bad" in text) == is_sent


def test_forwarding_is_shown_and_resend_follows_it(cli):
    with receiver() as old, receiver() as new, Server(now=NOW, forward_to=old.url) as server:
        url = ["--url", server.url]
        server.world().load({"executors": [{"id": 456, "webhookUrl": "/__sink/a/due?token=hush-1234"}], "jobs": [JOB]})
        assert old.url in cli("status", *url).stdout
        assert f"forwarded to {old.url}/due?token=***" in cli("jobs", 1, *url).stdout
        cli("run", 1, *url)
        cli("resend", 1, *url)
        server.world().call("PUT", "forwarding", {"to": new.url.replace("//", "//ada:hush-5678@")})
        for text in (cli("status", *url).stdout, cli("jobs", 1, *url).stdout, cli("resend", 1, *url).stdout):
            assert f":{new.server_port}" in text and "hush" not in text
        assert (len(old.seen), len(new.seen)) == (2, 1)


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_an_advance_lists_the_jobs_that_were_deleted_during_it(scheduler0_mock, command):
    def delete_and_fail(handler):
        job = json.loads(handler.body)["job"]["id"]
        if job == 1:
            scheduler0_mock.call("POST", "jobs", {"spec": "0 0 20 * * *", "executorId": 456})
        api(scheduler0_mock, "DELETE", f"/api/v1/jobs/{job}", {"deletedBy": "ada"})
        handler.reply(500)

    with receiver(delete_and_fail) as app:
        scheduler0_mock.load({"executors": [{"id": 456, "webhookUrl": app.url}], "jobs": [{**JOB, "data": "tea"}]})
        rows = re.findall(r"(?m)^(\d) +(\S+) +1 +1 failed .*answered 500", command("advance", "3d"))
    assert rows == [("1", "tea"), ("2", "(deleted)")]


def test_a_description_masks_secrets_only_as_text(scheduler0_mock, command):
    data = "user: ada\npassword: plum7-orchard\nseats: 2"
    executors = [
        {"id": 1, "webhookUrl": "/__sink/due?token=plum7-orchard"},
        {"id": 2, "type": "local", "command": "./run --token=plum7-orchard"},
    ]
    scheduler0_mock.load({"executors": executors, "jobs": [{**JOB, "executorId": n, "data": data} for n in (1, 2)]})
    for text in (command("jobs", 1), command("jobs", 2)):
        assert ("plum7" in text, "seats: 2" in text, "token=***" in text) == (False, True, True)
    assert json.loads(command("jobs", 1, "--json"))["job"]["data"] == data
    assert json.loads(command("jobs", "--json"))["jobs"][0]["data"] == data


def test_a_description_finds_executor_1001(scheduler0_mock, command):
    executors = [{"id": number, "webhookUrl": f"/__sink/tenant-{number}"} for number in range(1, 1002)]
    scheduler0_mock.load({"executors": executors, "jobs": [{**JOB, "executorId": 1001}]})
    assert "tenant-1001" in command("jobs", 1)


def test_describing_a_job_reads_no_other(scheduler0_mock, command):
    load(scheduler0_mock, [JOB, FAILING, JOB])
    command("advance", "1d")
    described = json.loads(command("jobs", "2", "--json"))
    assert (described["job"]["id"], described["executor"]["name"], len(described["lastRuns"])) == (2, "Billing", 1)
    assert "job 4 does not exist" in command("jobs", "4", code=2)
    assert [each["id"] for each in scheduler0_mock.call("GET", "resources?executor=2")["executors"]["rows"]] == [2]
    timeline = scheduler0_mock.call("GET", "timeline?jobs=1,3&lanesOnly=true")
    assert (timeline["lanes"], timeline["idle"]) == (scheduler0_mock.call("GET", "timeline?jobs=1,3")["lanes"], [])
