"""After any write of the three OpenAPI documents, `undo` refuses, unless the write is exempt."""

import json
import random
import re

import pytest
import requests
from support.calls import JOB, api
from support.checkout import ROOT

from scheduler0_mock import Server

DOCUMENTS = {
    "/api/v1": "openapi.json",
    "": "Sources/MockCore/FlaskAPScheduler/flask-apscheduler.json",
    "/__admin": "Sources/MockCore/Control/control.json",
}
EXEMPT = {
    "/api/v1": "classifyPrompt classifyPromptIntent analyzeSuggestions analyzeConversation suggestSendTimes "
    "reportLocalExecutions",
    "": "",
    # An undo leaves the effect of the second line in place.
    "/__admin": "setClock advanceClock runJob sendDelivery readSentence "
    "saveSnapshot forgetSnapshot setForwarding endForwarding unmuteJobs forgetRequests",
}
#: These are about the server or a test run, or they act on the history or an advance, as other tests show.
LEFT_OUT = re.compile(
    r"\w+ /__admin/(worlds|aliases|test|report|decoded|sweep|reset|seed|clock/(undo|redo|followers))\b"
    r"|delete /__admin/clock"
)
SEED = {
    "extends": "quickstart",
    "jobs": [{"id": 1, "spec": "@hourly", "executorId": 456}],
    "projects": [{"id": 7, "accountId": 123, "name": "spare"}],
    "executors": [{"id": 7, "accountId": 123, "name": "spare", "type": "local", "command": "true"}],
    "credentials": [{"id": 7, "accountId": 123, "apiKey": "spare", "apiSecret": "spare"}],
    "flaskJobs": [{"id": "1", "func": "tasks:tea", "trigger": "cron", "hour": 9}],
    "faults": [{"name": "slow", "delay": "1ms", "where": {"path": "/features"}}],
}
IDS = {"jobs": 1, "accounts": 123, "deliveries": 1, "faults": "slow", "functions": "tasks:tea", "snapshots": "one"}
NODE = "?nodeId=2&seedNodeId=1&nodeAddress=two&clientAddress=two"
#: For an operation whose example does not suit the seed: its `id`, its `body`, or a request to send `first`.
SPECIAL = {
    "testInvokeExecutor": {"id": 456},
    "archiveCredential": {"body": {"archivedBy": "me"}},
    "scheduleFromPrompt": {"body": {"prompt": "remind me every day at 9am", "executorId": 456, "createdBy": "me"}},
    "startScheduler": {"first": ("POST", "/scheduler/shutdown")},
    "moveTask": {"first": ("POST", "/api/v1/jobs", [JOB]), "body": {"state": 2}},
    **dict.fromkeys(["createAccount", "updateAccount"], {"body": {"name": "mine"}}),
    **dict.fromkeys(["addFeatureToAccount", "removeFeatureFromAccount"], {"body": {"featureId": 1}}),
    **dict.fromkeys(
        ["removeNode", "promoteNode", "demoteNode"], {"first": ("POST", f"/api/v1/cluster/add-node{NODE}")}
    ),
}


def writes():
    for prefix, file in DOCUMENTS.items():
        document = json.loads((ROOT / file).read_text())
        for path, item in document["paths"].items():
            for method, operation in item.items():
                if method in ("post", "put", "patch", "delete") and not LEFT_OUT.match(f"{method} {prefix}{path}"):
                    yield prefix, method.upper(), path, operation["operationId"], example(document, operation)


def example(document, operation):
    def resolved(node):
        kind, name = node["$ref"].split("/")[-2:] if "$ref" in node else (None, None)
        return document["components"][kind][name] if kind else node

    content = resolved(operation.get("requestBody", {})).get("content", {}).get("application/json")
    if not content:
        return None
    examples = [example["value"] for example in content.get("examples", {}).values()]
    examples += resolved(content["schema"]).get("examples", [])
    return content.get("example", examples[0] if examples else {"deletedBy": "me"})


@pytest.mark.scheduler0_mock(strict=False)
def test_each_write_needs_force_unless_it_is_exempt(tmp_path):
    choose, wrong = random.Random(1), []
    with Server(backup_dir=tmp_path, api_level="1.2", now="2026-01-01", webhook_hosts="localhost") as server:
        for number, (prefix, method, path, name, body) in enumerate(writes()):
            world = server.world(f"w{number}")
            world.call("PUT", "state", SEED)
            world.call("PUT", "snapshots/one")
            special = SPECIAL.get(name, {})
            world.call("PUT", "tasks", {"mode": "manual" if name == "moveTask" else "immediate"})
            if "first" in special:
                first = api(world, *special["first"])
            for _ in range(choose.randint(1, 3)):
                world.call("POST", "clock/advance?undoable=true", {"by": f"{choose.randint(61, 200)}m"})
            value = special.get("id", IDS.get(path.removeprefix("/scheduler").split("/")[1], 7))
            target = prefix + re.sub(r"\{\w+\}", first.json()["data"] if name == "moveTask" else str(value), path)
            sent = api(world, method, target + (NODE if "/cluster/" in path else ""), special.get("body", body))
            undo = world.call("POST", "clock/undo", {"all": choose.random() < 0.5}, taken=(412,))
            refused = f"{method} {target}" in requests.utils.unquote(undo.get("error", ""))
            if not sent.ok or refused == (name in EXEMPT[prefix].split()):
                wrong.append((prefix, name, sent.status_code, sent.text[:150], undo.get("error")))
    assert not wrong, "\n".join(map(str, wrong))


def test_a_write_on_a_route_that_no_document_has_needs_force_too():
    operator = {"auth": ("username", "password"), "headers": {"X-Peer": "cmd", "X-Account-ID": "123"}}
    with Server(api_level="1.2", now="2026-01-01") as server:
        world = server.world()
        for method, path, body in [
            ("POST", "/api/v1/internal/accounts/123/credit", {"amount_usd": 5}),
            ("PUT", "/api/v1/accounts/123/prompt-count", {"count": 5}),
        ]:
            world.call("POST", "clock/advance?undoable=true", {"by": "1h"})
            sent = api(world, method, path, body, **operator)
            assert sent.ok, sent.text
            assert f"{method} {path}" in world.call("POST", "clock/undo", {}, taken=(412,))["error"]
