"""Takes every fault of the catalogue through the same day, and checks what no fault may break.

A new fault needs a row in `FAULTS` only if it breaks a rule on purpose. If the day never triggers it, extend the day.
"""

import contextlib
import http.client
import json
import subprocess
from collections import Counter
from dataclasses import dataclass, field

import pytest
from support.login import LOGIN
from support.raw_world import JOB, NOW, RawWorld
from support.receivers import receiver
from support.secret_pieces import leaked_pieces

from scheduler0_mock import Server
from scheduler0_mock.binary import find_program


@dataclass
class Row:
    #: Values that keep the day short.
    parameters: dict = field(default_factory=dict)
    responds: bool = True
    #: How often the receiver gets the webhook of one run.
    copies: int = 1
    #: The webhooks that were logged although their run never came, and so used no execution.
    cancelled_runs: int = 0


FAULTS = {
    "slow": Row({"delay": "PT0.001S"}),
    "drip": Row({"delay": "PT0.001S", "bytes": 2000}),
    "stall": Row(responds=False),
    "duplicate-run": Row(copies=2),
    "webhook-twice": Row(copies=2),
    "webhook-overlap": Row(copies=2),
    "wrong-secret": Row(copies=2),
    "webhook-early": Row(cancelled_runs=1),
}

SECRETS = ["f3a91c7be2d84056a1b9c0de77425e18", "Zq8Lw2Xv7Rt5Kp3Nm9Jh", "Hx4Tb6Yc1Vd8Gf2Sk7Wn", "Uy5Ej3Oa9Pi6Qs1Dz4Mc"]
MARK = "first-account.example"
DATA = json.dumps({
    "token": SECRETS[0], "header": f"Bearer {SECRETS[1]}", "note": f"to=ada@{MARK}&password={SECRETS[2]}",
    "copy": SECRETS[0], "to": f"ada@{MARK}",
})
QUOTA = 100
SPEC = "0 45 23 * * *"
PROMPT = {"prompt": "Remind me every day at 9am"}
#: The reads of the control API that show the active faults or the server's age, or that never end.
UNCOMPARED_READS = {"/faults", "/state", "/recording", "/test/summary", "/health", "/events"}


