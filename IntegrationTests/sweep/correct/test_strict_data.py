"""Correct: it is strict only about the data that it wrote itself, and suspending twice changes nothing."""
import time
from unittest.mock import AsyncMock

import pytest
from fastapi import FastAPI, Header, HTTPException
from pydantic import BaseModel, Json
from scheduler0.types import JobRequestBody

pytestmark = pytest.mark.scheduler0_mock(now="2026-01-05T08:00:00Z")


class Trial(BaseModel, extra="forbid"):
    account: str


class Job(BaseModel):
    data: Json[Trial]


class Webhook(BaseModel):
    job: Job


def create_job(api, **fields):
    task_id = api.create_job(JobRequestBody(
        project_id=123, executor_id=456, timezone="UTC", retry_max=3, created_by="app", **fields))["data"]
    for _ in range(20):
        task = api.get_async_task(task_id)["data"]
        if task["state"] == 2:
            return
        if task["state"] == 3:
            break
        time.sleep(0.05)
    raise RuntimeError("the job was not created")


class Trials:
    def __init__(self, api, accounts):
        self.api, self.accounts, self.ended, self.web = api, accounts, set(), FastAPI()
        self.web.post("/ended")(self.end)

    def start(self, account, until):
        create_job(self.api, start_date=until, data=Trial(account=account).model_dump_json())

    async def end(self, webhook: Webhook, x_webhook_secret: str = Header("")):
        if x_webhook_secret != "hush":
            raise HTTPException(401)
        await self.accounts.suspend(webhook.job.data.account)
        self.ended.add(webhook.job.data.account)


@pytest.fixture
def app(scheduler0_mock):
    app = Trials(scheduler0_mock.client(), AsyncMock())
    scheduler0_mock.deliver_to(app.web, "/ended", secret="hush")
    scheduler0_mock.must_succeed(app.accounts, "suspend")
    return app


def test_trial_ends(app, scheduler0_mock):
    app.start("acme", "2026-01-19T08:00:00Z")
    scheduler0_mock.advance(days=15)
    assert app.ended == {"acme"}


def test_trial_stays_open_while_accounts_are_down(app, scheduler0_mock):
    app.accounts.suspend.side_effect = ConnectionError()
    app.start("acme", "2026-01-19T08:00:00Z")
    scheduler0_mock.advance(days=15)
    assert app.ended == set()
