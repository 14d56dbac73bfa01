import socket
import threading
import time

import httpx
import pytest
import uvicorn
from scheduler0.types import ExecutorRequestBody

from clinic_reminders import Reminders, create_app


@pytest.fixture
def texts():
    return []


@pytest.fixture
def api(scheduler0_mock, texts, tmp_path):
    listener = socket.create_server(("127.0.0.1", 0))
    url = f"http://127.0.0.1:{listener.getsockname()[1]}"
    executor = scheduler0_mock.client().create_executor(ExecutorRequestBody(
        name="clinic", type="webhook_url", webhook_url=f"{url}/hooks/reminder", webhook_method="POST",
        webhook_secret="s3cret", created_by="tests"))["data"]
    app = create_app(f"sqlite:///{tmp_path}/clinic.db", Reminders(scheduler0_mock.client(), 123, executor["id"]),
                     "s3cret", lambda phone, text: texts.append((phone, text)), now=lambda: scheduler0_mock.now)
    server = uvicorn.Server(uvicorn.Config(app, log_level="warning"))
    thread = threading.Thread(target=server.run, args=([listener],), daemon=True)
    thread.start()
    while thread.is_alive() and not server.started:
        time.sleep(0.01)
    with httpx.Client(base_url=url, timeout=60) as client:
        yield client
    server.should_exit = True
    thread.join(5)
