"""Uses one server as many tests do over a day, and exits with 1 if its memory keeps growing once its logs are full.

The work is counted, not timed, so a slow machine only takes longer. The database must keep its size, because the
checkpoints of a recording copy it, and memory would grow with it.
"""

import argparse
import json
import pathlib
import statistics
import sys
import tempfile
import time
from concurrent.futures import ProcessPoolExecutor

from leaks import ALLOWED_MEBIBYTES, growth, is_leak
from run import Client, Server, ordinary_test, serve
from subjects import program_under_test

STAGES = 12
#: The logs are looked at after this many rounds, and must be full after the maximum.
WARM_UP_STEP, MAX_WARM_UP = 100, 5_000
LOGS = ["requests", "deliveries"]
EXECUTOR = {"name": "local", "command": "/bin/true", "workingDir": "/", "createdBy": "soak"}
HOOK = {"name": "hook", "type": "webhook_url", "webhookUrl": "/__sink/soak", "webhookMethod": "POST", "createdBy": "soak"}
#: Long data fills the logs, which are bounded in bytes too, in fewer requests.
JOB = {"projectId": 123, "timezone": "UTC", "data": "x" * 3_000}


def pull(client: Client, executor: int, number: int):
    client.send("GET", f"/api/v1/local-executors/{executor}/jobs")


def page(client: Client, executor: int, number: int):
    """Never the same offset twice."""
    client.send("GET", f"/api/v1/jobs?limit=10&offset={number}")


def world(client: Client, executor: int, number: int):
    """What one test does, and the fixture that makes it a world."""
    path = f"/worlds/test%20{number}"
    ordinary_test(client, path)
    client.send("POST", f"{path}/api/v1/prompt", {"prompt": f"Send weekly reports every Monday at {number % 11 + 1} AM"})
    client.send("DELETE", f"/__admin{path}")


def advance(client: Client, executor: int, number: int):
    """Each job runs once. Executions expire after 30 days and the sink is emptied, so the database stops growing."""
    client.send("POST", "/__admin/clock/advance", {"by": "P1D"})
    client.send("DELETE", "/__admin/sinks/soak")


#: How often each kind of work is done in a round, and how many requests it takes.
KINDS = {pull: (1, 1), page: (8, 1), world: (1, 6), advance: (1, 2)}
REQUESTS_PER_ROUND = sum(times * requests for times, requests in KINDS.values())


def work(kind, url: str, executor: int, rounds: range) -> str:
    """Returns the median and the 99th percentile of the latency, in milliseconds."""
    client, times, per_round = Client(url), [], KINDS[kind][0]
    for number in range(rounds.start * per_round, rounds.stop * per_round):
        began = time.perf_counter()
        kind(client, executor, number)
        times.append((time.perf_counter() - began) * 1000)
    return f"{kind.__name__} {statistics.median(times):.1f}/{sorted(times)[int(len(times) * 0.99)]:.1f}"


def prepare(server: Server) -> int:
    """Returns the ID of the local executor."""
    client = Client(server.url)
    executor = json.loads(client.send("POST", "/api/v1/local-executors", EXECUTOR))["data"]["id"]
    hook = json.loads(client.send("POST", "/api/v1/executors", HOOK))["data"]["id"]
    client.send("POST", "/api/v1/jobs", [JOB | {"spec": "0 9 * * *", "executorId": executor}] * 10)
    client.send("POST", "/api/v1/jobs", [JOB | {"spec": "@every 24h", "executorId": hook}] * 10)
    return executor


def are_logs_full(server: Server) -> bool:
    return all(json.loads(server.send("GET", f"/__admin/{log}?limit=1")).get("evicted") for log in LOGS)


def soak(server: Server, database: pathlib.Path, pool: ProcessPoolExecutor, rounds: int) -> int:
    executor, done = prepare(server), 0

    def stage(count: int) -> float:
        """Does all kinds of work side by side, and returns the server's memory afterwards."""
        nonlocal done
        workers = [pool.submit(work, kind, server.url, executor, range(done, done + count)) for kind in KINDS]
        latencies = "  ".join(worker.result() for worker in workers)
        done += count
        memory, size = server.resident_mebibytes(), database.stat().st_size / 2**20
        print(f"{done * REQUESTS_PER_ROUND:>9,} {memory:>4.0f} MiB {size:>4.0f} MiB   {latencies}", flush=True)
        return memory

    print(f"{'requests':>9} {'memory':>8} {'database':>8}   median / p99, in ms")
    while not are_logs_full(server):
        if done >= MAX_WARM_UP:
            raise SystemExit(f"one of the logs {', '.join(LOGS)} has evicted nothing after {done:,} rounds")
        stage(WARM_UP_STEP)
    print("The logs are full, so the memory must now stay flat.")
    memory = [stage(rounds // STAGES) for _ in range(STAGES)]
    between_thirds = rounds * REQUESTS_PER_ROUND * 2 // 3
    print(f"Over {between_thirds:,} requests, memory changed by {growth(memory):+.0f} MiB. It may grow by "
          f"{ALLOWED_MEBIBYTES} MiB, which is {ALLOWED_MEBIBYTES * 2**20 // between_thirds:,} bytes a request.")
    print("MEMORY GROWS" if is_leak(memory) else "memory is flat")
    return int(is_leak(memory))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=6_000, help=f"rounds of {REQUESTS_PER_ROUND} requests to judge")
    options = parser.parse_args()
    if options.rounds < STAGES:
        parser.error(f"--rounds must be at least {STAGES}")
    with tempfile.TemporaryDirectory() as folder:
        database = pathlib.Path(folder, "soak.db")
        server = serve(program_under_test(), database=database, clock="frozen", now="2026-01-01T00:00:00Z")
        with server, ProcessPoolExecutor(len(KINDS)) as pool:
            return soak(server, database, pool, options.rounds)


if __name__ == "__main__":
    sys.exit(main())
