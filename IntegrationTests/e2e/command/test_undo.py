"""`undo`, `redo` and the `resend` between them. `UndoTests` has the rules for changes and limits."""

import json
import re
import signal
import sqlite3
import subprocess
import threading
from concurrent.futures import ThreadPoolExecutor

import pytest
import requests
from support.calls import JOB, api, fill
from support.checkout import ROOT
from support.login import LOGIN
from support.receivers import receiver

from scheduler0_mock import Server

NOW = "2026-01-01T00:00:00Z"
JOBS = [{**JOB, "data": "tea"}, {"executorId": 456, "startDate": "+2h", "data": "once"}]
FOLLOW_UP = {**JOB, "spec": "@yearly", "startDate": "2026-01-03T00:00:00Z"}


@pytest.fixture
def app():
    def respond(request):
        server.bodies.append(json.loads(request.body))
        server.work()
        request.reply(server.status, server.reason)

    with receiver(respond) as server:
        server.bodies, server.status, server.reason, server.work = [], 200, b"", lambda: None
        yield server


@pytest.fixture
def start(cli, app, tmp_path):
    """Starts a server with two jobs. Returns its world, and a function that runs a command line against it."""
    (tmp_path / "seed.json").write_text(json.dumps({"extends": "quickstart", "jobs": JOBS}))
    servers = []

    def start(**options):
        servers.append(Server(seed_file=tmp_path / "seed.json", forward_to=app.url, **options).start())

        def run(line, code=0):
            done = cli(*line.split(), "--url", servers[-1].url)
            assert done.returncode == code, (line, done.stdout, done.stderr)
            return done.stdout + done.stderr

        return servers[-1], servers[-1].world(), run

    yield start
    for server in servers:
        server.stop()


def plans(world):
    return world.call("GET", "clock")["mode"], [(job.next, job.status, job.last) for job in world.jobs()]


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_the_guides_transcript(cli, app):
    page = (ROOT / "docs/guides/local-development.md").read_text().replace("http://localhost:3000", app.url)
    steps = re.findall(r"^\$ scheduler0-mock (.*)\n((?:[^$`].*\n)*)", page, re.MULTILINE)
    assert len(steps) >= 3
    app.status, app.reason = 500, b"no such user"
    with Server(now=NOW, forward_to=app.url, forward_path="/hooks/due") as server:
        job = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00", "data": "daily report"}
        server.world().call("POST", "jobs", job)
        app.work = lambda: api(server.world(), "POST", "/api/v1/jobs", [FOLLOW_UP])
        for line, expected in steps:
            command, _, comment = line.partition("#")
            if "fixed" in comment:
                app.status = 200
            done = cli(*command.split(), "--url", server.url)
            assert (done.stdout + done.stderr).replace(f" --url {server.url}", "").split() == expected.split()


@pytest.mark.parametrize("database", [None, "dev.db"])
def test_the_same_webhooks_come_again_and_all_of_it_replays(start, app, cli, tmp_path, database):
    _, world, run = start(now=NOW, database=database and tmp_path / database)
    quota = run("quota")
    run("advance 1d")
    assert run("quota") != quota
    assert f"{NOW} (frozen)" in (printed := run("undo")) and "same webhook keys" in printed
    assert run("quota") == quota and run("jobs 1").count(", undone") == 1
    assert "every move has been undone" in run("undo", 2)
    run("advance 1d")
    assert len(app.bodies) == 4 and app.bodies[:2] == app.bodies[2:]
    assert [row.get("undone") for row in world.call("GET", "deliveries")["deliveries"]] == [True, True, None, None]
    run("save bug.json")
    assert "every response matches" in cli("replay", "bug.json").stdout


@pytest.mark.parametrize("between", [[], ["clock real"]])
def test_all_lets_the_clock_run_as_if_nobody_had_advanced(start, between):
    _, world, run = start()
    before = plans(world)
    assert f"'scheduler0-mock undo --url {world.url}'" in run("advance 1d")
    run("advance 2h")
    for line in between:
        assert f"'scheduler0-mock undo --all --url {world.url}'" in run(line)
    assert "(real)" in run("undo --all")
    assert plans(world) == before


def test_a_move_after_the_clock_has_run_begins_a_series(start):
    _, world, run = start()
    before = plans(world)
    for line in ("advance 1d", "clock real"):
        run(line)
    between = plans(world)
    for line in ("advance 3d", "clock freeze 2040-01-01", "undo --all"):
        run(line)
    assert plans(world) == between != before
    run("undo --all")
    assert plans(world) == before


