import threading

import pytest
from scheduler0.types import ExecutorRequestBody
from werkzeug.serving import make_server

from standup_bot import Schedules, create_app


@pytest.fixture
def chat():
    return []


@pytest.fixture
def client(scheduler0_mock, chat, tmp_path):
    server = make_server("127.0.0.1", 0, None, threaded=True)
    executor = scheduler0_mock.client().create_executor(ExecutorRequestBody(
        name="standup", type="webhook_url", webhook_url=f"http://127.0.0.1:{server.port}/hooks/prompt",
        webhook_method="POST", webhook_secret="s3cret", created_by="tests"))["data"]
    schedules = Schedules(scheduler0_mock.client(), 123, executor["id"], now=lambda: scheduler0_mock.now)
    server.app = create_app(tmp_path / "standup.db", schedules, "s3cret", lambda *message: chat.append(message))
    threading.Thread(target=server.serve_forever, args=(0.02,), daemon=True).start()
    yield server.app.test_client()
    server.shutdown()
