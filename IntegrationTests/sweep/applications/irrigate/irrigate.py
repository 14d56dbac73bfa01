"""Keeps a farm's watering plan in Scheduler0, whose webhooks open the valves.

A valve that is opened twice floods a bed, so each zone must have exactly one job, and runs are not retried.
"""
import argparse
import json
import os
import sys
import time
import tomllib
from datetime import UTC, datetime, timedelta
from zoneinfo import ZoneInfo

import requests

ME = "irrigate-cli"
DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"]


class Failure(Exception):
    pass


class Api:
    def __init__(self, env):
        self.root = env["SCHEDULER0_BASE_URL"].rstrip("/") + "/api/v1"
        self.session = requests.Session()
        self.session.headers.update({"X-API-Key": env["SCHEDULER0_API_KEY"],
                                     "X-Secret-Key": env["SCHEDULER0_API_SECRET"],
                                     "X-Account-ID": env["SCHEDULER0_ACCOUNT_ID"]})

    def __call__(self, method, path, body=None, **query):
        tries = 1 if method == "POST" else 3  # a POST that failed may have been carried out
        for attempt in range(tries):
            time.sleep(0.3 * attempt)
            try:
                reply = self.session.request(method, self.root + path, json=body, params=query,
                                             timeout=20, allow_redirects=False)
                if method == "DELETE" and reply.status_code in (204, 404):
                    return None
                if reply.status_code < 300:
                    return reply.json()["data"]
            except requests.RequestException as error:
                problem = str(error)
                continue
            problem = f"{reply.status_code} {reply.text[:200]}"
            if 400 <= reply.status_code < 500:
                break
        raise Failure(f"{method} {path}: {problem}")

    def jobs(self, project):
        found = []
        while True:
            page = self("GET", "/jobs", projectId=project, limit=100, offset=len(found),
                        orderBy="id", orderByDirection="ASC")
            found += page.get("jobs") or []
            if not page.get("jobs") or len(found) >= page["total"]:
                return [job for job in found if job.get("createdBy") == ME]

    def create(self, jobs):
        task_id = self("POST", "/jobs", jobs)
        for _ in range(12):
            task = self("GET", f"/async-tasks/{task_id}")
            if task["state"] == 3:
                raise Failure(f"jobs were not created: {task.get('output')}")
            if task["state"] == 2:
                return
            time.sleep(0.25)
        raise Failure(f"task {task_id} is still running; apply again later")


def first_run(days, hour, minute, after):
    """The server runs a job at its start date whatever the spec says, so it must be a watering time."""
    at = after.replace(hour=hour, minute=minute, second=0, microsecond=0)
    while at <= after or DAYS[at.weekday()] not in days:
        at += timedelta(days=1)
    return at


def job_for(plan, name, zone, now):
    hour, minute = map(int, zone["at"].split(":"))
    days = zone.get("days", DAYS)
    if not days or set(days) - set(DAYS) or not 0 < zone["minutes"] <= 180:
        raise Failure(f"zone {name}: needs days out of {', '.join(DAYS)} and 1 to 180 minutes")
    start = first_run(days, hour, minute, (now + timedelta(minutes=2)).astimezone(ZoneInfo(plan["timezone"])))
    return {"projectId": plan["project"], "executorId": plan["executor"], "createdBy": ME,
            "spec": f"0 {minute} {hour} * * {','.join(days).upper()}", "timezone": plan["timezone"],
            "startDate": start.isoformat(),
            "data": json.dumps({"zone": name, "minutes": zone["minutes"]}, sort_keys=True)}


def identity(job):
    return tuple(job.get(key) for key in ("data", "spec", "timezone", "executorId"))


def prune(api, plan, wanted):
    """Delete every job but one per wanted zone, and return the wanted ones that have none."""
    missing = {identity(job): job for job in wanted}
    for job in api.jobs(plan["project"]):
        if job.get("status") != "active" or missing.pop(identity(job), None) is None:
            api("DELETE", f"/jobs/{job['id']}", {"deletedBy": ME})
            print("removed", json.loads(job["data"])["zone"])
    return list(missing.values())


def apply(api, plan, now):
    wanted = [job_for(plan, name, zone, now) for name, zone in plan.get("zones", {}).items()]
    missing = prune(api, plan, wanted)
    for offset in range(0, len(missing), 100):
        api.create(missing[offset:offset + 100])
    # A change of leader can carry a task out twice, so look again.
    if missing and prune(api, plan, wanted):
        raise Failure("some zones have no job; apply again")
    print(f"{len(wanted)} zones scheduled, {len(missing)} new")


def winterize(api, plan, _now):
    prune(api, plan, [])
    print("all watering is off")


def main(argv=None):
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", choices=["apply", "winterize"])
    parser.add_argument("plan", help="the watering plan, in TOML")
    parser.add_argument("--now", type=datetime.fromisoformat, help="plan from this time, not from the present")
    args = parser.parse_args(argv)
    try:
        with open(args.plan, "rb") as file:
            plan = tomllib.load(file)
        command = apply if args.command == "apply" else winterize
        command(Api(os.environ), plan, args.now or datetime.now(UTC))
    except (Failure, OSError, ValueError, KeyError) as error:
        print(f"irrigate: {type(error).__name__}: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