def test_a_frozen_world_goes_back_one_move_or_to_its_first(start):
    _, world, run = start(now=NOW)
    before = world.state()
    for line in ("clock freeze 2030-01-01", "advance 1d", "advance 1d", "advance 1d"):
        run(line)
    assert "2030-01-03T00:00:00Z" in run("undo")
    assert json.loads(run("undo --all --json"))["clock"]["now"] == NOW
    assert world.state() == before


def test_a_new_job_is_lost_only_by_force(start):
    _, world, run = start(now=NOW)
    run("advance 1d")
    api(world, "POST", "/api/v1/jobs", [FOLLOW_UP])
    before = world.state()
    refusal = run("undo", 2)
    assert "POST /api/v1/jobs" in refusal and "add --force" in refusal
    assert world.state() == before
    assert "Discarded: POST /api/v1/jobs." in run("undo --force")
    assert len(world.jobs()) == 2
    run("redo")
    assert world.state() == before
    assert not any(row.get("undone") for row in world.call("GET", "deliveries")["deliveries"])
    assert "nothing to redo" in run("redo", 2)


@pytest.mark.parametrize("headers, code", [({}, 0), ({"X-Mock-Viewer": "web UI"}, 2)])
def test_only_the_applications_writes_belong_to_the_advance_also_in_a_replay(start, app, cli, headers, code):
    _, world, run = start(now=NOW)
    app.work = lambda: api(world, "POST", "/api/v1/jobs", [FOLLOW_UP], {**LOGIN, **headers})
    run("advance 1d")
    assert "POST /api/v1/jobs (2 times)" in run("undo", code)
    for line in ("undo --force" if code else "redo", "save bug.json"):
        run(line)
    assert "every response matches" in cli("replay", "bug.json").stdout


def test_a_write_whose_response_a_fault_replaces_needs_force(start):
    _, world, run = start(now=NOW)
    world.call("PUT", "faults/reset", {"times": 1})
    run("advance 1d")
    with pytest.raises(requests.ConnectionError):
        api(world, "POST", "/api/v1/jobs", [JOB])
    assert "POST /api/v1/jobs" in run("undo", 2)


def test_a_reset_is_undone_and_the_rest_replays(start, cli):
    _, world, run = start(now=NOW)
    run("advance 1d")
    world.call("POST", "jobs", {"spec": "@daily", "startDate": "2027-01-01"})
    before = world.state()
    run("reset")
    assert "The reset is undone" in run("undo")
    assert world.state() == before
    for line in ("redo", "advance 1d", "undo", "redo", "save bug.json"):
        run(line)
    assert "every response matches" in cli("replay", "bug.json").stdout


def logs(world):
    paths = {"requests": "requests", "deliveries": "deliveries", "deliveries/failed": "deliveries"}
    rows = {path: [row["id"] for row in world.call("GET", path)[name]] for path, name in paths.items()}
    return {**rows, "failures": world.call("GET", "failures")["failures"]}


def test_undoing_a_reset_brings_back_the_logs(start, app):
    _, world, run = start(now=NOW)
    app.status = 500
    api(world, "GET", "/api/v1/jobs")
    # No worker pulls this job, so its run fails without a webhook.
    api(world, "POST", "/api/v1/local-executors", {"name": "laptop", "command": "true", "createdBy": "me"})
    world.call("POST", "jobs", {"executorId": 457, "startDate": "2026-01-01T01:00"})
    run("advance 1d")
    before = logs(world)
    assert all(before.values()), before
    for line in ("reset", "reset"):
        run(line)
        assert not any(logs(world).values())
        assert "error" in world.call("GET", "deliveries/1", taken=(404,))
    run("undo")
    assert logs(world) == before
    run("redo")
    assert not any(logs(world).values())
    run("advance 1d")
    run("undo")
    run("undo")
    assert logs(world)["deliveries/failed"] == before["deliveries/failed"]
    app.status = 200
    run(f"resend {before['deliveries'][0]}")
    app.status = 500
    run("resend --failed", 1)
    run("redo")
    assert all(row["undone"] for row in world.call("GET", "deliveries")["deliveries"])
    assert logs(world)["deliveries/failed"] == []
    run("undo")
    app.status = 200
    assert run("resend --failed").count("succeeded") == len(before["deliveries/failed"]) - 1
    world.call("POST", "reset")
    assert not any(logs(world).values())


def recorded_steps(world, cli, tmp_path):
    """Returns the steps of the world's recording as text, after checking that it replays."""
    text = json.dumps(world.call("GET", "recording"))
    (tmp_path / "bug.json").write_text(text)
    assert "every response matches" in (replayed := cli("replay", "bug.json").stdout), replayed
    return json.dumps(json.loads(text)["steps"])


