"""Ports that no other process can get while a test relies on them."""

import atexit
import socket
from collections.abc import Iterator
from contextlib import contextmanager

_closed = socket.socket()
atexit.register(_closed.close)
_closed.bind(("127.0.0.1", 0))
#: Refuses connections for as long as the tests run.
CLOSED_URL = f"http://127.0.0.1:{_closed.getsockname()[1]}/"


@contextmanager
def reserved_port() -> Iterator[int]:
    """A port on 127.0.0.1 that refuses connections, unless the test starts a server on it."""
    with socket.socket() as reservation:
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        yield reservation.getsockname()[1]
