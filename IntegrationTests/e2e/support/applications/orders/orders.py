"""A small service that survives every default event. BUG names one mistake to make."""

import json
import os
import threading
import time
from datetime import timedelta

from scheduler0.types import JobDeleteRequestBody, JobRequestBody

BUG = os.environ.get("BUG")


class SchedulingError(Exception):
    pass


class Orders:
    def __init__(self, client, now):
        self.client, self.now = client, now
        self.known, self.handled, self.sent = set(), set(), []
        self.lock = threading.Lock()

    def remind(self, order, seconds):
        start = (self.now() + timedelta(seconds=seconds)).isoformat()
        author = None if BUG == "no-author" else "orders"
        retries = 0 if BUG == "no-retries" else 2
        job = JobRequestBody(123, "UTC", 456, data=order, start_date=start, created_by=author, retry_max=retries)
        if BUG != "late-commit":
            self.known.add(order)
        task = self.client.create_job(job)["data"]
        if BUG != "ignores-task":
            self._wait(task)
        self.known.add(order)

    def _wait(self, task_id):
        while True:
            task = self.client.get_async_task(task_id)["data"]
            if task["state"] == 2 and task["output"]:
                return json.loads(task["output"])
            if BUG == "unfinished-is-done" and task["state"] != 3:
                return None
            if BUG == "reads-once" or (task["state"] == 3 and BUG != "polls-forever"):
                raise SchedulingError(task["state"])
            time.sleep(0.01)

    def _page(self, offset, retries=2):
        try:
            return self.client.list_jobs(123, limit=100, offset=offset)["data"].get("jobs") or []
        except OSError:
            if BUG == "error-is-empty":
                return []
            if BUG == "no-pause":
                return self._page(offset)
            if BUG == "gives-up-silently":
                return self._page(offset, retries - 1) if retries else []
            raise

    def pending(self):
        jobs = self._page(0)
        while BUG != "first-page" and jobs and (page := self._page(len(jobs))):
            jobs += page
        return [job for job in jobs if job["data"] in self.known or BUG == "deletes-others"]

    def cancel_all(self):
        for job in self.pending():
            self.client.delete_job(job["id"], JobDeleteRequestBody("orders"))

    def postpone(self, order, seconds):
        (old,) = (job for job in self.pending() if job["data"] == order)
        if BUG != "deletes-first":
            self.remind(order, seconds)
        self.client.delete_job(old["id"], JobDeleteRequestBody("orders"))
        if BUG == "deletes-first":
            self.remind(order, seconds)

    def count_runs(self, job_id):
        runs = []
        while page := self.client.list_executions(limit=50, offset=len(runs))["data"].get("executions"):
            runs += page
            if BUG == "first-page":
                break
        return sum(run["jobId"] == job_id and run["state"] == 1 for run in runs)

    def handle(self, payload, headers):
        if headers.get("X-Webhook-Secret") != "s3cret" and BUG != "no-secret-check":
            return 401
        order = payload["job"]["data"]
        with threading.Lock() if BUG == "no-lock" else self.lock:
            if order in self.known and order not in self.handled:
                self.sent.append(order)
                self.handled.add(order)
        return 204
