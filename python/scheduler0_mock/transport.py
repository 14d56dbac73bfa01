"""One HTTP request to the control API.

Libraries that record or stub a test's traffic (vcrpy, HTTPretty, Mocket) replace `http.client.HTTPConnection` or
`socket.socket`. Control calls are not traffic of the code under test and must not end up in a cassette, so they use
the built-in socket type directly.
"""

import _socket
import io
import socket
from http.client import HTTPResponse
from typing import Any, Mapping, Tuple
from urllib.parse import SplitResult, quote


class _Reader(io.RawIOBase):
    """What `HTTPResponse` needs of a socket."""

    def __init__(self, connection: Any) -> None:
        self._connection = connection

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return int(self._connection.recv_into(buffer))

    def makefile(self, mode: str) -> Any:
        return io.BufferedReader(self)


def request(address: SplitResult, method: str, headers: Mapping[str, str], body: bytes) -> Tuple[int, bytes]:
    """Returns the status and body of the response."""
    target = quote(address.path + ("?" + address.query if address.query else ""), safe="%/?&=+:@,;*!$'()[]")
    fields = {"Host": address.netloc.rpartition("@")[2], "Content-Length": str(len(body)), **headers}
    lines = [f"{method} {target} HTTP/1.1", *(f"{name}: {value}" for name, value in fields.items())]
    if any("\r" in line or "\n" in line for line in lines):
        raise ValueError("the method or the admin token contains a line break")
    connection = _connect(address)
    try:
        connection.sendall("\r\n".join([*lines, "", ""]).encode() + body)
        reader: Any = _Reader(connection)
        with HTTPResponse(reader, method=method) as response:
            response.begin()
            return response.status, response.read()
    finally:
        connection.close()


def _connect(address: SplitResult) -> Any:
    host = address.hostname or ""
    if address.scheme == "https":
        import ssl

        plain = socket.create_connection((host, address.port or 443))
        return ssl.create_default_context().wrap_socket(plain, server_hostname=host)
    if socket.socket.__module__.startswith(("gevent", "eventlet")):
        # A webhook receiver in another greenlet has to run while the clock advances.
        return socket.create_connection((host, address.port or 80))
    failure = OSError(f"{host} has no address")
    for family, kind, protocol, _, place in _socket.getaddrinfo(host, address.port or 80, 0, _socket.SOCK_STREAM):
        connection = None
        try:
            connection = _socket.socket(family, kind, protocol)
            connection.connect(place)
            return connection
        except OSError as error:
            failure = error
            if connection:
                connection.close()
    raise failure
