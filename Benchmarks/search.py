"""Measures a search of a full request log, and the API's latency in the same world meanwhile."""

import json
import statistics
import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor

import run
from figures import Figure, cost, without_floor
from subjects import Subject

#: Enough to fill the log, which keeps 20,000 rows or 32 MiB.
REQUESTS = 20_000
#: Every row has them all, so each word is looked for in each row.
WORDS = ["invoice", "ada@shop.invalid", "password", "timezone", "success"]
DATA = json.dumps({"invoice": 42, "to": "ada@shop.invalid", "password": "hunter2-hunter2"})


def seconds(work: Callable[[], object]) -> float:
    start = time.perf_counter()
    work()
    return time.perf_counter() - start


def search(server: run.Server, words: list[str]) -> int:
    """Returns the number of rows found."""
    return int(json.loads(server.send("GET", f"/__admin/requests?search={'+'.join(words)}", timeout=600))["total"])


def measure(subject: Subject) -> Iterator[Figure]:
    with run.serve(subject.program) as server, ThreadPoolExecutor() as pool:
        client = run.Client(server.url)
        client.send("POST", "/api/v1/jobs", [run.JOB | {"data": DATA}])
        for _ in range(subject.scaled(REQUESTS)):
            client.send("GET", "/api/v1/jobs/1")

        def latency() -> float:
            time.sleep(0.005)
            return seconds(lambda: client.send("GET", "/api/v1/jobs/1"))

        idle = statistics.median(latency() for _ in range(subject.scaled(200)))
        first = pool.submit(seconds, lambda: search(server, WORDS[:1]))
        latencies = [latency()]
        while not first.done():
            latencies.append(latency())
        again = statistics.median(seconds(lambda: search(server, WORDS)) for _ in range(5))
        rows = search(server, [])
        if search(server, WORDS) != rows:
            raise SystemExit(f"the search did not find all {rows} requests")
    busy = statistics.median(latencies)
    yield cost("first search of a full request log", first.result(), "s")
    yield cost("later search of it for five words", again, "s", at_most=0.3)
    yield cost("API latency during a search", busy * 1000, "ms")
    yield without_floor("API latency during a search relative to without", busy / idle, at_most=1.2)
