"""Compares the mock with hand-written stubs: pytest-httpserver for a test suite, WireMock for request rates.

Both sides are measured in turns and return the same bytes. The mock keeps validation and its request log on; WireMock
serves static stubs with its request journal off.
"""

import contextlib
import json
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterator
from importlib import metadata
from pathlib import Path

import run
from figures import Figure, cost, without_floor
from subjects import Subject

CONNECTIONS = 8
#: Method, path, request body, status, and the goal for the ratio to WireMock.
REQUESTS = [
    ("GET", "/api/v1/projects/123", None, 200, 1.0),
    ("GET", "/api/v1/jobs?limit=10", None, 200, 0.7),
    ("POST", "/api/v1/jobs", [run.JOB], 202, 0.6),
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


def measure_suite(subject: Subject) -> Iterator[Figure]:
    count = subject.scaled(1_000)
    with tempfile.TemporaryDirectory() as folder:
        mock, stub = Path(folder, "test_mock.py"), Path(folder, "test_stub.py")
        mock.write_text(WITH_MOCK.format(count=count))
        ours, _ = subject.run_pytest(mock)
        yield cost("1,000 pytest tests with one SDK call each", ours, "s")
        if subject.is_release:
            return
        with run.serve(subject.program) as server:
            stub.write_text(WITH_STUB.format(count=count, body=server.send("GET", "/api/v1/projects/123")))
        theirs, _ = subject.run_pytest(stub, plugin="pytest_httpserver")
    yield without_floor("those tests relative to pytest-httpserver's stubs", ours / theirs, at_most=0.85)


@contextlib.contextmanager
def wiremock(folder: Path) -> Iterator[str]:
    """Starts WireMock on a free loopback port and yields its URL."""
    (jar,) = [file.locate() for file in metadata.files("wiremock") or [] if file.suffix == ".jar"]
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


def stub(method: str, path: str, status: int, text: str) -> dict[str, object]:
    response = {"status": status, "body": text, "headers": {"Content-Type": "application/json"}}
    return {"request": {"method": method, "url": path}, "response": response}


def measure_cold(subject: Subject) -> Iterator[Figure]:
    """What a CI job sees: a new process, and one client that sends the three requests in turn."""

    def seconds(start: float, url: str) -> float:
        client = run.Client(url)
        for number in range(subject.scaled(10_000)):
            client.send(*REQUESTS[number % len(REQUESTS)][:3])
        return time.perf_counter() - start

    start = time.perf_counter()
    with run.serve(subject.program) as server:
        ours = seconds(start, server.url)
        stubs = [
            stub(method, path, status, server.send(method, path, body).decode())
            for method, path, body, status, _ in REQUESTS
        ]
    yield cost("a cold start and 10,000 mixed requests", ours, "s")
    if subject.is_release:
        return
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "mappings").mkdir()
        Path(folder, "mappings/stubs.json").write_text(json.dumps({"mappings": stubs}))
        start = time.perf_counter()
        with wiremock(Path(folder)) as peer:
            theirs = seconds(start, peer)
    yield without_floor("that time relative to WireMock's", ours / theirs, at_most=1)


def measure_wiremock(subject: Subject) -> Iterator[Figure]:
    """The rounds share one WireMock, because each of its stubs needs a long warm-up."""
    seconds, warm_up, rounds = subject.scaled(3), subject.scaled(30), subject.rounds(7)
    with tempfile.TemporaryDirectory() as folder, run.serve(subject.program) as server, wiremock(Path(folder)) as peer:
        run.fill(server, subject.scaled(1_000))
        for method, path, body, status, goal in REQUESTS:
            text = server.send(method, path, body).decode()
            client = run.Client(peer)
            client.send("POST", "/__admin/mappings", stub(method, path, status, text))
            assert json.loads(client.send(method, path, body)) == json.loads(text)
            script = run.wrk_script(Path(folder), method, body)
            run.rate(peer + path, script, warm_up, CONNECTIONS)  # For the JIT compiler.
            pairs = [
                [run.rate(url + path, script, seconds, CONNECTIONS) for url in (server.url, peer)]
                for _ in range(rounds)
            ]
            ours, theirs = map(statistics.median, zip(*pairs))
            name = f"{method} {path.removeprefix('/api/v1')}"
            yield without_floor(f"{name}: mock", ours, "/s")
            yield without_floor(f"{name}: WireMock", theirs, "/s")
            yield without_floor(f"{name}: ratio to WireMock", ours / theirs, at_least=goal)
