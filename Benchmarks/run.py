"""Measures the release build and prints one line a figure, each with its goal as met or missed.

    make bench

Rates are ratios to a server on bare SwiftNIO that answers the same bytes, measured in turns in the same run: absolute
rates say more of the machine than of the program. Ends with 1 when a figure is behind its floor.
"""

import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import statistics
import subprocess
import sys
import tempfile
import time
import urllib.request

import scheduler0_mock

REPOSITORY = pathlib.Path(__file__).resolve().parent.parent
BUILD = REPOSITORY / ".build" / os.environ.get("CONFIGURATION", "release")
PROGRAM = os.path.abspath(os.environ.get("SCHEDULER0_MOCK_BINARY", BUILD / "scheduler0-mock"))
HEADERS = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
JOB = {"projectId": 123, "timezone": "UTC", "spec": "@every 24h", "executorId": 456, "data": "payload"}
ROUNDS, SECONDS, CONNECTIONS = 3, 2, 16
MEGABYTES = 2**20 / 1e6  # in a mebibyte

failed = False


def report(name: str, value: float, unit: str, goal: float, at_most: bool, floor: float | None = None):
    """`floor` is the worst value that is not a regression. By default it is the goal."""
    global failed
    floor = goal if floor is None else floor
    met, kept = (value <= limit if at_most else value >= limit for limit in (goal, floor))
    failed = failed or not kept
    bound = "at most" if at_most else "at least"
    verdict = ("met" if met else "missed") + ("" if kept else f", BEHIND THE FLOOR of {floor:g}")
    print(f"{name:<58} {value:>9.2f} {unit:<3} (goal {bound} {goal:g}: {verdict})", flush=True)


class Measured:
    """A running process with a `url` and a `pid`."""

    def send(self, method: str, path: str, body=None, timeout=60) -> bytes:
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.url + path, data, HEADERS, method=method)
        with urllib.request.urlopen(request, timeout=timeout) as response:
            return response.read()

    def resident_mebibytes(self) -> float:
        status = pathlib.Path(f"/proc/{self.pid}/status").read_text()
        return int(re.search(r"VmRSS:\s+(\d+)", status).group(1)) / 1024


class Server(Measured, scheduler0_mock.Server):
    """The mock, started by the shipped launcher."""

    def __enter__(self) -> "Server":
        self.start()
        return self


class Program(Measured):
    """The proxy or the bare server, which print their URL on their first line."""

    def __init__(self, *command: str):
        self.process = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)
        line = self.process.stdout.readline()
        match = re.search(r"http://\S+", line)
        if not match:
            raise SystemExit(f"{command[0]} did not start: {line!r}")
        self.url, self.pid = match.group(), self.process.pid

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.send_signal(signal.SIGTERM)
        self.process.wait(timeout=10)


class Client:
    """One connection for many requests, as an SDK has it."""

    def __init__(self, url: str):
        self.connection = http.client.HTTPConnection(url.removeprefix("http://"), timeout=60)

    def send(self, method: str, path: str, body=None) -> bytes:
        data = None if body is None else json.dumps(body)
        self.connection.request(method, path, data, HEADERS | {"Content-Type": "application/json"})
        answer = self.connection.getresponse()
        text = answer.read()
        if answer.status >= 400:
            raise SystemExit(f"{method} {path}: {answer.status} {text[:300]!r}")
        return text


def ordinary_test(client: Client, world: str):
    """What one test does in the world at that path."""
    client.send("PUT", f"{world}/__admin/clock", {"mode": "frozen", "now": "2026-01-01T00:00:00Z"})
    client.send("POST", f"{world}/api/v1/jobs", [JOB | {"spec": "0 9 * * *"}])
    client.send("GET", f"{world}/api/v1/jobs")
    client.send("POST", f"{world}/__admin/clock/advance", {"by": "P2D"})


def serve(binary: str = PROGRAM, **options) -> Server:
    return Server(binary=binary, log_level="error", api_level="1.0", **options)


def fill(server: Server, count: int):
    """Makes `count` jobs and waits until the last of them is there."""
    made = 0
    while made < count:
        batch = min(100, count - made)
        answer = json.loads(server.send("POST", "/api/v1/jobs", [JOB] * batch))
        task = json.loads(server.send("GET", f"/api/v1/async-tasks/{answer['data']}"))
        assert task["data"]["state"] == 2, task
        made += batch


def rate(url: str, script: pathlib.Path | None, seconds: int = SECONDS, connections: int = CONNECTIONS) -> float:
    """Requests per second, as wrk counts them."""
    command = ["wrk", "-t1", f"-c{connections}", f"-d{seconds}s", "-H", "Connection: keep-alive"]
    for name, value in HEADERS.items():
        command += ["-H", f"{name}: {value}"]
    if script:
        command += ["-s", str(script)]
    output = subprocess.run(command + [url], capture_output=True, text=True, check=True).stdout
    if "Non-2xx" in output or "Socket errors" in output:
        raise SystemExit(f"{url} did not answer as it should:\n{output}")
    return float(re.search(r"Requests/sec:\s+([\d.]+)", output).group(1))


