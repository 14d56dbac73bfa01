"""Each lease has one monthly job, whose data is the lease's reference."""
import time

import requests
from django.conf import settings
from requests.adapters import HTTPAdapter, Retry


class Unavailable(Exception):
    pass


def call(method, path, **options):
    config = settings.SCHEDULER0
    headers = {"X-API-Key": config["API_KEY"], "X-Secret-Key": config["API_SECRET"],
               "X-Account-ID": config["ACCOUNT_ID"]}
    retry = Retry(total=3, backoff_factor=0.2, status_forcelist=(500, 502, 503, 504), allowed_methods=("GET", "DELETE"))
    try:
        with requests.Session() as session:
            session.mount(config["BASE_URL"], HTTPAdapter(max_retries=retry))
            # A followed 302 would turn a write into a GET that looks like a success.
            response = session.request(method, f"{config['BASE_URL']}/api/v1{path}", headers=headers,
                                       timeout=10, allow_redirects=False, **options)
        if method == "DELETE" and response.status_code in (204, 404):
            return None
        if response.status_code >= 300:
            raise Unavailable(f"{method} {path}: {response.status_code} {response.text[:200]}")
        return response.json()["data"]
    except requests.RequestException as error:
        raise Unavailable(f"{method} {path}: {error}") from error


def jobs_of(lease):
    jobs = []
    while True:
        page = call("GET", "/jobs", params={"projectId": settings.SCHEDULER0["PROJECT_ID"], "limit": 100,
                                            "offset": len(jobs), "orderBy": "id", "orderByDirection": "ASC"})
        jobs += page.get("jobs") or []
        if not page.get("jobs") or len(jobs) >= page["total"]:
            return [job for job in jobs if job.get("data") == lease.reference]


def start_billing(lease, first_run):
    when = {"spec": f"0 0 6 {lease.due_day} * *", "timezone": lease.zone}
    if any(when.items() <= job.items() and job.get("status") == "active" for job in jobs_of(lease)):
        return  # left by an attempt whose answer we never saw
    request_id = call("POST", "/jobs", json=[{
        "projectId": int(settings.SCHEDULER0["PROJECT_ID"]), "executorId": int(settings.SCHEDULER0["EXECUTOR_ID"]),
        "startDate": first_run.isoformat(), "data": lease.reference, "retryMax": 2, "createdBy": "rentroll", **when}])
    for _ in range(10):
        task = call("GET", f"/async-tasks/{request_id}")
        if task["state"] == 2:
            return
        if task["state"] == 3:
            raise Unavailable(f"job not created: {task.get('output')}")
        time.sleep(0.2)
    raise Unavailable(f"task {request_id} is still running")


def stop_billing(lease):
    for job in jobs_of(lease):
        call("DELETE", f"/jobs/{job['id']}", json={"deletedBy": "rentroll"})
