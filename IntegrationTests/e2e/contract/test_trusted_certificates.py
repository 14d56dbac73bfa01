"""`--ca-file` with a server's own certificate, and in the encodings that editors write."""

import datetime
import ipaddress

import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from support.receivers import receiver, tls_context

PEM = serialization.Encoding.PEM


def certificate(path, *, issuer=None, address="127.0.0.1", until=2120, is_ca=False):
    """Writes a certificate with its key, and returns what an `issuer` is."""
    key, name = ec.generate_private_key(ec.SECP256R1()), x509.Name.from_rfc4514_string(f"CN={path.stem}")
    issuer_name, issuer_key = issuer or (name, key)
    start, end = (datetime.datetime(year, 1, 1, tzinfo=datetime.timezone.utc) for year in (2020, until))
    signed = (
        x509.CertificateBuilder(issuer_name, name, key.public_key(), 1, start, end)
        .add_extension(x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(address))]), critical=False)
        .add_extension(x509.BasicConstraints(is_ca, None), critical=True)
        .add_extension(x509.KeyUsage(True, False, False, False, False, is_ca, False, False, False), critical=True)
        .sign(issuer_key, hashes.SHA256())
    )
    private = key.private_bytes(PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    path.write_bytes(signed.public_bytes(PEM) + private)
    return name, key


@pytest.fixture
def is_trusted(cli, tmp_path):
    def connect(served, *trusted, encoding="ascii"):
        (tmp_path / "ca.pem").write_text("".join(path.read_text() for path in trusted), encoding)
        with receiver(lambda request: request.reply(418), tls_context(served)) as server:
            login = ["--username", "a", "--password", "b", "--account-id", 1]
            result = cli("export", "--base-url", server.url, *login, "--ca-file", "ca.pem")
        assert ("returned 418" if server.seen else "certificate") in result.stderr
        return bool(server.seen)

    return connect


@pytest.mark.parametrize("encoding", ["ascii", "utf-8-sig"])
def test_a_servers_own_certificate_is_trusted(is_trusted, tmp_path, encoding):
    certificate(own := tmp_path / "own.pem")
    assert is_trusted(own, own, encoding=encoding)


@pytest.mark.parametrize("flaw", [{"address": "127.0.0.2"}, {"until": 2021}])
def test_a_trusted_certificate_needs_the_right_name_and_dates(is_trusted, tmp_path, flaw):
    certificate(own := tmp_path / "own.pem", **flaw)
    assert not is_trusted(own, own)


def test_a_trusted_leaf_signs_nothing_and_displaces_no_authority(is_trusted, tmp_path):
    own, authority, served = (tmp_path / f"{name}.pem" for name in ("own", "authority", "served"))
    certificate(served, issuer=certificate(own))
    assert not is_trusted(served, own)
    certificate(served, issuer=certificate(authority, address="127.0.0.2", is_ca=True))
    assert is_trusted(served, own, authority)
