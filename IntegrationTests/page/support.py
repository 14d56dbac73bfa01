"""A server of its own for each test of the page, a browser for all, and a world worth looking at."""

import json
import os
import socket
import threading
import time
import urllib.error
import urllib.request
from contextlib import contextmanager
from pathlib import Path

import scheduler0_mock
from playwright.sync_api import sync_playwright

ROOT = Path(__file__).resolve().parents[2]
PROGRAM = os.environ.get("SCHEDULER0_MOCK_BINARY", str(ROOT / ".build/debug/scheduler0-mock"))
CHROMIUM = os.environ.get("CHROMIUM", "/usr/bin/chromium")


class World:
    """A world of a server, made by its first call."""

    def __init__(self, url: str, name: str = "default"):
        self.url = url
        self.name = name

    def call(self, method: str, path: str, body=None, headers=None, ok=True):
        """A call of the control API, or of another path that begins with a slash; answers its JSON."""
        url = self.url + (path if path.startswith("/") else f"/__admin/{path}")
        data = None if body is None else json.dumps(body).encode()
        headers = {"Content-Type": "application/json", **(headers or {})}
        try:
            with urllib.request.urlopen(urllib.request.Request(url, data, headers, method=method), timeout=60) as answer:
                text = answer.read()
        except urllib.error.HTTPError as error:
            assert not ok, f"{method} {path}: {error.code} {error.read().decode()}"
            return None
        return json.loads(text) if text else None

    def freeze(self, now: str):
        self.call("PUT", "clock", {"mode": "frozen", "now": now})

    def job(self, data: str, spec: str, **members):
        """Creates a job that starts at its spec's next run. Without a startDate it would run at once."""
        job = {"data": data, "spec": spec, "timezone": "UTC", **members}
        parsed = self.call("POST", "sentence", {"text": spec, "timezone": job["timezone"]})
        return self.call("POST", "jobs", {"startDate": parsed["jobs"][0]["startDate"], **job})["id"]


class Server(World):
    """`with Server() as server:` starts one on a free port; after `stop`, `start` takes the same port again."""

    def __init__(self, **options):
        # The API level of `serve`, not that of the installed SDK.
        self.options = {"api_level": None, **options}
        self.port = 0
        self.process = None

    def __enter__(self):
        # The local end of a connection keeps other processes from getting the port while this one is stopped.
        self.reservation = socket.socket()
        self.reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        self.reservation.bind(("127.0.0.1", self.port))
        self.peer = socket.create_server(("127.0.0.1", 0))
        self.reservation.connect(self.peer.getsockname())
        self.port = self.reservation.getsockname()[1]
        self.start()
        return self

    def __exit__(self, *_):
        self.stop()
        self.peer.close()
        self.reservation.close()

    def start(self):
        self.process = scheduler0_mock.Server(binary=PROGRAM, port=self.port, log_level="error", **self.options).start()
        super().__init__(self.process.url)

    def stop(self):
        if self.process is None:
            return
        self.process.stop()
        self.process = None

    def world(self, name: str) -> World:
        return World(f"{self.url}/worlds/{name}", name)

    def fetch(self, path: str) -> bytes:
        with urllib.request.urlopen(self.url + path, timeout=60) as answer:
            return answer.read()


class Wire:
    """The way to a server, which can be cut and mended."""

    def __init__(self, port: int):
        self.target = port
        self.sockets = []
        self.is_cut = False

    def __enter__(self):
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self.listener.getsockname()[1]}"
        threading.Thread(target=self._accept, daemon=True).start()
        return self

    def __exit__(self, *_):
        self.cut()
        self.listener.close()

    def cut(self):
        self.is_cut = True
        for end in self.sockets:
            try:
                end.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass

    def mend(self):
        self.is_cut = False

    def _accept(self):
        while True:
            try:
                client, _ = self.listener.accept()
            except OSError:
                return
            if self.is_cut:
                client.close()
                continue
            server = socket.create_connection(("127.0.0.1", self.target))
            self.sockets += [client, server]
            for here, there in [(client, server), (server, client)]:
                threading.Thread(target=self._pass, args=(here, there), daemon=True).start()

    @staticmethod
    def _pass(here: socket.socket, there: socket.socket):
        try:
            while piece := here.recv(65536):
                there.sendall(piece)
        except OSError:
            pass
        for end in (here, there):
            try:
                end.shutdown(socket.SHUT_RDWR)
            except OSError:
                pass


