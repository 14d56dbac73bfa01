"""Webhooks against real receivers."""

import gzip
import http.server
import socket
import ssl
import threading
import time

import fastapi
import pytest
import uvicorn
from cryptography.hazmat.primitives.asymmetric import ec, ed25519, rsa
from support.receivers import certificate, receiver, tls_context
from support.record_release import call

from scheduler0_mock import Server


@pytest.fixture
def world(scheduler0_mock):
    return scheduler0_mock


def add_daily_jobs(world, url, count=1, method="POST", retries=0):
    world.freeze("2026-01-01")
    executor = {"name": "hook", "type": "webhook_url", "webhookUrl": url, "webhookMethod": method, "createdBy": "me"}
    executor_id = call(world.url, "POST", "/api/v1/executors", executor)["data"]["id"]
    job = {"projectId": 123, "timezone": "UTC", "spec": "0 0 9 * * *", "executorId": executor_id, "retryMax": retries}
    job |= {"startDate": "2026-01-01T09:00:00Z", "createdBy": "me"}
    call(world.url, "POST", "/api/v1/jobs", [job] * count)


def deliver_once(world, url):
    """Returns whether the webhook succeeded, and its entry in the delivery log as text."""
    add_daily_jobs(world, url)
    succeeded = world.advance(days=1).succeeded == 1
    [delivery] = world.deliveries()
    return succeeded, str(world.call("GET", f"deliveries/{delivery.id}"))


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_uvicorn_gets_every_retry_after_an_exception(world):
    app, calls = fastapi.FastAPI(), []

    @app.post("/")
    async def hook():
        calls.append(None)
        if len(calls) % 2:
            raise RuntimeError("uvicorn responds with 500, then closes the connection")

    server = uvicorn.Server(uvicorn.Config(app, log_level="critical"))
    with socket.create_server(("127.0.0.1", 0)) as listener:
        thread = threading.Thread(target=server.run, args=([listener],), daemon=True)
        thread.start()
        try:
            add_daily_jobs(world, f"http://127.0.0.1:{listener.getsockname()[1]}/", retries=1)
            succeeded = world.advance(days=500).succeeded
        finally:
            server.should_exit = True
            thread.join()
    assert (succeeded, len(calls)) == (500, 1000)


@pytest.mark.parametrize("delay", [0, 0.02])
def test_a_single_threaded_server_gets_a_whole_burst(world, delay):
    with receiver(lambda request: (time.sleep(delay), request.reply()), kind=http.server.HTTPServer) as server:
        add_daily_jobs(world, server.url, count=40)
        assert world.advance(days=2).succeeded == len(server.seen) == 80


def test_webhooks_of_one_instant_are_concurrent(world):
    barrier = threading.Barrier(20, timeout=20)
    with receiver(lambda request: (barrier.wait(), request.reply())) as server:
        add_daily_jobs(world, server.url, count=20)
        assert world.advance(days=1).succeeded == 20


@pytest.mark.parametrize("method", ["POST", "PUT", "GET", "DELETE"])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_request_that_was_read_is_not_sent_again(world, method):
    def drop_the_second(request):
        if len(request.server.seen) == 2:
            request.close_connection = True
        else:
            request.reply()

    with receiver(drop_the_second) as server:
        add_daily_jobs(world, server.url, method=method)
        assert (world.advance(days=3).succeeded, len(server.seen)) == (2, 3)


def test_urls_and_headers_are_those_of_gos_client(world):
    first, second = "/a?ids[]=1&to=a%40b.c", "/b%2Fc?ids[]=2&to=a%40b.c"

    def respond(request):
        if request.path == first:
            request.reply(307, headers={"Location": second})
        else:
            request.reply(200, gzip.compress(b"thank you"), {"Content-Encoding": "gzip"})

    with receiver(respond) as server:
        host = f"app.localhost:{server.server_port}"
        succeeded, log = deliver_once(world, f"http://me:pw@{host}{first}")
    assert succeeded and "thank you" in log
    assert [(path, each["Referer"]) for path, each in server.seen] == [(first, None), (second, f"http://{host}{first}")]
    for _, headers in server.seen:
        assert headers.get_all("User-Agent") == ["Go-http-client/1.1"]
        assert (headers["Accept-Encoding"], headers["Host"]) == ("gzip", host)


@pytest.mark.parametrize("response", [b"HTTP/1.1 200 OK\n\n", b"HTTP/1.1 200 OK\r\nContent-Length: 0\n\n"])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_bare_line_feeds_are_named(world, response):
    with receiver(lambda request: request.wfile.write(response)) as server:
        succeeded, log = deliver_once(world, server.url)
    assert not succeeded and "bare line feeds" in log


