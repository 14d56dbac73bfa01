"""Correct: it stores the webhook before responding, and its worker repeats whatever is not done."""
import threading
from unittest.mock import ANY, Mock

import pytest
from fastapi import BackgroundTasks, FastAPI, Header, HTTPException
from scheduler0.types import JobRequestBody

pytestmark = pytest.mark.scheduler0_mock(now="2026-01-05T08:00:00Z")


class Exports:
    def __init__(self, storage):
        self.storage, self.inbox, self.done, self.lock = storage, {}, set(), threading.Lock()
        self.web = FastAPI()
        self.web.post("/export", status_code=202)(self.receive)

    def receive(self, webhook: dict, tasks: BackgroundTasks, x_webhook_secret: str = Header("")):
        if x_webhook_secret != "hush":
            raise HTTPException(401)
        self.inbox.setdefault(webhook["job"]["data"], webhook)
        tasks.add_task(self.work)

    def work(self):
        """A worker also calls this every minute."""
        with self.lock:
            for name in set(self.inbox) - self.done:
                self.storage.upload(name)
                self.done.add(name)


@pytest.fixture
def app(scheduler0_mock):
    app = Exports(Mock())
    scheduler0_mock.deliver_to(app.web, "/export", secret="hush")
    scheduler0_mock.must_succeed(app.storage, "upload")
    scheduler0_mock.client().create_job(JobRequestBody(
        project_id=123, executor_id=456, timezone="UTC", retry_max=3, created_by="deploy",
        start_date="2026-01-05T12:00:00Z", data="orders.csv"))
    return app


def test_uploads(app, scheduler0_mock):
    scheduler0_mock.advance(days=1)
    app.storage.upload.assert_called_once_with("orders.csv")


def test_keeps_the_webhook(app, scheduler0_mock):
    scheduler0_mock.advance(days=1)
    stored = dict(app.inbox["orders.csv"])
    stored.pop("lastExecutionDateTime", None)
    assert stored == {"job": ANY, "lastExecutionStatus": ANY}
