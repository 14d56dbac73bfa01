"""Another port for a server, as `docker run -p 32768:7070` gives it."""

import re
import socket
import socketserver
import threading
from contextlib import contextmanager, suppress
from urllib.parse import urlsplit


def _copy(source, target):
    """Breaks off at a webhook for a sink, because a server cannot reach its published port from the inside."""
    with suppress(OSError):
        while (data := source.recv(65536)) and not re.match(rb"POST \S*/__sink/", data):
            target.sendall(data)
    with suppress(OSError):
        target.shutdown(socket.SHUT_RDWR)


@contextmanager
def published(url):
    """Yields the outside URL of the server at `url`."""

    class Handler(socketserver.BaseRequestHandler):
        def handle(self):
            with socket.create_connection(("127.0.0.1", urlsplit(url).port)) as inside:
                responses = threading.Thread(target=_copy, args=(inside, self.request), daemon=True)
                responses.start()
                _copy(self.request, inside)
                responses.join()

    with socketserver.ThreadingTCPServer(("127.0.0.1", 0), Handler) as server:
        server.daemon_threads = True
        threading.Thread(target=server.serve_forever, args=(0.01,), daemon=True).start()
        yield f"http://127.0.0.1:{server.server_address[1]}"
        server.shutdown()
