"""The package outside pytest."""

import json
import os
import pathlib
import socket
import subprocess
import sys
from datetime import date, datetime, timedelta, timezone
from importlib import metadata

import pytest

import scheduler0_mock
from scheduler0_mock import Refused, Server, ServerError


@pytest.fixture(scope="module")
def server():
    with Server(clock="frozen", now="2026-01-01T00:00:00Z") as started:
        yield started


@pytest.fixture
def world(server, request):
    return server.world(request.node.name)


def make_job(world, spec="0 0 9 * * *", data=None):
    from scheduler0.types import JobRequestBody

    client = world.client()
    body = JobRequestBody(
        project_id=123, executor_id=456, timezone="UTC", spec=spec, start_date="2026-01-01T09:00:00Z", data=data,
        created_by="me")
    client.get_async_task(client.create_job(body)["data"])
    return client.get_job("1")


def test_one_version():
    program = pathlib.Path(sys.prefix, "bin", "scheduler0-mock")
    printed = subprocess.run([program, "--version"], capture_output=True, text=True).stdout.strip()
    assert printed == metadata.version("scheduler0-mock") == scheduler0_mock.__version__


def test_the_package_is_typed(tmp_path):
    command = [sys.executable, "-m", "mypy", "--strict", "--package", "scheduler0_mock"]
    checked = subprocess.run(command, cwd=tmp_path, capture_output=True, text=True)
    assert checked.returncode == 0, checked.stdout


def test_time(world):
    job = make_job(world)
    assert world.clock().next_due == datetime(2026, 1, 1, 9, tzinfo=timezone.utc)
    assert [run.at.day for run in world.upcoming(days=3)] == [1, 2, 3]
    dry = world.advance(days=2, dry_run=True)
    assert (dry.fired, dry.jobs[0].last.day) == (2, 2) and world.now.day == 1
    assert world.advance(next=3).to == datetime(2026, 1, 3, 9, tzinfo=timezone.utc)
    assert world.advance(to=datetime(2026, 1, 5)).fired == 1
    assert world.advance("2026-01-06").fired == 1
    assert world.advance(timedelta(0)).fired == 0
    assert world.advance(hours=1.5).to - datetime(2026, 1, 6, tzinfo=timezone.utc) == timedelta(minutes=90)
    assert world.schedule(job, count=2).next[1] == datetime(2026, 1, 7, 9, tzinfo=timezone.utc)
    assert world.run(job).state == "success"
    assert world.run(world.client().list_jobs()["data"]["jobs"][0]).state == "success"
    with pytest.raises(TypeError, match="one of"):
        world.advance()
    assert world.freeze(date(2027, 1, 1)).now == datetime(2027, 1, 1, tzinfo=timezone.utc)
    assert world.freeze("2027-01-01 12:00").now == datetime(2027, 1, 1, 12, tzinfo=timezone.utc)
    assert world.tick(rate=1000, at="2028-01-01").mode == "ticking"
    assert world.unfreeze().mode == "real"


def test_record(world):
    job = make_job(world, data='{"what": "tea"}')
    world.advance(days=3)
    assert [request.status for request in world.requests(path="/jobs", method="POST")] == [202]
    sent = world.deliveries(job=job)
    assert [delivery.outcome for delivery in sent] == ["success"] * 3 and sent[0].job_ids == [1]
    hook = world.sink("quickstart").wait(3)[0]
    assert hook.method == "POST" and hook.json == json.loads(hook.body) and hook.json["job"]["data"] == '{"what": "tea"}'
    with pytest.raises(TimeoutError, match="got 3 of 4"):
        world.sink("quickstart").wait(4, timeout=0.1)


def test_whole_worlds(world):
    before = world.state()
    snapshot = world.snapshot()
    make_job(world)
    assert len(world.jobs()) == 1
    snapshot.restore()
    assert world.jobs() == []
    make_job(world)
    world.load(before)
    assert world.jobs() == []
    make_job(world)
    world.reset()
    assert world.jobs() == [] and world.requests() == []


