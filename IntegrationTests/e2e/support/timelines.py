"""Plays the recorded timelines of the real server in a world. `Fixtures/server-2026/README.md` describes them."""

import base64
import http.client
import http.server
import json
import math
import re
import threading
import time
from datetime import datetime
from urllib.parse import urlsplit
from zoneinfo import ZoneInfo
from support.ports import CLOSED_URL

OPERATOR = {"X-Peer": "cmd", "Authorization": "Basic " + base64.b64encode(b"username:password").decode()}
FROZEN_AT = "2026-12-30T01:30:00Z"
DATE = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)")
IGNORED_HEADERS = {"host", "content-length", "connection", "x-mock-now"}
COLUMNS = [
    "jobId",
    "dateCreated",
    "state",
    "executionVersion",
    "lastExecutionDatetime",
    "nextExecutionDatetime",
    "uniqueId",
]
KIND_OF = {"id": "job", "jobId": "job", "executorId": "executor", "projectId": "project", "accountId": "account"}
BY = {"createdBy": "ada"}


def seconds(date):
    return datetime.fromisoformat(date).timestamp()


def is_slow(timeline):
    """A frozen clock stands still while a handler works, so a slow receiver needs real time."""
    return any(
        isinstance(answer, dict) and "delay" in answer
        for answers in timeline.get("receiver", {}).values()
        for answer in answers
    )


class Receiver(http.server.BaseHTTPRequestHandler):
    def respond(self):
        play, at = self.server.play, time.time()
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        with play.lock:
            answers = play.answers.get(self.path[1:], [{"status": 200}])
            answer = answers.pop(0) if len(answers) > 1 else answers[0]
            play.received.append(
                (
                    seconds(self.headers["X-Mock-Now"]) if play.frozen else at,
                    self.path[1:],
                    self.command,
                    dict(self.headers),
                    body,
                )
            )
        time.sleep(answer.get("delay", 0))
        try:
            self.send_response(answer["status"])
            if "location" in answer:
                self.send_header("Location", answer["location"])
            self.send_header("Content-Length", "0")
            self.end_headers()
        except OSError:
            pass  # The caller has timed out.

    do_GET = do_POST = do_PUT = do_DELETE = respond

    def log_message(self, *_):
        pass


class ReceivingServer(http.server.ThreadingHTTPServer):
    request_queue_size = 128


