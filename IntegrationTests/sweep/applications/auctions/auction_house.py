"""Timed auctions: the scheduler calls back at the hammer time and the winner is invoiced."""
import asyncio
import hmac
import json
import sqlite3
import uuid
from datetime import UTC, datetime

import httpx
from starlette.applications import Starlette
from starlette.responses import Response
from starlette.routing import Route

SCHEMA = """
CREATE TABLE IF NOT EXISTS lots (id TEXT PRIMARY KEY, title TEXT, ends_at TEXT, state TEXT, job_id INTEGER);
CREATE TABLE IF NOT EXISTS bids (lot TEXT, bidder TEXT, amount INTEGER);
"""


class SchedulerError(Exception):
    pass


class BidRefused(Exception):
    pass


class Scheduler:
    def __init__(self, url, key, secret, account_id, project_id, executor_id):
        headers = {"X-API-Key": key, "X-Secret-Key": secret, "X-Account-ID": str(account_id)}
        self.http = httpx.AsyncClient(base_url=f"{url}/api/v1", headers=headers, timeout=5)
        self.owner = {"projectId": project_id, "executorId": executor_id, "createdBy": "auction-house"}

    async def call(self, method, url, body=None):
        problem = None
        for attempt in range(5):
            try:
                response = await self.http.request(method, url, json=body)
                if response.is_success:
                    return response.json()["data"]
            except (httpx.RequestError, ValueError) as error:
                problem = repr(error)
            else:
                problem = f"{response.status_code} {response.text}"
                if response.has_redirect_location:
                    url = response.url.join(response.headers["Location"])
                    continue
                if response.is_client_error and response.status_code != 429:
                    break
            await asyncio.sleep(0.1 * 2**attempt)
        raise SchedulerError(f"{method} {url}: {problem}")

    async def call_back_at(self, when, data):
        """A repeated POST can leave a second one-time job behind, so the callback has to be idempotent."""
        job = {**self.owner, "timezone": "UTC", "startDate": when.astimezone(UTC).isoformat(), "data": data}
        job["retryMax"] = 3
        request_id = await self.call("POST", "/jobs", [job])
        try:
            async with asyncio.timeout(20):
                while True:
                    task = await self.call("GET", f"/async-tasks/{request_id}")
                    if task["state"] == 3:
                        raise SchedulerError(task["output"])
                    if task["state"] == 2 and task["output"]:
                        return json.loads(task["output"])[0]["id"]
                    await asyncio.sleep(0.1)
        except TimeoutError as error:
            raise SchedulerError(f"task {request_id} did not finish") from error


class AuctionHouse:
    def __init__(self, database, scheduler, secret, invoice, now=lambda: datetime.now(UTC)):
        self.db = sqlite3.connect(database, isolation_level=None)
        self.db.executescript(SCHEMA)
        self.scheduler, self.secret, self.invoice, self.now = scheduler, secret, invoice, now
        self.closing = asyncio.Lock()
        self.app = Starlette(routes=[Route("/hooks/hammer", self.hammer, methods=["POST"])])

    async def list_lot(self, title, ends_at):
        lot = uuid.uuid4().hex
        self.db.execute("INSERT INTO lots VALUES (?, ?, ?, 'draft', NULL)", (lot, title, ends_at.isoformat()))
        job_id = await self.scheduler.call_back_at(ends_at, lot)
        self.db.execute("UPDATE lots SET state = 'open', job_id = ? WHERE id = ? AND state = 'draft'", (job_id, lot))
        return lot

    def state(self, lot):
        row = self.db.execute("SELECT state FROM lots WHERE id = ?", (lot,)).fetchone()
        return row and row[0]

    def best_bid(self, lot):
        return self.db.execute("SELECT bidder, amount FROM bids WHERE lot = ? ORDER BY amount DESC", (lot,)).fetchone()

    def bid(self, lot, bidder, amount):
        row = self.db.execute("SELECT ends_at FROM lots WHERE id = ? AND state = 'open'", (lot,)).fetchone()
        if row is None or self.now() >= datetime.fromisoformat(row[0]):
            raise BidRefused("bidding has ended")
        if (best := self.best_bid(lot)) and amount <= best[1]:
            raise BidRefused("outbid")
        self.db.execute("INSERT INTO bids VALUES (?, ?, ?)", (lot, bidder, amount))

    async def close(self, lot):
        async with self.closing:
            if self.state(lot) not in ("draft", "open"):
                return
            if best := self.best_bid(lot):
                await self.invoice(lot, *best)
            self.db.execute("UPDATE lots SET state = ? WHERE id = ?", ("sold" if best else "unsold", lot))

    async def hammer(self, request):
        if not hmac.compare_digest(request.headers.get("X-Webhook-Secret", "").encode(), self.secret.encode()):
            return Response(status_code=401)
        payload = await request.json()
        await self.close(payload["job"].get("data"))
        return Response(status_code=204)
