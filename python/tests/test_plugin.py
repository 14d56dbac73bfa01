"""The fixture `scheduler0_mock` and what can be said of it."""

import os
import pathlib
import signal
import subprocess
import sys

import pytest

import scheduler0_mock

DAILY = """
from scheduler0.types import JobRequestBody

def daily(client, spec="0 0 9 * * *", start="2026-01-01T09:00:00Z"):
    body = JobRequestBody(project_id=123, executor_id=456, timezone="UTC", spec=spec, start_date=start, created_by="me")
    return client.get_async_task(client.create_job(body)["data"])
"""

SERVICE = """
import json
from types import SimpleNamespace

import requests
from scheduler0.types import JobRequestBody

class my_service:
    def __init__(self, client):
        self.client = client
        self.executor = client._post("/executors", {
            "name": "reminders", "type": "webhook_url", "webhookUrl": f"{client.base_url}/__sink/reminders",
            "webhookMethod": "POST", "webhookSecret": "secret", "createdBy": "me"})["data"]["id"]

    def every(self, spec, what, start):
        body = JobRequestBody(
            project_id=123, executor_id=self.executor, timezone="UTC", spec=spec, start_date=start, data=what,
            created_by="me")
        try:
            task = self.client.create_job(body)
        except requests.HTTPError:
            task = self.client.create_job(body)
        for _ in range(10):
            done = self.client.get_async_task(task["data"])["data"]
            if done["state"] == 2 and done["output"]:
                return SimpleNamespace(**json.loads(done["output"])[0])
        raise TimeoutError(done)
"""


def test_the_sample_of_the_docs(pytester, passes):
    """With a service such as a user might have: it keeps reminders as jobs, and tries again."""
    pytester.makepyfile(service=SERVICE)
    passes("""
from service import my_service

def test_retry(scheduler0_mock):
    scheduler0_mock.fault("status", status=503, times=1, where={"path": "/jobs"})
    job = my_service(scheduler0_mock.client()).every("0 0 9 * * *", "tea", start="2026-01-01T09:00:00Z")
    assert [r.status for r in scheduler0_mock.requests(path="/jobs")] == [503, 202]
    assert scheduler0_mock.advance(days=7).fired == 7
    hook = scheduler0_mock.sink("reminders").wait(count=7, timeout=5)[0]
    assert hook.json["job"]["id"] == job.id
""")


@pytest.mark.parametrize("version", ["1.0.0", "1.2.0"])
@pytest.mark.parametrize("profile", ["documented", "server"])
def test_the_first_sample_of_the_readme_runs_as_written(passes, monkeypatch, version, profile):
    monkeypatch.setenv("PYTHONPATH", os.path.join(os.environ["SDKS"], version))
    text = (pathlib.Path(__file__).parents[2] / "README.md").read_text()
    sample = text.split("```python\n")[1].split("```")[0]
    passes(sample, "--scheduler0-mock-strict", f"--scheduler0-mock-profile={profile}")


def test_each_test_has_a_new_world_that_stands_still(passes):
    passes(
        DAILY + """
import pytest

@pytest.mark.parametrize("name", ["a", "a/b", "ä ?#%", "x" * 300])
def test_world(scheduler0_mock, name):
    assert scheduler0_mock.now.isoformat() == "2026-01-01T00:00:00+00:00"
    assert scheduler0_mock.client().list_jobs()["data"]["total"] == 0
    daily(scheduler0_mock.client())
    assert scheduler0_mock.advance(days=7).fired == 7
""", count=4)


def test_two_files_may_have_a_test_of_the_same_name(pytester):
    source = DAILY + """
def test_same(scheduler0_mock):
    assert scheduler0_mock.client().list_jobs()["data"]["total"] == 0
    daily(scheduler0_mock.client())
"""
    pytester.makepyfile(test_one=source, test_two=source)
    pytester.runpytest_subprocess().assert_outcomes(passed=2)


def test_a_server_for_each_worker(passes):
    passes(
        DAILY + """
import pytest

@pytest.mark.parametrize("round", range(20))
def test_world(scheduler0_mock, round):
    daily(scheduler0_mock.client())
    assert scheduler0_mock.advance(days=1).fired == 1
""", "-n", "2", count=20)


