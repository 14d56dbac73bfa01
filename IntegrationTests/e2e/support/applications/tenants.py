"""`urllib` in a worker thread, with a retry loop. Bug: a retried create fails on the name it has just taken."""

import asyncio
import json
import urllib.request

from common import CORRECT

HEADERS = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def _projects(url, body=None):
    request = urllib.request.Request(f"{url}/api/v1/projects", body and json.dumps(body).encode(), HEADERS)
    with OPENER.open(request) as response:
        return json.load(response)["data"]


async def provision(url, name):
    for _ in range(3):
        try:
            for project in (await asyncio.to_thread(_projects, url))["projects"] if CORRECT else []:
                if project["name"] == name:
                    return project
            return await asyncio.to_thread(_projects, url, {"name": name, "description": "tenant", "createdBy": "app"})
        except OSError:
            continue
    raise RuntimeError(f"cannot provision {name}")
