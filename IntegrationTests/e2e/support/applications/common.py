"""Each application here has planted bugs, and is its own correct twin when CORRECT is set."""

import json
import os

from scheduler0.types import JobRequestBody

CORRECT = bool(os.environ.get("CORRECT"))
#: A recurring job without a start date would run at once on the real server. These applications have no clock, so they
#: cannot send one, and their tests switch that quirk off.
NO_RUN_AT_ONCE = {"first-run-at-once": False}


class TaskFailed(OSError):
    pass


def created_jobs(read_task):
    while True:
        task = read_task()["data"]
        if task["state"] == 3:
            raise TaskFailed(task["output"])
        if task["state"] == 2 and task["output"]:
            return json.loads(task["output"])


def create_once(client, key, executor_id=456, timezone="UTC", **fields):
    """Creates a job without retrying, and waits for its task."""
    task = client.create_job(JobRequestBody(123, timezone, executor_id, data=key, created_by="app", **fields))["data"]
    return created_jobs(lambda: client.get_async_task(task))