class Day:
    """An operator and two accounts use a server, which is restarted before any job is due."""

    def __init__(self, fault, folder):
        self.fault, self.row, self.folder = fault, FAULTS.get(fault, Row()), folder
        self.received, self.logged, self.shared, self.replays = [], [], {}, []
        server = Server(database=folder / "world.db", now=NOW, api_level="1.2", execution_quota=QUOTA)
        with receiver(self.receive) as application:
            with server:
                self.world = server.world()
                self.set_up(application.url)
                self.control = {
                    name: str(result).replace(server.url, "").replace(application.url, "")
                    for name, result in self.operate()
                }
                self.matched_by_control = sum(each["matched"] for each in self.faults())
                self.use_api()
                self.collect("before the restart")
            with server:
                self.world = server.world()
                self.world.advance(hours=25)
                self.command("run", "4")
                self.read_jobs(123)
                self.collect("after the restart")
                self.applied = sum(each["applied"] for each in self.faults())
                self.used = sum(QUOTA - each["remaining"] for each in self.world.call("GET", "quota")["accounts"])

    def set_up(self, url):
        job = {**JOB, "spec": SPEC, "data": DATA}
        executor = {"id": 456, "webhookUrl": url, "webhookSecret": SECRETS[3]}
        self.world.load({"extends": "quickstart", "executors": [executor], "jobs": [job] * 3})
        if self.fault:
            self.world.call("PUT", f"faults/{self.fault}", self.row.parameters)

    def operate(self):
        """Yields the results of the control operations and commands that run no job."""
        document = self.world.call("GET", "openapi.json")
        reads = {path.replace("{id}", "1") for path, methods in document["paths"].items() if "get" in methods}
        for method, path, *body in [
            ("POST", "/jobs", {"startDate": "2026-01-01T00:00:05Z", "data": DATA}),
            ("PUT", "/jobs/4", {"status": "inactive"}),
            ("POST", "/sentence", {"text": PROMPT["prompt"]}),
            ("PUT", "/snapshots/morning"),
            ("POST", "/snapshots/morning/restore"),
            ("POST", "/clock/advance", {"by": "PT1S"}),
        ]:
            yield f"{method} {path}", self.world.call(method, path[1:], *body)
        for path in sorted(reads - UNCOMPARED_READS):
            yield f"GET {path}", RawWorld(self.world.url).send("GET", "/__admin" + path.replace("{name}", "a"))()
        for line in ("pause 2", "resume 2", "jobs", "quota"):
            yield line, self.command(*line.split())

    def use_api(self):
        for seconds in (5, 6):
            created = self.api("POST", "jobs", [{**JOB, "data": DATA, "startDate": f"2026-01-01T00:00:0{seconds}Z"}])
        if isinstance(created, dict) and created["success"]:
            self.api("GET", f"async-tasks/{created['data']}")
        self.api("DELETE", "jobs/6", {"deletedBy": "me"})
        self.api("PUT", "jobs/3", {**JOB, "spec": SPEC, "modifiedBy": "me", "data": DATA})
        self.api("POST", "ai/prompt", PROMPT)
        self.api("POST", "ai/prompt/classify", PROMPT)
        self.read_jobs(123)
        self.seen_by_other_account = str(self.read_jobs(456))

    def read_jobs(self, account):
        return [self.api("GET", path, account=account) for path in ("jobs", "jobs/1", "jobs/9000001", "executions")]

    def api(self, method, path, body=None, account=123):
        """Returns the response's body, or None if the fault has broken it."""
        client, count = RawWorld(self.world.url, account), len(self.world.requests())
        if account == 123:
            client.headers = LOGIN
        response, result = client.send(method, f"/api/v1/{path}", body), None
        with contextlib.suppress(ConnectionError, http.client.HTTPException):
            result = response()[1] if self.row.responds else None
        self.world.requests(at_least=count + 1, within=60)
        return result

    def collect(self, when):
        """Reads everything that is meant to be shared. The logs do not outlast a restart."""
        while self.world.call("GET", "deliveries/pending")["pending"]:
            pass
        logs = {name: self.world.call("GET", name)[name] for name in ("requests", "deliveries")}
        self.logged += logs["deliveries"]
        rows = [f"{name}/{row['id']}" for name in logs for row in logs[name]]
        outputs = {
            path: json.dumps(self.world.call("GET", path))
            for path in [*logs, *rows, "requests.har", "recording", "differences", "test/summary"]
        }
        (self.folder / "recording.json").write_text(outputs["recording"])
        self.replays.append(self.run("replay", "recording.json"))
        outputs |= {"replay": self.replays[-1], "jobs": self.command("jobs"), "jobs 1": self.command("jobs", "1")}
        self.shared |= {f"{name} {when}": str(output) for name, output in outputs.items()}

    def receive(self, request):
        self.received.append(json.loads(request.body)["job"]["id"])
        request.reply()

    def faults(self):
        return self.world.call("GET", "faults")["faults"]

    def command(self, *arguments):
        return self.run(*arguments, "--url", self.world.url)

    def run(self, *arguments):
        line = [find_program(), *arguments]
        result = subprocess.run(line, cwd=self.folder, capture_output=True, text=True, timeout=120, check=False)
        return result.returncode, result.stdout + result.stderr


def catalogue():
    with Server() as server:
        return [each["name"] for each in server.world().call("GET", "faults/catalog")["faults"]]


@pytest.fixture(scope="module", params=catalogue())
def day(request, tmp_path_factory):
    return Day(request.param, tmp_path_factory.mktemp(request.param))


@pytest.fixture(scope="module")
def ordinary_day(tmp_path_factory):
    return Day(None, tmp_path_factory.mktemp("ordinary"))


def test_without_a_fault_each_remaining_job_runs_once(ordinary_day):
    assert (sorted(ordinary_day.received), ordinary_day.used) == ([1, 2, 3, 4, 5], 5)
    assert MARK in ordinary_day.shared["recording after the restart"]


def test_the_day_triggers_the_fault(day):
    assert day.applied > 0


def test_no_part_of_a_secret_is_shared(day):
    assert [name for name, text in day.shared.items() if leaked_pieces(text, *SECRETS)] == []


def test_another_account_sees_no_row_of_this_one(day):
    assert MARK not in day.seen_by_other_account
    assert "'accountId': 123" not in day.seen_by_other_account


def test_control_operations_and_commands_are_unaffected(day, ordinary_day):
    assert day.control == ordinary_day.control
    assert day.matched_by_control == 0


def test_each_webhook_that_was_sent_is_logged(day):
    assert sorted(row["jobIds"][0] for row in day.logged if not row.get("injected")) == sorted(day.received)


def test_the_quota_agrees_with_the_log(day):
    assert day.used == len({row["jobIds"][0] for row in day.logged}) - day.row.cancelled_runs


def test_the_recordings_replay(day):
    for code, output in day.replays:
        assert (code, "every response matches" in output) == (0, True), output


def test_a_clean_restart_repeats_no_webhook(day):
    assert max(Counter(day.received).values(), default=1) == day.row.copies