@pytest.mark.parametrize(("head", "reason"), [
    (b"200 OK\r\nContent-Length: 0\r\nContent-Length: 0", "more than one Content-Length"),
    (b"200 OK\r\nContent-Length: 0\r\nContent-Length: 1", "more than one Content-Length"),
    (b"200 OK\r\nContent-Length: 0\r\nTransfer-Encoding: chunked", "both Content-Length and Transfer-Encoding"),
    (b"200 OK\r\nTransfer-Encoding: chunked\r\nContent-Length: 0", "Content-Length beside Transfer-Encoding"),
    (b"200 OK\r\nContent-Length: 0\t", "a character that is no digit"),
    (b"200 OK\r\nX-Note: one\r\n two", "a folded line"),
    (b"200 OK\r\nRequest Id: 7", "a blank in a name"),
    (b"200 OK\r\nX-Note: one\rtwo", "a bare carriage return"),
    (b" 200 OK", "one blank and three digits"),
])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_what_is_wrong_with_a_responses_head_is_named(world, head, reason):
    with receiver(lambda request: request.wfile.write(b"HTTP/1.1 " + head + b"\r\n\r\n")) as server:
        succeeded, log = deliver_once(world, server.url)
    assert not succeeded
    assert reason in log


def test_blanks_around_a_headers_value_are_dropped(world):
    def respond(request):
        request.reply(307 if request.path == "/" else 200, headers={"Location": "/moved \t"})

    with receiver(respond) as server:
        executor = {"id": 1, "webhookUrl": server.url, "webhookSecret": " hu sh\t "}
        world.load({"executors": [executor], "jobs": [{"spec": "0 0 9 * * *", "executorId": 1}]})
        assert world.run(1).state == "success"
    assert [(path, each["X-Webhook-Secret"]) for path, each in server.seen] == [("/", "hu sh"), ("/moved", "hu sh")]


def deliver_over_tls(pem, context, host="localhost"):
    with receiver(tls=context) as server, Server(ca_file=pem) as mock:
        succeeded, log = deliver_once(mock.world(), f"https://{host}:{server.server_port}/")
    assert len(server.seen) == succeeded
    return succeeded, log


KEYS = {
    "ed25519": ed25519.Ed25519PrivateKey.generate,
    "p521": lambda: ec.generate_private_key(ec.SECP521R1()),
    "rsa": lambda: rsa.generate_private_key(65537, 2048),
}


@pytest.mark.parametrize("version", [ssl.TLSVersion.TLSv1_2, ssl.TLSVersion.TLSv1_3])
@pytest.mark.parametrize("key", KEYS)
def test_tls_works_with_each_key_type(tmp_path, key, version):
    pem = certificate(tmp_path / "server.pem", "localhost", key=KEYS[key]())
    context = tls_context(pem)
    context.maximum_version = version
    succeeded, log = deliver_over_tls(pem, context)
    assert succeeded, log


@pytest.mark.filterwarnings("ignore::DeprecationWarning")
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_old_tls_is_refused(tmp_path):
    pem = certificate(tmp_path / "server.pem", "localhost")
    context = tls_context(pem)
    context.set_ciphers("ALL:@SECLEVEL=0")
    context.minimum_version = context.maximum_version = ssl.TLSVersion.TLSv1_1
    succeeded, log = deliver_over_tls(pem, context)
    assert not succeeded and "TLS 1.2" in log


@pytest.mark.parametrize(
    ("names", "host", "matches"),
    [
        ([], "localhost", False),
        (["127.0.0.1"], "localhost", False),
        (["127.0.0.1"], "127.0.0.1", True),
        (["*.App.localhost"], "a.app.localhost", True),
        (["*.app.localhost"], "a.b.app.localhost", False),
        (["*.app.localhost"], "app.localhost", False),
    ],
)
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_only_a_matching_san_counts(tmp_path, names, host, matches):
    pem = certificate(tmp_path / "server.pem", *names)
    succeeded, log = deliver_over_tls(pem, tls_context(pem), host)
    assert (succeeded, "(SAN)" in log) == (matches, not matches)


@pytest.mark.parametrize("variable", ["SSL_CERT_DIR", "SSL_CERT_FILE"])
def test_missing_certificate_paths_are_skipped(tmp_path, monkeypatch, variable):
    monkeypatch.setenv(variable, str(tmp_path / "missing"))
    pem = certificate(tmp_path / "server.pem", "localhost")
    assert deliver_over_tls(pem, tls_context(pem))[0]