def wrk_script(folder: pathlib.Path, method: str, body: object) -> pathlib.Path | None:
    """The script that makes wrk send a JSON body, if there is one."""
    if body is None:
        return None
    script = folder / "script.lua"
    text = json.dumps(json.dumps(body))
    script.write_text(f'wrk.method = "{method}"\nwrk.body = {text}\nwrk.headers["Content-Type"] = "application/json"\n')
    return script


def compare(name: str, server: Server, method: str, path: str, folder: pathlib.Path, goal: float, floor: float, body=None):
    """The rate of one call, as a ratio to that of the bare server."""
    answer = folder / "answer"
    answer.write_bytes(server.send(method, path, body))
    script = wrk_script(folder, method, body)
    status = "202" if method == "POST" else "200"
    with Program(str(BUILD / "bare-server"), status, str(answer)) as bare:
        pairs = [(rate(server.url + path, script), rate(bare.url + path, script)) for _ in range(ROUNDS)]
    ours, theirs = (statistics.median(column) for column in zip(*pairs))
    report(f"{name} ({ours:,.0f} of {theirs:,.0f} /s)", ours / theirs, "x", goal, at_most=False, floor=floor)


def median_milliseconds(action, count: int, before=lambda: None) -> float:
    times = []
    for number in range(count):
        before()
        started = time.perf_counter()
        action(number)
        times.append((time.perf_counter() - started) * 1000)
    return statistics.median(times)


def measure_start():
    times = []
    for _ in range(30):
        server = serve()
        started = time.perf_counter()
        with server:
            server.send("GET", "/api/v1/healthcheck")
            times.append((time.perf_counter() - started) * 1000)
    report("start to first response", statistics.median(times), "ms", 35, at_most=True)
    # A copy, as an installer makes it: the linker's own file is cached, and therefore mapped, in blocks of up to 2 MB.
    with tempfile.TemporaryDirectory() as folder, serve(shutil.copy(PROGRAM, folder)) as server:
        server.send("GET", "/api/v1/healthcheck")
        time.sleep(0.5)
        report("resident memory, idle, installed", server.resident_mebibytes() * MEGABYTES, "MB", 25, at_most=True,
               floor=28)


def measure_worlds():
    with serve() as server:
        client = Client(server.url)

        def beyond_plain(name: str, method: str, path: str, before=lambda: None, floor=None):
            plain = median_milliseconds(lambda _: client.send("GET", "/api/v1/healthcheck"), 200, before)
            whole = median_milliseconds(lambda number: client.send(method, path.format(number)), 200, before)
            report(name, whole - plain, "ms", 0.5, at_most=True, floor=floor)

        beyond_plain("a new world, less a plain request", "GET", "/worlds/w{}/api/v1/healthcheck")
        # As a suite makes them, whose tests take a few milliseconds each.
        beyond_plain("… one every 5 ms", "GET", "/worlds/t{}/api/v1/healthcheck", lambda: time.sleep(0.005), floor=1)
        beyond_plain(
            "a reset after a test, less a plain request", "POST", "/__admin/reset",
            lambda: (client.send("POST", "/__admin/reset"), ordinary_test(client, "")))
    with serve() as server:
        client = Client(server.url)
        for number in range(5_000):
            ordinary_test(client, f"/worlds/{number}")
        report("5,000 worlds of ordinary tests", server.resident_mebibytes() * MEGABYTES, "MB", 512, at_most=True)


def main():
    measure_start()
    measure_worlds()
    with tempfile.TemporaryDirectory() as name, serve() as server:
        folder = pathlib.Path(name)
        compare("GET /projects/{id}", server, "GET", "/api/v1/projects/123", folder, 0.3, floor=0.3)
        fill(server, 1_000)
        compare("GET /jobs?limit=10 of 1,000", server, "GET", "/api/v1/jobs?limit=10", folder, 0.18, floor=0.14)
        compare("POST /jobs with one job", server, "POST", "/api/v1/jobs", folder, 0.12, floor=0.1, body=[JOB])
    with serve() as server:
        times = []
        for total in (1_000, 100_000):
            fill(server, total - (times and 1_000 or 0))
            times.append(median_milliseconds(lambda _: server.send("GET", "/api/v1/jobs?limit=10"), 300))
        report("list time at 100,000 jobs to that at 1,000", times[1] / times[0], "x", 1.5, at_most=True, floor=1.8)
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
