import json
import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

import pytest
from reminders import Reminders
from scheduler0.types import ExecutorRequestBody

from scheduler0_mock import World


@pytest.fixture
def outbox() -> list[Any]:
    return []


@pytest.fixture
def service(scheduler0_mock: World, outbox: list[Any]) -> Iterator[Reminders]:
    """The service on the mock's clock, with its webhook endpoint on a free port."""

    class Webhook(BaseHTTPRequestHandler):
        def do_POST(self) -> None:
            reminders.handle_webhook(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(204)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Webhook) as server:
        client = scheduler0_mock.client()
        executor = client.create_executor(ExecutorRequestBody(
            name="reminders", type="webhook_url", created_by="tests", webhook_method="POST",
            webhook_url=f"http://127.0.0.1:{server.server_port}/due"))
        reminders = Reminders(
            client, 123, executor["data"]["id"], now=lambda: scheduler0_mock.now,
            send_email=lambda to, text: outbox.append({"to": to, "text": text, "at": scheduler0_mock.now}))
        threading.Thread(target=server.serve_forever, args=[0.005], daemon=True).start()
        yield reminders
        server.shutdown()
