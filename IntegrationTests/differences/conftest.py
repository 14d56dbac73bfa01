"""A world for each test, as anybody would make it who knows the control API; and, for foretold.py, what came of it."""

import hashlib
import importlib.metadata
import json
import os
import urllib.request

import pytest
from reminders import Reminders
from scheduler0 import NewAPIClientWithAccount

# Quirks to switch on, by test; and the file that gets the outcomes.
QUIRKS = json.loads(os.environ.get("REMINDERS_QUIRKS", "{}"))
OUTCOMES = os.environ.get("REMINDERS_OUTCOMES")
outcomes = {}


class World:
    def __init__(self, name):
        self.url = f"{os.environ['SCHEDULER0_BASE_URL']}/worlds/{name}"
        self.control("PUT", "clock", {"mode": "frozen", "now": "2026-01-01T00:00:00Z"})
        quirks = QUIRKS.get(name, [])
        self.control("PUT", "settings", {"quirks": {quirk: True for quirk in quirks}})

    def control(self, method, path, body=None):
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"{self.url}/__admin/{path}", data, method=method)
        with urllib.request.urlopen(request, timeout=30) as answer:
            return json.loads(answer.read() or "null")

    def advance(self, duration):
        """How many runs there were."""
        return self.control("POST", "clock/advance", {"by": duration})["fired"]

    def received(self):
        rows = self.control("GET", "sinks/quickstart")["received"]
        return [json.loads(row["body"]) for row in rows]

    def runs(self):
        return [row["at"] for row in self.control("GET", "deliveries")["deliveries"]]

    def plans(self, answer):
        """The jobs of a prompt's answer, which each release of the client gives in a form of its own."""
        if importlib.metadata.version("scheduler0").startswith("1.0"):
            return answer
        return [{"cronExpression": job.cron_expression} for provider in answer.providers for job in provider.jobs]

    def outcome(self):
        """All that a difference could change: the answers, the rows and the plans."""
        requests = [self.control("GET", f"requests/{row['id']}") for row in self.control("GET", "requests")["requests"]]
        answers = [(row["status"], row["answer"]["body"]) for row in requests]
        state = self.control("GET", "state")
        state.pop("settings", None)
        return hashlib.sha256(json.dumps([answers, state, self.runs()]).encode()).hexdigest()


@pytest.fixture
def world(request):
    return World(request.node.name)


@pytest.fixture
def reminders(world):
    key = (os.environ[f"SCHEDULER0_{name}"] for name in ("API_KEY", "API_SECRET", "ACCOUNT_ID"))
    return Reminders(NewAPIClientWithAccount(world.url, "v1", *key))


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item, call):
    report = yield
    if report.when == "call" and OUTCOMES:
        world = item.funcargs["world"]
        outcomes[item.name] = {
            "passed": report.passed,
            "told": [row["name"] for row in world.control("GET", "differences")["differences"]],
            "outcome": world.outcome(),
            "error": str(report.longrepr)[-600:] if report.failed else "",
        }
    return report


def pytest_sessionfinish():
    if OUTCOMES:
        with open(OUTCOMES, "w") as file:
            json.dump(outcomes, file)
