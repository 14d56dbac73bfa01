"""Measures ordinary use under the default settings, at a usual size and at ten times that."""

import json
import tempfile
from collections.abc import Iterator
from pathlib import Path

import run
from figures import Figure, cost, without_floor
from search import seconds
from subjects import Subject

#: It has no start, so it runs at once.
JOB = {"projectId": 123, "executorId": 456, "createdBy": "me", "timezone": "UTC", "spec": "0 0 * * * *"}


def milliseconds_a_job(subject: Subject, jobs: int) -> float:
    """The time includes the job's run, at whose end the server finds that no quota is left."""
    with run.Server(binary=subject.program, log_level="error") as server:
        client = run.Client(server.url)
        run.fill(server, jobs)
        client.send("PUT", "/__admin/settings", {"executionQuota": 1})

        def add_job(number: int) -> object:
            client.send("POST", "/api/v1/jobs", [JOB])
            return client.send("GET", f"/__admin/deliveries?limit=1&atLeast={number + 1}&within=PT1M")

        add_job(0)
        add_job(1)
        numbers = range(2, 2 + subject.scaled(300))
        milliseconds = seconds(lambda: list(map(add_job, numbers))) / len(numbers) * 1000
        assert json.loads(client.send("GET", "/__admin/quota"))["stoppedJobs"] >= jobs
    return milliseconds


def measure_used_quota(subject: Subject) -> Iterator[Figure]:
    few, many = (milliseconds_a_job(subject, subject.scaled(jobs)) for jobs in (1_200, 12_000))
    yield cost("a new job without a start, beside 12,000 jobs and with no quota left", many, "ms")
    yield without_floor("that job relative to one beside 1,200", many / few, at_most=1.5)


def seconds_a_run(subject: Subject, runs: int) -> float:
    with tempfile.TemporaryDirectory() as folder, run.Server(
        binary=subject.program, log_level="error", database=Path(folder, "dev.db"), now="2026-01-01T00:00:00Z",
        execution_quota="unlimited",
    ) as server:
        server.send("POST", "/worlds/shop/api/v1/jobs", [JOB | {"startDate": "2026-01-01T01:00:00Z"}])
        responses = []
        move = ("POST", "/worlds/shop/__admin/clock/advance", {"by": f"PT{runs}H"}, 600)
        took = seconds(lambda: responses.append(server.send(*move)))
    assert json.loads(responses[0])["succeeded"] == runs
    return took / runs


def measure_stored_world(subject: Subject) -> Iterator[Figure]:
    few, many = (seconds_a_run(subject, subject.scaled(runs)) for runs in (2_000, 20_000))
    yield cost("one of 20,000 runs of an advance in a stored named world", many * 1e6, "µs")
    yield without_floor("that run relative to one of 2,000", many / few, at_most=1.2)
