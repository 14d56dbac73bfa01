"""Real workers under the virtual clock. Tests/MockCoreTests/WorkerTests.swift has the rules."""

import asyncio
import json
import multiprocessing
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from functools import partial
from http.client import HTTPConnection
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest
import requests
from support.client_packages import samples
from support.login import LOGIN

from scheduler0_mock import World

HOURLY = {"spec": "0 0 * * * *", "startDate": "2026-01-01T01:00:00Z"}


def jobs_of(*executors, **options):
    seed = {
        "extends": "quickstart",
        "executors": [{"id": each, "name": str(each), "command": "true"} for each in (457, 458)],
        "jobs": [{**HOURLY, "executorId": each} for each in executors],
    }
    return pytest.mark.scheduler0_mock(seed=seed, **options)


class Worker:
    """Runs its jobs once an hour, and reports them in one batch until the server has confirmed it."""

    def __init__(self, url, executor=457, now=None):
        self.url, self.now = f"{url}/api/v1/local-executors/{executor}", now or (lambda: World(url).now)
        self.hours, self.unsent = [0], []

    def poll(self):
        now, jobs = self.now(), requests.get(f"{self.url}/jobs", headers=LOGIN).json()["data"]
        if not self.unsent and now.hour not in self.hours:
            self.hours.append(now.hour)
            row = {"uniqueId": str(now), "state": 1, "lastExecutionTime": now.isoformat()}
            self.unsent = [{**row, "jobId": job["id"]} for job in jobs]
        with suppress(requests.ConnectionError):
            if self.unsent and requests.post(f"{self.url}/executions", json=self.unsent, headers=LOGIN).ok:
                self.unsent = []

    def run(self, stop):
        while not stop.is_set():
            self.poll()


@contextmanager
def running(*workers):
    stop = threading.Event()
    with ThreadPoolExecutor() as pool:
        threads = [pool.submit(worker.run, stop) for worker in workers]
        try:
            yield
        finally:
            stop.set()
    for thread in threads:
        thread.result()


def counts(advance):
    return advance.fired, advance.succeeded, advance.failed


@pytest.fixture
def replay(scheduler0_mock, cli, tmp_path):
    def check(*options):
        recording = scheduler0_mock.call("GET", "recording")
        (tmp_path / "recording.json").write_text(json.dumps(recording))
        result = cli("replay", "recording.json", *options)
        assert result.returncode == 0, result.stdout + result.stderr
        return recording

    return check


