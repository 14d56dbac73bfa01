"""What the record of requests costs, and what faults cost that are not met.

    make bench
    PYTHONPATH=python CONFIGURATION=debug python3 Benchmarks/record.py      tries it on a debug build, whose figures mean little

Each pair is measured in turns in one run: the same server with and without its record, with and without a fault.
"""

import statistics
import sys
import time

import run

ROWS = 20_000


def without_record() -> run.Program:
    return run.Program(str(run.BUILD / "bare-server"), "without-record")


def ratio(one, other, rounds: int = 5) -> float:
    """The rate of one as a part of the other's, the median of pairs."""
    return statistics.median(one() / other() for _ in range(rounds))


def measure_record(path: str):
    with run.serve() as ours, without_record() as bare:
        part = ratio(lambda: run.rate(ours.url + path, None), lambda: run.rate(bare.url + path, None))
    run.report("requests per second with the record, to those without", part, "x", 0.9, at_most=False)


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


def measure_faults(path: str):
    elsewhere = {"fault": "status", "where": {"path": "/accounts"}}
    with run.serve() as never, run.serve() as ended, run.serve() as other:
        ended.send("PUT", "/__admin/faults/x", elsewhere)
        ended.send("DELETE", "/__admin/faults")
        other.send("PUT", "/__admin/faults/x", elsewhere)

        def plain():
            return run.rate(never.url + path, None)

        off = ratio(lambda: run.rate(ended.url + path, None), plain)
        run.report("requests per second with a fault that is off", off, "x", 0.95, at_most=False)
        on = ratio(lambda: run.rate(other.url + path, None), plain)
        run.report("… with one that is on for another path", on, "x", 0.8, at_most=False)


def main():
    path = "/api/v1/projects/123"
    measure_record(path)
    measure_memory(path)
    measure_faults(path)
    sys.exit(1 if run.failed else 0)


if __name__ == "__main__":
    main()
