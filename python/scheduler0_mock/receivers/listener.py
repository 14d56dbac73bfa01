"""The loopback socket on which the server's webhooks reach the test's process."""

import _socket
import io
import socket
from collections.abc import Callable
from contextlib import closing, suppress
from http.client import HTTPException, parse_headers
from typing import Any

from .handling import Response, Webhook
from .threads import has_green_threads, start_thread

#: These headers describe the connection to the server, so they are not copied from the handler's response.
_OWN_HEADERS = ("connection", "content-length", "transfer-encoding")


class Listener:
    """Calls `respond` on a new thread for each request. `http.server` would need up to half a second to stop.

    It uses the built-in socket type, because HTTPretty, Mocket and pytest-socket replace `socket.socket`.
    """

    def __init__(self, respond: Callable[[Webhook], Response]) -> None:
        self._respond = respond
        self._is_closed = False
        self._is_green = has_green_threads()
        self._socket: Any = socket.socket() if self._is_green else _socket.socket()
        self._socket.settimeout(None)
        self._socket.bind(("127.0.0.1", 0))
        self._socket.listen()
        self._address = self._socket.getsockname()
        self.url = f"http://127.0.0.1:{self._address[1]}"
        self._thread = start_thread("listener", self._accept)

    def close(self) -> None:
        self._is_closed = True
        with suppress(OSError), closing(_socket.socket()) as connection:
            connection.connect(self._address)  # Ends the wait in `accept`.
            self._thread.join(1)

    def _accept(self) -> None:
        with closing(self._socket) as listening:
            while True:
                connection = listening.accept()[0] if self._is_green else _socket.socket(fileno=listening._accept()[0])
                if self._is_closed:
                    connection.close()
                    return
                start_thread("webhook", self._serve, connection)

    def _serve(self, connection: _socket.socket) -> None:
        # The server hangs up when a world is deleted or a webhook times out.
        with closing(connection), suppress(OSError, ValueError, HTTPException):
            connection.sendall(_encode(self._respond(_read(connection))))


def _read(connection: _socket.socket) -> Webhook:
    def more() -> bytes:
        if part := connection.recv(1 << 16):
            return part
        raise ConnectionError("the request is incomplete")

    received = bytearray()
    while b"\r\n\r\n" not in received:
        received += more()
    head, _, body = received.partition(b"\r\n\r\n")
    lines = io.BytesIO(head)
    method, target, _version = lines.readline().decode("latin-1").split()
    headers = parse_headers(lines)
    while len(body) < int(headers.get("Content-Length", 0)):
        body += more()
    path, _mark, query = target.partition("?")
    kept = [(name, value) for name, value in headers.items() if name.lower() != "host"]
    return Webhook(method, path, query, kept, bytes(body))


def _encode(response: Response) -> bytes:
    lines = [f"HTTP/1.1 {response.status} ", "Connection: close", f"Content-Length: {len(response.body)}"]
    lines += [f"{name}: {value}" for name, value in response.headers if name.lower() not in _OWN_HEADERS]
    return "\r\n".join([*lines, "", ""]).encode("latin-1", "replace") + response.body
