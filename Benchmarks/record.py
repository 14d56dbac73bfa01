"""What the record of requests costs, and what faults cost that are not met.

    make bench
    PYTHONPATH=python CONFIGURATION=debug python3 Benchmarks/record.py      tries it on a debug build, whose figures mean little

Each pair is measured in turns in one run: the same server with and without its record, with and without a fault.
"""

import contextlib
import statistics
import sys
import time

import run

ROWS = 20_000


def without_record() -> run.Program:
    return run.Program(str(run.BUILD / "bare-server"), "without-record")


def ratio(start_one, start_other, path: str, rounds: int = 11) -> float:
    """The request rate of one server relative to the other's, as the median of the rounds.

    Two processes of the same program can differ by several percent for as long as they run, so each round starts new
    ones. It measures both twice, in mirrored order.
    """

    def one_round() -> float:
        with start_one() as one, start_other() as other:
            rates = [run.rate(server.url + path, None, seconds=1) for server in (one, other, other, one)]
        return (rates[0] + rates[3]) / (rates[1] + rates[2])

    return statistics.median(one_round() for _ in range(rounds))


def measure_record(path: str):
    part = ratio(run.serve, without_record, path)
    run.report("requests per second with the record, to those without", part, "x", 0.9, at_most=False, floor=0.8)


def measure_memory(path: str):
    """Both have answered the same; one remembers it."""
    sizes = []
    for start in (run.serve, without_record):
        with start() as server:
            seen = 0
            while seen < ROWS:
                seen += run.rate(server.url + path, None) * run.SECONDS
            time.sleep(0.5)
            sizes.append(server.resident_mebibytes())
    run.report(f"memory of {ROWS:,} requests on record", sizes[0] - sizes[1], "MiB", 60, at_most=True)


@contextlib.contextmanager
def with_fault(switched_off: bool):
    with run.serve() as server:
        server.send("PUT", "/__admin/faults/x", {"fault": "status", "where": {"path": "/accounts"}})
        if switched_off:
            server.send("DELETE", "/__admin/faults")
        yield server


def measure_faults(path: str):
    off = ratio(lambda: with_fault(switched_off=True), run.serve, path)
    run.report("requests per second with a fault that is off", off, "x", 0.95, at_most=False, floor=0.8)
    on = ratio(lambda: with_fault(switched_off=False), run.serve, path)
    run.report("… with one that is on for another path", on, "x", 0.8, at_most=False, floor=0.7)


def main():
    path = "/api/v1/projects/123"
    measure_record(path)
    measure_memory(path)
    measure_faults(path)
    sys.exit(1 if run.failed else 0)


if __name__ == "__main__":
    main()