@pytest.mark.parametrize("edits_seed", [False, True])
def test_undoing_a_reset_brings_back_the_recording(start, cli, tmp_path, edits_seed):
    _, world, run = start(now=NOW)
    api(world, "GET", "/api/v1/jobs?note=the-bug")
    run("advance 1d")
    if edits_seed:
        jobs = [{**JOB, "data": json.dumps({"password": "open-sesame"})}]
        (tmp_path / "seed.json").write_text(json.dumps({"extends": "quickstart", "jobs": jobs}))
    for line in ("reset", "advance 1d", "reset", "undo", "undo", "undo", "resend 1", "advance 1d"):
        run(line)
        api(world, "GET", "/api/v1/jobs")
    world.call("POST", "reset")
    api(world, "GET", "/api/v1/jobs")
    steps = recorded_steps(world, cli, tmp_path)
    assert "the-bug" in steps and "open-sesame" not in steps
    run("reset")
    assert "the-bug" not in recorded_steps(world, cli, tmp_path)


@pytest.mark.parametrize("waits", [True, False], ids=["for a webhook", "for nothing"])
def test_undoing_a_reset_that_ended_an_advance_brings_back_the_recording(start, app, cli, tmp_path, waits):
    _, world, run = start(now=NOW)
    api(world, "GET", "/api/v1/jobs?note=the-bug")
    has_arrived, may_respond = threading.Event(), threading.Event()
    app.work = lambda: (has_arrived.set(), may_respond.wait(30))
    if not waits:
        world.settings(deliveries="simulated", execution_quota="unlimited")
        world.call("POST", "jobs", {"executorId": 456, "spec": "*/30 * * * * *"})

    def has_moved():  # Without the header this read would be a step, which races with the advance.
        clock = requests.get(f"{world.url}/__admin/clock", headers={"X-Mock-Viewer": "test"}, timeout=30)
        return clock.json()["now"] != NOW

    with ThreadPoolExecutor() as pool:
        advance = pool.submit(world.call, "POST", "clock/advance", {"by": "300d"})
        while not (has_arrived.is_set() if waits else has_moved()):
            assert not advance.done()
        world.call("POST", "seed/reload")
        assert "cutShort" in advance.result()
    may_respond.set()
    for line in ("undo", "advance 1h"):
        run(line)
        api(world, "GET", "/api/v1/jobs")
    assert "the-bug" in recorded_steps(world, cli, tmp_path)


@pytest.mark.parametrize("line", ["clock freeze 2030-01-01", "reset", "undo"])
def test_a_locked_database_is_named_and_nothing_changes(start, tmp_path, line):
    _, world, run = start(now=NOW, database=tmp_path / "dev.db")
    run("advance 1d")
    before = world.state(), world.call("GET", "clock/history")
    other = sqlite3.connect(tmp_path / "dev.db")
    other.execute("BEGIN IMMEDIATE")
    assert "locked by another program" in run(line, 2)
    other.close()
    assert (world.state(), world.call("GET", "clock/history")) == before


def test_a_webhook_at_a_breakpoint_is_listed_as_undone(start, app, program):
    _, world, run = start(now=NOW)
    called, resume = threading.Event(), threading.Event()
    app.work = lambda: (called.set(), resume.wait(60))
    with subprocess.Popen([program, "advance", "1d", "--url", world.url], stdout=subprocess.DEVNULL) as advance:
        assert called.wait(60)
        advance.send_signal(signal.SIGTERM)
    try:
        world.call("DELETE", "clock/advance", taken=(409,))
        run("undo")
    finally:
        resume.set()
    assert [row.get("undone") for row in world.call("GET", "deliveries")["deliveries"]] == [True]


def test_resend_uses_the_present_secret_and_url_and_skips_deleted_jobs(start, app):
    _, world, run = start(now=NOW)
    app.status = 401
    for line in ("advance 1d", "delete 2"):
        run(line)
    executor = {"name": "app", "type": "webhook_url", "webhookMethod": "POST", "modifiedBy": "me"}
    api(world, "PUT", "/api/v1/executors/456", {**executor, "webhookUrl": "http://app/new", "webhookSecret": "right"})
    app.status = 200
    run("resend --failed")
    path, headers = app.seen[-1]
    assert (path, headers["X-Webhook-Secret"], app.bodies[2:]) == ("/new", "right", app.bodies[1:2])


