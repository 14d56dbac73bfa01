"""Measures how the cost of a fault's copies grows with the number of jobs that are due at one instant."""

from collections.abc import Iterator

import firing
from figures import Figure, without_floor
from subjects import Subject


def seconds_to_advance(subject: Subject, fault: str, count: int) -> float:
    with firing.frozen(subject) as server:
        firing.fill(server, firing.MINUTELY | {"executorId": 456}, subject.scaled(count))
        server.send("PUT", f"/__admin/faults/{fault}", {})
        return firing.advance(server, "PT30S")[0]


def measure(subject: Subject) -> Iterator[Figure]:
    for fault in ("webhook-twice", "wrong-secret"):
        ratio = seconds_to_advance(subject, fault, 10_000) / seconds_to_advance(subject, fault, 1_000)
        yield without_floor(f"{fault}, time for 10,000 due jobs relative to 1,000", ratio, at_most=15)
