"""A stand-in for a user's cluster: the mock behind a programmable gateway that hides what identifies it."""

import http.client
import json
import os
import re
import subprocess
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from urllib.parse import urlsplit

from scheduler0_mock import Server
from scheduler0_mock.binary import find_program
from support.receivers import receiver

PASSWORD = ["--username", "username", "--password", "password"]
KEY = ["--api-key", "api-key", "--api-secret", "api-secret", "--account-id", "123"]
#: The same logins, for `contract` and `calibrate` on a cluster for testing.
OPERATOR = [*PASSWORD, "--test-cluster"]
TEST_KEY = [*KEY, "--test-cluster"]
LOGIN = {"Authorization": "Basic dXNlcm5hbWU6cGFzc3dvcmQ=", "X-Peer": "cmd"}


@dataclass
class Request:
    method: str
    target: str
    headers: dict
    body: bytes = b""
    #: The parts in which the body came, if it was chunked.
    chunks: list = field(default_factory=list)

    @property
    def path(self):
        return urlsplit(self.target).path.replace("/api/v1", "", 1)

    def send(self, url):
        connection = http.client.HTTPConnection(urlsplit(url).netloc, timeout=60)
        try:
            connection.request(self.method, self.target, self.body, self.headers)
            response = connection.getresponse()
            hidden = ("x-mock-", "content-length", "transfer-encoding")
            headers = {name: value for name, value in response.getheaders() if not name.lower().startswith(hidden)}
            return Response(response.status, response.read(), headers)
        finally:
            connection.close()


@dataclass
class Response:
    status: int
    body: bytes
    headers: dict = field(default_factory=lambda: {"Content-Type": "application/json"})

    @property
    def data(self):
        return json.loads(self.body)["data"]


def envelope(status, data, headers=()):
    response = Response(status, json.dumps({"data": data, "success": status < 300}).encode())
    response.headers.update(headers)
    return response


@contextmanager
def mock(api_level=None, **options):
    """Yields the URL of a mock whose API level does not depend on the installed SDK."""
    with Server(api_level=api_level, **options) as server:
        yield server.url


@contextmanager
def gateway(respond):
    """Yields a server with `url` and the `requests` it received. `respond` maps a Request to a Response."""

    def relay(handler):
        headers = dict(handler.headers)
        headers.pop("Content-Length", None)
        headers.pop("Transfer-Encoding", None)
        request = Request(handler.command, handler.path, headers, handler.body, handler.chunks)
        server.requests.append(request)
        try:
            response = respond(request)
        except ConnectionError:
            handler.close_connection = True
            return
        body = b"" if handler.command == "HEAD" else response.body
        handler.reply(response.status, body, {**response.headers, "Content-Length": len(response.body)})

    with receiver(relay) as server:
        server.requests = []
        yield server


def run(*arguments, **variables):
    command, environment = [find_program(), *map(str, arguments)], {**os.environ, **variables}
    return subprocess.run(command, check=False, capture_output=True, text=True, timeout=300, env=environment)


def rows(url, account=123):
    """All rows of an account, by collection."""
    headers = {**LOGIN, "X-Account-ID": str(account)}
    return {
        name: Request("GET", f"/api/v1/{name}?limit=100", headers).send(url).data.get(name, [])
        for name in ("credentials", "projects", "executors", "jobs")
    }


def add_users_job(url):
    """Gives account 123 a one-time job, and waits until it is listed."""
    job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "startDate": "2099-01-01T00:00:00Z"}
    body = json.dumps([{**job, "createdBy": "user"}]).encode()
    assert Request("POST", "/api/v1/jobs", {**LOGIN, "X-Account-ID": "123"}, body).send(url).status == 202
    rows(url)  # The first list may lack the job, as in production.
    assert rows(url)["jobs"]


def with_voters(url, suffrages=("Voter", "Voter", "Voter")):
    """Responds as the leader of a cluster with these members."""

    def respond(request):
        response = request.send(url)
        members = " ".join(f"{{Suffrage:{each} ID:{n} Address:node{n}:7071}}" for n, each in enumerate(suffrages, 1))
        response.body = re.sub(rb"\[\{Suffrage:[^\]]*\]", f"[{members}]".encode(), response.body)
        return response

    return respond


def older_server(url):
    """Responds as the 2024 server was measured to: few routes, no accounts, lists need limit and offset."""

    def respond(request):
        if request.path.split("/")[1] not in ("healthcheck", "credentials", "projects", "jobs", "async-tasks"):
            return Response(404, b"404 page not found\n", {"Content-Type": "text/plain; charset=utf-8"})
        headers = {name.lower(): value for name, value in request.headers.items()}
        account = headers.get("x-account-id", "123").encode()
        response = replace(request, headers={**headers, "x-account-id": "123"}).send(url)
        response.body = re.sub(rb'(accountId\\?":)123', lambda match: match[1] + account, response.body)
        if request.method == "GET" and request.path in ("/credentials", "/projects", "/jobs"):
            for name in ("limit", "offset"):
                if response.status != 401 and f"{name}=" not in request.target:
                    return envelope(400, f"{name} is not provided")
        return envelope(202, [1], response.headers) if response.status == 202 else response

    return respond