def test_costs_nothing_when_unused(passes):
    passes("""
import sys

def test_nothing_loaded():
    assert "scheduler0_mock.server" not in sys.modules and "http.client" not in sys.modules
""", "-p", "no:asyncio", "-p", "no:xdist", "-p", "no:time_machine")


def test_a_failed_test_tells_what_happened(fails):
    text = fails(DAILY + """
def test_retry(scheduler0_mock):
    scheduler0_mock.fault("status", status=503, times=1, where={"path": "/jobs"})
    scheduler0_mock.sink("quickstart").answer(500)
    client = scheduler0_mock.client()
    for call in (daily, daily, lambda client: client._get("/jbos")):
        try: call(client)
        except Exception: pass
    scheduler0_mock.advance(days=2)
    assert False
""")
    assert "clock: frozen, 2026-01-03T00:00:00Z; next run 2026-01-03T09:00:00Z" in text
    assert "503 POST /jobs  (fault status)" in text
    assert "202 POST /jobs" in text
    assert 'did you mean GET /api/v1/jobs: "jbos" should be "jobs"?' in text
    assert "2026-01-02T09:00:00Z job 1 to the sink quickstart: answered 500, 2 times" in text
    assert "status: applied once, 0 left" in text


ARRIVED = DAILY + """
def test_arrived(scheduler0_mock):
    daily(scheduler0_mock.client())
    scheduler0_mock.advance(days=120)
    assert len(scheduler0_mock.deliveries()) == len(scheduler0_mock.sink("quickstart").received()) == 120
    scheduler0_mock.sink("quikstart").wait(timeout=0)
"""


def test_a_misspelt_sink_is_seen(fails):
    assert "webhooks that arrived: 120 at the sink quickstart" in fails(ARRIVED)


def test_the_debugger_begins_with_what_happened(pytester):
    path = pytester.makepyfile(ARRIVED)
    run = subprocess.run([sys.executable, "-m", "pytest", "--pdb", path], input="q\n", capture_output=True, text=True)
    before, prompt, _ = run.stdout.partition("(Pdb)")
    assert prompt and "webhooks that arrived: 120" in before


def test_a_failed_test_tells_why_nothing_runs(fails):
    text = fails(DAILY + """
def test_never(scheduler0_mock):
    daily(scheduler0_mock.client(), "0 0 9 30 2 *", start=None)
    scheduler0_mock.sink("quickstart").wait()  # A job without a start runs at once, whatever its spec.
    assert scheduler0_mock.advance(days=7).fired == 7
""")
    assert "job 1, `0 0 9 30 2 *` (" in text and ", UTC): impossible" in text
    # The assertion itself is short enough to be read.
    assert "Advance(from_=2026-01-01T00:00:00Z, to=2026-01-08T00:00:00Z, fired=0, succeeded=0, failed=0).fired" in text


def test_the_answer_of_a_webhooks_receiver_is_told(fails):
    text = fails(DAILY + """
import http.server, threading

class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_error(422, "no field tea")

def test_refused(scheduler0_mock):
    with http.server.HTTPServer(("127.0.0.1", 0), Receiver) as receiver:
        threading.Thread(target=receiver.handle_request, daemon=True).start()
        client = scheduler0_mock.client()
        url = f"http://127.0.0.1:{receiver.server_port}/hook"
        executor = {"name": "app", "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST"}
        client._put("/executors/456", {**executor, "modifiedBy": "me"})
        daily(client)
        assert scheduler0_mock.advance(days=1).failed == 0
""")
    assert "/hook: answered 422" in text and "no field tea" in text


def test_a_client_that_goes_elsewhere_is_told_where_the_world_is(fails):
    text = fails("def test_lost(scheduler0_mock): assert False")
    assert "requests: none; a client reaches this world at http://127.0.0.1:" in text


def test_a_failed_test_names_sync_time_and_the_quirks_that_it_met(fails):
    source = DAILY + """
def test_daily(scheduler0_mock):
    daily(scheduler0_mock.client(), "0 9 * * *", "2099-06-01T00:00:00Z")
    assert scheduler0_mock.advance(days=1).runs
"""
    text = fails(source, "--scheduler0-mock-profile=server")
    assert "the clocks differ" in text and "scheduler0_mock_sync_time = true" in text
    assert "cron-seconds-first" in text
    assert "the clocks differ" not in fails(source, "--scheduler0-mock-sync-time")


