"""One HTTP request to the control API.

Libraries that record or stub a test's traffic (vcrpy, HTTPretty, Mocket) replace `http.client.HTTPConnection` or
`socket.socket`. Control calls are not traffic of the code under test and must not end up in a cassette, so they use
the built-in socket type directly.
"""

import _socket
import atexit
import io
import os
import re
import socket
from http.client import HTTPException, HTTPResponse
from typing import Any, Callable, Dict, List, Mapping, Set, Tuple
from urllib.parse import SplitResult, quote

from .cancellation import CANCELLATION

#: The pool of idle connections, each with its process ID and address. A caller removes the connection that it uses, so
#: none is shared.
_idle: List[Tuple[Tuple[int, str, str], Any]] = []
_MOST_IDLE = 2
_STATUS = re.compile(rb"HTTP/1\.1 ([2-5]\d\d) ")
_LOOPBACK = re.compile(r"localhost|127(\.\d+){3}|0\.0\.0\.0|::1?")
#: What `is_local_mock` has found out, by host and port.
LOCAL_MOCKS: Dict[str, bool] = {}


class _Reader(io.RawIOBase):
    """Adapts a socket whose first bytes have already been read, so that `HTTPResponse` can parse the response."""

    def __init__(self, connection: Any, first: bytes) -> None:
        self._connection = connection
        self._first = io.BytesIO(first)

    def readable(self) -> bool:
        return True

    def readinto(self, buffer: Any) -> int:
        return self._first.readinto(buffer) or int(self._connection.recv_into(buffer))

    def makefile(self, mode: str) -> Any:
        return io.BufferedReader(self)


def send(
    address: SplitResult, method: str, headers: Mapping[str, str], body: bytes
) -> Callable[[], Tuple[int, Set[str], bytes]]:
    """Sends a request. The returned function waits for the response's status, lower-case header names and body."""
    if is_local_mock(address):
        address = _without_tls(address)
    target = quote(address.path + ("?" + address.query if address.query else ""), safe="%/?&=+:@,;*!$'()[]")
    fields = {"Host": address.netloc.rpartition("@")[2], "Content-Length": str(len(body)), **headers}
    lines = [f"{method} {target} HTTP/1.1", *(f"{name}: {value}" for name, value in fields.items())]
    if any("\r" in line or "\n" in line for line in lines):
        raise ValueError("the method or the admin token contains a line break")
    message = "\r\n".join([*lines, "", ""]).encode() + body
    key = (os.getpid(), address.scheme, address.netloc)
    connection = _take_idle(key) or _connect(address)
    if cancellation := CANCELLATION.get():
        cancellation.watch(connection)
    try:
        connection.sendall(message)
    except BaseException:
        connection.close()
        raise

    def receive() -> Tuple[int, Set[str], bytes]:
        is_reusable = False
        try:
            status, names, content, is_reusable = _read_response(connection, method)
            return status, names, content
        finally:
            is_plain = type(connection) is _socket.socket and connection.gettimeout() is None
            if is_reusable and is_plain and not cancellation and len(_idle) < _MOST_IDLE:
                _idle.append((key, connection))
            else:
                connection.close()

    return receive


def is_local_mock(address: SplitResult) -> bool:
    """Whether an https URL is that of a mock on this machine. Control calls reach it in plain HTTP."""
    if address.scheme != "https":
        return False
    if address.netloc not in LOCAL_MOCKS and _LOOPBACK.fullmatch(address.hostname or ""):
        try:
            status, body = get_authority(address)
            LOCAL_MOCKS[address.netloc] = status == 409 or (status == 200 and body.startswith(b"-----BEGIN"))
        except ConnectionRefusedError:
            return False  # The server may still start.
        except (OSError, HTTPException):
            LOCAL_MOCKS[address.netloc] = False
    return LOCAL_MOCKS.get(address.netloc, False)


def get_authority(address: SplitResult) -> Tuple[int, bytes]:
    """The status and the body of `GET /__admin/ca.pem` in plain HTTP."""
    status, _, body = send(_without_tls(address)._replace(path="/__admin/ca.pem", query=""), "GET", {}, b"")()
    return status, body


def _without_tls(address: SplitResult) -> SplitResult:
    return address._replace(scheme="http", netloc=address.netloc if address.port else f"{address.netloc}:443")


def _read_response(connection: Any, method: str) -> Tuple[int, Set[str], bytes, bool]:
    """The status, the names of the headers, the body, and whether the connection stays open."""
    first = connection.recv(65536)
    head, is_whole, body = first.partition(b"\r\n\r\n")
    status, fields = _STATUS.match(head), head.lower().split(b"\r\n")
    # Nearly every response arrives in one piece, and parsing its headers would cost more than the call itself.
    if status and is_whole and (status[1] == b"204" or b"content-length: %d" % len(body) in fields):
        names = {each.partition(b":")[0].decode("latin-1") for each in fields[1:]}
        return int(status[1]), names, body, b"connection: close" not in fields
    reader: Any = _Reader(connection, first)
    with HTTPResponse(reader, method=method) as response:
        response.begin()
        return response.status, set(map(str.lower, response.headers)), response.read(), False


def _take_idle(key: object) -> Any:
    """An idle connection, if it belongs to this process and address and the server has not closed it."""
    try:
        owner, connection = _idle.pop()
    except IndexError:
        return None
    try:
        if owner == key:
            connection.recv(1, _socket.MSG_PEEK | _socket.MSG_DONTWAIT)
    except BlockingIOError:
        return connection
    except OSError:
        pass
    connection.close()
    return None


@atexit.register
def _close_idle() -> None:
    while _idle:
        _idle.pop()[1].close()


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
