"""An advance in the terminal changes the time, and not whether the clock runs."""

import json
import socket
import subprocess
import time
from datetime import datetime, timedelta, timezone

import pytest
from support.calls import JOB, api
from support.receivers import Listener, receiver

from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest
DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


def days_ahead(world):
    return round((world.now - datetime.now(timezone.utc)) / timedelta(days=1), 3)


def mode(world):
    clock = world.call("GET", "clock")
    return clock["mode"], clock.get("rate")


def test_a_running_clock_runs_on_and_both_advances_can_be_undone(cli):
    def follow_up(request):
        api(world, "POST", "/api/v1/jobs", [{**JOB, "startDate": "2099-01-01T09:00:00Z"}])
        request.reply()

    with receiver(follow_up) as application, Server(forward_to=application.url) as server:
        world = server.world()
        for _ in range(2):
            assert "runs on from there" in cli("advance", "2d", "--url", server.url).stderr
        assert (mode(world), days_ahead(world)) == (("ticking", 1), 4)
        cli("save", "day.json", "--url", server.url)
        world.call("POST", "jobs", {"startDate": (world.now + timedelta(seconds=2)).isoformat()})
        cli("advance", "1s", "--url", server.url)
        assert [row.status for row in world.deliveries(at_least=1, within=20)] == [200]
        assert "Taken back from your application" in cli("undo", "--url", server.url).stdout
        assert cli("undo", "--all", "--force", "--url", server.url).returncode == 0
        assert (mode(world), days_ahead(world)) == (("real", None), 0)
    assert "every response matches" in cli("replay", "day.json").stdout


def test_next_freezes_and_run_goes_on_from_there(cli):
    with Server() as server:
        world = server.world()
        world.call("POST", "jobs", {"startDate": "2099-01-01T09:00:00Z"})
        assert "(real)" in cli("clock", "run", "--url", server.url).stdout
        assert "clock run" in cli("advance", "--next", "--url", server.url).stderr
        cli("advance", "1h", "--url", server.url)
        assert world.call("GET", "clock")["now"] == "2099-01-01T10:00:00Z"
        assert "(running)" in cli("clock", "run", "--url", server.url).stdout
        assert (mode(world), world.now.year) == (("ticking", 1), 2099)


def test_the_distance_from_the_real_clock_outlasts_a_kill_and_an_undo(cli, tmp_path):
    def distance():
        return server.world().now - datetime.now(timezone.utc)

    with Server(database=tmp_path / "dev.db") as server:
        cli("advance", "2d", "--url", server.url)
        before = distance()
        server.kill()
    time.sleep(1.5)
    with Server(database=tmp_path / "dev.db") as server:
        cli("advance", "1d", "--url", server.url)
        time.sleep(1.5)
        cli("undo", "--url", server.url)
        assert abs(distance() - before) < timedelta(seconds=1)


def test_an_advance_waits_for_an_application_that_is_restarting(program):
    with socket.socket() as held:
        held.bind(("127.0.0.1", 0))

        class OnHeldPort(Listener):
            def server_bind(self):
                self.socket, self.server_port = held, held.getsockname()[1]

        with Server(now="2026-01-01", forward_to=held.getsockname()[1]) as server:
            server.world().call("POST", "jobs", DAILY)
            command = [program, "advance", "7d", "--json", "--url", server.url]
            assert json.loads(subprocess.check_output(command))["failed"] == 7
            with subprocess.Popen(command, stdout=subprocess.PIPE) as advance:
                while not server.world().call("GET", "deliveries/pending")["pending"]:
                    assert advance.poll() is None
                with receiver(kind=OnHeldPort):
                    assert json.loads(advance.communicate()[0])["succeeded"] == 7


def test_jobs_shows_a_successful_resend(cli):
    with Server(now="2026-01-01") as server:
        server.world().call("POST", "jobs", DAILY)
        server.world().sink("quickstart").answer(500, 200)
        cli("advance", "1d", "--url", server.url)
        assert "resend" not in cli("jobs", "--url", server.url).stdout
        cli("resend", "--failed", "--url", server.url)
        assert "failed, resend succeeded" in cli("jobs", "--url", server.url).stdout


def test_a_replayed_world_goes_to_another_application(cli, program, scheduler0_mock, tmp_path):
    scheduler0_mock.deliver_to(lambda webhook: None, "/hooks/due")
    scheduler0_mock.call("POST", "jobs", DAILY)
    scheduler0_mock.advance(days=2)
    (tmp_path / "bug.json").write_text(json.dumps(scheduler0_mock.call("GET", "recording")))
    assert "needs --serve" in cli("replay", "bug.json", "--forward-to", "3000").stderr
    with receiver() as mine:
        command = [program, "replay", tmp_path / "bug.json", "--serve", "--forward-to", mine.url]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as replay:
            try:
                assert "every response matches" in replay.stdout.readline()
                url = replay.stdout.readline().split()[-1]
                assert mine.seen == []
                for arguments in (["resend", "1"], ["run", "1"], ["advance", "1d"]):
                    assert cli(*arguments, "--url", url).returncode == 0
            finally:
                replay.terminate()
    assert [path for path, _ in mine.seen] == ["/hooks/due"] * 3
    assert mine.seen[-1][1]["X-Mock-Now"] == "2026-01-03T09:00:00Z"


def test_a_recorded_advance_can_be_undone_after_the_replay(cli, program, tmp_path):
    with Server(now="2026-01-01") as server:
        server.world().call("POST", "jobs", DAILY)
        cli("advance", "1d", "--url", server.url)
        cli("save", "bug.json", "--url", server.url)
    with receiver() as mine:
        command = [program, "replay", tmp_path / "bug.json", "--serve", "--forward-to", mine.url]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as replay:
            try:
                url = next(line for line in replay.stdout if "listening" in line).split()[-1]
                for arguments in (["undo"], ["advance", "1d"]):
                    done = cli(*arguments, "--url", url)
                    assert done.returncode == 0, done.stderr
            finally:
                replay.terminate()
    assert len(mine.seen) == 1