PAST = "past-dates-refused"
DIFFERENT = """
from scheduler0.types import JobRequestBody

def test_start(scheduler0_mock):
    # The real server first runs a job at its start, even if that time does not match the spec.
    body = JobRequestBody(
        project_id=123, executor_id=456, timezone="UTC", spec="0 0 9 * * *", start_date="2026-01-01T08:00:00Z",
        created_by="me")
    scheduler0_mock.client().create_job(body)
"""


def test_strict_fails_what_the_real_server_would_not_do(documented, mistakes, fails, passes):
    """The documents let a job begin in the past; the real server refuses it."""
    past = DIFFERENT.replace("2026-01-01T08", "2020-01-01T09")
    passes(past)
    text = fails(past, "--scheduler0-mock-strict")
    assert f"\n{PAST}, first-run-at-start-date: the test passed, but --scheduler0-mock-strict is on" in text
    assert text.count(f"  {PAST}: ") == 1
    marked = past.replace("def test", "import pytest\n@pytest.mark.scheduler0_mock(strict=False)\ndef test")
    passes(marked, "--scheduler0-mock-strict")


@pytest.mark.parametrize("strict", [False, True])
def test_a_difference_may_be_expected(fails, strict):
    marked = DIFFERENT.replace("def test", f"import pytest\n@pytest.mark.xfail(strict={strict})\ndef test")
    fails(marked, "--scheduler0-mock-strict", xfailed=1)


@pytest.mark.skipif(pytest.version_tuple < (9,), reason="the subtests fixture came with pytest 9")
def test_subtests_do_not_repeat_a_difference(pytester):
    pytester.makepyfile(DIFFERENT.replace("scheduler0_mock):", "scheduler0_mock, subtests):") + """
    for number in range(3):
        with subtests.test(number=number): pass
""")
    # Without the closing summary, which repeats a failure's message, whole where the variable CI is set.
    result = pytester.runpytest_subprocess("--scheduler0-mock-strict", "-rN")
    assert result.stdout.str().count("--scheduler0-mock-strict is on") == 1


def test_a_marker_sets_clock_seed_profile_and_faults(pytester, passes):
    pytester.makefile(".json", seed='{"accounts": [{"id": 9, "name": "Mine"}]}')
    passes("""
import pytest

@pytest.mark.scheduler0_mock(accept_difference="unused")
@pytest.mark.scheduler0_mock(now="2026-03-29T00:30:00Z", profile="server", faults={"no-leader": {"times": 1}})
def test_settings(scheduler0_mock):
    assert scheduler0_mock.now.isoformat() == "2026-03-29T00:30:00+00:00"
    assert scheduler0_mock.settings()["profile"] == "server"
    assert [fault.name for fault in scheduler0_mock.faults()] == ["no-leader"]

@pytest.mark.scheduler0_mock(clock="real")
def test_real(scheduler0_mock):
    assert scheduler0_mock.clock().mode == "real"

@pytest.mark.scheduler0_mock(seed="seed.json")
def test_seed(scheduler0_mock):
    assert [account["name"] for account in scheduler0_mock.state()["accounts"]] == ["Mine"]
""", count=3)


@pytest.mark.parametrize(
    "marker, check",
    [
        ("now=datetime.date(2026, 5, 1)", "now.day == 1"),
        ("now='2026-05-01 12:00'", "now.hour == 12"),
        ("faults='no-leader', accept_difference='unused'", "faults()[0].name == 'no-leader'"),
        ("faults=['no-leader', 'slow'], accept_difference='unused'", "faults()[1].name == 'slow'"),
        ("api_level=1.0", "settings()['apiLevel'] == '1.0'"),
    ],
)
def test_a_marker_takes_what_is_plain(passes, marker, check):
    passes(f"""
import datetime, pytest

@pytest.mark.scheduler0_mock({marker})
def test_plain(scheduler0_mock): assert scheduler0_mock.{check}
""")


