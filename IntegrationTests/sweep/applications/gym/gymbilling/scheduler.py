import json
import time
from urllib.parse import urljoin

import requests
from django.conf import settings


class SchedulerError(Exception):
    pass


def send(method, path, body):
    config = settings.SCHEDULER0
    url = f"{config['BASE_URL']}/api/v1{path}"
    headers = {"X-API-Key": config["API_KEY"], "X-Secret-Key": config["API_SECRET"],
               "X-Account-ID": config["ACCOUNT_ID"]}
    for _ in range(3):
        response = requests.request(method, url, json=body, headers=headers, timeout=5, allow_redirects=False)
        if not response.is_redirect:
            return response
        url = urljoin(url, response.headers["Location"])
    raise requests.TooManyRedirects(url)


def call(method, path, body=None):
    # A POST that failed may still have been applied, so it is never repeated.
    attempts = 1 if method == "POST" else 3
    for attempt in range(attempts):
        time.sleep(0.25 * attempt)
        try:
            response = send(method, path, body)
            if method == "DELETE" and response.status_code in (204, 404):
                return None
            response.raise_for_status()
            return response.json().get("data")
        except requests.RequestException as error:
            failure = error
            if error.response is not None and error.response.status_code in (400, 401, 403, 422):
                break
    raise SchedulerError(f"{method} {path}: {failure}") from failure


def create_monthly_job(first_run, data):
    request_id = call("POST", "/jobs", [{
        "projectId": int(settings.SCHEDULER0["PROJECT_ID"]), "executorId": int(settings.SCHEDULER0["EXECUTOR_ID"]),
        "spec": f"0 0 {first_run.hour} {first_run.day} * *", "startDate": first_run.isoformat(),
        "timezone": settings.TIME_ZONE, "data": data, "retryMax": 3, "createdBy": "gymbilling"}])
    deadline = time.monotonic() + 15
    while time.monotonic() < deadline:
        task = call("GET", f"/async-tasks/{request_id}")
        if task["state"] == 3:
            raise SchedulerError(task["output"])
        if task["state"] == 2 and task["output"]:
            return json.loads(task["output"])[0]["id"]
        time.sleep(0.1)
    raise SchedulerError(f"task {request_id} did not finish")


def delete_job(job_id):
    call("DELETE", f"/jobs/{job_id}", {"deletedBy": "gymbilling"})