KEY = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
OPERATOR = {"Authorization": "Basic dXNlcm5hbWU6cGFzc3dvcmQ=", "X-Peer": "cmd"}
ZURICH = "Europe/Zurich"


def hook(server: World, name: str, *statuses: int) -> int:
    """An executor whose webhook is answered with these statuses, of which the last repeats."""
    server.call("PUT", f"sinks/{name}", {"answers": [{"status": status} for status in statuses or (200,)]})
    body = {"name": name.capitalize(), "type": "webhook_url", "webhookUrl": f"/__sink/{name}", "webhookMethod": "POST", "createdBy": "ada"}
    return server.call("POST", "/api/v1/executors", body, KEY)["data"]["id"]


def furnish(server: World):
    """Eleven days of a small shop, up to a Friday morning before summer time."""
    server.freeze("2026-03-16T07:00:00Z")
    server.call("PUT", "/api/v1/accounts/123/execution-count", {"count": 100_000}, OPERATOR)
    ids = {}
    for data, spec, members in [
        ("Sync stock levels", "*/5 8-17 * * 1-5", {"retryMax": 2}),
        ("Fetch exchange rates", "0 7-19 * * *", {"retryMax": 1}),
        ("Send invoices", "0 9 * * 1-5", {"retryMax": 3}),
        ("Nightly backup", "30 2 * * *", {}),
        ("Morning digest", "0 8 * * *", {"timezone": "America/New_York"}),
        ("Close of trading", "0 15 * * 1-5", {"timezone": "Asia/Tokyo", "retryMax": 2}),
        ('{"report":"weekly","to":["ada@example.com"]}', "0 17 * * 5", {"timezone": "Europe/London"}),
        ("Payroll", "0 6 28 * *", {"retryMax": 3}),
        ("Winter campaign", "0 10 * * *", {"endDate": "2026-03-24T12:00:00Z"}),
        ("Import leads", "15 8-18/2 * * 1-5", {}),
    ]:
        executor = hook(server, data.split()[-1].lower()) if data[0] != "{" else None
        ids[data] = server.job(data, spec, **{"timezone": ZURICH, **({"executorId": executor} if executor else {}), **members})
    server.call("POST", "jobs", {"data": "Remind Ada of the contract", "startDate": "2026-03-30T07:00:00Z", "timezone": ZURICH})
    advance = lambda to: server.call("POST", "clock/advance", {"to": to})
    advance("2026-03-26T13:02:00Z")
    server.call("PUT", "sinks/levels", {"answers": [{"status": 500}] * 9 + [{"status": 200}]})
    advance("2026-03-26T23:00:00Z")
    server.call("PUT", "sinks/rates", {"answers": [{"status": 502}, {"status": 200}]})
    server.call("PUT", "sinks/trading", {"answers": [{"status": 503}]})
    server.call("PUT", f"jobs/{ids['Import leads']}", {"status": "inactive"})
    advance("2026-03-27T07:30:00Z")
    server.call("DELETE", "requests")
    api = lambda method, path, body=None: server.call(method, f"/api/v1/{path}", body, KEY, ok=False)
    api("GET", "jobs?limit=10")
    job = {"projectId": 123, "executorId": 456, "timezone": ZURICH, "spec": "0 9 * * 1-5", "data": "Tea", "createdBy": "ada"}
    api("POST", "jobs", [{**job, "retryMax": 50}])
    api("POST", "jobs", [{**job, "status": "inactive"}])
    api("GET", "job/11")
    api("GET", "executions?limit=5")
    api("POST", "jobs", [{**job, "status": "inactive", "retryMax": 5}])
    return ids


def wait_until(page, condition: str):
    """Polls a JavaScript expression. The page's content security policy forbids Playwright's `wait_for_function`."""
    deadline = time.monotonic() + 15
    while not page.evaluate(condition):
        assert time.monotonic() < deadline, f"never true: {condition}"
        page.wait_for_timeout(20)


@contextmanager
def browser():
    with sync_playwright() as playwright:
        chromium = playwright.chromium.launch(executable_path=CHROMIUM, args=["--no-sandbox", "--disable-gpu", "--no-proxy-server", "--host-resolver-rules=MAP devbox 127.0.0.1"])
        try:
            yield chromium
        finally:
            chromium.close()
