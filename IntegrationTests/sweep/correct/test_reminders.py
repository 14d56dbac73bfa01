"""Correct: it checks the secret, sends once, ignores cancelled reminders and lets a failure be retried."""
import json
import threading
import time
from contextlib import suppress
from unittest.mock import Mock

import pytest
import requests
from flask import Flask, request
from scheduler0.types import JobDeleteRequestBody, JobRequestBody

pytestmark = pytest.mark.scheduler0_mock(now="2026-01-05T08:00:00Z")


def create_job(api, **fields):
    task_id = api.create_job(JobRequestBody(
        project_id=123, executor_id=456, timezone="UTC", retry_max=3, created_by="app", **fields))["data"]
    for _ in range(20):
        task = api.get_async_task(task_id)["data"]
        if task["state"] == 2 and task.get("output"):
            return json.loads(task["output"])[0]["id"]
        if task["state"] == 3:
            break
        time.sleep(0.05)
    raise RuntimeError("the job was not created")


class Reminders:
    def __init__(self, api, mailer):
        self.api, self.mailer, self.waiting, self.lock = api, mailer, {}, threading.Lock()
        self.web = Flask(__name__)
        self.web.post("/due")(self.due)

    def add(self, user, at):
        self.waiting[user] = create_job(self.api, start_date=at, data=user)

    def cancel(self, user):
        with suppress(requests.RequestException):
            self.api.delete_job(self.waiting.pop(user), JobDeleteRequestBody(deleted_by="app"))

    def due(self):
        if request.headers.get("X-Webhook-Secret") != "hush":
            return "", 401
        job = request.json["job"]
        with self.lock:
            if self.waiting.get(job["data"]) == job["id"]:
                self.mailer.send(job["data"])
                del self.waiting[job["data"]]
        return "", 204


@pytest.fixture
def app(scheduler0_mock):
    app = Reminders(scheduler0_mock.client(), Mock())
    scheduler0_mock.deliver_to(app.web, "/due", secret="hush")
    scheduler0_mock.must_succeed(app.mailer, "send")
    return app


def test_reminds(app, scheduler0_mock):
    app.add("ada", "2026-01-05T12:00:00Z")
    scheduler0_mock.advance(days=1)
    app.mailer.send.assert_called_once_with("ada")


def test_cancels(app, scheduler0_mock):
    app.add("ada", "2026-01-05T12:00:00Z")
    app.cancel("ada")
    scheduler0_mock.advance(days=1)
    app.mailer.send.assert_not_called()
