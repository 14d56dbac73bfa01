"""A forwarding without a path fails the test, if executor 456's webhooks go to its sink."""

import pytest
from support.raw_world import RawWorld

from scheduler0_mock import Server

JOB = {"projectId": 123, "executorId": 456, "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


@pytest.fixture(scope="module")
def server():
    with Server() as started:
        yield started


@pytest.mark.parametrize(("steps", "is_missing"), [
    ("forward week", True),
    ("week forward week", True),
    ("forward week end", True),
    ("forward week with-path week", True),
    ("forward week reset", True),
    ("forward week unfinished", True),
    ("forward week verdict week", True),
    ("read-sink forward week", True),
    ("week", False),
    ("forward", False),
    ("with-path week", False),
    ("forward end week", False),
    ("forward week verdict", False),
    ("forward week read-sink", False),
    ("forward read-sink week", False),
    ("own-executor forward week", False),
    ("forward week later-executor", False),
    ("own-executor forward week end", False),
    ("own-executor forward week reset", False),
])
def test_only_a_forgotten_path_fails_the_test(server, steps, is_missing):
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
    world.call("PUT", "test", {"name": steps, "options": {}, "seedFollows": True})
    world.call("PUT", "test/seed", seed)
    for step in steps.split():
        if step == "later-executor":
            RawWorld(world.url).api("POST", "executors", {**executor, "webhookMethod": "POST", "createdBy": "me"})
        else:
            world.call(*calls[step])
    verdict = world.call(*calls["verdict"])
    assert [each["name"] for each in verdict["findings"]] == ["missing-handler"] * is_missing
