"""`resend --failed`, and the commands that take several IDs."""

import json
import re

import pytest
from support.calls import JOB, api, executor
from support.receivers import receiver

pytestmark = pytest.mark.scheduler0_mock(accept_difference=["unused", "webhook-failed"])


@pytest.fixture
def app(scheduler0_mock):
    """An application that fails the jobs in `broken`, each as often as it is listed there."""

    def respond(request):
        body = json.loads(request.body)
        job = body.get("jobs", [body])[0]["job"]["id"]
        server.jobs.append(job)
        is_broken = job in server.broken
        if is_broken:
            server.broken.remove(job)
        request.reply(500 if is_broken else 200)

    with receiver(respond) as server:
        server.jobs, server.broken = [], []
        scheduler0_mock.deliver_to(server.url, "/due")
        yield server


@pytest.fixture
def run(cli, scheduler0_mock):
    return lambda line: cli(*line.split(), "--url", scheduler0_mock.url)


def create(world, *retries, **fields):
    jobs = [
        {**JOB, "spec": f"0 0 {hour} * * *", "startDate": f"2026-01-01T0{hour}:00:00Z", "retryMax": each, **fields}
        for hour, each in enumerate(retries, 1)
    ]
    api(world, "POST", "/api/v1/jobs", jobs).raise_for_status()


def test_each_failed_run_is_sent_once_until_it_succeeds(scheduler0_mock, app, run, cli):
    create(scheduler0_mock, 0, 2, 0, 0)
    app.broken = [1, *[2] * 9, 3]  # Job 2 has three attempts of three calls.
    assert "resend --failed" in run("advance 12h").stderr
    app.jobs, app.broken = [], [2]
    first = run("resend --failed")
    assert (first.returncode, app.jobs) == (1, [1, 2, 3])
    assert first.stdout.splitlines() == [
        "Webhook 1 of job 1, sent again as 13, succeeded",
        "Webhook 10 of job 2, sent again as 14, failed: answered 500",
        "Webhook 11 of job 3, sent again as 15, succeeded",
    ]
    second = run("resend --failed --json")
    assert (second.returncode, [each["jobIds"] for each in json.loads(second.stdout)["webhooks"]]) == (0, [[2]])
    third = run("resend --failed")
    assert (third.returncode, third.stdout) == (0, "") and third.stderr.startswith("No failed run is left to resend.")
    run("save bug.json")
    assert "every response matches" in cli("replay", "bug.json").stdout


@pytest.mark.parametrize("retries, fault, broken, commands", [
    (1, None, [1], ["advance 2h"]),
    (1, None, [1], ["advance 1h"]),
    (0, "wrong-secret", [1, 1], ["advance 2h"]),
    (0, "duplicate-run", [1], ["advance 2h"]),
    (0, None, [1], ["advance 2h", "undo"]),
    (0, None, [1, 1], ["advance 2h", "resend 1", "undo"]),
], ids=["retried", "awaits its retry", "forged copies", "duplicate", "undone", "resent and undone"])
def test_these_failures_are_not_sent(scheduler0_mock, app, run, retries, fault, broken, commands):
    create(scheduler0_mock, retries)
    if fault:
        scheduler0_mock.fault(fault)
    app.broken = broken
    for line in commands:
        run(line)
    assert scheduler0_mock.call("GET", "deliveries?outcome=failed")["total"] > 0
    app.jobs = []
    assert (run("resend --failed").returncode, app.jobs) == (0, [])


def test_a_manual_run_is_a_run_of_its_own_and_a_shared_webhook_is_sent_once(scheduler0_mock, app, run):
    shared = executor(scheduler0_mock, app.url, payloadAggregation=True)
    create(scheduler0_mock, 0, 0, executorId=shared, spec="0 0 1 * * *", startDate="2026-01-01T01:00:00Z")
    app.broken = [1, 2]
    for line in ("advance 1h", "run 1", "run 2"):
        run(line)
    assert re.findall(r"Webhook (\d) of job ([\d,]+),", run("resend --failed").stdout) == [("1", "1,2"), ("3", "2")]


@pytest.mark.parametrize("command", ["pause", "resume", "run", "resend"])
def test_an_unknown_id_leaves_the_others_alone(scheduler0_mock, app, run, command):
    create(scheduler0_mock, 0, 0, 0)
    run("advance 12h")
    run("pause 2")
    app.jobs, before = [], scheduler0_mock.state()
    done = run(f"{command} 1 2 99")
    assert (done.returncode, done.stdout, "99 does not exist" in done.stderr) == (2, "", True)
    assert (app.jobs, scheduler0_mock.state()) == ([], before)


def test_several_ids_have_the_output_of_each(scheduler0_mock, app, run):
    create(scheduler0_mock, 0, 0)
    assert run("pause 1 2 1").stdout == "Job 1 is inactive.\nJob 2 is inactive.\n"
    assert [job["status"] for job in json.loads(run("resume 2 1 --json").stdout)["jobs"]] == ["active"] * 2
    app.broken = [1]
    done = run("run 1 2")
    assert (done.returncode, re.findall(r"^Job \d \w+", done.stdout, re.M)) == (1, ["Job 1 failed", "Job 2 succeeded"])
    assert [each["jobIds"] for each in json.loads(run("resend 2 1 --json").stdout)["webhooks"]] == [[2], [1]]
    assert json.loads(run("run 1 --json").stdout)["jobId"] == 1
    assert run("resend").returncode == run("resend 1 --failed").returncode == 2
