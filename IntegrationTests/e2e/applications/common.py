"""Each application here has planted bugs, and is its own correct twin when CORRECT is set."""

import os

from scheduler0.types import JobDeleteRequestBody, JobRequestBody

CORRECT = bool(os.environ.get("CORRECT"))


def create_once(client, key, executor_id=456, timezone="UTC", **fields):
    """Creates a job without retrying, and removes the copy that a repeated task leaves."""
    client.create_job(JobRequestBody(123, timezone, executor_id, data=key, created_by="app", **fields))
    same = sorted(job["id"] for job in client.list_jobs(123, limit=100)["data"]["jobs"] if job["data"] == key)
    for extra in same[1:]:
        client.delete_job(extra, JobDeleteRequestBody("app"))
