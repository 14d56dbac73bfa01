"""Jobs for the tests, and what a failure report would say of their handler."""

from scheduler0_mock.forwarding import RECEIVERS
from scheduler0_mock.receivers.handler_errors import advice, describe


def daily(world, url=None):
    """A job of executor 456, or of a new executor with that URL."""
    executor = 456
    if url:
        body = {"name": "app", "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST", "createdBy": "app"}
        executor = world.client()._post("/executors", {**body, "webhookSecret": "s3"})["data"]["id"]
    job = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z", "executorId": executor, "data": "thé"}
    world.call("POST", "jobs", job)


def own_url(world, scheme, path="/due"):
    """For an executor. It is on the test's own server, in case a webhook is not forwarded."""
    return f"{scheme}://{world.url.split('/')[2]}{path}"


def next_status(world):
    world.advance(days=1)
    return world.deliveries()[-1].status


def report(world):
    return "\n".join(advice(RECEIVERS[world.url], True) + describe(RECEIVERS[world.url]))
