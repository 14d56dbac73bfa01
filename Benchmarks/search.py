"""Measures a search of a full request log, and the API's latency in the same world meanwhile.

    make bench-search
"""

import json
import statistics
import sys
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

import run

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


def main() -> None:
    with run.serve() as server, ThreadPoolExecutor() as pool:
        client = run.Client(server.url)
        client.send("POST", "/api/v1/jobs", [run.JOB | {"data": DATA}])
        for _ in range(REQUESTS):
            client.send("GET", "/api/v1/jobs/1")

        def latency() -> float:
            time.sleep(0.005)
            return seconds(lambda: client.send("GET", "/api/v1/jobs/1"))

        idle = statistics.median(latency() for _ in range(200))
        first = pool.submit(seconds, lambda: search(server, WORDS[:1]))
        latencies = [latency()]
        while not first.done():
            latencies.append(latency())
        again = statistics.median(seconds(lambda: search(server, WORDS)) for _ in range(5))
        rows = search(server, [])
        if search(server, WORDS) != rows:
            raise SystemExit(f"the search did not find all {rows} requests")
    busy = statistics.median(latencies)
    run.report(f"five words in {rows} rows (first search {first.result():.2f} s)", again, "s", 0.3, at_most=True)
    name = f"API during a search {busy * 1000:.2f} ms, without {idle * 1000:.2f} ms"
    run.report(name, busy / idle, "x", 1.2, at_most=True, floor=2)
    sys.exit(1 if run.failed else 0)


if __name__ == "__main__":
    main()
