"""An application that follows the world's clock, and what an advance does for one that does not."""

import json
import os
import select
import signal
import socket
import subprocess
import sys
import threading
import time
from contextlib import suppress
from datetime import datetime, timedelta, timezone

import pytest
from support.calls import JOB, api, executor
from support.checkout import ROOT
from support.receivers import receiver

import scheduler0_mock
from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest
START = datetime(2026, 1, 1, tzinfo=timezone.utc)
DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}
APPLICATIONS = ROOT / "IntegrationTests/e2e/support/applications"
COMMANDS = {
    "python": [sys.executable, APPLICATIONS / "clocks.py"],
    "forked": [sys.executable, APPLICATIONS / "clocks.py", "fork"],
    "node": ["node", "--import", "scheduler0-mock/clock", APPLICATIONS / "clocks.mjs"],
}
NODE = pytest.param("node", marks=pytest.mark.extra)


class Application:
    def __init__(self, kind, url, variables):
        self.process = subprocess.Popen(
            COMMANDS[kind], cwd=ROOT / "node", env={**os.environ, "SCHEDULER0_BASE_URL": url, **variables},
            stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True, start_new_session=True)
        self.url = f"http://127.0.0.1:{int(self.process.stdout.readline() or self.process.stderr.read())}"

    @property
    def now(self):
        return datetime.fromisoformat(api(self, "POST", "/", {}).text)

    def has_real_time(self):
        return abs(self.now - datetime.now(timezone.utc)) < timedelta(seconds=30)

    def signal(self, number):
        with suppress(ProcessLookupError):
            os.killpg(self.process.pid, number)

    def stop(self):
        """Returns what it has said."""
        self.signal(signal.SIGKILL)
        return self.process.communicate()[1]


@pytest.fixture
def follow(request):
    def start(kind, url, **variables):
        application = Application(kind, url, variables)
        request.addfinalizer(lambda: application.process.stderr.closed or application.stop())
        return application

    return start


def wait_until(condition):
    deadline = time.monotonic() + 30
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def followers(world):
    return world.call("GET", "clock/followers")["followers"]


@pytest.mark.parametrize("kind", ["python", "forked", NODE])
def test_a_follower_has_each_runs_time_and_follows_every_move(follow, kind):
    with Server(now=START, admin_token="t") as server:
        world = server.world("shop")
        application = follow(kind, f"{world.url}/api/v1/", SCHEDULER0_MOCK_TOKEN="t", http_proxy="http://127.0.0.1:1")
        world.call("POST", "jobs", {**DAILY, "executorId": executor(world, application.url)})
        assert application.now == START
        assert world.call("POST", "clock/advance?undoable=true", {"by": "10d1ms"})["succeeded"] == 10
        seen = [world.call("GET", f"deliveries/{row.id}")["answer"]["body"] for row in world.deliveries()]
        assert list(map(datetime.fromisoformat, seen)) == [START + timedelta(days=day, hours=9) for day in range(10)]
        assert application.now == START + timedelta(days=10, milliseconds=1)
        for path, days in [("clock/undo", 0), ("clock/redo", 10), ("seed/reload", 0)]:
            world.call("POST", path)
            assert (application.now - START).days == days
        world.tick(at=START)
        assert START < application.now < application.now < START + timedelta(seconds=30)
        world.unfreeze()
        assert application.has_real_time()
        assert application.stop() == f"scheduler0-mock: this process follows the clock of {world.url}\n"


@pytest.mark.parametrize("kind", ["python", NODE])
def test_a_follower_keeps_the_worlds_time_when_its_connection_ends(follow, kind):
    """The mock closes the connection of a process that a debugger has paused for long."""

    def relay():
        for _ in range(3):
            with door.accept()[0] as near, socket.create_connection(("127.0.0.1", port)) as far:
                while ready := select.select([near, far], [], [], 1)[0]:
                    (far if ready[0] is near else near).sendall(ready[0].recv(65536))

    with Server(now="2026-01-01T10:00:00.12Z") as server, socket.create_server(("127.0.0.1", 0)) as door:
        port = int(server.url.rpartition(":")[2])
        thread = threading.Thread(target=relay)
        thread.start()
        application = follow(kind, f"http://127.0.0.1:{door.getsockname()[1]}")
        thread.join()
        assert application.now == START + timedelta(hours=10, milliseconds=120)
        if kind == "node":
            assert api(application, "POST", "/", {}).headers["Date"] == "Thu, 01 Jan 2026 10:00:00 GMT"
        assert "real time" not in application.stop()


@pytest.mark.parametrize("kind", ["python", NODE])
def test_a_follower_has_the_real_time_until_the_mock_is_back(follow, kind):
    with Server(now=START) as server:
        url = server.url
    application = follow(kind, url)
    for _ in range(2):
        wait_until(application.has_real_time)
        with Server(now=START, port=url.rpartition(":")[2]):
            wait_until(lambda: application.now == START)
    assert f"keeps the real time, because it cannot follow a mock at {url}: it is not running" in application.stop()


@pytest.mark.parametrize("kind", ["python", NODE])
def test_another_server_gets_one_request_and_no_login(follow, kind):
    with receiver(lambda request: request.reply(401)) as other:
        variables = {"SCHEDULER0_MOCK_TOKEN": "hush", "SCHEDULER0_API_KEY": "hush", "SCHEDULER0_API_SECRET": "hush"}
        application = follow(kind, other.url.replace("//", "//me:hush@"), **variables)
        assert application.has_real_time()
        said = application.stop()
        ((_, headers),) = other.seen
    assert "keeps the real time" in said and "hush" not in said + str(headers) and "Authorization" not in headers


