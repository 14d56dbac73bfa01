"""Compares the mock with hand-written stubs: pytest-httpserver for a test suite, WireMock for request rates.

    make bench-peers [ARGS="--tests 20 --seconds 1 --warm-up 1 --rounds 1"]

Both sides are measured in turns and return the same bytes. The mock keeps validation and its request log on; WireMock
serves static stubs with its request journal off. Exits with 1 if a ratio is behind its floor.
"""

import argparse
import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

import run

#: A release on PyPI that contains the standalone jar.
WIREMOCK = "wiremock==2.6.1"
CONNECTIONS = 8
#: Method, path, request body, status, and the goal and the floor for the ratio to WireMock.
REQUESTS = [
    ("GET", "/api/v1/projects/123", None, 200, 1.0, 0.9),
    ("GET", "/api/v1/jobs?limit=10", None, 200, 0.7, 0.38),
    ("POST", "/api/v1/jobs", [run.JOB], 202, 0.6, 0.2),
]
WITH_MOCK = """
import pytest

@pytest.mark.parametrize("number", range({count}))
def test_project(scheduler0_mock, number):
    assert scheduler0_mock.client().get_project("123")["data"]["id"] == 123
"""
WITH_STUB = """
import pytest
from scheduler0 import NewAPIClientWithAccount

@pytest.mark.parametrize("number", range({count}))
def test_project(httpserver, number):
    httpserver.expect_request("/api/v1/projects/123").respond_with_data({body!r}, content_type="application/json")
    client = NewAPIClientWithAccount(httpserver.url_for("").rstrip("/"), "v1", "api-key", "api-secret", "123")
    assert client.get_project("123")["data"]["id"] == 123
"""


def pytest_seconds(file: Path, plugin: str) -> float:
    """The wall time of a pytest run that loads only `plugin`."""
    environment = os.environ | {
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTHONPATH": str(run.REPOSITORY / "python"),
        "SCHEDULER0_MOCK_BINARY": run.PROGRAM,
    }
    command = [sys.executable, "-m", "pytest", "--quiet", "-p", "no:cacheprovider", "-p", plugin, file.name]
    started = time.perf_counter()
    done = subprocess.run(command, cwd=file.parent, env=environment, capture_output=True, text=True)
    if done.returncode:
        raise SystemExit(f"{file.name} failed:\n{done.stdout}{done.stderr}")
    return time.perf_counter() - started


def compare_suites(folder: Path, count: int, rounds: int) -> None:
    with run.serve() as server:
        body = server.send("GET", "/api/v1/projects/123")
    mock, stub = folder / "test_mock.py", folder / "test_stub.py"
    mock.write_text(WITH_MOCK.format(count=count))
    stub.write_text(WITH_STUB.format(count=count, body=body))
    pairs = [
        (pytest_seconds(mock, "scheduler0_mock.pytest_plugin"), pytest_seconds(stub, "pytest_httpserver.pytest_plugin"))
        for _ in range(rounds)
    ]
    ours, theirs = map(statistics.median, zip(*pairs))
    name = f"{count:,} tests: {ours:.2f} s, pytest-httpserver {theirs:.2f} s"
    run.report(name, ours / theirs, "x", 1, at_most=True, floor=1.3)


@contextlib.contextmanager
def wiremock(folder: Path) -> Iterator[str]:
    """Starts WireMock on a free loopback port and yields its URL."""
    package = folder / "wiremock"
    install = ["install", "--quiet", "--disable-pip-version-check", "--no-deps", "--target", str(package), WIREMOCK]
    subprocess.run([sys.executable, "-m", "pip", *install], check=True)
    (jar,) = package.rglob("*.jar")
    options = "--port 0 --bind-address 127.0.0.1 --no-request-journal --disable-request-logging --disable-banner"
    command = ["java", "-jar", str(jar), *options.split()]
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, text=True) as process:
        try:
            port = next((line.split()[1] for line in process.stdout or [] if line.startswith("port:")), None)
            if port is None:
                raise SystemExit("WireMock did not start")
            yield f"http://127.0.0.1:{port}"
        finally:
            process.terminate()


def compare_rates(folder: Path, seconds: int, warm_up: int, rounds: int) -> None:
    with run.serve() as server, wiremock(folder) as peer:
        run.fill(server, 1_000)
        for method, path, body, status, goal, floor in REQUESTS:
            text = server.send(method, path, body).decode()
            response = {"status": status, "body": text, "headers": {"Content-Type": "application/json"}}
            client = run.Client(peer)
            client.send("POST", "/__admin/mappings", {"request": {"method": method, "url": path}, "response": response})
            assert json.loads(client.send(method, path, body)) == json.loads(text)
            script = run.wrk_script(folder, method, body)
            run.rate(peer + path, script, warm_up, CONNECTIONS)  # For the JIT compiler.
            pairs = [
                [run.rate(url + path, script, seconds, CONNECTIONS) for url in (server.url, peer)]
                for _ in range(rounds)
            ]
            ours, theirs = map(statistics.median, zip(*pairs))
            name = f"{method} {path.removeprefix('/api/v1')}: {ours:,.0f}/s, WireMock {theirs:,.0f}/s"
            run.report(name, ours / theirs, "x", goal, at_most=False, floor=floor)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--tests", type=int, default=1_000, help="tests in the pytest suite")
    parser.add_argument("--seconds", type=int, default=3, help="length of each wrk run")
    parser.add_argument("--warm-up", type=int, default=30, help="seconds of load on each stub before measuring")
    parser.add_argument("--rounds", type=int, default=7, help="measurements of each side; the median counts")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        compare_suites(Path(folder), options.tests, options.rounds)
        compare_rates(Path(folder), options.seconds, options.warm_up, options.rounds)
    sys.exit(1 if run.failed else 0)


if __name__ == "__main__":
    main()
