"""Uses one server for a few minutes as many tests do over a day, and prints what that costs: memory, file and latency
have to be as flat at the end as at the start.

    make soak                                                       three minutes with the release build
    make soak ARGS="--seconds 60"
"""

import argparse
import json
import multiprocessing
import pathlib
import statistics
import sys
import tempfile
import time

from run import PROGRAM, Client, Server, ordinary_test, serve

LINES = 10
EXECUTOR = {"name": "local", "command": "/bin/true", "workingDir": "/", "createdBy": "soak"}
HOOK = {"name": "hook", "type": "webhook_url", "webhookUrl": "/__sink/soak", "webhookMethod": "POST", "createdBy": "soak"}
JOB = {"projectId": 123, "timezone": "UTC", "data": "payload"}


def pull(client: Client, executor: int, number: int):
    client.send("GET", f"/api/v1/local-executors/{executor}/jobs")


def page(client: Client, executor: int, number: int):
    """Never the same offset twice."""
    client.send("GET", f"/api/v1/jobs?limit=10&offset={number}")


def prompt(client: Client, executor: int, number: int):
    client.send("POST", "/api/v1/prompt", {"prompt": f"Send weekly reports every Monday at {number % 11 + 1} AM"})


def world(client: Client, executor: int, number: int):
    """What one test does, and the fixture that makes it a world."""
    ordinary_test(client, f"/worlds/test%20{number}")
    client.send("DELETE", f"/__admin/worlds/test%20{number}")


KINDS = [pull, page, prompt, world]


def work(kind, url: str, executor: int, end: float, latencies):
    """Tells the requests and the median and the 99th percentile, in milliseconds, of each stretch of the run."""
    client, number, stretch = Client(url), 0, (end - time.time()) / LINES
    for line in range(LINES):
        until, times = end - stretch * (LINES - 1 - line), []
        while time.time() < until:
            began = time.perf_counter()
            kind(client, executor, number)
            times.append((time.perf_counter() - began) * 1000)
            number += 1
        centiles = statistics.quantiles(times, n=100) if len(times) > 1 else [0.0] * 99
        latencies.put((line, kind.__name__, len(times), centiles[49], centiles[98]))


def main() -> int:
    parser = argparse.ArgumentParser()
    parser.add_argument("--seconds", type=float, default=180)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        database = pathlib.Path(folder) / "soak.db"
        with serve(PROGRAM, database=database) as server:
            return soak(server, database, options.seconds)


def soak(server: Server, database: pathlib.Path, seconds: float) -> int:
    client = Client(server.url)
    # Enough of all that is paid for.
    state = json.loads(client.send("GET", "/__admin/state"))
    for account in state["accounts"]:
        account |= {"executionCount": 10**9, "tokens": 10**9, "extraPrompt": 10**9}
    client.send("PUT", "/__admin/state", state)
    executor = json.loads(client.send("POST", "/api/v1/local-executors", EXECUTOR))["data"]["id"]
    hook = json.loads(client.send("POST", "/api/v1/executors", HOOK))["data"]["id"]
    client.send("POST", "/api/v1/jobs", [JOB | {"spec": "0 9 * * *", "executorId": executor}] * 50)
    client.send("POST", "/api/v1/jobs", [JOB | {"spec": "@every 1s", "executorId": hook}] * 50)

    latencies, end = multiprocessing.Queue(), time.time() + seconds
    workers = [multiprocessing.Process(target=work, args=(kind, server.url, executor, end, latencies)) for kind in KINDS]
    for worker in workers:
        worker.start()
    print(f"{'seconds':>8} {'requests':>9} {'memory':>8} {'file':>8}   median / p99, in ms")
    requests, memory = 0, []
    try:
        for line in range(LINES):
            rows = [latencies.get(timeout=seconds + 60) for _ in workers]
            requests += sum(row[2] * (4 if row[1] == "world" else 1) for row in rows)
            memory.append(server.resident_mebibytes())
            size = sum(file.stat().st_size for file in database.parent.iterdir()) / 2**20
            times = "  ".join(f"{name} {median:.1f}/{last:.1f}" for _, name, _, median, last in sorted(rows))
            at = seconds * (line + 1) / LINES
            print(f"{at:>8.0f} {requests:>9,} {memory[-1]:>4.0f} MiB {size:>4.0f} MiB   {times}", flush=True)
    finally:
        for worker in workers:
            worker.terminate()
    # The first connection has been idle for so long that the server may have closed it.
    client = Client(server.url)
    hooks = json.loads(client.send("GET", "/__admin/sinks/soak?limit=1"))["total"]
    print(f"{hooks:,} webhooks kept by their sink")
    # Each record fills up to its bound first.
    isFlat = memory[-1] <= memory[LINES // 2] * 1.15 + 16
    print("memory is flat" if isFlat else "MEMORY GROWS")
    return 0 if isFlat else 1


if __name__ == "__main__":
    sys.exit(main())