@pytest.mark.parametrize("end", [signal.SIGKILL, signal.SIGSTOP])
def test_a_follower_that_is_gone_delays_an_advance_once(follow, end):
    with Server(now=START) as server, receiver() as handler:
        world = server.world()
        world.call("POST", "jobs", {**DAILY, "executorId": executor(world, handler.url)})
        application = follow("python", world.url)
        application.signal(end)
        assert world.advance(days=10).succeeded == 10 and followers(world) == 0
        assert len([row for row in world.call("GET", "deliveries")["deliveries"] if row["milliseconds"] > 900]) <= 1
        if end == signal.SIGSTOP:
            application.signal(signal.SIGCONT)
            wait_until(lambda: application.now == world.now and followers(world) == 1)


@pytest.mark.extra
def test_following_does_not_keep_node_alive():
    with Server(now=START) as server:
        command = ["node", "--import", "scheduler0-mock/clock", "--eval", "console.log(new Date())"]
        variables = {**os.environ, "SCHEDULER0_BASE_URL": server.url}
        output = subprocess.check_output(command, cwd=ROOT / "node", env=variables, text=True, timeout=30)
    assert output == "2026-01-01T00:00:00.000Z\n"


def test_nothing_follows_under_pytest():
    with Server(now=START) as server:
        scheduler0_mock.follow_clock(server.url)
        assert followers(server.world()) == 0 and datetime.now(timezone.utc) > START


@pytest.mark.parametrize("start", ["2026-01-01", "2100-01-01"])
@pytest.mark.parametrize("clock", ["own", "header"])
def test_advance_says_that_a_handler_has_used_its_own_clock(cli, start, clock):
    def respond(request):
        now = datetime.now(timezone.utc) if clock == "own" else datetime.fromisoformat(request.headers["X-Mock-Now"])
        if json.loads(request.body)["job"].get("spec"):
            api(server, "POST", "/api/v1/jobs", [{**JOB, "spec": "", "startDate": (now + timedelta(3)).isoformat()}])
        request.reply()

    with receiver(respond) as handler, Server(now=start, forward_to=handler.url) as server:
        server.world().call("POST", "jobs", {**DAILY, "startDate": f"{start}T09:00:00Z"})
        said = cli("advance", "1d", "--url", server.url).stderr
        assert [text in said for text in ("clocks differ", "follow_clock()", "mock/clock")] == [clock == "own"] * 3
        assert "clocks differ" not in cli("advance", "1s", "--url", server.url).stderr


@pytest.mark.parametrize("move", ["advance 1d", "clock freeze 2026-01-02"])
def test_forwarded_webhooks_go_one_at_a_time_each_with_its_own_timeout(cli, move):
    events = []

    def respond(request):
        events.append(json.loads(request.body)["job"]["id"])
        time.sleep(0.4)
        events.append(api(server, "GET", "/api/v1/projects/123").status_code)
        request.reply()

    with receiver(respond) as handler, Server(now=START, forward_to=handler.url, webhook_timeout="1s") as server:
        world = server.world()
        for path in "abc":
            world.call("POST", "jobs", {**DAILY, "executorId": executor(world, f"http://app.example/{path}")})
        assert cli(*move.split(), "--url", server.url).returncode == 0
        assert events == [1, 200, 2, 200, 3, 200] and [row.status for row in world.deliveries()] == [200] * 3
        cli("save", "bug.json", "--url", server.url)
    assert "every response matches" in cli("replay", "bug.json").stdout


@pytest.mark.parametrize("cause", ["fault", "running clock"])
def test_other_webhooks_still_overlap(cause):
    both = threading.Barrier(2, timeout=10)
    with receiver(lambda request: (both.wait(), request.reply())) as handler, Server(forward_to=handler.url) as server:
        world = server.world()
        if cause == "fault":
            world.freeze(START)
            world.fault("webhook-overlap")
            world.call("POST", "jobs", DAILY)
            world.advance(days=1)
        else:
            assert api(world, "POST", "/api/v1/jobs", [{**JOB, "spec": "@yearly"}] * 2).ok
        assert [row.status for row in world.deliveries(at_least=2, within=20)] == [200, 200]


def test_an_advance_that_a_reset_ends_with_webhooks_still_waiting_replays(cli, program):
    called, resume = threading.Event(), threading.Event()
    with receiver(lambda request: (called.set(), resume.wait(60))) as handler:
        with Server(now=START, forward_to=handler.url) as server:
            for _ in range(3):
                server.world().call("POST", "jobs", DAILY)
            server.world().fault("webhook-status", where={"job": 3})
            with subprocess.Popen([program, "advance", "1d", "--url", server.url], stdout=subprocess.DEVNULL):
                assert called.wait(60)
                # The fault's failure waits for no handler.
                assert [row.status for row in server.world().deliveries(at_least=1, within=20)] == [500]
                server.world().call("POST", "reset")
            cli("save", "bug.json", "--url", server.url)
        resume.set()
    assert len(handler.seen) == 1 and "every response matches" in cli("replay", "bug.json").stdout
