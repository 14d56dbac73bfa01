"""Order reminders. With BUGS it reads one page of jobs, hides a failed DELETE and handles a webhook without a lock."""

import asyncio
import contextlib
import json
import os
import threading
import uuid

import requests

BUGS = bool(os.environ["BUGS"])
STYLE = os.environ["STYLE"].split()
LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
order_id = uuid.UUID if "uuids" in STYLE else int
sent, lock, web = [], threading.Lock(), None


def jobs(url, offset=0):
    response = requests.get(f"{url}/api/v1/jobs", params={"limit": 100, "offset": offset}, headers=LOGIN)
    response.raise_for_status()
    page = response.json()["data"]["jobs"]
    return page + (jobs(url, offset + 100) if len(page) == 100 and not BUGS else [])


def cancel(url, order):
    for job in jobs(url):
        if order_id(json.loads(job["data"])["order"]) == order_id(order):
            response = requests.delete(f"{url}/api/v1/jobs/{job['id']}", json={"deletedBy": "shop"}, headers=LOGIN)
            if not BUGS:
                response.raise_for_status()


async def cancel_async(url, order):
    await asyncio.to_thread(cancel, url, order)


def remind(webhook: dict):
    order = json.loads(webhook["job"]["data"])["order"]
    with contextlib.nullcontext() if BUGS else lock:
        if order not in sent:
            sent.append(order)


async def remind_async(webhook):
    await asyncio.to_thread(remind, webhook)


@contextlib.contextmanager
def transaction():
    yield


remind_in_transaction = transaction()(remind)

if "web" in STYLE:  # Its import takes longer than the sweep.
    from fastapi import FastAPI

    web = FastAPI()
    web.post("/due")(remind)