@jobs_of(457, 456, 457, 458)
@pytest.mark.parametrize(("profile", "receiver"), [("documented", "sink"), ("server", "handler")])
def test_threads_keep_step_with_webhooks_and_replay(scheduler0_mock, replay, profile, receiver):
    world = scheduler0_mock
    world.settings(profile=profile)
    if receiver == "handler":
        world.deliver_to(lambda _: 204 if world.now.minute == 0 else 500)
    workers = [Worker(world.url, executor) for executor in (457, 458)]
    with running(*workers):
        results = [counts(world.advance(hours=5, wait_for_workers=True)) for _ in range(4)]
    assert results == [(20, 20, 0)] * 4
    assert [worker.hours for worker in workers] == [list(range(21))] * 2
    replay("--until", replay()["stepCount"] // 2)


@jobs_of(457, sync_time=True, strict=True)
def test_sync_time_shows_a_thread_the_time_of_the_run(scheduler0_mock):
    with running(Worker(scheduler0_mock.url, now=lambda: datetime.now(UTC))):
        assert counts(scheduler0_mock.advance(hours=5, wait_for_workers=True)) == (5, 5, 0)


@jobs_of(457)
def test_an_asyncio_task(scheduler0_mock):
    async def work(worker):
        while True:
            worker.poll()
            await asyncio.sleep(0.001)

    async def main():
        task = asyncio.create_task(work(Worker(scheduler0_mock.url)))
        assert counts(await scheduler0_mock.advance_async(hours=5, wait_for_workers=True)) == (5, 5, 0)
        task.cancel()

    asyncio.run(main())


@jobs_of(457, webhook_timeout=20)
def test_a_cancelled_task_ends_its_advance(scheduler0_mock):
    async def main():
        advance = asyncio.create_task(scheduler0_mock.advance_async(hours=3, wait_for_workers=True))
        while scheduler0_mock.now.hour == 0:
            await asyncio.sleep(0.01)
        advance.cancel()

    asyncio.run(main())
    assert scheduler0_mock.advance(minutes=1).to.hour == 1


@jobs_of(457)
def test_a_cancelled_task_leaves_another_advance_alone(scheduler0_mock):
    async def main():
        first = asyncio.create_task(scheduler0_mock.advance_async(hours=2, wait_for_workers=True))
        while scheduler0_mock.now.hour == 0:
            await asyncio.sleep(0.01)
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(scheduler0_mock.advance_async(hours=1, wait_for_workers=True), 0.1)
        await asyncio.sleep(1)  # Nothing shows when the server has noticed the closed connection.
        with running(Worker(scheduler0_mock.url)):
            assert counts(await first) == (2, 2, 0)

    asyncio.run(main())
    assert scheduler0_mock.now.hour == 2


def work_in_a_process(url, stop):
    Worker(url).run(stop)


@jobs_of(457)
def test_a_subprocess_and_the_command(scheduler0_mock, cli):
    processes = multiprocessing.get_context("spawn")
    stop = processes.Event()
    worker = processes.Process(target=work_in_a_process, args=[scheduler0_mock.url, stop], daemon=True)
    worker.start()
    result = cli("advance", "5h", "--wait-for-workers", "--url", scheduler0_mock.url)
    stop.set()
    worker.join()
    assert "5 runs, 5 succeeded, 0 failed" in result.stdout, result.stderr


@jobs_of(457)
@pytest.mark.parametrize("fault", ["status", "reset"])
def test_a_report_that_is_sent_again_skips_no_run(scheduler0_mock, fault):
    scheduler0_mock.fault(fault, every=2, where={"operation": "reportLocalExecutions"})
    worker = Worker(scheduler0_mock.url)
    with running(worker):
        assert counts(scheduler0_mock.advance(hours=5, wait_for_workers=True)) == (5, 5, 0)
    assert worker.hours == list(range(6))


@jobs_of(457, webhook_timeout=0.1, lease_ttl=9000)
def test_a_dead_worker_times_out_once_and_replays(scheduler0_mock, replay):
    Worker(scheduler0_mock.url).poll()
    assert counts(scheduler0_mock.advance(hours=5, wait_for_workers=True)) == (5, 0, 3)
    assert [step["kind"] for step in replay()["steps"]].count("workerTimeout") == 1
    assert "457 did not report the run of job 1" in scheduler0_mock.call("GET", "test/summary")["text"]


@jobs_of(457, webhook_timeout="none")
@pytest.mark.parametrize("action", ["reset", "end", "restore", "delete", "pause", "disconnect"])
def test_an_endless_wait_can_be_ended_and_replays(scheduler0_mock, replay, action):
    world, api = scheduler0_mock, f"{scheduler0_mock.url}/api/v1"
    requests.post(f"{api}/cluster/backup-to-file", json={"destPath": "a.db"}, headers=LOGIN)
    advance = HTTPConnection(urlsplit(world.url).netloc, timeout=60)
    body = json.dumps({"by": "5h", "waitForWorkers": True})
    advance.request("POST", urlsplit(world.url).path + "/__admin/clock/advance", body)
    while world.now.hour == 0:
        time.sleep(0.01)
    {
        "reset": world.reset,
        "end": lambda: world.call("DELETE", "clock/advance"),
        "restore": lambda: requests.post(f"{api}/cluster/restore", json={"filePath": "a.db"}, headers=LOGIN),
        "delete": lambda: requests.delete(f"{api}/jobs/1", json={"deletedBy": "me"}, headers=LOGIN),
        "pause": lambda: world.call("PUT", "jobs/1", {"status": "inactive"}),
        "disconnect": advance.close,
    }[action]()
    has_job = action not in ("delete", "pause")
    if action != "disconnect":
        assert json.load(advance.getresponse()).get("cutShort", False) == has_job
    advance.close()
    assert world.advance(hours=1).failed == has_job
    replay()


@jobs_of(457)
def test_a_long_wait_replays_from_a_checkpoint(scheduler0_mock, replay):
    worker = Worker(scheduler0_mock.url)
    with ThreadPoolExecutor() as pool:
        advance = pool.submit(scheduler0_mock.advance, hours=23, wait_for_workers=True)
        while scheduler0_mock.now.hour == 0:
            time.sleep(0.01)
        for _ in range(23):
            requests.post(f"{worker.url}/executions", data="[]" + " " * 900_000, headers=LOGIN)
            worker.poll()
    assert counts(advance.result()) == (23, 23, 0)
    assert replay()["steps"][0]["continued"]


@jobs_of(457)
def test_the_failure_report_names_the_option(scheduler0_mock):
    with running(Worker(scheduler0_mock.url)):
        scheduler0_mock.requests(at_least=2, within=60)
        assert scheduler0_mock.advance(hours=5).failed == 5
    assert "wait_for_workers=True" in scheduler0_mock.call("GET", "test/summary")["text"]


@pytest.mark.parametrize("option", ["strict", "profile=server", "sweep"])
def test_the_worker_of_the_manual(pytester, option):
    worker, test = samples("python", "docs/reference/local-executors.md")
    pytester.makepyfile(worker=worker, test_worker=test)
    assert pytester.runpytest_subprocess(f"--scheduler0-mock-{option}").ret == 0


@pytest.mark.parametrize("profile", ["documented", "server"])
def test_the_worker_of_the_manual_ends_its_jobs(scheduler0_mock, profile):
    world, sample, commands = scheduler0_mock, {}, []
    exec(samples("python", "docs/reference/local-executors.md")[0], sample)
    jobs = [{"startDate": "+30m"}, {**HOURLY, "endDate": "+2h", "data": "ends"}, {**HOURLY, "data": "stays"}]
    world.load({
        "extends": "quickstart", "settings": {"profile": profile}, "executors": [{"id": 457, "command": "true"}],
        "jobs": [{**job, "executorId": 457} for job in jobs],
    })
    work = partial(sample["work"], world.client(), 457, lambda data: commands.append(data) or True, lambda: world.now)
    with running(SimpleNamespace(run=work)):
        assert counts(world.advance(hours=4, wait_for_workers=True)) == (7, 7, 0)
    assert commands == ["", "ends", "stays", "ends", "stays", "stays", "stays"]
    assert len(world.jobs()) == 2


def test_the_worker_of_the_manual_repeats_no_run_after_a_restart(scheduler0_mock):
    world, sample, commands = scheduler0_mock, {}, []
    exec(samples("python", "docs/reference/local-executors.md")[0], sample)
    executor, job = {"id": 457, "command": "true"}, {**HOURLY, "executorId": 457}
    world.load({"extends": "quickstart", "executors": [executor], "jobs": [job]})
    world.advance(minutes=150)
    work = partial(sample["work"], world.client(), 457, lambda data: commands.append(data) or True, lambda: world.now)
    for minutes in (90, 120):
        with running(SimpleNamespace(run=work)):
            assert counts(world.advance(minutes=minutes, wait_for_workers=True)) == (2, 2, 0)
        world.advance(seconds=1)  # A restart takes time.
    assert len(commands) == 4


@pytest.mark.parametrize(("method", "path"), [("POST", "device/code"), ("POST", "token"), ("GET", "authorize?state=a")])
@pytest.mark.scheduler0_mock(accept_difference="unknown-route")
def test_the_login_of_the_official_client_gets_advice(scheduler0_mock, method, path):
    response = requests.request(method, f"{scheduler0_mock.url}/cli/{path}")
    assert (response.status_code, "SCHEDULER0_API_KEY" in response.json()["error"]) == (404, True)
    assert scheduler0_mock.call("GET", "requests/1")["hint"] == response.json()["error"]
