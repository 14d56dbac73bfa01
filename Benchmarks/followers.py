"""Measures a run whose handler follows the world's clock, beside one whose handler does not."""

import os
import subprocess
import sys
from collections.abc import Iterator

import firing
from figures import Figure, cost, without_floor
from subjects import Subject

APPLICATION = """
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

if len(sys.argv) > 1:
    import scheduler0_mock
    scheduler0_mock.follow_clock(sys.argv[1])

class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_response_only(204)
        self.end_headers()

server = HTTPServer(("127.0.0.1", 0), Handler)
print(server.server_port, flush=True)
server.serve_forever()
"""


def microseconds_a_run(subject: Subject, follows: bool) -> float:
    """Each run has an instant of its own, so the follower acknowledges a move for each."""
    with firing.frozen(subject) as server:
        command = [sys.executable, "-c", APPLICATION, *([server.url] if follows else [])]
        variables = {**os.environ, "PYTHONPATH": str(subject.package)}
        with subprocess.Popen(command, env=variables, stdout=subprocess.PIPE, text=True) as application:
            try:
                assert application.stdout
                url = f"http://127.0.0.1:{int(application.stdout.readline())}"
                firing.fill(server, firing.MINUTELY | {"executorId": firing.add_webhook(server, url)}, 1)
                seconds, fired = firing.advance(server, f"PT{subject.scaled(2_000)}M")
            finally:
                application.kill()
    return seconds / fired * 1e6


def measure(subject: Subject) -> Iterator[Figure]:
    alone = microseconds_a_run(subject, follows=False)
    yield cost("a run whose handler is another process", alone, "µs")
    if not subject.is_release:
        ratio = microseconds_a_run(subject, follows=True) / alone
        yield without_floor("that run with a follower of the clock, relative to one without", ratio, at_most=2.5)
