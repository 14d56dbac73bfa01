"""`serve --tls` and `--tls-cert`, with clients that verify the certificate."""

import http.client
import json
import socket
import ssl
import subprocess
from datetime import datetime, timedelta, timezone
from ipaddress import ip_address
from urllib.parse import urlsplit

import pytest
import requests
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa
from cryptography.x509.verification import PolicyBuilder, Store
from support.cluster_stand_in import KEY

from scheduler0_mock import Server

PEM, DER = serialization.Encoding.PEM, serialization.Encoding.DER
PKCS8, TRADITIONAL = serialization.PrivateFormat.PKCS8, serialization.PrivateFormat.TraditionalOpenSSL
HEALTH = "/api/v1/healthcheck"


@pytest.fixture(scope="module")
def server():
    hosts = ["Mock.Example", "192.0.2.7", "my_mock"]
    with Server(tls=True, allowed_host=hosts, now="1999-01-01") as server:
        yield server


@pytest.fixture
def world(server, request):
    return server.world(request.node.name)


def plain(url):
    return url.replace("https:", "http:")


def handshake(server, name="127.0.0.1", ca_file=None):
    """Connects to the server on loopback, and verifies its certificate for `name` as Python 3.13 does."""
    context = ssl.create_default_context(cafile=ca_file or server.ca_file)
    context.verify_flags |= ssl.VERIFY_X509_STRICT
    with socket.create_connection(("127.0.0.1", urlsplit(server.url).port), 60) as connection:
        return context.wrap_socket(connection, server_hostname=name)


@pytest.mark.parametrize("name", [
    "localhost", "127.0.0.1", "::1", "mock.example", "192.0.2.7", "my_mock",
])
def test_the_certificate_is_for_loopback_and_each_allowed_host(server, name):
    with handshake(server, name) as connection:
        assert connection.version() == "TLSv1.3"


def test_the_certificates_follow_the_rules_of_browsers_by_the_real_clock(server):
    authority = x509.load_pem_x509_certificate(requests.get(f"{plain(server.url)}/__admin/ca.pem", timeout=60).content)
    with handshake(server) as connection:
        leaf = x509.load_der_x509_certificate(connection.getpeercert(binary_form=True))
    assert leaf.not_valid_before_utc < datetime.now(timezone.utc) - timedelta(hours=23)
    assert leaf.not_valid_after_utc - leaf.not_valid_before_utc < timedelta(days=398)
    assert authority.not_valid_after_utc >= leaf.not_valid_after_utc


@pytest.mark.parametrize("host", ["127.0.0.1", "localhost"])
def test_our_own_client_accepts_the_authority(server, cli, host):
    url = server.url.replace("127.0.0.1", host)
    result = cli("export", "--base-url", url, "--ca-file", server.ca_file, *KEY)
    assert result.returncode == 0, result.stderr
    assert json.loads(result.stdout)["projects"][0]["id"] == 123


def test_an_independent_verifier_accepts_the_chain():
    with Server(tls=True) as server, handshake(server) as connection, open(server.ca_file, "rb") as file:
        leaf = x509.load_der_x509_certificate(connection.getpeercert(binary_form=True))
        policy = PolicyBuilder().store(Store(x509.load_pem_x509_certificates(file.read())))
    assert len(policy.build_server_verifier(x509.IPAddress(ip_address("127.0.0.1"))).verify(leaf, [])) == 2


def test_one_port_serves_both_and_urls_keep_the_requests_scheme(world):
    assert world.url.startswith("https://127.0.0.1:")
    for url in (world.url, plain(world.url)):
        options = {"verify": world.ca_file, "timeout": 60, "allow_redirects": False}
        assert requests.get(url + HEALTH, **options).status_code == 200
        assert world.call("GET", "requests.har")["log"]["entries"][-1]["request"]["url"].startswith(url[:22])
        assert requests.get(f"{url}/scheduler//jobs", **options).headers["Location"].startswith(url[:22])
        own, foreign = ({"Origin": origin} for origin in (url.partition("/worlds")[0], "https://other.example"))
        assert requests.get(f"{url}/__admin/clock", headers=own, **options).status_code == 200
        assert requests.get(f"{url}/__admin/clock", headers=foreign, **options).status_code == 403


