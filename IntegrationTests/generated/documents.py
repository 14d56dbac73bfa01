"""The three OpenAPI documents, and a request for each operation of Scheduler0 that succeeds with the seed `full`."""

import json
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
DOCUMENTS = {
    "scheduler0": ROOT / "openapi.json",
    "control": ROOT / "Sources/MockCore/Control/control.json",
    "flask": ROOT / "Sources/MockCore/FlaskAPScheduler/flask-apscheduler.json",
}
SCHEDULER0 = json.loads(DOCUMENTS["scheduler0"].read_text(encoding="utf-8"))

#: The row that a path parameter names, by the path's first segment.
ROWS = {
    "credentials": 5000000011, "projects": 5000000021, "executors": 5000000031, "local-executors": 5000000032,
    "jobs": 5000000041, "async-tasks": "full", "accounts": 123,
}
#: Where the document's first example does not fit the seed.
PARAMETERS = {
    "deleteProject": {"id": 5000000022},
    "getExecutionAnalytics": {"startDate": "2025-12-31"},
    **{f"{verb}Node": {"nodeId": 5000000081} for verb in ("remove", "promote", "demote")},
}
JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me"}
BODIES = {
    "createJobs": [{**JOB, "spec": "0 0 7 * * *"}, {**JOB, "startDate": "2026-02-01T09:00:00Z"}],
    "updateJob": {"projectId": 5000000021, "data": "changed", "modifiedBy": "me"},
    "scheduleFromPrompt": {"prompt": "Send a report every Monday at 9 AM", "executorId": 456, "createdBy": "me"},
    "reportLocalExecutions": [{"jobId": 5000000042, "uniqueId": "run-1", "state": 1}],
}
#: These replace the world's data or its keys.
DESTRUCTIVE = {"restoreDatabase", "resetRaft", "rotateSecret"}


@dataclass
class Call:
    operation: str
    parameters: dict
    body: object
    is_for_operator: bool
    has_result: bool


def resolved(node):
    if "$ref" not in node:
        return node
    _, _, kind, name = node["$ref"].split("/")
    return SCHEDULER0["components"][kind][name]


def example_body(operation):
    media = resolved(operation.get("requestBody", {})).get("content", {}).get("application/json")
    if media is None:
        return None
    examples = [resolved(each)["value"] for each in media.get("examples", {}).values()]
    return media.get("example") or (examples or resolved(media["schema"])["examples"])[0]


def call(path, operation):
    name, required, is_for_operator = operation["operationId"], {}, operation["x-required-scope"] == "admin"
    for parameter in map(resolved, operation.get("parameters", [])):
        if parameter["in"] == "path":
            required[parameter["name"]] = ROWS[path.split("/")[1]]
        elif parameter.get("required") or (parameter["name"] == "X-Account-ID" and not is_for_operator):
            required[parameter["name"]] = 123 if parameter["name"] == "X-Account-ID" else parameter["example"]
    return Call(
        name, required | PARAMETERS.get(name, {}), BODIES.get(name) or example_body(operation),
        is_for_operator=is_for_operator, has_result="204" not in operation["responses"],
    )


CALLS = [
    call(path, operation) for path, item in SCHEDULER0["paths"].items() for operation in item.values()
    if operation["operationId"] not in DESTRUCTIVE
]
