"""Calls a WSGI application."""

import io
import sys
from collections.abc import Callable
from typing import Any
from urllib.parse import unquote

from .addresses import below_root
from .handling import Handling, Headers, Response, Webhook


def call(application: Any, handling: Handling, root_path: str) -> None:
    response = Response(0)

    def write(data: bytes) -> None:
        response.body += data

    def start_response(status: str, headers: Headers, exc_info: Any = None) -> Callable[[bytes], None]:
        response.status, response.headers = int(status.split()[0]), headers
        handling.note(exc_info[1] if exc_info else None)
        return write

    chunks = application(_environ(handling.webhook, root_path), start_response)
    try:
        for chunk in chunks or ():
            write(chunk)
        if response.status:
            handling.respond(response)
    finally:
        # This is where a WSGI application does its background work.
        if hasattr(chunks, "close"):
            chunks.close()


def _environ(webhook: Webhook, root_path: str) -> dict[str, Any]:
    name, port = webhook.server
    environ = {
        "REQUEST_METHOD": webhook.method,
        "SCRIPT_NAME": unquote(root_path, "latin-1"),
        "PATH_INFO": unquote(below_root(webhook.path, root_path), "latin-1"),
        "QUERY_STRING": webhook.query,
        "SERVER_NAME": name,
        "SERVER_PORT": str(port),
        "SERVER_PROTOCOL": "HTTP/1.1",
        "REMOTE_ADDR": "127.0.0.1",
        "HTTP_HOST": webhook.host,
        "wsgi.version": (1, 0),
        "wsgi.url_scheme": webhook.scheme,
        "wsgi.input": io.BytesIO(webhook.body),
        "wsgi.errors": sys.stderr,
        "wsgi.multithread": True,
        "wsgi.multiprocess": False,
        "wsgi.run_once": False,
    }
    for header, value in webhook.headers:
        key = header.upper().replace("-", "_")
        environ[key if key in ("CONTENT_TYPE", "CONTENT_LENGTH") else f"HTTP_{key}"] = value
    return environ