def test_a_large_body_and_pipelined_requests_arrive(server, world):
    sink = world.sink("large")
    world.clock()
    assert requests.post(sink.url, data=b"x" * 3_000_000, verify=world.ca_file, timeout=60).status_code == 200
    with handshake(server) as connection:
        request = f"GET {HEALTH} HTTP/1.1\r\nHost: a\r\n"
        connection.sendall(f"{request}\r\n{request}Connection: close\r\n\r\n".encode())
        assert connection.makefile("rb").read().count(b"HTTP/1.1 200") == 2


@pytest.mark.parametrize("name", ["plain", "needs encoding"])
def test_a_sink_with_an_https_url_receives_webhooks(server, world, name):
    sinks = [world.sink(name), server.world().sink(name)]
    for sink in sinks:
        world.call("PUT", "forwarding", {"to": sink.url, "path": "/due"})
        world.run(world.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2100-01-01T09:00"})["id"])
        assert len(sink.wait(1, 60)) == 1


@pytest.mark.parametrize(("fault", "error"), [
    ("reset", (ConnectionResetError, ssl.SSLEOFError)), ("cut", http.client.IncompleteRead),
    ("garbage", http.client.BadStatusLine), ("stall", TimeoutError),
])
def test_faults_on_the_connection(server, world, fault, error):
    world.fault(fault, times=1)
    client = http.client.HTTPConnection("127.0.0.1")
    with handshake(server) as client.sock:
        client.sock.suppress_ragged_eofs = False
        client.sock.settimeout(0.2 if fault == "stall" else 60)
        client.request("GET", urlsplit(world.url).path + "/api/v1/projects")
        with pytest.raises(error) as caught:
            client.getresponse().read()
    assert not isinstance(caught.value, http.client.RemoteDisconnected)


def test_a_connection_is_closed_when_it_is_reused(server, world):
    world.fault("closed-keep-alive", times=1)
    client, path = http.client.HTTPConnection("127.0.0.1"), urlsplit(world.url).path + "/api/v1/projects"
    with handshake(server) as client.sock:
        client.request("GET", path)
        client.getresponse().read()
        client.request("GET", path)
        with pytest.raises(ConnectionError):
            client.getresponse()
    assert len(world.requests()) == 1


@pytest.mark.parametrize("command", ["status", "jobs", "save bug.json", "healthcheck", "wait"])
def test_our_commands_need_no_authority_for_a_local_mock(cli, server, command):
    result = cli(*command.split(), "--url", server.url)
    assert result.returncode == 0, result.stderr


def test_a_recording_replays_without_tls(cli, tmp_path, world):
    world.client().list_projects(limit=1, offset=0)
    world.call("POST", "jobs", {"spec": "0 0 9 * * *"})
    assert world.advance(days=2).succeeded == 2
    (tmp_path / "bug.json").write_text(json.dumps(world.call("GET", "recording")))
    assert "every response matches" in cli("replay", "bug.json").stdout


@pytest.mark.parametrize("options", [{"admin_token": "hush"}, {"no_admin": True}])
def test_the_authority_is_all_that_a_closed_control_api_gives(options):
    with Server(tls=True, **options) as server:
        assert requests.get(f"{server.url}/__admin/ca.pem", verify=server.ca_file, timeout=60).ok
        assert requests.get(f"{server.url}/__admin/health", verify=server.ca_file, timeout=60).status_code in (401, 404)


def test_a_rejected_certificate_is_logged_once_with_its_remedy(server):
    with Server(tls=True) as other:
        with handshake(other):
            pass
        for _ in range(2):
            with pytest.raises(ssl.SSLCertVerificationError):
                handshake(other, ca_file=server.ca_file)
        url = plain(other.url)
        assert requests.get(url + HEALTH, timeout=60).ok
    _, line = other.log.splitlines()
    assert f"make it trust the authority at {url}/__admin/ca.pem" in line


def test_a_handshake_without_tls_is_logged_with_its_remedy(cli):
    with Server() as server:
        assert server.ca_file is None
        assert requests.get(f"{server.url}/__admin/ca.pem", timeout=60).status_code == 404
        assert "does not speak TLS" in cli("healthcheck", "--url", server.url.replace("http:", "https:")).stderr
    _, line = server.log.splitlines()
    assert "start the server with --tls" in line


# The user's own certificate


def issue(name, key, issuer=None, days=30):
    """A certificate for `localhost`, or without `issuer` an authority. An issuer is a certificate and its key."""
    subject, now = x509.Name.from_rfc4514_string(f"CN={name}"), datetime.now(timezone.utc)
    signer, signing_key = (issuer[0].subject, issuer[1]) if issuer else (subject, key)
    builder = x509.CertificateBuilder(signer, subject, key.public_key(), 1, now - timedelta(9), now + timedelta(days))
    extension = x509.SubjectAlternativeName([x509.DNSName("localhost")]) if issuer else x509.BasicConstraints(True, 0)
    return builder.add_extension(extension, critical=not issuer).sign(signing_key, hashes.SHA256())


@pytest.fixture(scope="module")
def parts():
    """The contents of files by name."""
    authority_key, key = (ec.generate_private_key(ec.SECP256R1()) for _ in range(2))
    rsa_key, clear = rsa.generate_private_key(65537, 2048), serialization.NoEncryption()
    issuer = (issue("authority", authority_key), authority_key)
    return {
        "root": issuer[0].public_bytes(PEM),
        "ec": issue("ec", key, issuer).public_bytes(PEM),
        "rsa": issue("rsa", rsa_key, issuer).public_bytes(PEM),
        "expired": issue("expired", key, issuer, days=-1).public_bytes(PEM),
        "der": issue("der", key, issuer).public_bytes(DER),
        "pkcs8": key.private_bytes(PEM, PKCS8, clear),
        "sec1": key.private_bytes(PEM, TRADITIONAL, clear),
        "pkcs1": rsa_key.private_bytes(PEM, TRADITIONAL, clear),
        "encrypted": key.private_bytes(PEM, PKCS8, serialization.BestAvailableEncryption(b"hush")),
        "derkey": key.private_bytes(DER, PKCS8, clear),
        "empty": b"",
    }


@pytest.fixture
def pem(parts, tmp_path):
    def write(names, encoding=None):
        path = tmp_path / f"{names}.pem"
        if names != "missing":
            content = b"".join(parts[name] for name in names.split("+"))
            path.write_bytes(content.decode().replace("\n", "\r\n").encode(encoding) if encoding else content)
        return path

    return write


@pytest.mark.parametrize(("certificate", "key", "encoding"), [
    ("ec", "sec1", "utf-8-sig"), ("rsa+root", "pkcs1", None), ("pkcs8+ec+root", None, None),
])
def test_the_users_certificate_is_served_under_a_name_that_it_has(cli, pem, monkeypatch, certificate, key, encoding):
    with Server(tls_cert=pem(certificate, encoding), tls_key=key and pem(key, encoding)) as server:
        assert server.url.startswith("https://localhost:")
        command = ["curl", "--noproxy", "*", "-fsS", "--cacert", pem("root"), server.url + HEALTH]
        subprocess.run(command, check=True, capture_output=True, timeout=60)
        assert cli("status", "--url", server.url).returncode == 0
        if "root" not in certificate:
            assert server.ca_file is None
            monkeypatch.setenv("REQUESTS_CA_BUNDLE", str(pem("root")))
        assert server.world().client().list_projects(limit=1, offset=0)


def test_an_expired_certificate_gets_a_warning(pem):
    with Server(tls_cert=pem("expired+pkcs8")) as server:
        assert "expired+pkcs8.pem has expired" in server.log


@pytest.mark.parametrize(("certificate", "key", "message"), [
    ("missing", "pkcs8", "missing.pem cannot be read"),
    ("ec", "missing", "missing.pem: it is missing or unreadable"),
    ("der", "pkcs8", "der.pem contains no certificate"),
    ("pkcs8", "ec", "pkcs8.pem contains no certificate"),
    ("ec", None, "ec.pem: expected an unencrypted PEM key"),
    ("ec", "empty", "empty.pem: expected an unencrypted PEM key"),
    ("ec", "derkey", "derkey.pem: expected an unencrypted PEM key"),
    ("ec", "encrypted", "encrypted.pem: expected an unencrypted PEM key"),
    ("ec", "pkcs1", "pkcs1.pem does not match the certificate in ec.pem"),
    ("root+ec", "pkcs8", "pkcs8.pem does not match the first certificate in root+ec.pem"),
    (None, "pkcs8", "--tls-key needs --tls-cert"),
])
def test_a_wrong_file_is_named_at_start(cli, pem, certificate, key, message):
    files = {"--tls-cert": certificate, "--tls-key": key}
    result = cli("serve", "--port=0", *(f"{option}={pem(name).name}" for option, name in files.items() if name))
    assert result.returncode == 2
    assert message in result.stderr
