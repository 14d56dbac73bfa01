"""Jobs that behave as you expect on the real Scheduler0 server. Copy this file into your application.

It needs `pip install scheduler0 croniter`. A job is the API's own JSON object.
"""

import json
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from datetime import datetime, timedelta, timezone
from typing import Any, Optional
from uuid import uuid4
from zoneinfo import ZoneInfo

from croniter import croniter
from requests import RequestException
from scheduler0 import Client
from scheduler0.types import JobDeleteRequestBody, JobRequestBody, JobUpdateRequestBody

Job = dict[str, Any]


class SafeJobs:
    def __init__(self, client: Client, project_id: int, executor_id: int, author: str) -> None:
        # A follower node redirects a write, and `requests` would silently repeat it as a GET.
        client.session.max_redirects = 0
        self.client, self.project_id, self.executor_id, self.author = client, project_id, executor_id, author

    def create(
        self, data: str, spec: str = "", zone: str = "UTC", start: Optional[datetime] = None, retry_max: int = 2
    ) -> Job:
        """Returns the new job. `spec` has six fields, seconds first, as in `0 30 9 * * MON`.

        A job first runs at `start`, by default the spec's next time. Without a spec it runs only then. A start that
        has passed means at once.
        """
        if len(spec.split()) == 5 or not (spec or start):
            raise ValueError("a job needs a start, or a spec of six fields")
        soon = (datetime.now(timezone.utc) + timedelta(seconds=5)).astimezone(ZoneInfo(zone))
        start = max(start, soon) if start else croniter(spec, soon, second_at_beginning=True).get_next(datetime)
        mark = f"{self.author} {uuid4().hex}"  # It finds the job even if a response is lost.
        body = JobRequestBody(
            project_id=self.project_id, executor_id=self.executor_id, created_by=mark, data=data, spec=spec,
            timezone=zone, start_date=_text(start, zone), retry_max=retry_max)
        failure: Exception = RuntimeError("the job was not created")
        try:
            output = self._wait_for(self.client.create_job(body)["data"])
            if isinstance(output, list):  # It is an object if a new leader has repeated the task.
                return self.get(output[0]["id"])
        except RequestException as error:
            failure = error
            time.sleep(1)  # A new job is not listed at once.
        created = [job for job in self.list_all() if job.get("createdBy") == mark]
        if not created:
            raise failure
        for copy in created[1:]:
            self.cancel(copy["id"])
        return created[0]

    def get(self, job_id: int) -> Job:
        job: Job = self.client.get_job(str(job_id))["data"]
        if job.get("deletedBy"):
            raise LookupError(f"job {job_id} was deleted")
        return job

    def change_data(self, job_id: int, data: str) -> None:
        """Sends the whole job, because an update may erase the fields that it omits."""
        job = self.get(job_id)
        start = datetime.fromisoformat(job.get("startDate", "0001-01-01T00:00:00Z").replace("Z", "+00:00"))
        is_coming = start > datetime.now(timezone.utc)
        if not data or not (is_coming or job.get("spec")):
            raise ValueError("no update can clear the data, or change a one-time job that has started")
        self.client.update_job(str(job_id), JobUpdateRequestBody(
            project_id=job["projectId"], modified_by=self.author, data=data, spec=job.get("spec"), status=job["status"],
            retry_max=job.get("retryMax"), start_date=_text(start, job["timezone"]) if is_coming else None))

    def change_schedule(
        self, job_id: int, spec: str = "", zone: Optional[str] = None, start: Optional[datetime] = None
    ) -> Job:
        """Returns a job with another ID, because no update moves a run."""
        old = self.get(job_id)
        new = self.create(old.get("data", ""), spec, zone or old["timezone"], start, old.get("retryMax", 0))
        try:
            self.cancel(job_id)
        except RequestException:  # Without a second try, both jobs would run.
            self.cancel(job_id)
        return new

    def pause(self, job_id: int) -> Job:
        """Deletes the job, because an inactive one may never run again. Store the result for `resume`."""
        job = self.get(job_id)
        self.cancel(job_id)
        return job

    def resume(self, job: Job, start: Optional[datetime] = None) -> Job:
        """Returns a job with another ID. A one-time job needs a `start`."""
        return self.create(job.get("data", ""), job.get("spec", ""), job["timezone"], start, job.get("retryMax", 0))

    def cancel(self, job_id: int) -> None:
        try:
            self.client.delete_job(str(job_id), JobDeleteRequestBody(deleted_by=self.author))
        except RequestException as error:
            if getattr(error.response, "status_code", None) != 404:
                raise

    def list_all(self) -> list[Job]:
        jobs: list[Job] = []
        while page := self.client.list_jobs(str(self.project_id), 100, len(jobs), "id", "asc")["data"].get("jobs"):
            jobs += page
        return jobs

    def _wait_for(self, task_id: str) -> Any:
        """The 202 of `POST /jobs` only says that a task will try to create the job. State 2 is success, 3 failure."""
        deadline = time.monotonic() + 30
        while (task := self.client.get_async_task(task_id)["data"])["state"] != 2 or not task.get("output"):
            if task["state"] == 3 or time.monotonic() > deadline:
                raise RuntimeError(f"the job was not created: {task.get('output') or 'its task has not ended'}")
            time.sleep(0.05)
        return json.loads(task["output"])


def _text(date: datetime, zone: str) -> str:
    """The server reads a date that ends in Z as local time, so it gets the offset of the job's zone."""
    return date.astimezone(ZoneInfo(zone)).isoformat(timespec="seconds")


class Keys:
    """Keys that expire, for one process. With several, use a shared store with these methods, as Django's cache is."""

    def __init__(self) -> None:
        self._expiries: dict[str, float] = {}
        self._lock = threading.Lock()

    def add(self, key: str, value: object, timeout: float) -> bool:
        with self._lock:
            self._expiries = {each: end for each, end in self._expiries.items() if end > time.time()}
            is_new = key not in self._expiries
            self._expiries.setdefault(key, time.time() + timeout)
            return is_new

    def delete(self, key: str) -> None:
        with self._lock:
            self._expiries.pop(key, None)


@contextmanager
def first_delivery(webhook: dict[str, Any], keys: Keys, seconds: float = 600) -> Iterator[bool]:
    """Yields False for a repeated webhook. If the block raises, the webhook's retry counts as the first again.

    Two runs can have the same key, so `seconds` must be shorter than the time between the job's runs.
    """
    key = f"{webhook['job']['id']}@{webhook.get('lastExecutionDateTime')}"
    is_first = keys.add(key, True, seconds)
    try:
        yield is_first
    except BaseException:
        if is_first:
            keys.delete(key)
        raise