def test_a_reset_goes_back_to_how_the_test_began(passes):
    passes(DAILY + """
import pytest

@pytest.mark.scheduler0_mock(accept_difference="unused")
@pytest.mark.scheduler0_mock(now="2026-05-01", profile="server", api_level="1.0", faults="no-leader")
def test_reset(scheduler0_mock):
    begin = scheduler0_mock.clock(), scheduler0_mock.settings(), scheduler0_mock.state()
    scheduler0_mock.end_faults()
    daily(scheduler0_mock.client(), start="2026-05-01T09:00:00Z")
    scheduler0_mock.advance(days=1)
    scheduler0_mock.reset()
    assert (scheduler0_mock.clock(), scheduler0_mock.settings(), scheduler0_mock.state()) == begin
    assert scheduler0_mock.faults()[0].name == "no-leader"
""")


def test_further_worlds_are_as_the_first(pytester, fails):
    source = DAILY + """
import pytest

@pytest.mark.parametrize("round", [1, 2])
def test_two(scheduler0_mock, scheduler0_mock_worlds, round):
    other = scheduler0_mock_worlds("other")
    assert other is scheduler0_mock_worlds("other") and other.url != scheduler0_mock.url
    assert other.now == scheduler0_mock.now and other.jobs() == []
    daily(other.client())
    assert other.advance(days=1).fired == 1 and scheduler0_mock.jobs() == []
    assert round == 1
"""
    with scheduler0_mock.Server() as server:
        text = fails(source, f"--scheduler0-mock-url={server.url[7:]}", passed=1, failed=1)
        assert len(server.world().call("GET", "worlds")["worlds"]) == 1 + 2  # Those of the test that failed.
    assert text.count("webhooks that arrived: 1 at the sink quickstart") == 1
    assert text.count("- scheduler0-mock: http") == 2


@pytest.mark.parametrize(
    "marker, words",
    [
        ("nwo=1", "has no option nwo: did you mean now?"),
        ("clock='frosen'", "clock='frosen': did you mean frozen?"),
        ("'2026-01-01'", "takes only keyword arguments"),
        ("seed='none.json'", "none.json"),
        ("faults={'statsu': {}}", "status"),
        ("now='yesterday'", "yesterday"),
    ],
)
def test_a_wrong_marker_is_told_in_one_line(fails, marker, words):
    text = fails(f"""
import pytest

@pytest.mark.scheduler0_mock({marker})
def test_wrong(scheduler0_mock): pass
""", errors=1)
    assert words in text
    assert "Traceback" not in text and "pytest_plugin.py" not in text


def test_command_line_before_ini_file_before_environment(pytester, fails, monkeypatch):
    test = "def test_server(scheduler0_mock): pass"
    monkeypatch.setenv("SCHEDULER0_MOCK_BINARY", "/from/environment")
    assert "there is no scheduler0-mock at /from/environment" in fails(test, errors=1)
    pytester.makeini("[pytest]\nscheduler0_mock_binary = /from/ini")
    assert "there is no scheduler0-mock at /from/ini" in fails(test, errors=1)
    assert "there is no scheduler0-mock at /from/line" in fails(test, "--scheduler0-mock-binary=/from/line", errors=1)


def test_a_server_that_runs_already_serves_run_after_run(passes):
    source = DAILY + """
def test_world(scheduler0_mock):
    assert scheduler0_mock.client().list_jobs()["data"]["total"] == 0
    daily(scheduler0_mock.client())
"""
    with scheduler0_mock.Server() as server:
        for _ in range(2):
            passes(source, f"--scheduler0-mock-url={server.url}")
        assert [world["name"] for world in server.world().call("GET", "worlds")["worlds"]] == ["default"]


def test_no_server_outlives_a_pytest_that_is_killed(pytester):
    path = pytester.makepyfile("""
import time

def test_long(scheduler0_mock):
    print("ready", flush=True)
    time.sleep(60)
""")
    run = subprocess.Popen([sys.executable, "-m", "pytest", "-s", str(path)], stdout=subprocess.PIPE)
    while b"ready" not in run.stdout.readline():
        assert run.poll() is None
    run.send_signal(signal.SIGKILL)
    run.wait()
    run.stdout.close()  # `no_server_left` has the rest.


