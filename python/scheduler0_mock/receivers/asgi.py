"""Calls an ASGI application."""

import asyncio
import sys
from collections.abc import Mapping
from typing import Any
from urllib.parse import unquote

from .addresses import below_root
from .handling import Handling, Response, Webhook


async def call(application: Any, handling: Handling, root_path: str, state: Mapping[str, Any]) -> None:
    """Calls the application with one webhook. `state` is the application's lifespan state."""
    unread = [{"type": "http.request", "body": handling.webhook.body, "more_body": False}]
    response, is_complete = Response(0), asyncio.Event()
    error_of_test = sys.exc_info()[1]

    async def receive() -> dict[str, Any]:
        if unread:
            return unread.pop()
        await is_complete.wait()
        return {"type": "http.disconnect"}

    async def send(message: dict[str, Any]) -> None:
        if message["type"] == "http.response.start":
            response.status = int(message["status"])
            pairs = message.get("headers", [])
            response.headers = [(name.decode("latin-1"), value.decode("latin-1")) for name, value in pairs]
            # Error middleware responds from an `except` clause, and need not raise again.
            if response.status >= 500 and sys.exc_info()[1] is not error_of_test:
                handling.note(sys.exc_info()[1])
        elif message["type"] == "http.response.body" and response.status:
            response.body += message.get("body", b"")
            if not message.get("more_body"):
                handling.respond(response)
                is_complete.set()

    handling.scope = _scope(handling.webhook, root_path, state)
    await application(handling.scope, receive, send)
    # The server needs only the status, so a body that was left open is no failure.
    if response.status:
        handling.respond(response)


def _scope(webhook: Webhook, root_path: str, state: Mapping[str, Any]) -> dict[str, Any]:
    headers = [("host", webhook.host), *webhook.headers]
    path = root_path + below_root(webhook.path, root_path)
    return {
        "type": "http",
        "asgi": {"version": "3.0", "spec_version": "2.3"},
        "http_version": "1.1",
        "method": webhook.method,
        "scheme": webhook.scheme,
        "path": unquote(path),
        "raw_path": path.encode("latin-1"),
        "root_path": unquote(root_path),
        "query_string": webhook.query.encode("latin-1"),
        "headers": [(name.lower().encode("latin-1"), value.encode("latin-1")) for name, value in headers],
        "client": ("127.0.0.1", 50000),
        "server": webhook.server,
        "state": dict(state),
    }
