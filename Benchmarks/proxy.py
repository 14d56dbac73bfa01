"""Measures what the validating proxy adds to an exchange, and how many exchanges it lets through.

One client with a connection kept alive to the server and one to the proxy asks both in turns, so that whatever else the
machine does falls on both alike.
"""

import http.client
import json
import statistics
import time
import urllib.parse
from collections.abc import Iterator

import run
from figures import Figure, cost, per_second, without_floor
from run import HEADERS, JOB, Program, fill, serve
from subjects import Subject

EXCHANGES = 2_000
JSON_HEADERS = HEADERS | {"Content-Type": "application/json"}


class Connection:
    """A connection kept alive."""

    def __init__(self, url: str):
        self.connection = http.client.HTTPConnection(urllib.parse.urlsplit(url).netloc)

    def milliseconds(self, method: str, path: str, body: bytes | None) -> float:
        started = time.perf_counter()
        self.connection.request(method, path, body, JSON_HEADERS)
        answer = self.connection.getresponse()
        answer.read()
        took = (time.perf_counter() - started) * 1000
        assert answer.status < 300, (method, path, answer.status)
        assert answer.headers.get("X-Contract-Violations", "0") == "0", answer.headers
        return took


def percentile(times: list[float], share: float) -> float:
    return sorted(times)[int(len(times) * share)]


def compare(
    name: str, count: int, direct: Connection, proxied: Connection, method: str, path: str, body: bytes | None = None,
) -> Iterator[Figure]:
    pairs = []
    for _ in range(count):
        pairs.append((direct.milliseconds(method, path, body), proxied.milliseconds(method, path, body)))
    ours, theirs = [list(column[count // 20:]) for column in zip(*pairs)][::-1]
    medians = statistics.median(ours), statistics.median(theirs)
    yield cost(f"latency through the proxy, {name}", medians[0], "ms")
    yield without_floor(f"latency added by the proxy, {name}", medians[0] - medians[1], "ms", at_most=1)
    tails = percentile(ours, 0.99), percentile(theirs, 0.99)
    # The tails of both hold what else the machine did meanwhile.
    yield without_floor(f"latency added by the proxy at p99, {name}", tails[0] - tails[1], "ms", at_most=3)


def measure(subject: Subject) -> Iterator[Figure]:
    count = subject.scaled(EXCHANGES)
    with serve(subject.program) as server:
        fill(server, 100)
        command = [subject.program, "proxy", "--target", server.url, "--listen", "127.0.0.1:0"]
        with Program(*command) as proxy:
            direct, proxied = Connection(server.url), Connection(proxy.url)
            yield from compare("one project", count, direct, proxied, "GET", "/api/v1/projects/123")
            yield from compare("a list of 100 jobs", count, direct, proxied, "GET", "/api/v1/jobs?limit=100")
            yield from compare("a new job", count, direct, proxied, "POST", "/api/v1/jobs", json.dumps([JOB]).encode())
            seen = json.loads(proxy.send("GET", "/__proxy/report"))["counts"]
            assert (seen["exchanges"], seen["breaches"]) == (3 * count, 0), seen
            rate = run.rate(f"{proxy.url}/api/v1/projects/123", None, subject.scaled(run.SECONDS))
            yield per_second("exchanges through the proxy", rate, at_least=1_000)
