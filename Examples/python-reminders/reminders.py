"""A reminder service on FastAPI and Scheduler0. Its tests pass, and it has three bugs that a sweep finds."""

import json
import os
import time
from dataclasses import dataclass
from datetime import datetime, timedelta, timezone
from hmac import compare_digest
from typing import Annotated, Any
from zoneinfo import ZoneInfo

from fastapi import Depends, FastAPI, Header, HTTPException
from scheduler0 import NewClient
from scheduler0.types import JobDeleteRequestBody, JobRequestBody

PROJECT_ID = int(os.environ["REMINDERS_PROJECT_ID"])
EXECUTOR_ID = int(os.environ["REMINDERS_EXECUTOR_ID"])
WEBHOOK_SECRET = os.environ["REMINDERS_WEBHOOK_SECRET"]
scheduler = NewClient(
    os.environ["SCHEDULER0_BASE_URL"], "v1", os.environ["SCHEDULER0_API_KEY"], os.environ["SCHEDULER0_API_SECRET"],
    os.environ["SCHEDULER0_ACCOUNT_ID"])
app = FastAPI()


@dataclass
class Reminder:
    email: str
    text: str
    hour: int
    zone: str


#: Stands in for a table of emails to send.
OUTBOX: list[dict[str, Any]] = []


def get_outbox() -> list[dict[str, Any]]:
    return OUTBOX


@app.post("/reminders", status_code=201)
def remind_daily(reminder: Reminder) -> None:
    first = next_time(reminder.hour, ZoneInfo(reminder.zone)).astimezone(timezone.utc)
    job = JobRequestBody(
        project_id=PROJECT_ID, executor_id=EXECUTOR_ID, created_by="reminders", retry_max=2,
        data=json.dumps({"email": reminder.email, "text": reminder.text}), start_date=first.isoformat(),
        spec=f"0 {first.minute} {first.hour} * * *", timezone="UTC")
    try:
        task = scheduler.create_job(job)
    except OSError:
        task = scheduler.create_job(job)
    wait_for(task["data"])


@app.delete("/reminders/{email}", status_code=204)
def unsubscribe(email: str) -> None:
    for job in jobs_of(email):
        scheduler.delete_job(job["id"], JobDeleteRequestBody(deleted_by="reminders"))


@app.post("/due", status_code=204)
async def send_reminder(
    webhook: dict[str, Any], outbox: Annotated[list[dict[str, Any]], Depends(get_outbox)],
    x_webhook_secret: Annotated[str, Header()] = "",
) -> None:
    if not compare_digest(x_webhook_secret.encode(), WEBHOOK_SECRET.encode()):
        raise HTTPException(401)
    outbox.append({**json.loads(webhook["job"]["data"]), "at": datetime.now(timezone.utc)})


def wait_for(task_id: str) -> None:
    for _ in range(20):
        task = scheduler.get_async_task(task_id)["data"]
        if task["state"] == 2 and task["output"]:
            return
        if task["state"] == 3:
            break
        time.sleep(0.05)
    raise HTTPException(502, "the reminder was not scheduled")


def jobs_of(email: str) -> list[dict[str, Any]]:
    jobs: list[dict[str, Any]] = []
    while page := scheduler.list_jobs(PROJECT_ID, limit=100, offset=len(jobs))["data"].get("jobs"):
        jobs += page
    return [job for job in jobs if job["createdBy"] == "reminders" and json.loads(job["data"])["email"] == email]


def next_time(hour: int, zone: ZoneInfo) -> datetime:
    now = datetime.now(zone)
    today = now.replace(hour=hour, minute=0, second=0, microsecond=0)
    return today if today > now else today + timedelta(days=1)
