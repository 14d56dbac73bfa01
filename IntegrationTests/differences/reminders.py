"""A small reminder service, as somebody writes it who has read the README of the client and nothing else."""

import json

import requests
from scheduler0 import types as t

AUTHOR = "reminders"


class Reminders:
    """Reminders are jobs of one project; one executor delivers them."""

    def __init__(self, client, project=123, executor=456):
        self.client = client
        self.project = project
        self.executor = executor

    def add(self, *reminders):
        """Each a dict with text, and spec or start_date; answers their ids."""
        bodies = [
            t.JobRequestBody(
                project_id=self.project,
                executor_id=self.executor,
                timezone=reminder.get("zone", "UTC"),
                data=reminder["text"],
                created_by=AUTHOR,
                **{name: reminder[name] for name in ("spec", "start_date", "end_date", "retry_max") if name in reminder},
            )
            for reminder in reminders
        ]
        request = self.client.batch_create_jobs(bodies)["data"]
        for _ in range(10):
            task = self.client.get_async_task(request)["data"]
            if task["state"] > 1 and task["output"]:
                break
        return [job["id"] for job in json.loads(task["output"])]

    def every(self, spec, text, **more):
        return self.add({"spec": spec, "text": text, **more})[0]

    def once(self, date, text, **more):
        return self.add({"start_date": date, "text": text, **more})[0]

    def change(self, reminder, **fields):
        body = t.JobUpdateRequestBody(modified_by=AUTHOR, **fields)
        return self.client.update_job(str(reminder), body)["data"]

    def cancel(self, reminder):
        self.client.delete_job(str(reminder), t.JobDeleteRequestBody(deleted_by=AUTHOR))

    def get(self, reminder):
        """None when there is no such reminder."""
        try:
            return self.client.get_job(str(reminder))["data"]
        except requests.HTTPError as error:
            if error.response.status_code == 404:
                return None
            raise

    def all(self):
        return self.client.list_jobs(project_id=str(self.project), limit=100, offset=0)["data"]["jobs"]
