"""The loopback socket on which the server's webhooks reach the test's process."""

import socket
import threading
from collections.abc import Callable
from contextlib import suppress
from http.client import HTTPException, parse_headers
from urllib.parse import urlsplit

from .targets import Response, Webhook

#: Describe the connection to the server, not the message.
_OWN_HEADERS = ("connection", "content-length", "transfer-encoding")


class Listener:
    """Calls `respond` on a new thread for each request. `http.server` would need up to half a second to stop."""

    def __init__(self, respond: Callable[[Webhook], Response], host: str) -> None:
        self._respond = respond
        self._host = host
        self._is_closed = False
        self._socket = socket.create_server(("127.0.0.1", 0))
        self._socket.settimeout(None)
        self._address = self._socket.getsockname()
        self.url = f"http://127.0.0.1:{self._address[1]}"
        self._thread = threading.Thread(target=self._accept, name="scheduler0-mock listener", daemon=True)
        self._thread.start()

    def close(self) -> None:
        self._is_closed = True
        with suppress(OSError):
            socket.create_connection(self._address).close()  # Ends the wait in `accept`.
            self._thread.join(1)

    def _accept(self) -> None:
        with self._socket:
            while True:
                connection, _ = self._socket.accept()
                if self._is_closed:
                    return connection.close()
                name = "scheduler0-mock webhook"
                threading.Thread(target=self._serve, args=[connection], name=name, daemon=True).start()

    def _serve(self, connection: socket.socket) -> None:
        # The server hangs up when a world is deleted or a webhook times out.
        with connection, connection.makefile("rb") as file, suppress(OSError, ValueError, HTTPException):
            method, target, _ = file.readline().decode("latin-1").split()
            headers = parse_headers(file)
            body = file.read(int(headers.get("Content-Length", 0)))
            path, _, query = target.partition("?")
            kept = [(name, value) for name, value in headers.items() if name.lower() != "host"]
            connection.sendall(self._encode(self._respond(Webhook(method, path, query, kept, body))))

    def _encode(self, response: Response) -> bytes:
        lines = [f"HTTP/1.1 {response.status} ", "Connection: close", f"Content-Length: {len(response.body)}"]
        for name, value in response.headers:
            if name.lower() == "location" and urlsplit(value).netloc == self._host:
                value = self.url + value.partition(self._host)[2]  # The server follows redirects.
            if name.lower() not in _OWN_HEADERS:
                lines.append(f"{name}: {value}")
        return "\r\n".join([*lines, "", ""]).encode("latin-1", "replace") + response.body
