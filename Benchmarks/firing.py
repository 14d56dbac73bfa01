"""Measures how fast time passes: firings a virtual day, deliveries a second, what idle jobs cost."""

import http.server
import json
import os
import pathlib
import statistics
import tempfile
import threading
import time
from collections.abc import Iterator

import run
from figures import Figure, cost, per_second, without_floor
from run import Program, Server
from subjects import Subject

ACCOUNT = "/api/v1/accounts/123"
MINUTELY = {"projectId": 123, "timezone": "UTC", "spec": "* * * * *", "startDate": "2026-01-01T00:01:00Z"}
YEARLY = {"projectId": 123, "timezone": "UTC", "spec": "0 0 1 7 *", "startDate": "2026-07-01T00:00:00Z"}


def serve(subject: Subject, **options) -> Server:
    server = run.serve(subject.program, **options).start()
    server.send("PUT", f"{ACCOUNT}/execution-count", {"count": 100_000_000})
    return server


def frozen(subject: Subject, **options) -> Server:
    return serve(subject, clock="frozen", now="2026-01-01T00:00:30Z", **options)


def fill(server: Server, job: dict, count: int):
    for made in range(0, count, 100):
        server.send("POST", "/api/v1/jobs", [job] * min(100, count - made))


def advance(server: Server, by: str) -> tuple[float, int]:
    """Seconds and firings."""
    started = time.perf_counter()
    answer = json.loads(server.send("POST", "/__admin/clock/advance", {"by": by}, timeout=600))
    return time.perf_counter() - started, answer["fired"]


def measure_day(subject: Subject) -> Iterator[Figure]:
    jobs = subject.scaled(1_000)
    with (
        tempfile.TemporaryDirectory() as folder,
        frozen(subject, deliveries="simulated", database=f"{folder}/day.db") as server,
    ):
        fill(server, MINUTELY, jobs)
        advance(server, "PT1H")
        before = server.resident_mebibytes()
        seconds, fired = advance(server, "P1D")
        assert fired == jobs * 1_440, fired
        after = server.resident_mebibytes()
    yield cost("advancing one day with 1,000 every-minute jobs", seconds, "s", at_most=60)
    yield cost("memory after that day", after, "MiB")
    yield without_floor("memory growth during a day of 1,000 every-minute jobs", after - before, "MiB", at_most=32)


def measure_idle_jobs(subject: Subject) -> Iterator[Figure]:
    """Both servers in turns, so that whatever else the machine does falls on both alike."""
    with (
        tempfile.TemporaryDirectory() as folder,
        frozen(subject, deliveries="simulated", database=f"{folder}/few.db") as few,
        frozen(subject, deliveries="simulated", database=f"{folder}/many.db") as many,
    ):
        fill(many, YEARLY, subject.scaled(100_000))
        for server in (few, many):
            fill(server, MINUTELY, subject.scaled(1_000))
            advance(server, "PT10M")
        rounds = [(advance(few, "PT30M")[0], advance(many, "PT30M")[0]) for _ in range(7)]
    without, beside = (statistics.median(column) for column in zip(*rounds))
    yield cost("30,000 runs beside 100,000 idle jobs", beside, "s")
    yield without_floor("relative cost of a run with 100,000 idle jobs", beside / without, at_most=1.1)


def add_webhook(server: Server, url: str) -> int:
    executor = {
        "name": "hook", "type": "webhook_url", "webhookUrl": f"{url}/hook", "webhookMethod": "POST",
        "createdBy": "bench",
    }
    return json.loads(server.send("POST", "/api/v1/executors", executor))["data"]["id"]


def seconds_with_receiver(subject: Subject, kind: type[http.server.HTTPServer], protocol: str) -> float:
    """20 daily jobs for 7 days, delivered to http.server with its listen backlog of 5."""
    received = []

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = protocol

        def do_POST(self) -> None:
            received.append(self.rfile.read(int(self.headers["Content-Length"])))
            self.send_response_only(204)
            self.end_headers()

    with kind(("127.0.0.1", 0), Handler) as receiver, frozen(subject) as server:
        threading.Thread(target=receiver.serve_forever, daemon=True).start()
        executor = add_webhook(server, f"http://127.0.0.1:{receiver.server_port}")
        daily = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z", "executorId": executor}
        server.send("POST", "/api/v1/jobs", [MINUTELY | daily] * 20)
        seconds, fired = advance(server, "P7D")
        receiver.shutdown()
    assert fired == len(received) == 140, (fired, len(received))
    return seconds


def measure_python_receivers(subject: Subject) -> Iterator[Figure]:
    slowest = max(
        seconds_with_receiver(subject, kind, protocol)
        for kind in (http.server.HTTPServer, http.server.ThreadingHTTPServer) for protocol in ("HTTP/1.0", "HTTP/1.1"))
    yield cost("advancing a week with 140 webhooks to Python's http.server", slowest, "s", at_most=1)


def measure_deliveries(subject: Subject) -> Iterator[Figure]:
    with tempfile.TemporaryDirectory() as folder:
        answer = pathlib.Path(folder, "answer")
        answer.write_bytes(b"{}")
        with Program(subject.bare_server, "200", str(answer)) as receiver, frozen(subject) as server:
            fill(server, MINUTELY | {"executorId": add_webhook(server, receiver.url)}, subject.scaled(1_000))
            advance(server, "PT1M")
            seconds, fired = advance(server, "PT20M")
    yield per_second("webhooks delivered over loopback", fired / seconds, at_least=2_000)


def measure_idle_server(subject: Subject) -> Iterator[Figure]:
    with serve(subject) as server:
        fill(server, YEARLY, subject.scaled(100_000))
        time.sleep(2)
        used, span = cpu_seconds(server.pid), subject.scaled(10)
        time.sleep(span)
        share = (cpu_seconds(server.pid) - used) / span * 100
    yield cost("idle CPU use with 100,000 jobs", share, "%", at_most=1, negligible=1)


def cpu_seconds(process: int) -> float:
    fields = pathlib.Path(f"/proc/{process}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")
