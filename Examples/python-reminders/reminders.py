"""A reminder service on Scheduler0. Its tests pass, and it has three bugs that a sweep finds."""

import json
from collections.abc import Callable
from datetime import datetime, timedelta, timezone
from typing import Any
from zoneinfo import ZoneInfo

from scheduler0.types import JobDeleteRequestBody, JobRequestBody


class Reminders:
    def __init__(
        self, client: Any, project_id: int, executor_id: int, now: Callable[[], datetime],
        send_email: Callable[[str, str], None],
    ) -> None:
        self.client = client
        self.project_id = project_id
        self.executor_id = executor_id
        self.now = now
        self.send_email = send_email

    def remind_daily(self, email: str, text: str, hour: int, zone: str) -> None:
        first = self._next(hour, ZoneInfo(zone)).astimezone(timezone.utc)
        job = JobRequestBody(
            project_id=self.project_id, executor_id=self.executor_id, created_by="reminders",
            data=json.dumps({"email": email, "text": text}), start_date=first.isoformat(),
            spec=f"0 {first.minute} {first.hour} * * *", timezone="UTC")
        try:
            self.client.create_job(job)
        except OSError:
            self.client.create_job(job)

    def unsubscribe(self, email: str) -> None:
        for job in self._jobs_of(email):
            self.client.delete_job(job["id"], JobDeleteRequestBody(deleted_by="reminders"))

    def handle_webhook(self, payload: dict[str, Any]) -> None:
        reminder = json.loads(payload["job"]["data"])
        self.send_email(reminder["email"], reminder["text"])

    def _jobs_of(self, email: str) -> list[dict[str, Any]]:
        jobs: list[dict[str, Any]] = []
        while page := self.client.list_jobs(self.project_id, limit=100, offset=len(jobs))["data"].get("jobs"):
            jobs += page
        return [job for job in jobs if json.loads(job["data"])["email"] == email]

    def _next(self, hour: int, zone: ZoneInfo) -> datetime:
        now = self.now().astimezone(zone)
        today = now.replace(hour=hour, minute=0, second=0, microsecond=0)
        return today if today > now else today + timedelta(days=1)
