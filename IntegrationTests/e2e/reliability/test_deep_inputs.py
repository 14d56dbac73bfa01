"""The deepest allowed input of each kind fits the 512 KiB of stack that a thread has on macOS."""

import json
import re
import shlex
import subprocess

import pytest
import requests
from scheduler0_mock import Server
from support.checkout import ROOT
from support.login import LOGIN

pytestmark = pytest.mark.any_pytest

JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "@hourly", "createdBy": "me"}
DEEP = "<deep>"


def nested(opening, closing, depth=508):
    """The limit is 512 levels, of which the body around this value has up to four."""
    return opening * depth + '"x"' + closing * depth


each_shape = pytest.mark.parametrize("deep", [nested("[", "]"), nested('{"a":', "}")], ids=["lists", "objects"])


@pytest.fixture
def small(program, tmp_path):
    """The program, with that stack."""
    script = tmp_path / "scheduler0-mock"
    script.write_text(f'#!/bin/sh\nulimit -s 512 && exec {shlex.quote(str(program))} "$@"\n')
    script.chmod(0o755)
    return str(script)


@pytest.fixture
def send(small, tmp_path):
    with Server(binary=small, now="2026-01-01", backup_dir=tmp_path) as server:

        def send(method, path, body=None, deep=""):
            text = body and json.dumps(body).replace(f'"{DEEP}"', deep)
            headers = {**LOGIN, "Content-Type": "application/json"}
            return requests.request(method, server.url + path, data=text, headers=headers, timeout=120)

        yield send
        assert send("GET", "/__admin/health").ok


def body_fields(document, schema):
    if "$ref" in schema:
        return body_fields(document, document["components"]["schemas"][schema["$ref"].split("/")[-1]])
    parts = [*schema.get("allOf", []), *schema.get("oneOf", []), *filter(None, [schema.get("items")])]
    return set(schema.get("properties", {})).union(*(body_fields(document, part) for part in parts))


@pytest.mark.slow
@each_shape
@pytest.mark.parametrize(
    "prefix, file",
    [
        ("/api/v1", "openapi.json"),
        ("/__admin", "Sources/MockCore/Control/control.json"),
        ("", "Sources/MockCore/FlaskAPScheduler/flask-apscheduler.json"),
    ],
)
@pytest.mark.scheduler0_mock(accept_difference="account-header-everywhere")
def test_every_field_of_every_body(send, deep, prefix, file):
    document, statuses = json.loads((ROOT / file).read_text()), set()
    for path, item in document["paths"].items():
        for method in item.keys() & {"post", "put", "patch", "delete"}:
            schema = item[method].get("requestBody", {}).get("content", {}).get("application/json", {}).get("schema")
            for field in sorted(body_fields(document, schema) | {"unknown"}) if schema else []:
                body = [{field: DEEP}] if schema.get("type") == "array" else {field: DEEP}
                statuses.add(send(method, prefix + re.sub(r"\{\w+\}", "456", path), body, deep).status_code)
    assert statuses - {404}


@each_shape
def test_deep_jobs_run_and_are_listed_logged_and_replayed(send, small, tmp_path, deep):
    flask_job = {"id": "a", "func": "app:a", "trigger": "interval", "hours": 1, "args": [DEEP], "kwargs": {"k": DEEP}}
    assert send("PUT", "/api/v1/accounts/123/feature", {"featureId": 2}).ok
    assert send("POST", "/api/v1/jobs", [{**JOB, "data": deep, "unknown": DEEP, "password": DEEP}], deep).ok
    assert send("POST", "/scheduler/jobs", flask_job, deep).ok
    assert not send("POST", "/scheduler/jobs", {**flask_job, "id": "b", "trigger": DEEP}, deep).ok
    assert send("POST", "/__sink/other", DEEP, deep).ok
    assert send("POST", "/__admin/clock/advance", {"by": "1h"}).json()["fired"] >= 2
    for fault in ("other-jobs", "new-field"):
        assert send("PUT", f"/__admin/faults/{fault}").ok
    for path in ("jobs", "requests", "requests/2", "deliveries/1", "state", "test/summary"):
        assert send("GET", f"/__admin/{path}").ok
    assert send("GET", "/api/v1/jobs?limit=2").ok and send("GET", "/scheduler/jobs").ok
    (tmp_path / "recording.json").write_bytes(send("GET", "/__admin/recording").content)
    replay = subprocess.run([small, "replay", tmp_path / "recording.json"], capture_output=True, text=True)
    assert replay.returncode == 0, replay.stdout + replay.stderr


@each_shape
def test_a_decoded_value(send, deep):
    assert send("POST", "/api/v1/jobs", [{**JOB, "data": deep}]).ok and send("GET", "/api/v1/jobs/1").ok
    for value in (DEEP, {"id": 1, "data": DEEP}):
        assert send("POST", "/__admin/decoded", {"value": value}, deep).ok


@each_shape
def test_a_yaml_seed(small, tmp_path, deep):
    (tmp_path / "seed.yaml").write_text(f"extends: quickstart\njobs: [{{spec: '@daily', data: {deep}}}]")
    with Server(binary=small, seed_file=tmp_path / "seed.yaml") as server:
        assert server.world().state()["jobs"][0]["data"] == deep


def test_phrases_and_escapes_within_each_other(send):
    for phrase in ("day after ", "non ", "in the a, ", "end of the the "):
        assert send("POST", "/api/v1/ai/prompt", {"prompt": f"Remind me {phrase * (140 // len(phrase))}Monday"}).content
        text = f"I will call {phrase * (4000 // len(phrase))}Monday"
        assert send("POST", "/api/v1/ai/prompt/classify", {"prompt": text}).ok
        message = {"speaker": "Kim", "timestamp": "2026-01-01T00:00:00Z", "message": text}
        assert send("POST", "/api/v1/ai/suggestions/analyze", {"messages": [message]}).ok
    secret = {"password": "hunter2-hunter2"}
    for _ in range(7):
        secret = {"inner": json.dumps(secret)}
    send("POST", "/api/v1/projects", secret)
    logged = send("GET", "/__admin/requests/13").text
    assert "inner" in logged and "hunter2" not in logged
