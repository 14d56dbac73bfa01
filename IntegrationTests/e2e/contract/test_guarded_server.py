"""`contract` and `proxy` against a server behind a forward proxy, mutual TLS and a token.

The name staging.test is never resolved: only the proxy on loopback sees it.
"""

import os
import select
import socket
import ssl
import subprocess

import pytest
import requests
from support.receivers import certificate, receiver, tls_context

TOKEN = "open-sesame-1234"
CONTRACT = ["contract", "--only", "health", "--username", "username", "--password", "password", "--account-id", "123"]


def environment(**variables):
    return {name: value for name, value in os.environ.items() if not name.lower().endswith("_proxy")} | variables


def forward_to(url):
    def respond(request):
        if request.headers["X-Gate"] != TOKEN:
            return request.reply(403, f"unknown pass {request.headers['X-Gate']}".encode())
        target = url + request.path.removeprefix("http://staging.test")
        headers = {name: value for name, value in request.headers.items() if name != "Host"}
        response = requests.request(request.command, target, data=request.body, headers=headers, timeout=60)
        return request.reply(response.status_code, response.content, response.headers)

    return respond


def tunnel_to(port):
    def respond(request):
        request.close_connection = True
        if request.headers["Proxy-Authorization"] != "Basic bWU6cEBzcw==":
            request.reply(407)
            return
        request.wfile.write(b"HTTP/1.0 200 Connection established\r\n\r\n")
        with socket.create_connection(("127.0.0.1", port)) as upstream:
            other = {upstream: request.connection, request.connection: upstream}
            while data := (source := select.select(other, [], [])[0][0]).recv(65536):
                other[source].sendall(data)

    return respond


@pytest.fixture
def gateway(tmp_path, scheduler0_mock):
    context = tls_context(certificate(tmp_path / "server.pem", "staging.test", "127.0.0.1"))
    context.load_verify_locations(certificate(tmp_path / "client.pem"))
    context.verify_mode = ssl.CERT_REQUIRED
    with receiver(forward_to(scheduler0_mock.url), context) as server:
        yield server


def access(token=TOKEN):
    return ["--ca-file", "server.pem", "--cert", "client.pem", "--header", f"X-Gate: {token}"]


def through(proxy, login="me:p%40ss"):
    return environment(HTTPS_PROXY=proxy.url.replace("//", f"//{login}@"))


@pytest.mark.parametrize("proxy_uses_tls", [False, True])
def test_contract_passes_proxy_mtls_and_token(cli, gateway, tmp_path, proxy_uses_tls):
    with receiver(tunnel_to(gateway.server_port), proxy_uses_tls and tls_context(tmp_path / "server.pem")) as proxy:
        result = cli(*CONTRACT, "--base-url", "https://staging.test", *access(), env=through(proxy))
    assert result.returncode == 0, result.stdout + result.stderr
    assert {(target, headers["X-Gate"]) for target, headers in proxy.seen} == {("staging.test:443", None)}
    assert {headers["Proxy-Authorization"] for _, headers in gateway.seen} == {None}
    assert all(headers["User-Agent"].startswith("scheduler0-mock") for _, headers in gateway.seen)


def test_plain_http_uses_the_absolute_form(cli, scheduler0_mock):
    with receiver(forward_to(scheduler0_mock.url)) as proxy:
        variables = environment(http_proxy=proxy.url, SCHEDULER0_MOCK_HEADER=f"X-Other: 1\nX-Gate: {TOKEN}")
        result = cli(*CONTRACT, "--test-cluster", "--base-url", "http://staging.test", env=variables)
    assert result.returncode == 0, result.stdout + result.stderr
    assert "http://staging.test/api/v1/healthcheck" in dict(proxy.seen)


def test_a_proxy_password_is_decoded_as_by_curl(cli):
    with receiver(lambda request: request.reply(407)) as proxy:
        cli(*CONTRACT, "--base-url", "https://staging.test", env=through(proxy, "me:p^w%40"))
    assert {headers["Proxy-Authorization"] for _, headers in proxy.seen} == {"Basic bWU6cF53QA=="}


def test_a_refusing_proxy_is_named_and_loopback_bypasses_it(cli, gateway):
    with receiver(tunnel_to(gateway.server_port)) as proxy:
        variables = through(proxy, "me:hunter2")
        assert cli(*CONTRACT, "--base-url", gateway.url, *access(), env=variables).returncode == 0
        assert not proxy.seen
        result = cli(*CONTRACT, "--base-url", "https://staging.test", env=variables)
    assert result.returncode == 2
    assert "refused CONNECT with status 407" in result.stderr and "hunter2" not in result.stderr


@pytest.mark.parametrize(("token", "status"), [(TOKEN, 200), ("expired-sesame", 403)])
def test_proxy_passes_every_guard_and_masks_the_token(program, gateway, tmp_path, token, status):
    command = [program, "proxy", "--listen", "127.0.0.1:0", "--target", "https://staging.test", *access(token)]
    with (
        receiver(tunnel_to(gateway.server_port)) as proxy,
        subprocess.Popen(command, cwd=tmp_path, env=through(proxy), stdout=subprocess.PIPE, text=True) as process,
    ):
        try:
            url = process.stdout.readline().split()[2]
            assert requests.get(f"{url}/api/v1/healthcheck", timeout=60).status_code == status
            report = requests.get(f"{url}/__proxy/report?format=json", timeout=60).text
        finally:
            process.terminate()
    assert "sesame" not in report
    assert ("X-Gate: ***" in report) == (status == 403)


def test_contract_masks_a_header_that_the_gateway_quotes(cli, gateway):
    result = cli(*CONTRACT, "--base-url", gateway.url, *access("expired-sesame"))
    assert result.returncode == 2 and "403" in result.stderr
    assert "sesame" not in result.stdout + result.stderr


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (["--header", "sesame"], "expected a name and a value"),
        (["--header", "A: sesame\r\nB: c"], "on one line"),
        (["--header", "Content-Length: 1"], "cannot set Content-Length"),
        (["--header", "Authorization: Bearer sesame"], "cannot set Authorization"),
        (["--header", "X-API-Key: sesame"], "cannot set X-API-Key"),
        (["--key", "client.pem"], "--key needs --cert"),
        (["--cert", "missing.pem"], "missing.pem cannot be read"),
        (["--cert", "client.pem", "--key", "missing.pem"], "cannot read a private key from missing.pem"),
        (["--cert", "client.pem", "--key", "server.pem"], "does not match"),
    ],
)
def test_bad_options_are_explained(cli, gateway, arguments, message):
    result = cli(*CONTRACT, "--base-url", gateway.url, *arguments)
    assert result.returncode == 2
    assert message in result.stderr and "sesame" not in result.stderr
