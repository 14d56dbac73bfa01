"""The verdict names what a passing test has set up in vain, and why."""

import contextlib
import http.client

import pytest
from support.login import LOGIN
from support.raw_world import JOB, RawWorld

from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest


def api(method, path, body=None, responds=True):
    def send(world):
        client, count = RawWorld(world.url, 123), len(world.requests())
        client.headers = LOGIN
        response = client.send(method, path if path.startswith("/") else f"/api/v1/{path}", body)
        world.requests(at_least=count + 1, within=60)
        with contextlib.suppress(ConnectionError, http.client.HTTPException):
            return response()[1] if responds else None

    return send


def control(method, path, /, **body):
    return lambda world: world.call(method, path, body or None)


def fault(name, **parameters):
    return control("PUT", f"faults/{name}", **parameters)


def sink(name, *statuses, **fields):
    return control("PUT", f"sinks/{name}", answers=[{"status": each, **fields} for each in statuses])


def stubs(*prompts):
    return control("PUT", "prompts", answers=[{"prompt": each, "decision": "reject"} for each in prompts])


def verdict(world, outcome="passed", **facts):
    return world.call("POST", "test/verdict", {"outcome": outcome, **facts})


def notes(world, *steps):
    for step in steps:
        step(world)
    result = verdict(world)
    # An unused fault fails the test, and other unused set-up only warns. No other finding may hide the notes.
    assert {each["name"] for each in result["findings"]} <= {"unused"}, result["failure"]
    return [each["sentence"] for each in result["findings"]] + [each["text"] for each in result["unused"]]


