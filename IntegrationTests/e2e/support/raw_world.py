"""Plain HTTP access to one world, for tests that need exact control of their requests."""

import http.client
import json
from urllib.parse import urlsplit

NOW = "2026-01-01T00:00:00Z"
MAX = 2**63 - 1
OPERATOR = {"Authorization": "Basic dXNlcm5hbWU6cGFzc3dvcmQ=", "X-Peer": "cmd"}
JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "test"}


class RawWorld:
    def __init__(self, url, account=123):
        self.url = urlsplit(url)
        self.headers = {**OPERATOR, "X-Account-ID": str(account), "Content-Type": "application/json"}

    def send(self, method, path, body=None):
        """Sends a request and returns a function that waits for its status and body."""
        connection = http.client.HTTPConnection(self.url.netloc, timeout=60)
        connection.request(method, self.url.path + path, None if body is None else json.dumps(body), self.headers)

        def response():
            try:
                reply = connection.getresponse()
                data = reply.read()
            finally:
                connection.close()
            try:
                return reply.status, json.loads(data)
            except ValueError:
                return reply.status, data

        return response

    def ok(self, method, path, body=None):
        status, data = self.send(method, path, body)()
        assert status < 300, (method, path, data)
        return data

    def admin(self, method, path, body=None):
        return self.ok(method, f"/__admin/{path}", body)

    def api(self, method, path, body=None):
        return self.ok(method, f"/api/v1/{path}", body)["data"]

    def job(self, spec, **fields):
        return self.api("POST", "jobs", [{**JOB, "spec": spec, **fields}])

    def flask_job(self, name, **fields):
        return self.ok("POST", "/scheduler/jobs", {"id": name, "func": "a:b", "trigger": "interval", **fields})

    def advance(self, by):
        return self.admin("POST", "clock/advance", {"by": by})

    def round_trip(self):
        self.admin("PUT", "state", self.admin("GET", "state"))
