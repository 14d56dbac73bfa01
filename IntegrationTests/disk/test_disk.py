"""The program on a disk that is really small, really full, or whose file somebody else holds.

    make test-disk
"""

import http.client
import http.server
import json
import os
import pathlib
import shlex
import shutil
import sqlite3
import subprocess
import tempfile
import threading
import unittest

from scheduler0_mock import Server

PROGRAM = os.environ.get("SCHEDULER0_MOCK_BINARY", ".build/debug/scheduler0-mock")
KEY = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
#: Takes a folder and a command, for which alone that folder is a disk of 4 MB.
ON_SMALL_DISK = ["unshare", "--map-root-user", "--mount", "sh", "-c", 'mount -t tmpfs -o size=4m none "$0" && exec "$@"']


class DiskTests(unittest.TestCase):
    def serve(self, on_small_disk: bool):
        """A server with an hourly job, whose first run is at 01:00."""
        folder = tempfile.mkdtemp()
        self.addCleanup(shutil.rmtree, folder)
        around = [*ON_SMALL_DISK, folder] if on_small_disk else []
        if around and (not shutil.which("unshare") or subprocess.run([*around, "true"]).returncode):
            self.skipTest("no disk can be mounted here")
        program = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory())) / "program"
        program.write_text(f'#!/bin/sh\nexec {shlex.join([*around, PROGRAM])} "$@"\n')
        program.chmod(0o700)
        server = Server(binary=str(program), database=f"{folder}/mock.db").start()
        self.addCleanup(server.kill)
        self.client = http.client.HTTPConnection(server.url.removeprefix("http://"), timeout=30)
        self.addCleanup(self.client.close)
        self.disk = pathlib.Path(f"/proc/{server.pid}/root{folder}" if around else folder)
        self.send("PUT", "/__admin/clock", {"mode": "frozen", "now": "2026-01-01T00:30:00Z"})
        hook = {"name": "h", "type": "webhook_url", "webhookUrl": self.receive(), "webhookMethod": "POST", "createdBy": "t"}
        executor = self.send("POST", "/api/v1/executors", hook, 201)["data"]["id"]
        job = {"projectId": 123, "timezone": "UTC", "spec": "0 0 * * * *", "executorId": executor}
        job["startDate"] = "2026-01-01T01:00:00Z"
        self.send("POST", "/api/v1/jobs", [job], 202)

    def receive(self) -> str:
        """The address of a receiver that counts, and does `at_third` before it answers the third webhook."""
        self.webhooks, self.at_third = 0, lambda: None
        test = self

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                test.webhooks += 1
                if test.webhooks == 3:
                    test.at_third()
                self.send_response_only(200)
                self.end_headers()

        receiver = http.server.HTTPServer(("127.0.0.1", 0), Receiver)
        threading.Thread(target=receiver.serve_forever).start()
        self.addCleanup(receiver.server_close)
        self.addCleanup(receiver.shutdown)
        return f"http://127.0.0.1:{receiver.server_port}/"

    def send(self, method: str, path: str, body=None, status=200):
        self.client.request(method, path, body and json.dumps(body), KEY)
        answer = self.client.getresponse()
        text = answer.read()
        self.assertEqual(answer.status, status, text)
        return text and json.loads(text)

    def advance(self, days: int, status=200):
        """To so many days after the start."""
        return self.send("POST", "/__admin/clock/advance", {"to": f"2026-01-{1 + days:02}T00:30:00Z"}, status)

    def expect_each_run_once(self, days: int):
        self.advance(days)
        self.assertEqual(self.webhooks, 24 * days)
        self.assertEqual(self.send("GET", "/api/v1/executions?state=success")["data"]["total"], 24 * days)

    def test_the_log_does_not_fill_a_small_disk(self):
        self.serve(on_small_disk=True)
        self.expect_each_run_once(days=15)

    def test_a_write_that_is_too_large_leaves_the_room_to_the_next(self):
        self.serve(on_small_disk=True)
        self.send("POST", "/api/v1/projects", {"name": "n", "description": "d" * 5_000_000, "createdBy": "t"}, 500)
        self.assertGreater(shutil.disk_usage(self.disk).free, 3_000_000)
        self.expect_each_run_once(days=1)

    def test_the_disk_fills_while_a_webhook_is_on_its_way(self):
        self.serve(on_small_disk=True)
        ballast = self.disk / "ballast"
        self.at_third = lambda: ballast.write_bytes(bytes(shutil.disk_usage(self.disk).free))
        self.assertRegex(self.advance(1, status=503)["error"], "stopped at 2026-01-01T03:00:00Z.*disk is full")
        ballast.unlink()
        self.expect_each_run_once(days=1)

    def test_a_full_disk_is_named_and_refuses_the_writes_of_a_named_world(self):
        self.serve(on_small_disk=True)
        jobs, job = "/worlds/mine/__admin/jobs", {"spec": "@yearly", "startDate": "2100-01-01", "data": "d" * 3000}
        self.send("POST", jobs, job, 201)
        ballast = self.disk / "ballast"
        ballast.write_bytes(bytes(shutil.disk_usage(self.disk).free))
        for path in [jobs, jobs, jobs, "/__admin/jobs", "/__admin/seed/reload"]:
            self.assertIn("disk is full", self.send("POST", path, job if "jobs" in path else None, 503)["error"])
        self.assertIn("disk is full", self.send("GET", "/__admin/health", status=503)["error"])
        ballast.unlink()
        self.send("GET", "/__admin/health")
        self.assertEqual(self.send("GET", jobs)["total"], 2)

    def test_the_file_is_locked_while_a_webhook_is_on_its_way(self):
        self.serve(on_small_disk=False)
        other = sqlite3.connect(self.disk / "mock.db", isolation_level=None, check_same_thread=False)
        self.at_third = lambda: other.execute("BEGIN IMMEDIATE")
        self.assertRegex(self.advance(1, status=503)["error"], "stopped at 2026-01-01T03:00:00Z.*locked")
        other.close()
        self.expect_each_run_once(days=1)
