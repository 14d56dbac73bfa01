"""Posts each team's stand-up prompt on weekdays, at the team's own local time."""
import hmac
import json
import sqlite3
import threading
import time
from contextlib import closing
from datetime import UTC, datetime, timedelta
from urllib.parse import urljoin
from zoneinfo import ZoneInfo, available_timezones

import requests
from flask import Flask, abort, request
from scheduler0.types import JobDeleteRequestBody, JobRequestBody

OWNER = "standup-bot"
PAGE = 100
SCHEMA = """
CREATE TABLE IF NOT EXISTS teams (channel TEXT PRIMARY KEY, hour INTEGER, zone TEXT);
CREATE TABLE IF NOT EXISTS prompts (channel TEXT, day TEXT, PRIMARY KEY (channel, day));
"""


class SyncError(Exception):
    pass


class LeaderSession(requests.Session):
    def request(self, method, url, **kwargs):
        for _ in range(3):
            response = super().request(method, url, timeout=5, allow_redirects=False, **kwargs)
            if not response.is_redirect:
                return response
            url = urljoin(url, response.headers["Location"])
        raise requests.TooManyRedirects(url)


class Schedules:
    """Makes this service's jobs in the shared project match the teams table."""

    def __init__(self, client, project_id, executor_id, now=lambda: datetime.now(UTC)):
        client.session = LeaderSession()
        self.client, self.project_id, self.executor_id, self.now = client, project_id, executor_id, now

    def existing(self):
        jobs = []
        while True:
            page = self.client.list_jobs(str(self.project_id), PAGE, len(jobs), "id", "asc")["data"]
            jobs += page.get("jobs") or []
            if not page.get("jobs") or len(jobs) >= page["total"]:
                break
        return [job for job in jobs if job.get("createdBy") == OWNER]

    def job_for(self, channel, hour, zone):
        earliest = (self.now() + timedelta(minutes=1)).astimezone(ZoneInfo(zone))
        first = earliest.replace(hour=hour, minute=0, second=0, microsecond=0)
        while first <= earliest or first.weekday() > 4:
            first += timedelta(days=1)
        return JobRequestBody(project_id=self.project_id, executor_id=self.executor_id, data=channel, retry_max=2,
                              spec=f"0 0 {first.hour} * * 1-5", timezone=zone, start_date=first.isoformat(),
                              created_by=OWNER)

    def create(self, bodies):
        request_id = self.client.batch_create_jobs(bodies)["data"]
        deadline = time.monotonic() + 15
        while time.monotonic() < deadline:
            task = self.client.get_async_task(request_id)["data"]
            if task["state"] == 3:
                raise SyncError(task["output"])
            if task["state"] == 2 and task["output"]:
                return json.loads(task["output"])
            time.sleep(0.1)
        raise SyncError(f"task {request_id} did not finish")

    def sync_once(self, teams):
        missing = {(job.data, job.spec, job.timezone): job for job in (self.job_for(*team) for team in teams)}
        stale = [job for job in self.existing()
                 if missing.pop((job.get("data"), job.get("spec"), job["timezone"]), None) is None]
        if missing:
            self.create(list(missing.values()))
        for job in stale:
            self.client.delete_job(str(job["id"]), JobDeleteRequestBody(deleted_by=OWNER))

    def sync(self, teams):
        for pause in (0.3, 1, None):
            try:
                return self.sync_once(teams)
            except (requests.RequestException, SyncError) as error:
                if pause is None:
                    raise SyncError(str(error)) from error
                time.sleep(pause)


def create_app(database, schedules, secret, post_message):
    app = Flask(__name__)
    syncing = threading.Lock()
    with closing(sqlite3.connect(database)) as db:
        db.executescript(SCHEMA)

    def change(statement, *values):
        with syncing, closing(sqlite3.connect(database)) as db:
            with db:
                db.execute(statement, values)
            schedules.sync(db.execute("SELECT channel, hour, zone FROM teams").fetchall())
        return "", 204

    @app.errorhandler(SyncError)
    def unavailable(error):
        app.logger.error("sync failed: %s", error)
        return {"error": "Saved, but not scheduled yet. Please try again."}, 503

    @app.put("/teams/<channel>")
    def save_team(channel):
        hour, zone = request.json.get("hour"), request.json.get("zone")
        if hour not in range(6, 20) or zone not in available_timezones():
            abort(400)
        return change("INSERT OR REPLACE INTO teams VALUES (?, ?, ?)", channel, hour, zone)

    @app.delete("/teams/<channel>")
    def remove_team(channel):
        return change("DELETE FROM teams WHERE channel = ?", channel)

    @app.post("/hooks/prompt")
    def prompt():
        if not hmac.compare_digest(request.headers.get("X-Webhook-Secret", "").encode(), secret.encode()):
            abort(401)
        channel = request.json["job"].get("data")
        with closing(sqlite3.connect(database)) as db, db:
            if team := db.execute("SELECT zone FROM teams WHERE channel = ?", (channel,)).fetchone():
                day = schedules.now().astimezone(ZoneInfo(team[0])).date()
                if db.execute("INSERT OR IGNORE INTO prompts VALUES (?, ?)", (channel, day.isoformat())).rowcount:
                    post_message(channel, f"Stand-up for {day:%A}: what are you working on?")
        return "", 204

    return app
