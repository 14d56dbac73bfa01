"""What the record of requests and a report cost, and what faults cost that are not met."""

import contextlib
import json
import time
from collections.abc import Iterator

import run
from figures import Figure, cost, per_second, without_floor
from subjects import Subject

ROWS = 20_000
PATH = "/api/v1/projects/123"


def without_record(subject: Subject) -> run.Program:
    return run.Program(subject.bare_server, "without-record")


def measure_features(subject: Subject) -> Iterator[Figure]:
    """Each feature has a server of its own. All are measured twice, in mirrored order."""
    with contextlib.ExitStack() as stack:
        plain, reporting, fault_off, fault_on = (stack.enter_context(run.serve(subject.program)) for _ in range(4))
        # The pytest plugin switches the report on in the same way.
        reporting.send("PUT", "/__admin/report")
        for server in (fault_off, fault_on):
            server.send("PUT", "/__admin/faults/x", {"fault": "status", "where": {"path": "/accounts"}})
        fault_off.send("DELETE", "/__admin/faults")
        unlogged = [] if subject.is_release else [stack.enter_context(without_record(subject))]

        servers = [fault_off, reporting, plain, *unlogged, fault_on]
        rates = dict.fromkeys(servers, 0.0)
        for server in [*servers, *reversed(servers)]:
            rates[server] += run.rate(server.url + PATH, None, seconds=1) / 2
        assert json.loads(reporting.send("GET", "/__admin/report"))["counts"]["exchanges"] >= rates[reporting]

    for server in unlogged:
        yield without_floor("relative rate with the request log", rates[plain] / rates[server], at_least=0.9)
    for server, name, goal in [
        (reporting, "with a report on", 0.95),
        (fault_off, "after a fault is switched off", 0.95),
        (fault_on, "with a fault on for another path", 0.8),
    ]:
        yield per_second(f"rate {name}", rates[server])
        yield without_floor(f"relative rate {name}", rates[server] / rates[plain], at_least=goal)


def mebibytes_after_requests(server, subject: Subject) -> float:
    with server:
        seen, seconds = 0, subject.scaled(run.SECONDS)
        while seen < subject.scaled(ROWS):
            seen += run.rate(server.url + PATH, None, seconds) * seconds
        time.sleep(0.5)
        return server.resident_mebibytes()


def measure_memory(subject: Subject) -> Iterator[Figure]:
    """Both have answered the same; one remembers it."""
    size = mebibytes_after_requests(run.serve(subject.program), subject)
    yield cost("memory of a server with a full request log", size, "MiB")
    if not subject.is_release:
        extra = size - mebibytes_after_requests(without_record(subject), subject)
        yield without_floor(f"memory of {ROWS:,} logged requests", extra, "MiB", at_most=60)