class Play:
    def __init__(self, url, timeline):
        self.url, self.timeline, self.frozen = urlsplit(url), timeline, not is_slow(timeline)
        self.answers = {
            path: [a if isinstance(a, dict) else {"status": a} for a in answers]
            for path, answers in timeline.get("receiver", {}).items()
        }
        self.ids, self.names, self.specs, self.received, self.calls, self.lock = {}, {}, {}, [], [], threading.Lock()

    def send(self, method, path, body=None, headers=None):
        connection = http.client.HTTPConnection(self.url.netloc, timeout=60)
        try:
            connection.request(method, self.url.path + path, None if body is None else json.dumps(body), headers or {})
            response = connection.getresponse()
            return response.status, json.loads(response.read() or "{}")
        finally:
            connection.close()

    def admin(self, method, path, body=None):
        status, answer = self.send(method, "/__admin" + path, body)
        assert status < 300, (path, answer)
        return answer

    def api(self, method, path, body=None, check=True):
        login = OPERATOR if path.startswith(("/accounts", "/credentials")) else self.key
        status, answer = self.send(
            method, "/api/v1" + path, body, login | {"X-Account-ID": str(self.ids.get("account", 1))}
        )
        assert status < 300 or not check, (method, path, status, answer)
        return answer.get("data") if check else (status, answer.get("data"))

    def name(self, kind, name, row):
        self.ids[name], self.names[kind, row["id"]] = row["id"], name

    def placeholder(self, text):
        def local(second, zone="UTC"):
            return datetime.fromtimestamp(self.zero + float(second), ZoneInfo(zone))

        word, *rest = text.split()
        if word == "at":
            return local(*rest).isoformat().replace("+00:00", "Z")
        if word == "wall":
            return local(*rest).strftime("%Y-%m-%dT%H:%M:%SZ")
        if word == "daily":
            return "{0.second} {0.minute} {0.hour}".format(local(*rest))
        if word == "each":
            return f"{self.zero % int(rest[0])}/{rest[0]}"
        if word == "url" and rest[0] == "refused":
            return CLOSED_URL
        if word == "url":
            return self.origin + "/" + rest[0]
        return self.ids[word]

    def fill(self, value):
        """Replaces the placeholders."""
        if isinstance(value, dict):
            return {key: self.fill(each) for key, each in value.items()}
        if isinstance(value, list):
            return [self.fill(each) for each in value]
        if not isinstance(value, str):
            return value
        if re.fullmatch(r"<[^>]+>", value):
            return self.placeholder(value[1:-1])
        filled = re.sub(r"<([^>]+)>", lambda match: str(self.placeholder(match[1])), value)
        self.specs[filled] = value
        return filled

    def plain(self, value, key=None):
        """Replaces IDs by names, and dates by whole seconds since second 0."""
        if isinstance(value, dict):
            return {k: self.plain(value[k], k) for k in sorted(value) if k != "durationMs"}
        if isinstance(value, list):
            return [self.plain(each) for each in value]
        if not isinstance(value, str):
            return self.names.get((KIND_OF.get(key), value), value)
        if date := DATE.fullmatch(value):
            return "year 1" if value < "0002" else f"{math.floor(seconds(value) - self.zero)}s {date[1]}"
        if key in ("uniqueId", "executionId") and value and not value.startswith("report-"):
            return "set"
        return self.specs.get(value, value) if key == "spec" else value.replace(self.origin, "<receiver>")

    def create(self, jobs):
        defaults = BY | {"projectId": "<project>", "executorId": "<hook>", "timezone": "UTC"}
        request = self.api("POST", "/jobs", self.fill([defaults | {"data": name} | job for name, job in jobs.items()]))
        while not (task := self.api("GET", "/async-tasks/" + request))["output"]:
            time.sleep(0 if self.frozen else 0.05)
        return json.loads(task["output"])

    def set_up(self):
        if self.frozen:
            self.admin("PUT", "/clock", {"mode": "frozen", "now": FROZEN_AT})
        mark = "runs"
        self.name("account", "account", self.api("POST", "/accounts", {"name": mark}))
        key = self.api("POST", "/credentials", BY | {"scopes": ["read", "write", "execute"]})
        self.key = {"X-API-Key": key["apiKey"], "X-Secret-Key": key.get("plaintextSecret") or key["apiSecret"]}
        self.name("project", "project", self.api("POST", "/projects", BY | {"name": mark, "description": "runs"}))
        for name, fields in self.timeline.get("executors", {"hook": {}}).items():
            webhook = {"type": "webhook_url", "webhookMethod": "POST", "webhookUrl": f"<url {name}>"}
            path, body = ("/local-executors", fields) if "command" in fields else ("/executors", webhook | fields)
            self.name("executor", name, self.api("POST", path, self.fill(BY | {"name": name} | body)))
        if "quota" in self.timeline:  # The API cannot lower a quota, so reported runs use it up.
            worker = self.api("POST", "/local-executors", BY | {"name": "spender", "command": "true"})["id"]
            job = self.create(
                {"spender": {"executorId": worker, "startDate": "2098-01-01T00:00:00Z", "status": "inactive"}}
            )[0]["id"]
            rows = [
                {"jobId": job, "uniqueId": f"report-{n}", "state": 1}
                for n in range(self.quota() - self.timeline["quota"])
            ]
            self.api("POST", f"/local-executors/{worker}/executions", rows)
            self.api("DELETE", f"/jobs/{job}", {"deletedBy": "ada"})
        self.zero = int(seconds(FROZEN_AT) if self.frozen else time.time() + 2)

    def quota(self):
        return self.api("GET", self.fill("/accounts/<account>/execution-count"))["executionCount"]

    def wait(self, second):
        if self.frozen:
            self.admin("POST", "/clock/advance", {"to": self.placeholder(f"at {second}")})
        else:
            time.sleep(max(0, self.zero + second - time.time()))

    def step(self, second, verb, target, body=None):
        self.wait(second)
        if verb == "create":
            for name, row in zip(target, self.create(target)):
                self.name("job", name, row)
            return
        author = {"PUT": {"modifiedBy": "bob"}, "DELETE": {"deletedBy": "bob"}}.get(verb)
        if author and not target.startswith("/accounts"):
            body = (
                author
                | ({"projectId": "<project>"} if verb == "PUT" and target.startswith("/jobs") else {})
                | (body or {})
            )
        status, data = self.api(verb, self.fill(target), self.fill(body), check=False)
        self.calls.append(
            {"call": f"{second}s {verb} {target}", "status": status} | ({} if author else {"data": self.plain(data)})
        )

    def observe(self):
        received, quota = list(self.received), self.quota()
        webhooks, log, jobs = [], [], {}
        for at, path, method, headers, text in received:
            body = self.plain(json.loads(text or "{}"))
            names = " ".join(sorted(str(each["job"].get("id") or "test") for each in body.get("jobs", [body]) if each))
            headers = self.plain({k.lower(): v for k, v in headers.items() if k.lower() not in IGNORED_HEADERS})
            webhooks.append(
                {
                    "at": math.floor(at - self.zero),
                    "to": path,
                    "jobs": names,
                    "method": method,
                    "headers": headers,
                    "body": body,
                }
            )
        for (kind, number), name in self.names.items():
            if kind == "job":
                rows = self.api("GET", f"/executions?jobId={number}&limit=100&offset=0")["executions"] or []
                log += [
                    [self.plain(row.get(column), column) for column in COLUMNS]
                    for row in sorted(rows, key=lambda row: row["id"])
                ]
                status, job = self.api("GET", f"/jobs/{number}", check=False)
                jobs[name] = self.plain(job) if status == 200 else status
        return {
            "webhooks": sorted(webhooks, key=lambda w: (w["at"], w["to"], w["jobs"])),
            "calls": self.calls,
            "log": log,
            "jobs": jobs,
            "quota": quota,
        }

    def run(self):
        """Returns what happened, in the form of a recording, and the world's warnings."""
        with ReceivingServer(("127.0.0.1", 0), Receiver) as server:
            server.play, self.origin = self, f"http://127.0.0.1:{server.server_port}"
            threading.Thread(target=server.serve_forever, args=[0.01 if self.frozen else 0.5], daemon=True).start()
            try:
                self.set_up()
                for step in self.timeline["steps"]:
                    self.step(*step)
                self.wait(self.timeline["seconds"])
                return self.observe(), self.admin("GET", "/differences")["differences"]
            finally:
                # No webhook may be sent once the receiver has given up its port.
                self.admin("PUT", "/settings", {"deliveries": "simulated"})
                server.shutdown()
