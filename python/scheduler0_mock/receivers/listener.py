"""The loopback socket on which the server's webhooks reach the test's process."""

import _socket
import socket
from collections.abc import Callable
from contextlib import closing, suppress
from typing import Any

from .connections import Connection
from .handling import Webhook
from .threads import has_green_threads, start_thread


class Listener:
    """Calls `respond` for each request, on its connection's thread. `http.server` would take half a second to stop.

    It uses the built-in socket type, because HTTPretty, Mocket and pytest-socket replace `socket.socket`.
    """

    def __init__(self, respond: Callable[[Webhook, Connection], None]) -> None:
        self._connections: set[Connection] = set()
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
        for each in list(self._connections):
            each.end()

    def _accept(self) -> None:
        with closing(self._socket) as listening:
            while True:
                accepted = listening.accept()[0] if self._is_green else _socket.socket(fileno=listening._accept()[0])
                if self._is_closed:
                    accepted.close()
                    return
                accepted.settimeout(None)
                connection = Connection(accepted)
                self._connections.add(connection)
                start_thread("webhook", self._serve, connection)

    def _serve(self, connection: Connection) -> None:
        # The server hangs up when a connection is idle, a world is deleted or a webhook times out.
        with closing(connection), suppress(OSError, ValueError):
            while True:
                self._respond(connection.read(), connection)
        self._connections.discard(connection)