def test_an_interrupted_test_may_clean_up(pytester):
    """Ctrl-C goes to the whole group of processes."""
    path = pytester.makepyfile("""
import pytest, signal, time

signal.signal(signal.SIGINT, signal.default_int_handler)  # A shell's background job starts with it ignored.

@pytest.fixture
def service(scheduler0_mock):
    yield
    print("cleaned up at", scheduler0_mock.now)

def test_long(service):
    print("ready", flush=True)
    time.sleep(60)
""")
    command = [sys.executable, "-m", "pytest", "-s", str(path)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, start_new_session=True) as run:
        while b"ready" not in run.stdout.readline():
            assert run.poll() is None
        os.killpg(run.pid, signal.SIGINT)
        assert b"cleaned up at 2026" in run.stdout.read()
    assert run.returncode == pytest.ExitCode.INTERRUPTED


def test_a_server_that_dies_is_told_at_once(fails):
    text = fails("""
import os, signal

def test_death(scheduler0_mock, scheduler0_mock_server):
    os.kill(scheduler0_mock_server._process.pid, signal.SIGKILL)
    scheduler0_mock.advance(days=1)

def test_next(scheduler0_mock):
    scheduler0_mock.advance(days=1)
""", failed=1, passed=1)
    assert "the server exited (signal 9)" in text


@pytest.mark.parametrize("library", ["time_machine.travel(moment, tick=False)", "freezegun.freeze_time(moment)"])
def test_under_a_frozen_python_clock(passes, library):
    passes(DAILY + f"""
import datetime, freezegun, time_machine

moment = datetime.datetime(2020, 5, 5, tzinfo=datetime.timezone.utc)

with {library}:
    import scheduler0_mock.server

@{library}
def test_frozen(scheduler0_mock):
    daily(scheduler0_mock.client())
    assert scheduler0_mock.advance(days=2).to == datetime.datetime(2026, 1, 3, tzinfo=datetime.timezone.utc)
    assert len(scheduler0_mock.sink("quickstart").wait(2)) == 2
    with scheduler0_mock_module().Server() as server:
        assert server.world().clock().now.year > 2024

def scheduler0_mock_module():
    import scheduler0_mock
    return scheduler0_mock
""")


def test_a_webhook_to_a_server_of_the_tests_own_loop(passes):
    passes(DAILY + """
import asyncio, pytest

@pytest.mark.asyncio
async def test_loop(scheduler0_mock):
    seen = []

    async def answer(reader, writer):
        seen.append(await reader.readline())
        writer.write(b"HTTP/1.1 200 OK\\r\\ncontent-length: 0\\r\\nconnection: close\\r\\n\\r\\n")
        writer.close()

    server = await asyncio.start_server(answer, "127.0.0.1", 0)
    address = "http://127.0.0.1:%d/hook" % server.sockets[0].getsockname()[1]
    client = scheduler0_mock.client()
    executor = {"name": "app", "type": "webhook_url", "webhookUrl": address, "webhookMethod": "POST"}
    client._put("/executors/456", {**executor, "modifiedBy": "me"})
    daily(client)
    done = await asyncio.to_thread(scheduler0_mock.advance, days=2)
    assert (done.succeeded, len(seen)) == (2, 2)
    server.close()
""")


@pytest.mark.parametrize("version, level, other", [("1.0.0", "1.0", "1.2"), ("1.2.0", "1.2", "1.0")])
def test_the_world_speaks_the_level_of_the_sdk(passes, monkeypatch, version, level, other):
    monkeypatch.setenv("PYTHONPATH", os.path.join(os.environ["SDKS"], version))
    passes(f"""
from importlib import metadata
import pytest, scheduler0_mock

def test_level(scheduler0_mock):
    assert metadata.version("scheduler0") == "{version}"
    assert scheduler0_mock.settings()["apiLevel"] == "{level}"
    client = scheduler0_mock.client()
    assert client.get_project("123")["data"]["name"] == "Quickstart"

def test_server():
    with scheduler0_mock.Server() as server:
        assert server.world().settings()["apiLevel"] == "{level}"

@pytest.mark.scheduler0_mock(api_level="{other}")
def test_marked(scheduler0_mock):
    scheduler0_mock.client()
    assert scheduler0_mock.settings()["apiLevel"] == "{other}"
""", count=3)