CREATE = api("POST", "jobs", [{**JOB, "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}])
LIST, HEALTH = api("GET", "jobs"), api("GET", "healthcheck")
HOUR, DAY = control("POST", "clock/advance", by="PT1H"), control("POST", "clock/advance", by="PT24H")
END, RESET = control("DELETE", "faults"), lambda world: world.reset()
OUTCOMES = control("PUT", "executors/456/outcomes", outcomes=[{"result": "failure"}])
ASK = api("POST", "ai/prompt", {"prompt": "Remind me every day at 9am"})
ASK_OTHER = api("POST", "ai/prompt", {"prompt": "Send the report every day at 9am"})
TABLE = stubs("Pay*", "Remind me*", "Call*")
LONG_TABLE = [f"Pay invoice {number}" for number in range(100)]
ANY_PROMPT = {"prompt": "*", "jobs": [{"cronExpression": "0 9 * * *"}]}
JOBS_FOR_ALL = control("PUT", "prompts", answers=[ANY_PROMPT])
FORWARD = control("PUT", "forwarding", to="http://127.0.0.1:1", path="/hook")  # No job runs after it.
AUDIT = api("POST", "executors", {
    "name": "audit", "type": "webhook_url", "webhookUrl": "/__sink/audit", "webhookMethod": "POST", "createdBy": "me"})
FLASK_JOB = api("POST", "/scheduler/jobs", {"id": "tea", "func": "app:tea", "trigger": "cron", "hour": 8})


@pytest.mark.parametrize("steps, reason", [
    ([fault("status", where={"method": "PUT", "path": "/jobs/{id}"}), CREATE],
     "no request matched after it was set up; the requests were POST /jobs"),
    ([CREATE, fault("task-fails")], "no task followed"),
    ([CREATE, fault("webhook-twice"), HOUR],
     "no webhook was sent after it was set up; the clock went from 2026-01-01T00:00:00Z to 2026-01-01T01:00:00Z, "
     "and the next run is due at 2026-01-01T09:00:00Z"),
    ([CREATE, OUTCOMES, fault("webhook-twice"), DAY], "executor 456 has scripted outcomes"),
    ([CREATE, fault("missed-run", where={"job": 2}), DAY], "the runs were of job 1 of executor 456"),
    ([fault("status", status=500, times=1), fault("status", times=1), LIST],
     '(status=500, times=1) never took effect: a later call replaced it; to keep both, give the second a name'),
    ([fault("status", times=1), fault("status", times=1), LIST], "a later call replaced it"),
    ([fault("status", after=1), LIST], "only 1 match"),
    ([fault("leader-change"), HOUR, CREATE], "its duration had ended before POST /jobs"),
    ([fault("no-leader"), LIST], "it did not apply to GET /jobs"),
    ([fault("status"), fault("gateway-page"), LIST], "other faults that applied: status"),
    ([fault("status"), END, LIST], "between its set-up and its end"),
    ([fault("status"), RESET, LIST], "between its set-up and the reset"),
    ([control("PUT", "functions/app:tea", result="raises"), RESET, FLASK_JOB, DAY], "and the reset"),
    ([sink("quickstart", 500), fault("webhook-status"), CREATE, DAY], "that applied: webhook-status"),
    ([OUTCOMES, FLASK_JOB, DAY], "the runs were of job flask:tea"),
    ([OUTCOMES, DAY], "executor 456 never took effect: no scheduled run fell due"),
    ([sink("quikstart", 500), CREATE, DAY],
     "it received nothing after it was set up; the sinks that did are quickstart"),
    ([sink("quickstart", 500), sink("quickstart", 200), CREATE, DAY], "list them in one call"),
    ([sink("quickstart", 204, 500)], "no sink received anything"),
    ([sink("quickstart", 204, delay="PT1S")], "no sink received anything"),
    ([control("PUT", "executors/456/outcomes", outcomes=[{"result": "success", "delay": "PT1S"}])],
     "no scheduled run"),
    ([control("PUT", "executors/456/outcomes", outcomes=[], then="timeout")], "no scheduled run"),
    ([control("PUT", "functions/app:tea", delay="PT1S")], "no function was called"),
    ([FORWARD, sink("quickstart", 500), HOUR], "webhooks are forwarded to the application"),
    ([FORWARD, AUDIT, sink("audit", 500), HOUR], "after it was set up; the clock went"),
    ([TABLE], "shared set-up belongs in a seed"),
    ([ASK, TABLE], "no prompt was answered after it was set up"),
    ([TABLE, control("DELETE", "prompts")], "between its set-up and its end"),
    ([TABLE, ASK_OTHER], 'the prompts were "Send the report every day at 9am"'),
    ([TABLE, ASK, ASK_OTHER], 'the prompts included "Send the report every day at 9am"'),
    ([TABLE, ASK, ASK_OTHER], 'the stubs of the prompts "Pay*", "Call*" never'),
    ([stubs("Remind*"), stubs("Remind me", "Remind*"), ASK], '"Remind me" never took effect: a wider row'),
    ([TABLE, JOBS_FOR_ALL, ASK], '"Remind me*" never took effect: a later call replaced it'),
    ([stubs("Remind*", "Remind me*", "Pay*"), ASK], '"Remind me*" never took effect: an earlier stub answered'),
    ([stubs("*9am", "Remind me*"), ASK], "an earlier stub answered"),
    ([JOBS_FOR_ALL, control("PUT", "prompts", answers=[ANY_PROMPT, {"prompt": "*", "decision": "clarify"}]), ASK],
     "an earlier stub answered"),
    ([stubs("Remind*", *LONG_TABLE, "Remind me*"), ASK], "an earlier stub answered"),
    ([stubs("Remind*", *LONG_TABLE), sink("quickstart", 500), ASK], "no sink received anything"),
    ([TABLE, stubs("Send*"), ASK, ASK_OTHER], '"Remind me*" never took effect: a later call replaced it'),
    ([control("PUT", "functions/app:tee", result="raises"), FLASK_JOB, DAY], "the calls were of app:tea"),
    ([stubs("Send with password=hunter2hunter2")], "password=***"),
])
def test_the_note_gives_the_reason(scheduler0_mock, steps, reason):
    (note,) = notes(scheduler0_mock, *steps)
    assert reason in note


@pytest.mark.parametrize("steps", [
    [fault("status", times=3), LIST, END],
    [fault("status"), LIST, RESET],
    [fault("status"), fault("status"), LIST],
    [fault("status", times=1), RESET, fault("status", times=1), LIST],
    [fault("status", chance=0.01)],
    [fault("status"), control("PUT", "clock", mode="frozen", now="2027-01-01T00:00:00Z"), LIST],
    [fault("status"), control("PUT", "snapshots/a"), END, control("POST", "snapshots/a/restore"), LIST],
    [control("PUT", "state", extends="quickstart", faults=[{"name": "status"}])],
    [control("PUT", "test", options={"faults": {"status": {}}})],
    [control("PUT", "test", options={"acceptDifferences": ["unused"]}), fault("status")],
    [control("PUT", "sweep", variant="webhook-twice"), fault("status")],
    [fault("follower"), HEALTH],
    [fault("leader-change"), END, HEALTH],
    [fault("ai-quota-used"), api("GET", "accounts/123/ai/usage")],
    [OUTCOMES, api("POST", "executors/456/test-invoke", {})],
    [control("PUT", "executors/456/outcomes", outcomes=[], then="failure"), CREATE, DAY],
    [sink("quickstart", 500), CREATE, DAY, sink("quickstart", 200)],
    [sink("quickstart", 204)],
    [sink("quickstart", 204), sink("quickstart", 500), CREATE, DAY],
    [control("PUT", "executors/456/outcomes", outcomes=[{"result": "success"}])],
    [control("PUT", "functions/app:tea", result="success")],
    [TABLE, ASK],
    [TABLE, lambda world: world.snapshot().restore(), ASK],
    [stubs("Remind*"), stubs("Pay*", "Remind*"), ASK],
    [stubs("*"), stubs("Pay*", "Remind*", "*"), ASK],
    [TABLE, JOBS_FOR_ALL, ASK_OTHER],
    [JOBS_FOR_ALL, TABLE, ASK],
    [JOBS_FOR_ALL, control("PUT", "prompts", answers=[{"prompt": "*", "decision": "clarify"}, ANY_PROMPT]), ASK],
    [TABLE, ASK, control("DELETE", "prompts")],
    [TABLE, stubs("Remind*"), ASK],
    [stubs("Remind me*", "Remind*", "*"), ASK],
    [stubs("Remind me*"), ASK, stubs("Remind me*")],
    [control("PUT", "functions/app:tea", result="missing"), FLASK_JOB,
     control("PUT", "functions/app:tea", result="success")],
    [fault("status"), lambda world: verdict(world, "failed", continues=True)],
    [fault("status"), lambda world: verdict(world, "skipped")],
])
def test_there_is_no_needless_note(scheduler0_mock, steps):
    assert notes(scheduler0_mock, *steps) == []


def test_a_shared_world_is_judged_at_its_end(scheduler0_mock):
    scheduler0_mock.fault("status")
    meanwhile = verdict(scheduler0_mock, continues=True)
    assert (meanwhile["failed"], meanwhile["warnings"]) == (False, [])
    assert len(notes(scheduler0_mock)) == 1


def catalogue():
    with Server() as server:
        return server.world().call("GET", "faults/catalog")["faults"]


@pytest.mark.parametrize("entry", catalogue(), ids=lambda entry: entry["name"])
def test_every_fault_gets_a_note_unless_it_has_applied(scheduler0_mock, entry):
    world, name = scheduler0_mock, entry["name"]
    switch_on = fault(name, **{key: "PT0.001S" for key in entry["parameters"] if key == "delay"}, times=1)
    (note,) = notes(world, switch_on, control("POST", "clock/advance", by="PT1S"))
    assert note.startswith(f"the fault {name} (")
    switch_on(world)
    jobs = [{**JOB, "spec": "", "startDate": f"2026-01-01T{time}Z"} for time in ("00:00:05", "23:45:00")]
    created = api("POST", "jobs", jobs, responds=name != "stall")(world)
    task = created["data"] if isinstance(created, dict) and created["success"] else "none"
    update = api("PUT", "jobs/1", {**jobs[0], "modifiedBy": "me"})
    assert notes(world, api("GET", f"async-tasks/{task}"), update, LIST, ASK, DAY, HOUR) == []
    assert world.faults()[0].applied == 1


def test_faults_on_says_what_it_has_replaced(scheduler0_mock, cli):
    url = scheduler0_mock.url
    first, second = (cli("faults", "on", "status", f"status={each}", "--url", url) for each in (500, 503))
    assert "replaced" not in first.stdout + first.stderr
    assert "replaced 'status status=500'" in second.stdout + second.stderr
    assert len(notes(scheduler0_mock)) == 2
