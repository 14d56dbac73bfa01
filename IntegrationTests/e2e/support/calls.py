"""Requests that many tests send to a world."""

import requests

from support.login import LOGIN

JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 9 * * *", "createdBy": "me"}


def api(world, method, path, body=None, headers=LOGIN, **more):
    with requests.Session() as session:
        session.trust_env = False
        return session.request(method, f"{world.url}{path}", json=body, headers=headers, **more)


def executor(world, url, **fields):
    body = {"name": "app", "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST", "createdBy": "me"}
    return api(world, "POST", "/api/v1/executors", {**body, **fields}).json()["data"]["id"]


def fill(world, mebibytes):
    """Uses up room in the recording. The file stays small, because it has no body of a seed that is invalid."""
    for _ in range(mebibytes * 2):
        world.call("PUT", "state", b"{]" + b" " * (1 << 19), taken=(400, 409))
