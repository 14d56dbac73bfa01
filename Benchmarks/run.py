"""The servers and clients of all benchmarks, and the benchmarks of the start, of worlds and of request rates.

Rates are compared with a server on bare SwiftNIO that answers the same bytes, measured in turns in the same run:
absolute rates say more of the machine than of the program.
"""

import http.client
import json
import pathlib
import re
import shutil
import signal
import statistics
import subprocess
import tempfile
import time
import urllib.request
from collections.abc import Iterator

import scheduler0_mock
from figures import Figure, cost, per_second, without_floor
from subjects import Subject

HEADERS = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
JOB = {"projectId": 123, "timezone": "UTC", "spec": "@every 24h", "executorId": 456, "data": "payload"}
JOB["startDate"] = "2099-01-01T00:00:00Z"  # A job without a start runs at once.
SECONDS, CONNECTIONS = 2, 16
MEGABYTES = 2**20 / 1e6  # in a mebibyte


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

    def _check_version(self) -> None:
        """The last release's program is started with this launcher too."""


class Program(Measured):
    """The proxy, the bare server or moto, which print their URL on their first line."""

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
    client.send("POST", f"{world}/api/v1/jobs", [JOB | {"spec": "0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}])
    client.send("GET", f"{world}/api/v1/jobs")
    client.send("POST", f"{world}/__admin/clock/advance", {"by": "P2D"})


def serve(binary: str, **options) -> Server:
    return Server(binary=binary, log_level="error", api_level="1.0", **options)


def fill(server: Server, count: int):
    """Makes `count` jobs and waits until the last of them is there."""
    made = 0
    while made < count:
        batch = min(100, count - made)
        answer = json.loads(server.send("POST", "/api/v1/jobs", [JOB] * batch))
        for _ in range(2):  # The first read finds the task in progress.
            task = json.loads(server.send("GET", f"/api/v1/async-tasks/{answer['data']}"))
        assert task["data"]["state"] == 2, task
        made += batch


def rate(
    url: str, script: pathlib.Path | None, seconds: int = SECONDS, connections: int = CONNECTIONS,
    headers: dict[str, str] = HEADERS,
) -> float:
    """Requests per second, as wrk counts them."""
    command = ["wrk", "-t1", f"-c{connections}", f"-d{seconds}s", "--timeout", "30s", "-H", "Connection: keep-alive"]
    for name, value in headers.items():
        command += ["-H", f"{name}: {value}"]
    if script:
        command += ["-s", str(script)]
    output = subprocess.run(command + [url], capture_output=True, text=True, check=True).stdout
    if "Non-2xx" in output or "Socket errors" in output:
        raise SystemExit(f"{url} did not answer as it should:\n{output}")
    measured = float(re.search(r"Requests/sec:\s+([\d.]+)", output).group(1))
    if not measured:
        raise SystemExit(f"{url} answered no request in {seconds} s")
    return measured


def wrk_script(folder: pathlib.Path, method: str, body: object, more_lua: str = "") -> pathlib.Path | None:
    """The script that makes wrk send a JSON body, if there is one."""
    if body is None:
        return None
    script = folder / "script.lua"
    text = json.dumps(json.dumps(body))
    script.write_text(
        f'wrk.method = "{method}"\nwrk.body = {text}\nwrk.headers["Content-Type"] = "application/json"\n{more_lua}')
    return script


def median_milliseconds(action, count: int, before=lambda: None) -> float:
    times = []
    for number in range(count):
        before()
        started = time.perf_counter()
        action(number)
        times.append((time.perf_counter() - started) * 1000)
    return statistics.median(times)


def measure_start(subject: Subject) -> Iterator[Figure]:
    times = []
    for _ in range(subject.scaled(10)):
        server = serve(subject.program)
        started = time.perf_counter()
        with server:
            server.send("GET", "/api/v1/healthcheck")
            times.append((time.perf_counter() - started) * 1000)
    yield cost("start to first response", statistics.median(times), "ms", at_most=35)
    # A copy, as an installer makes it: the linker's own file is cached, and therefore mapped, in blocks of up to 2 MB.
    with tempfile.TemporaryDirectory() as folder, serve(shutil.copy(subject.program, folder)) as server:
        server.send("GET", "/api/v1/healthcheck")
        time.sleep(0.5)
        yield cost("memory of an idle server", server.resident_mebibytes() * MEGABYTES, "MB", at_most=25)


def measure_worlds(subject: Subject) -> Iterator[Figure]:
    with serve(subject.program) as server:
        client, count = Client(server.url), subject.scaled(200)

        def beyond_plain(name: str, method: str, path: str, before=lambda: None):
            plain = median_milliseconds(lambda _: client.send("GET", "/api/v1/healthcheck"), count, before)
            whole = median_milliseconds(lambda number: client.send(method, path.format(number)), count, before)
            yield cost(f"time of {name}", whole, "ms")
            yield without_floor(f"extra time for {name}", whole - plain, "ms", at_most=0.5)

        yield from beyond_plain("a request that creates a world", "GET", "/worlds/w{}/api/v1/healthcheck")
        # As a suite makes them, whose tests take a few milliseconds each.
        yield from beyond_plain(
            "a new world every 5 ms", "GET", "/worlds/t{}/api/v1/healthcheck", lambda: time.sleep(0.005))
        yield from beyond_plain(
            "a reset after a test", "POST", "/__admin/reset",
            lambda: (client.send("POST", "/__admin/reset"), ordinary_test(client, "")))


def measure_many_worlds(subject: Subject) -> Iterator[Figure]:
    with serve(subject.program) as server:
        client = Client(server.url)
        for number in range(subject.scaled(5_000)):
            ordinary_test(client, f"/worlds/{number}")
        size = server.resident_mebibytes() * MEGABYTES
    yield cost("memory with 5,000 worlds, one typical test each", size, "MB", at_most=512)


def measure_rates(subject: Subject) -> Iterator[Figure]:
    with tempfile.TemporaryDirectory() as name, serve(subject.program) as server:
        folder, seconds = pathlib.Path(name), subject.scaled(SECONDS)

        def compare(name: str, method: str, path: str, goal: float, body=None):
            answer = folder / "answer"
            answer.write_bytes(server.send(method, path, body))
            script = wrk_script(folder, method, body)
            ours = rate(server.url + path, script, seconds)
            yield per_second(name, ours)
            if not subject.is_release:
                with Program(subject.bare_server, "202" if method == "POST" else "200", str(answer)) as bare:
                    theirs = rate(bare.url + path, script, seconds)
                yield without_floor(f"{name}, rate relative to bare", ours / theirs, at_least=goal)

        yield from compare("GET /projects/{id}", "GET", "/api/v1/projects/123", 0.3)
        fill(server, subject.scaled(1_000))
        yield from compare("GET /jobs?limit=10 of 1,000", "GET", "/api/v1/jobs?limit=10", 0.18)
        yield from compare("POST /jobs with one job", "POST", "/api/v1/jobs", 0.12, body=[JOB])


def measure_long_list(subject: Subject) -> Iterator[Figure]:
    with serve(subject.program) as server:
        times = []
        for added in (1_000, 99_000):
            fill(server, subject.scaled(added))
            times.append(median_milliseconds(lambda _: server.send("GET", "/api/v1/jobs?limit=10"), subject.scaled(300)))
    yield cost("list time at 100,000 jobs", times[1], "ms")
    yield without_floor("list time at 100,000 jobs relative to 1,000", times[1] / times[0], at_most=1.5)
