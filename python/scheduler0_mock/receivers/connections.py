"""One connection from the server, which carries one webhook after the other."""

import _socket
from contextlib import suppress

from .handling import Response, Webhook
from .threads import new_lock

#: These headers describe the connection to the server, so they are not copied from the handler's response.
_OWN_HEADERS = ("connection", "content-length", "transfer-encoding")


class Connection:
    def __init__(self, accepted: _socket.socket) -> None:
        self._socket = accepted
        self._lock = new_lock()
        #: The method of the webhook that has no response yet, or an empty string.
        self._open_method = ""
        self._is_ending = False

    def read(self) -> Webhook:
        """Waits for the next webhook. Raises `OSError` if the connection has ended."""
        received = bytearray()
        while b"\r\n\r\n" not in received:
            received += self._more()
        head, _, body = received.partition(b"\r\n\r\n")
        first, *lines = head.decode("latin-1").split("\r\n")
        method, target, _version = first.split()
        self._open_method = method
        headers, length = [], 0
        for line in lines:
            name, _colon, value = line.partition(":")
            key = name.lower()
            if key == "content-length":
                length = int(value)
            if key not in ("host", "connection"):
                headers.append((name, value.lstrip(" \t")))
        while len(body) < length:
            body += self._more()
        path, _mark, query = target.partition("?")
        # The handler sees the headers that a server at a URL gets.
        return Webhook(method, path, query, [*headers, ("Connection", "close")], bytes(body))

    def respond(self, response: Response, is_last: bool = False) -> None:
        """Sends the response to the open webhook, unless it has one. After the last, the server connects again."""
        with self._lock:
            method, self._open_method = self._open_method, ""
            # The server would go on waiting after an interim status.
            self._is_ending = is_last = self._is_ending or is_last or response.status < 200
        if method:
            try:
                self._socket.sendall(_encode(response, method, is_last))
            finally:
                if is_last:
                    self._shut_down()

    def end(self) -> None:
        """Ends the connection at once if it is idle, and otherwise after its response."""
        with self._lock:
            self._is_ending = True
            if not self._open_method:
                self._shut_down()

    def close(self) -> None:
        with self._lock:
            self._socket.close()

    def _shut_down(self) -> None:
        with suppress(OSError):
            self._socket.shutdown(_socket.SHUT_RDWR)

    def _more(self) -> bytes:
        if part := self._socket.recv(1 << 16):
            return part
        raise ConnectionError("the server has closed the connection")


def _encode(response: Response, method: str, is_last: bool) -> bytes:
    """A body that HTTP forbids is left out, because the server would take it for the start of the next response."""
    body = b"" if response.status in (204, 304) else response.body
    lines = [f"HTTP/1.1 {response.status} ", f"Content-Length: {len(body)}", *["Connection: close"] * is_last]
    lines += [f"{name}: {value}" for name, value in response.headers if name.lower() not in _OWN_HEADERS]
    return "\r\n".join([*lines, "", ""]).encode("latin-1", "replace") + (b"" if method == "HEAD" else body)
