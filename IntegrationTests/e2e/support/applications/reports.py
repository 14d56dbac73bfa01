"""Plain `requests` with the retries of urllib3, no clock. Bugs: writes that are not idempotent."""

import requests
from common import CORRECT, created_jobs
from requests.adapters import HTTPAdapter, Retry


class Reports:
    def __init__(self, url):
        self.url = f"{url}/api/v1/jobs"
        self.http = requests.Session()
        self.http.trust_env = False
        self.http.headers.update({"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"})
        self.http.mount("http://", HTTPAdapter(max_retries=Retry(3, status_forcelist=[503], allowed_methods=None)))

    def ids(self):
        jobs, pages = [], f"{self.url}?projectId=123&limit=100"
        while page := self.http.get(f"{pages}&offset={len(jobs)}").json()["data"].get("jobs"):
            jobs += page
        return sorted(job["id"] for job in jobs if job["createdBy"] == "app")

    def enable(self):
        job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 7 1 * *", "createdBy": "app"}
        task = self.http.post(self.url, json=[job]).json()["data"]
        created_jobs(lambda: self.http.get(self.url.replace("/jobs", f"/async-tasks/{task}")).json())
        for extra in self.ids()[1:] if CORRECT else []:
            self.delete(extra)

    def delete(self, job):
        response = self.http.delete(f"{self.url}/{job}", json={"deletedBy": "app"})
        if not (CORRECT and response.status_code in (400, 404)):
            response.raise_for_status()
