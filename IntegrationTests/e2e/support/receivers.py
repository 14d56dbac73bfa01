"""Real HTTP and TLS servers on loopback, for tests of outgoing connections."""

import contextlib
import datetime
import http.server
import ipaddress
import ssl
import threading

from cryptography import x509
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec, ed25519


def certificate(path, *names, key=None):
    """Writes a self-signed certificate (common name: localhost) and its key to one PEM file."""
    key = key or ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name.from_rfc4514_string("CN=localhost")
    builder = x509.CertificateBuilder(
        subject, subject, key.public_key(), 1, datetime.datetime(2020, 1, 1), datetime.datetime(2120, 1, 1)
    )
    entries = [x509.IPAddress(ipaddress.ip_address(n)) if n[0].isdigit() else x509.DNSName(n) for n in names]
    if entries:
        builder = builder.add_extension(x509.SubjectAlternativeName(entries), critical=False)
    signed = builder.sign(key, None if isinstance(key, ed25519.Ed25519PrivateKey) else hashes.SHA256())
    pem = serialization.Encoding.PEM
    private = key.private_bytes(pem, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
    path.write_bytes(signed.public_bytes(pem) + private)
    return path


def tls_context(pem):
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(pem)
    return context


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def do_POST(self):
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.chunks = []
        is_chunked = "Transfer-Encoding" in self.headers
        while is_chunked and (chunk := self.rfile.read(int(self.rfile.readline(), 16) + 2)[:-2]):
            self.chunks.append(chunk)
        self.body += b"".join(self.chunks)
        self.server.seen.append((self.path, self.headers))
        self.server.respond(self)

    do_GET = do_HEAD = do_PUT = do_PATCH = do_DELETE = do_OPTIONS = do_CONNECT = do_POST

    def reply(self, status=200, body=b"", headers=None):
        self.send_response_only(status)
        for name, value in {"Content-Length": len(body), **(headers or {})}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)


class Listener(http.server.ThreadingHTTPServer):
    # The webhooks of one instant connect at once.
    request_queue_size = 128


@contextlib.contextmanager
def receiver(respond=Handler.reply, tls=None, kind=Listener):
    """Yields a server whose `seen` lists the target and the headers of each request."""
    with kind(("127.0.0.1", 0), Handler) as server:
        server.seen, server.respond = [], respond
        server.url = f"{'https' if tls else 'http'}://127.0.0.1:{server.server_port}"
        if tls:
            server.socket = tls.wrap_socket(server.socket, server_side=True)
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        try:
            yield server
        finally:
            server.shutdown()
