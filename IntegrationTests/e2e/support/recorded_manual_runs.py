"""More scenarios for record_runs.py: manual runs and resent webhooks. Each fails at its end."""

import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from application import api
from test_jobs import read_all
from test_scenarios import DAILY, each_profile


@each_profile
def test_manual_runs(scheduler0_mock, profile):
    api(scheduler0_mock, "POST", "jobs", [DAILY])
    for _ in range(2):
        scheduler0_mock.run(1)
        scheduler0_mock.run(1)
        scheduler0_mock.advance(days=1)
    scheduler0_mock.sink("quickstart").received()
    read_all(scheduler0_mock)


class Redirecting(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response_only(int(self.path[1:]) if self.path[1:].isdigit() else 200)
        self.send_header("Location", "/due/?state=1")
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_GET = do_POST


@pytest.mark.parametrize("status", [302, 307])
def test_resent_redirect(scheduler0_mock, status):
    with ThreadingHTTPServer(("127.0.0.1", 0), Redirecting) as app:
        threading.Thread(target=app.serve_forever, daemon=True).start()
        executor = {"webhookUrl": f"http://127.0.0.1:{app.server_port}/{status}", "type": "webhook_url"}
        api(scheduler0_mock, "PUT", "executors/456", {**executor, "modifiedBy": "me"})
        api(scheduler0_mock, "POST", "jobs", [DAILY])
        scheduler0_mock.advance(next=1)
        scheduler0_mock.run(1)
        scheduler0_mock.advance(next=1)
        for delivery in (1, 3):
            scheduler0_mock.call("POST", f"deliveries/{delivery}/send")
        app.shutdown()
    read_all(scheduler0_mock)
