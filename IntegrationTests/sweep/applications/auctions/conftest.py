import asyncio
import socket

import pytest
import uvicorn
from scheduler0.types import ExecutorRequestBody

from auction_house import AuctionHouse, Scheduler


@pytest.fixture
def invoices():
    return []


@pytest.fixture
async def house(scheduler0_mock, invoices):
    async def invoice(lot, bidder, amount):
        await asyncio.sleep(0.01)
        invoices.append((lot, bidder, amount))

    listener = socket.create_server(("127.0.0.1", 0))
    executor = scheduler0_mock.client().create_executor(ExecutorRequestBody(
        name="hammer", type="webhook_url", webhook_url=f"http://127.0.0.1:{listener.getsockname()[1]}/hooks/hammer",
        webhook_method="POST", webhook_secret="s3cret", created_by="tests"))["data"]
    scheduler = Scheduler(scheduler0_mock.url, "api-key", "api-secret", 123, 123, executor["id"])
    house = AuctionHouse(":memory:", scheduler, "s3cret", invoice, now=lambda: scheduler0_mock.now)
    server = uvicorn.Server(uvicorn.Config(house.app, log_level="warning", lifespan="off"))
    serving = asyncio.create_task(server.serve([listener]))
    while not (server.started or serving.done()):
        await asyncio.sleep(0.01)
    yield house
    server.should_exit = True
    await serving
    await scheduler.http.aclose()
    house.db.close()
