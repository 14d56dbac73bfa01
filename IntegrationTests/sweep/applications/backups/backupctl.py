"""Keeps the nightly database backups in Scheduler0 in line with a TOML plan. Safe to run again after a failure."""
import argparse
import json
import os
import sys
import time
import tomllib
from datetime import UTC, datetime, timedelta
from urllib.parse import urljoin

import requests

OWNER = "backupctl"
PAGE = 100


class Failure(Exception):
    pass


class Api:
    def __init__(self, environment):
        self.base = environment["SCHEDULER0_BASE_URL"] + "/api/v1"
        self.session = requests.Session()
        self.session.headers.update({
            "X-API-Key": environment["SCHEDULER0_API_KEY"], "X-Secret-Key": environment["SCHEDULER0_API_SECRET"],
            "X-Account-ID": environment["SCHEDULER0_ACCOUNT_ID"]})

    def send(self, method, url, **options):
        for _ in range(3):
            response = self.session.request(method, url, timeout=5, allow_redirects=False, **options)
            if not response.is_redirect:
                return response
            url = urljoin(url, response.headers["Location"])
        raise Failure("the cluster has no stable leader")

    def call(self, method, path, **options):
        pauses = [] if method == "POST" else [1, 0.3]
        while True:
            try:
                response = self.send(method, self.base + path, **options)
                if method == "DELETE" and response.status_code in (204, 404):
                    return None
                if 400 <= response.status_code < 500 and response.status_code != 429:
                    raise Failure(f"{method} {path}: {response.status_code} {response.text}")
                response.raise_for_status()
                return response.json()["data"]
            except requests.RequestException as error:
                if not pauses:
                    raise Failure(f"{method} {path}: {error}") from error
                time.sleep(pauses.pop())

    def jobs(self, project):
        offset = 0
        while True:
            query = {"projectId": project, "limit": PAGE, "offset": offset, "orderBy": "id", "orderByDirection": "asc"}
            page = self.call("GET", "/jobs", params=query)
            rows = page.get("jobs") or []
            yield from (job for job in rows if job.get("createdBy") == OWNER)
            offset += len(rows)
            if not rows or offset >= page["total"]:
                return

    def create(self, jobs):
        request_id = self.call("POST", "/jobs", json=jobs)
        deadline = time.monotonic() + 20
        while time.monotonic() < deadline:
            task = self.call("GET", f"/async-tasks/{request_id}")
            if task["state"] == 3:
                raise Failure(f"the jobs were not created: {task['output']}")
            if task["state"] == 2 and task["output"]:
                return json.loads(task["output"])
            time.sleep(0.1)
        raise Failure(f"task {request_id} is still running")

    def delete(self, job):
        self.call("DELETE", f"/jobs/{job['id']}", json={"deletedBy": OWNER})
        print(f"removed {job['data']}")


def job_for(plan, database, at, earliest):
    first = datetime.combine(earliest.astimezone(UTC).date(), at, UTC)
    if first <= earliest:
        first += timedelta(days=1)
    return {"projectId": plan["project"], "executorId": plan["executor"], "data": database, "timezone": "UTC",
            "spec": f"{at.second} {at.minute} {at.hour} * * *", "startDate": first.isoformat(), "retryMax": 2,
            "createdBy": OWNER}


def apply(api, plan, arguments):
    earliest = arguments.not_before or datetime.now(UTC) + timedelta(minutes=2)
    wanted = [job_for(plan, database, at, earliest) for database, at in plan["databases"].items()]
    missing = {(job["data"], job["spec"], job["executorId"]): job for job in wanted}
    stale = [job for job in api.jobs(plan["project"])
             if missing.pop((job["data"], job["spec"], job["executorId"]), None) is None]
    if missing:
        api.create(list(missing.values()))
    for job in stale:
        api.delete(job)
    print(f"{len(missing)} added, {len(stale)} removed")


def destroy(api, plan, arguments):
    for job in list(api.jobs(plan["project"])):
        api.delete(job)


def main():
    commands = {"apply": apply, "destroy": destroy}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("command", choices=commands)
    parser.add_argument("plan", type=argparse.FileType("rb"))
    parser.add_argument("--not-before", type=lambda text: datetime.fromisoformat(text).astimezone(UTC),
                        help="earliest first run of a new backup")
    arguments = parser.parse_args()
    try:
        commands[arguments.command](Api(os.environ), tomllib.load(arguments.plan), arguments)
    except Failure as error:
        print(f"backupctl: {error}", file=sys.stderr)
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
