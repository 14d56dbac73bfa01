"""Measures list requests to more worlds with list indexes than there are shared SQLite connections.

    make bench-indexes
"""

import statistics
import sys

import run

#: Enough rows for a list to get an index.
JOBS = 300
FEW, MANY = 8, 200


def list_milliseconds(client: run.Client, worlds: int) -> float:
    """The median time of a list request when `worlds` worlds are used in turn."""
    return float(
        run.median_milliseconds(lambda turn: client.send("GET", f"/worlds/w{turn % worlds}/api/v1/jobs"), 5 * MANY)
    )


def main() -> None:
    with run.serve() as server:
        client = run.Client(server.url)
        for world in range(MANY):
            for _ in range(JOBS // 100):
                client.send("POST", f"/worlds/w{world}/api/v1/jobs", [run.JOB] * 100)
        pairs = [(list_milliseconds(client, MANY), list_milliseconds(client, FEW)) for _ in range(5)]
    many, few = map(statistics.median, zip(*pairs))
    name = f"list, {MANY} indexed worlds {many:.2f} ms, {FEW} worlds {few:.2f} ms"
    run.report(name, many / few, "x", 2, at_most=True)
    sys.exit(1 if run.failed else 0)


if __name__ == "__main__":
    main()
