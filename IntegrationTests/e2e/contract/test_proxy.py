"""`proxy` between a real client and a real server: compression, CORS preflights and known deviations."""

import contextlib
import gzip
import http.client
import http.server
import json
import subprocess
import threading
import zlib

import pytest
from support.login import LOGIN

from scheduler0_mock import Server

JSON = {"Content-Type": "application/json"}
ERROR = b'{"data":"request body required","success":false}'
INVALID = b'{"success":"yes","data":7}'


class Proxy:
    """A running `proxy` command."""

    def __init__(self, process):
        self.process = process
        self.address = process.stdout.readline().split()[2][len("http://") :]

    def send(self, method, path, body=None, headers=None):
        with contextlib.closing(http.client.HTTPConnection(self.address, timeout=60)) as connection:
            connection.request(method, path, body, {**LOGIN, **JSON, **(headers or {})})
            response = connection.getresponse()
            return response, response.read()

    def report(self):
        return self.send("GET", "/__proxy/report?format=text")[1].decode()

    def exit_code(self):
        self.process.terminate()
        self.process.communicate(timeout=60)
        return self.process.returncode


@pytest.fixture
def start():
    with contextlib.ExitStack() as stack:

        def start(url, *options):
            command = ["scheduler0-mock", "proxy", "--target", url, "--listen", "127.0.0.1:0", *options]
            process = stack.enter_context(subprocess.Popen(command, stdout=subprocess.PIPE, text=True))
            stack.callback(process.kill)
            return Proxy(process)

        yield start


