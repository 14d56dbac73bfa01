"""Measures a list of webhooks that were redirected to a large page, beside a list of those that got it directly."""

import statistics
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import firing
from figures import Figure, without_floor
from search import seconds
from subjects import Subject

PAGE = b"<p>Please log in, with your name and your password.</p>\n" * 600


class Application(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["Content-Length"]))
        is_redirected = self.path.startswith("/moved")
        self.send_response_only(307 if is_redirected else 200)
        self.send_header("Location", "/login")
        self.end_headers()
        self.wfile.write(b"" if is_redirected else PAGE)


def seconds_to_list(subject: Subject, url: str) -> float:
    with firing.frozen(subject) as server:
        firing.fill(server, firing.MINUTELY | {"executorId": firing.add_webhook(server, url)}, 1)
        firing.advance(server, f"PT{subject.scaled(500)}M")
        return statistics.median(
            seconds(lambda: server.send("GET", "/__admin/deliveries?limit=1000")) for _ in range(5))


def measure(subject: Subject) -> Iterator[Figure]:
    with ThreadingHTTPServer(("127.0.0.1", 0), Application) as application:
        threading.Thread(target=application.serve_forever, daemon=True).start()
        url = f"http://127.0.0.1:{application.server_port}"
        ratio = seconds_to_list(subject, f"{url}/moved") / seconds_to_list(subject, url)
        application.shutdown()
    yield without_floor("list of redirected webhooks relative to direct ones", ratio, at_most=1.5)
