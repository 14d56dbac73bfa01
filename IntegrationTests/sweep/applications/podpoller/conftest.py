import asyncio
from collections import defaultdict

import httpx
import pytest_asyncio
from aiohttp.test_utils import TestServer

from podpoller import Poller, Schedules, make_app


class FakeFeeds:
    def __init__(self):
        self.episodes, self.fetched, self.announced = defaultdict(list), [], []

    async def fetch(self, slug):
        await asyncio.sleep(0)
        self.fetched.append(slug)
        return list(self.episodes[slug])

    async def announce(self, slug, guid):
        await asyncio.sleep(0)
        self.announced.append((slug, guid))


@pytest_asyncio.fixture
async def feeds(scheduler0_mock):
    fake = FakeFeeds()
    async with TestServer(make_app(Poller(fake.fetch, fake.announce, set()), "hook-secret")) as server:
        scheduler0_mock.deliver_to(f"http://127.0.0.1:{server.port}", "/hooks/poll", secret="hook-secret")
        yield fake


@pytest_asyncio.fixture
async def schedules(scheduler0_mock):
    headers = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
    async with httpx.AsyncClient(base_url=f"{scheduler0_mock.url}/api/v1", headers=headers) as http:
        yield Schedules(http, 123, 456, now=lambda: scheduler0_mock.now)
