"""Many jobs whose webhooks are due at the same instant."""

from support.record_release import call


def create_jobs(world, count, url=None, start="2026-01-01T01:00:00Z", **fields):
    """Creates hourly jobs for the quickstart sink, or for a new executor with this URL."""
    job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 * * * *", "createdBy": "me"}
    if url:
        executor = {"name": url, "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST", "createdBy": "me"}
        job["executorId"] = call(world.url, "POST", "/api/v1/executors", executor)["data"]["id"]
    call(world.url, "POST", "/api/v1/jobs", [{**job, "startDate": start, **fields}] * count)