@pytest.fixture
def target():
    """A server that returns its `response` and keeps the last request in `received`."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            server.received = self.headers, self.rfile.read(int(self.headers.get("Content-Length", 0)))
            status, headers, body = server.response
            self.send_response_only(status)
            for name, value in {**JSON, "Access-Control-Allow-Origin": "*", **headers}.items():
                self.send_header(name, value)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_POST = do_PUT = do_OPTIONS = do_GET

    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        server.url = f"http://127.0.0.1:{server.server_port}"
        server.response = 400, {}, ERROR
        threading.Thread(target=server.serve_forever, args=(0.01,)).start()
        yield server
        server.shutdown()


@pytest.mark.parametrize(
    ("coding", "encode"),
    [
        ("gzip", gzip.compress),
        ("X-GZIP", lambda data: gzip.compress(data[:9]) + gzip.compress(data[9:])),
        ("deflate", zlib.compress),
        ("deflate", lambda data: zlib.compress(data)[2:-4]),
        ("deflate, gzip", lambda data: gzip.compress(zlib.compress(data))),
    ],
)
def test_compressed_responses_are_validated_and_forwarded_unchanged(start, target, coding, encode):
    proxy = start(target.url)
    valid = encode(ERROR + b" " * 100_000)
    for status, body in [(400, valid), (200, encode(INVALID)), (400, valid[:-5]), (400, valid + b"xyz"), (400, ERROR)]:
        target.response = status, {"Content-Encoding": coding}, body
        response, received = proxy.send("GET", "/api/v1/jobs/1")
        assert (received, response.headers["Content-Encoding"]) == (body, coding)
        assert (response.headers["X-Contract-Violations"] == "0") == (body == valid)
    assert "/success" in proxy.report()
    assert proxy.exit_code() == 1


def test_the_size_limit_applies_after_decoding(start, target):
    proxy = start(target.url)
    target.response = 200, {"Content-Encoding": "gzip"}, gzip.compress(b" " * (9 << 20))
    assert proxy.send("GET", "/api/v1/jobs/1")[1] == target.response[2]
    assert "longer than 8388608 bytes" in proxy.report()


def test_compressed_requests_are_validated(start, target):
    proxy = start(target.url)
    for name, violations in [("a", "0"), (1, "1")]:
        body = gzip.compress(json.dumps({"name": name, "description": "d", "createdBy": "t"}).encode())
        response, _ = proxy.send("POST", "/api/v1/projects", body, {"Content-Encoding": "gzip"})
        assert (response.headers["X-Contract-Violations"], target.received[1]) == (violations, body)


def test_only_readable_codings_are_offered(start, target):
    proxy = start(target.url)
    offers = {"gzip, deflate, br, zstd": "gzip, deflate", "br;q=1, GZIP;q=0.5": "GZIP;q=0.5", "*": "identity"}
    for sent, forwarded in offers.items():
        proxy.send("GET", "/api/v1/jobs/1", headers={"Accept-Encoding": sent})
        assert target.received[0]["Accept-Encoding"] == forwarded


def test_a_preflight_passes_but_other_options_requests_do_not(start, target):
    target.response = 204, {"Access-Control-Allow-Methods": "POST"}, b""
    for headers, status, exit_code in [({"Access-Control-Request-Method": "POST"}, 204, 0), ({}, 502, 1)]:
        proxy = start(target.url, "--errors", "--strict-requests")
        response, _ = proxy.send("OPTIONS", "/api/v1/jobs", headers={"Origin": "http://localhost:5173", **headers})
        assert (response.status, proxy.exit_code()) == (status, exit_code)


@pytest.mark.parametrize(("quirks", "exit_code"), [({}, 0), ({"double-body": False}, 1)])
def test_a_profile_file_selects_the_known_deviations(start, target, tmp_path, quirks, exit_code):
    file = tmp_path / "profile.json"
    file.write_text(json.dumps({"profile": "server", "quirks": quirks}))
    proxy = start(target.url, "--profile-file", str(file))
    target.response = 400, {}, ERROR * 2
    proxy.send("PUT", "/api/v1/jobs/1", b"")
    assert proxy.exit_code() == exit_code


DEVIATIONS = {
    "double-body": ("PUT", "/api/v1/jobs/1", b"", 400),
    "followers-answer-twice": ("POST", "/worlds/follower/api/v1/projects", b"{}", 302),
    "null-breaks-off": ("POST", "/api/v1/projects", b"null", 502),
    "negative-limit-breaks-off": ("GET", "/api/v1/executions?limit=-1", None, 502),
}


@pytest.mark.parametrize("quirk", DEVIATIONS)
def test_known_deviations_pass_only_with_the_profile(start, quirk):
    *request, status = DEVIATIONS[quirk]
    with Server(profile="server") as server:
        server.world("follower").call("PUT", "faults/follower", {})
        for options, exit_code in [([], 1), (["--profile", "server", "--errors"], 0)]:
            proxy = start(server.url, *options)
            assert proxy.send(*request)[0].status == status
            lines = [line for line in proxy.report().splitlines() if "mock-quirks" not in line.lower()]
            assert (quirk in "".join(lines)) == (exit_code == 0)
            assert proxy.exit_code() == exit_code


@pytest.mark.parametrize(
    ("path", "sent", "returned"),
    [("jobs/1", b"{}", ERROR * 2), ("projects/1", b"", ERROR * 2), ("jobs/1", b"", ERROR + INVALID)],
)
def test_the_profile_does_not_excuse_similar_violations(start, target, path, sent, returned):
    proxy = start(target.url, "--profile", "server")
    target.response = 400, {}, returned
    proxy.send("PUT", f"/api/v1/{path}", sent)
    assert proxy.exit_code() == 1


@pytest.mark.parametrize(("path", "exit_code"), [("account/ai-settings", 0), ("ai/settings", 1)])
def test_only_a_deprecated_path_may_be_absent(start, target, path, exit_code):
    proxy = start(target.url, "--profile", "server")
    target.response = 404, {"Content-Type": "text/plain; charset=utf-8"}, b"404 page not found\n"
    assert proxy.send("GET", f"/api/v1/{path}")[1] == target.response[2]
    assert proxy.exit_code() == exit_code
