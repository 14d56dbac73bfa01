"""Ports that no other process can get while a test relies on them."""

import atexit
import socket
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager


@contextmanager
def reserved_port() -> Iterator[int]:
    """A port on 127.0.0.1 that refuses connections, unless the test starts a server on it.

    It is the local end of a connection. With a socket that is only bound, macOS would allow neither.
    """
    with socket.create_server(("127.0.0.1", 0)) as peer, socket.socket() as reservation:
        reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
        reservation.bind(("127.0.0.1", 0))
        reservation.connect(peer.getsockname())
        yield reservation.getsockname()[1]


_held = ExitStack()
atexit.register(_held.close)
#: Refuses connections for as long as the tests run.
CLOSED_URL = f"http://127.0.0.1:{_held.enter_context(reserved_port())}/"
