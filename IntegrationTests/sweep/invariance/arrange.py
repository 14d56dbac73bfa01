"""A helper of the tests. It never reads its task, which would be a bug in an application."""

import json

from scheduler0.types import JobRequestBody


class Reminders:
    def __init__(self, client):
        self.client = client

    def add(self, order):
        fields = {"data": json.dumps({"order": order}), "start_date": "2026-01-05T12:00:00Z", "retry_max": 2}
        self.client.create_job(JobRequestBody(123, "UTC", 456, created_by="test", **fields))
