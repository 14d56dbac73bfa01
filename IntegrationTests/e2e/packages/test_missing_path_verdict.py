"""The verdict warns of a forwarding without a path. Each package's own tests show that it prints the warning."""

import pytest

from scheduler0_mock import Server

JOB = {"projectId": 123, "executorId": 456, "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


@pytest.fixture(scope="module")
def server():
    with Server() as started:
        yield started


@pytest.mark.parametrize(("steps", "count"), [
    ("forward week", 7),
    ("week forward week", 7),
    ("forward week end", 7),
    ("forward week with-path week", 7),
    ("forward week reset", 7),
    ("forward week unfinished", 7),
    ("forward week verdict week", 7),
    ("read-sink forward week", 7),
    ("week", 0),
    ("forward", 0),
    ("with-path week", 0),
    ("forward end week", 0),
    ("forward week verdict", 0),
    ("forward week read-sink", 0),
    ("forward read-sink week", 0),
    ("own-executor forward week", 0),
    ("own-executor forward week end", 0),
    ("own-executor forward week reset", 0),
])
def test_only_a_forgotten_path_gets_a_warning(server, steps, count):
    world = server.world(steps.replace(" ", "_"))
    seed = {"extends": "quickstart", "jobs": [JOB]}
    executor = {"id": 457, "name": "app", "type": "webhook_url", "webhookUrl": f"{world.url}/due"}
    target = server.world("application").sink("app").url
    calls = {
        "forward": ("PUT", "forwarding", {"to": target}),
        "with-path": ("PUT", "forwarding", {"to": target, "path": "/due"}),
        "end": ("DELETE", "forwarding"),
        "week": ("POST", "clock/advance", {"by": "7d"}),
        "reset": ("POST", "reset"),
        "read-sink": ("GET", "sinks/quickstart"),
        "own-executor": ("PUT", "test/seed", {**seed, "executors": [executor]}),
        "unfinished": ("POST", "test/verdict", {"outcome": "unfinished"}),
        "verdict": ("POST", "test/verdict", {"outcome": "passed"}),
    }
    world.call("PUT", "test", {"name": steps, "options": {"strict": True}, "seedFollows": True})
    world.call("PUT", "test/seed", seed)
    for step in steps.split():
        world.call(*calls[step])
    verdict = world.call(*calls["verdict"])
    warning = f"{count} of executor 456's webhooks went to a sink instead of the application"
    assert (verdict["failure"], verdict["missingPath"]) == ("", warning if count else "")
