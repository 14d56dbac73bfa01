"""Polls podcast feeds. Scheduler0 keeps one job per feed, and each webhook refreshes that feed."""
import asyncio
import hmac
import json
import logging
import random
from collections import defaultdict
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime, timedelta

import httpx
from aiohttp import web

log = logging.getLogger(__name__)
OWNER = "podpoller"
ATTEMPTS = 4


class SchedulerError(Exception):
    pass


class Transient(SchedulerError):
    """Worth another pass. A write that fails like this may still have happened."""


class Schedules:
    def __init__(self, http: httpx.AsyncClient, project_id: int, executor_id: int, now=lambda: datetime.now(UTC)):
        self.http, self.project_id, self.executor_id, self.now = http, project_id, executor_id, now
        self._lock = asyncio.Lock()

    async def _send(self, method: str, path: str, **kwargs):
        try:
            response = await self.http.request(method, path, timeout=10, **kwargs)
        except httpx.TransportError as error:
            raise Transient(f"{method} {path}: {error!r}") from error
        if method == "DELETE" and response.status_code in (204, 404):
            return None
        if response.is_server_error or response.is_redirect or response.status_code == 429:
            raise Transient(f"{method} {path}: {response.status_code}")
        if response.is_error:
            raise SchedulerError(f"{method} {path}: {response.status_code} {response.text}")
        try:
            return response.json()["data"]
        except ValueError as error:
            raise Transient(f"{method} {path}: unreadable answer") from error

    async def _jobs(self) -> list[dict]:
        jobs = []
        while True:
            page = await self._send("GET", "/jobs", params={
                "projectId": self.project_id, "orderBy": "id", "orderByDirection": "ASC",
                "limit": 100, "offset": len(jobs)})
            rows = page.get("jobs") or []
            jobs.extend(rows)
            if not rows or len(jobs) >= page["total"]:
                return [job for job in jobs if job.get("createdBy") == OWNER]

    async def _create(self, feeds: list[tuple[str, int]]) -> None:
        start = (self.now() + timedelta(minutes=5)).isoformat(timespec="seconds")
        request_id = await self._send("POST", "/jobs", json=[{
            "projectId": self.project_id, "executorId": self.executor_id, "createdBy": OWNER, "timezone": "UTC",
            "spec": f"@every {hours}h", "startDate": start, "retryMax": 1, "data": json.dumps({"feed": slug}),
        } for slug, hours in feeds])
        for _ in range(10):
            try:
                task = await self._send("GET", f"/async-tasks/{request_id}")
            except Transient as error:
                log.info("task %s: %s", request_id, error)
            else:
                if task["state"] == 2:
                    return
                if task["state"] == 3:
                    raise Transient(f"task {request_id} failed: {task.get('output')}")
            await asyncio.sleep(0.3)
        raise SchedulerError(f"task {request_id} has not finished")

    async def _converge(self, wanted: dict[str, int]) -> bool:
        """One pass from what exists towards what is wanted. True if there was nothing to do."""
        missing, surplus = dict(wanted), []
        for job in await self._jobs():
            slug = json.loads(job["data"])["feed"]
            if slug in missing and job.get("spec") == f"@every {missing[slug]}h" and job.get("status") == "active":
                del missing[slug]
            else:
                surplus.append(job["id"])
        new = list(missing.items())
        for index in range(0, len(new), 100):
            await self._create(new[index:index + 100])
        # A spec cannot be edited, so jobs are replaced; the old one goes last, to leave no gap.
        for job_id in surplus:
            await self._send("DELETE", f"/jobs/{job_id}", json={"deletedBy": OWNER})
        return not new and not surplus

    async def sync(self, wanted: dict[str, int]) -> None:
        """Make the jobs match `wanted`, the hours between polls by feed."""
        async with self._lock:
            for attempt in range(ATTEMPTS + 1):
                try:
                    if await self._converge(wanted):
                        return
                except Transient as error:
                    log.warning("sync pass %d: %s", attempt + 1, error)
                    await asyncio.sleep(random.uniform(0.1, 0.2) * 2 ** attempt)
            raise SchedulerError("the schedules did not converge")


class Poller:
    """`fetch` lists a feed's episode GUIDs, and `announce` tells its subscribers about one."""

    def __init__(self, fetch: Callable[[str], Awaitable[list[str]]], announce: Callable[[str, str], Awaitable[None]],
                 seen: set[tuple[str, str]]):
        self.fetch, self.announce, self.seen = fetch, announce, seen
        self._locks = defaultdict(asyncio.Lock)

    async def refresh(self, slug: str) -> None:
        async with self._locks[slug]:
            fresh = [guid for guid in dict.fromkeys(await self.fetch(slug)) if (slug, guid) not in self.seen]
            for guid in fresh:
                await self.announce(slug, guid)
                self.seen.add((slug, guid))


def make_app(poller: Poller, secret: str) -> web.Application:
    async def poll(request: web.Request) -> web.Response:
        if not hmac.compare_digest(request.headers.get("X-Webhook-Secret", "").encode(), secret.encode()):
            raise web.HTTPUnauthorized()
        body = await request.json()
        slugs = [json.loads(run["job"]["data"])["feed"] for run in body.get("jobs", [body])]
        # Scheduler0 gives up after 30 s; answer before that.
        results = await asyncio.gather(*(asyncio.wait_for(poller.refresh(slug), 25) for slug in slugs),
                                       return_exceptions=True)
        failed = {slug: result for slug, result in zip(slugs, results, strict=True) if result is not None}
        if failed:
            log.error("feeds failed: %r", failed)
        return web.Response(status=502 if failed else 204)

    app = web.Application()
    app.router.add_post("/hooks/poll", poll)
    return app