def test_a_run_that_fails_after_a_restore_is_resent(start, app):
    _, world, run = start(now=NOW)
    world.call("PUT", "snapshots/start")
    for app.status in (500, 200, 500):
        world.call("POST", "snapshots/start/restore")
        run("advance 3h")
    app.status = 200
    assert run("resend --failed").count("sent again") == 1


@pytest.mark.slow
def test_failed_runs_outlast_their_error_pages(start, app):
    _, world, run = start(now=NOW)
    app.respond = lambda request: request.reply(500, body=b"x" * 72_000)
    world.call("POST", "jobs", {"spec": "0 * * * * *", "startDate": "2026-01-01T00:01"})
    run("advance 560m")
    assert world.call("GET", "deliveries?limit=1")["evicted"]
    failed = len(app.seen)
    app.respond = lambda request: request.reply()
    assert run("resend --failed").count("succeeded") == failed


def test_a_long_advance_shows_its_early_failures(start, app):
    _, _, run = start(now=NOW)
    app.work = lambda: setattr(app, "status", 500 if len(app.bodies) == 1 else 200)
    table = run("advance 100d")
    assert re.search(r"^1 +tea +100 +success$", table, re.M) and re.search(r"^2 +once +1 +1 failed .*500", table, re.M)
    assert "2026-05-13T00:00:00Z" in run("advance 1mo2d")
    assert "2026-06-13T00:00:00Z" in run("advance 1month")
    assert "2027-06-13T00:00:00Z" in run("advance 1y")


def test_reads_runs_and_resent_webhooks_need_no_force(start):
    run = start(now=NOW)[2]
    for line in ("advance 1d", "jobs", "run 1", "resend 1", "undo"):
        run(line)


def test_each_reason_for_nothing_to_undo_is_named(start, tmp_path):
    _, world, run = start(now=NOW, database=tmp_path / "dev.db")
    world.advance(days=1)
    assert "has not been moved by a command" in run("undo", 2)
    run("advance soon", 2)
    assert "has not been moved by a command" in run("undo --all", 2)
    run("advance 1d")
    assert world.call("GET", "snapshots") == {"snapshots": []}
    world.call("POST", "reset")
    assert "has been reset" in run("undo", 2)
    assert "does not exist; nothing was undone" in run("undo --world typo", 2)


def test_an_advance_that_waits_for_a_handler_refuses_it(start, app, program):
    _, world, run = start(now=NOW)
    called, resume = threading.Event(), threading.Event()
    app.respond = lambda request: (called.set(), resume.wait(60), request.reply())
    with subprocess.Popen([program, "advance", "1d", "--url", world.url], stdout=subprocess.DEVNULL):
        assert called.wait(60)
        try:
            assert "an advance is in progress" in run("undo", 2)
        finally:
            resume.set()
    run("undo")


def test_an_undo_beyond_the_start_of_the_recording_begins_a_new_one(start, cli):
    _, world, run = start(now=NOW)
    run("advance 1d")
    fill(world, 18)
    for line in ("undo", "advance 2d", "undo", "advance 1d", "save bug.json"):
        run(line)
    assert "every response matches" in cli("replay", "bug.json").stdout


def test_an_undo_after_a_restart_does_not_let_save_replace_a_recording_with_an_empty_one(start, tmp_path):
    server, _, run = start(now=NOW, database=tmp_path / "dev.db")
    run("advance 1d")
    run("save bug.json")
    saved = (tmp_path / "bug.json").read_text()
    server.stop()
    _, _, run = start(now=NOW, database=tmp_path / "dev.db")
    run("undo --all")
    assert "was not replaced" in run("save bug.json", 2) and (tmp_path / "bug.json").read_text() == saved


def test_a_hint_names_the_chosen_world(start, app):
    _, _, run = start()
    app.status = 500
    run("reset --world demo")
    hints = re.findall(r"'scheduler0-mock (.*?)'", run("advance 3h --world demo") + run("clock real --world demo"))
    assert len(hints) == 4 and all(hint.endswith(" --world demo") for hint in hints)


def test_undoing_all_says_that_an_earlier_series_remains(start):
    _, _, run = start()
    for line in ("advance 3d", "clock real", "advance 1d"):
        run(line)
    assert "Moves from before the clock last showed the real time remain" in run("undo --all")
    assert "remain" not in run("undo --all")


def test_resending_an_undone_webhook_does_not_settle_the_run_that_replaces_it(start, app):
    _, _, run = start()
    for app.status, line in [(500, "advance --next"), (500, "undo"), (200, "resend 1"), (500, "advance --next")]:
        run(line)
    app.status = 200
    assert "Webhook 3 of job" in run("resend --failed")
