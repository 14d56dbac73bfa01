"""What one node of the 2026 server was seen to do, and the profile `server` leaves out on purpose."""

import json
from dataclasses import replace
from datetime import datetime, timedelta

from support.checkout import ROOT
from support.cluster_stand_in import Response, envelope

DEPRECATED = [
    (method.upper(), path)
    for path, item in json.loads((ROOT / "openapi.json").read_text())["paths"].items()
    for method, operation in item.items()
    if method != "parameters" and operation.get("deprecated")
]


def shifted(date, milliseconds):
    return (datetime.fromisoformat(date) + timedelta(milliseconds=milliseconds)).isoformat()


def node_2026(url):
    """Returns the `respond` of a gateway in front of a mock with that profile."""
    ended = []

    def respond(request):
        if ended:
            raise ConnectionError
        if request.path in (path for _, path in DEPRECATED):
            return Response(404, b"404 page not found\n", {"Content-Type": "text/plain; charset=utf-8"})
        if request.method == "HEAD":
            return Response(405, b"", {})
        response = replace(request, body=request.body[: 4 << 20]).send(url)
        if response.status >= 300:
            return response
        if request.path == "/cluster/reset-raft":
            ended.append(request)
            raise ConnectionError
        if request.path == "/cluster/remove-self":
            return envelope(500, "failed to remove self from raft: need at least one voter in configuration: {[]}")
        if request.path == "/account/rotate-secret":
            return envelope(200, dict.fromkeys(response.data, 0))
        if request.path.startswith("/credentials") and response.body and "expiresAt" in response.data:
            return envelope(response.status, {**response.data, "expiresAt": shifted(response.data["expiresAt"], -3)})
        if request.path.startswith("/async-tasks/") and response.data["service"] == "backup-database":
            return envelope(200, {**response.data, "state": 3, "output": "S3Bucket is not defined"})
        if request.path.startswith("/async-tasks/") and response.data["output"].startswith("["):
            jobs = json.loads(response.data["output"])
            later = [{**job, "dateCreated": shifted(job["dateCreated"], 10)} for job in jobs]
            return envelope(200, {**response.data, "output": json.dumps(later)})
        return response

    return respond