def test_what_is_to_happen(world):
    job = make_job(world)
    world.outcomes(456, "failure", "success")
    assert [world.run(job).state for _ in range(2)] == ["failed", "success"]
    world.outcomes(456, ["failure"], then="live")
    world.sink("quickstart").answer([500, 200])
    assert [world.run(job).state for _ in range(3)] == ["failed", "failed", "success"]
    world.tasks("manual")
    world.fault("slow", delay=timedelta(milliseconds=1), where={"path": "/jobs"}, for_=60)
    assert world.faults()[0].fault == "slow"
    world.end_faults()
    assert world.faults() == []


def test_a_task_is_no_job(world):
    with pytest.raises(TypeError, match="get_async_task"):
        world.run({"data": "QmOaNVd6HcyugFNcnXi01YcHpre", "success": True})


def test_the_words_of_a_refusal_are_the_servers(world):
    with pytest.raises(Refused, match="(?i)status") as caught:
        world.fault("statsu")
    assert caught.value.status in (400, 404)


def test_a_port_in_use():
    with socket.socket() as taken:
        taken.bind(("127.0.0.1", 0))
        taken.listen()
        port = taken.getsockname()[1]
        with pytest.raises(ServerError, match=rf"failed to start.*{port}"):
            Server(port=port).start()


def test_a_signal_right_after_the_start_is_heard():
    program = pathlib.Path(sys.prefix, "bin", "scheduler0-mock")
    for _ in range(10):  # One in four was lost once.
        with subprocess.Popen([program, "serve", "--port", "0"], stdout=subprocess.PIPE) as server:
            server.stdout.readline()
            server.terminate()
            try:
                assert server.wait(20) == 0
            finally:
                server.kill()


def test_an_option_that_is_none():
    with pytest.raises(ServerError, match="--api-levle"):
        Server(api_levle="1.2").start()


def test_a_program_for_another_processor(tmp_path):
    program = tmp_path / "scheduler0-mock"
    powerpc = (0x15).to_bytes(2, "little")
    program.write_bytes(b"\x7fELF\x02\x01\x01".ljust(18, b"\0") + powerpc + bytes(4096))
    program.chmod(0o755)
    with pytest.raises(ServerError, match="not an executable for this platform"):
        Server(binary=str(program)).start()


def test_a_program_of_another_version(monkeypatch):
    monkeypatch.setattr("scheduler0_mock.server.MINOR_VERSION", "7.1")
    with pytest.raises(ServerError, match="is of scheduler0-mock 7.1, but .* has version"):
        Server().start()


def test_no_server_there():
    with socket.create_server(("127.0.0.1", 0)) as peer, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        closed.connect(peer.getsockname())  # macOS refuses connections only then.
        url = f"http://127.0.0.1:{closed.getsockname()[1]}"
        with pytest.raises(ServerError, match=f"no response from {url}"):
            Server(url=url).start()


def test_variables_for_other_servers_do_not_count(monkeypatch, tmp_path):
    monkeypatch.setenv("SCHEDULER0_MOCK_DATABASE", str(tmp_path / "mine.db"))
    with Server():
        assert os.listdir(tmp_path) == []


def test_a_forked_process_leaves_the_server_alone():
    with Server() as server:
        child = os.fork()
        if child == 0:
            server.stop()
            os._exit(0)
        os.waitpid(child, 0)
        assert server.world().clock().mode == "real"


def test_a_killed_server_keeps_its_log_and_its_database(tmp_path):
    with Server(database=tmp_path / "world.db", log_level="debug") as server:
        server.world().call("PUT", "clock", {"mode": "frozen", "now": "2031-01-01T00:00:00Z"})
        pid = server.pid
        os.kill(pid, 0)
        server.kill()
        with pytest.raises(ProcessLookupError):
            os.kill(pid, 0)
        assert (server.pid, server.is_running) == (None, False)
        assert server.start().world().now.year == 2031
        assert server.stop() == 0
    assert "GET /__admin/clock 200" in server.log
