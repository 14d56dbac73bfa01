"""Measures a run of a job that is due every minute, with each kind of receiver and under the default profile."""

import os
import re
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import firing
from figures import Figure, cost, without_floor
from run import Server
from subjects import PROGRAM_VARIABLE, Subject

RECEIVERS = Path(__file__).with_name("Receivers")
RUNS = 10_000


def times_in(output: str) -> dict[str, float]:
    return {name: float(value) for name, value in re.findall(r"microseconds (\w+) (\S+)", output)}


def time_of(subject: Subject, name: str, *command: object, folder: Path = RECEIVERS) -> float:
    environment = os.environ | {PROGRAM_VARIABLE: subject.program, "RUNS": str(subject.scaled(RUNS))}
    done = subprocess.run(list(map(str, command)), cwd=folder, env=environment, capture_output=True, text=True)
    if done.returncode:
        raise SystemExit(f"the {name} receiver failed:\n{done.stdout}{done.stderr}")
    return times_in(done.stdout)[name]


def measure_python(subject: Subject) -> Iterator[Figure]:
    os.environ["RUNS"] = str(subject.scaled(RUNS))
    times = times_in(subject.run_pytest(RECEIVERS / "test_receivers.py", "--capture=no", "--noconftest")[1])
    yield cost("a run with a webhook to Flask", times["Flask"], "µs")
    yield without_floor("that run relative to Flask's test client", times["Flask"] / times["client"], at_most=3)
    yield cost("a run with a webhook to FastAPI", times["FastAPI"], "µs")
    yield cost("a run with a webhook to a Python function", times["function"], "µs")


def measure_node(subject: Subject) -> Iterator[Figure]:
    package = subject.package.with_name("node") / "index.mjs"
    yield cost("a run with a webhook to Node", time_of(subject, "Node", "node", "receiver.mjs", package), "µs")


def measure_go(subject: Subject) -> Iterator[Figure]:
    with tempfile.TemporaryDirectory() as folder:
        shutil.copy(RECEIVERS / "receiver_test.go", folder)
        module = "module receivers\ngo 1.19\nrequire scheduler0mock v0.0.0\nreplace scheduler0mock => "
        Path(folder, "go.mod").write_text(f'{module}"{subject.package.with_name("go")}"\n')
        yield cost("a run with a webhook to Go", time_of(subject, "Go", "go", "test", folder=Path(folder)), "µs")


def measure_swift(subject: Subject) -> Iterator[Figure]:
    """The program has its own server inside, and the last release has no such program."""
    took = time_of(subject, "Swift", subject.tool("swift-receiver"), subject.scaled(RUNS))
    yield without_floor("a run with a webhook to Swift", took, "µs")


def minutely(subject: Subject, deliveries: str) -> Server:
    server = firing.frozen(subject, deliveries=deliveries)
    server.send("POST", "/__admin/jobs", {"spec": "@every 1m", "executorId": 456, "data": "tea"})
    return server


def microseconds(server: Server, runs: int) -> float:
    seconds, fired = firing.advance(server, f"PT{runs}M")
    assert fired == runs, fired
    return seconds / runs * 1e6


def measure_sink(subject: Subject) -> Iterator[Figure]:
    runs = subject.scaled(43_200)
    with minutely(subject, "live") as live, minutely(subject, "simulated") as simulated:
        sink, without = microseconds(live, runs), microseconds(simulated, runs)
    yield cost("a run with a webhook to a sink", sink, "µs")
    yield without_floor("that run relative to a simulated one", sink / without, at_most=5)
