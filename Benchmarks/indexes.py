"""Measures list requests to more worlds with list indexes than there are shared SQLite connections."""

import statistics
from collections.abc import Iterator

import run
from figures import Figure, cost, without_floor
from subjects import Subject

#: Enough rows for a list to get an index.
JOBS = 300
FEW, MANY = 8, 200


def list_milliseconds(client: run.Client, worlds: int, requests: int) -> float:
    """The median time of a list request when `worlds` worlds are used in turn."""
    return float(
        run.median_milliseconds(lambda turn: client.send("GET", f"/worlds/w{turn % worlds}/api/v1/jobs"), requests)
    )


def measure(subject: Subject) -> Iterator[Figure]:
    few, many = subject.scaled(FEW), subject.scaled(MANY)
    with run.serve(subject.program) as server:
        client = run.Client(server.url)
        for world in range(many):
            for _ in range(JOBS // 100):
                client.send("POST", f"/worlds/w{world}/api/v1/jobs", [run.JOB] * 100)
        pairs = [[list_milliseconds(client, worlds, 5 * many) for worlds in (many, few)] for _ in range(5)]
    with_many, with_few = map(statistics.median, zip(*pairs))
    name = f"list time with {MANY} indexed worlds used in turn"
    yield cost(name, with_many, "ms")
    yield without_floor(f"{name} relative to {FEW}", with_many / with_few, at_most=2)
