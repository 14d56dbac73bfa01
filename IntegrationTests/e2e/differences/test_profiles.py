"""Differential test: whatever `--profile server` does differently, the other profiles have reported.

Each seeded scenario first runs with only the quirks that never warn. Every quirk it reports is then enabled and the
scenario runs again, until nothing new is reported. At that point all responses and webhooks must equal those under
`--profile server`. This way one reported difference cannot hide another.
"""

import contextlib
import http.client
import json
import os
import random
import re

import pytest
from support.checkout import ROOT
from support.login import LOGIN
from support.raw_world import RawWorld

from scheduler0_mock import Server

PAGE = (ROOT / "docs/reference/differences.md").read_text(encoding="utf-8")
NEVER_WARN = set(re.findall(r"^\| `([a-z-]+)`.* \| silent \|", PAGE, re.MULTILINE)) - {"empty-page-is-null"}
AUTHOR = {"createdBy": "t", "modifiedBy": "t"}
HOOK = {"name": "hook", "type": "webhook_url", "webhookUrl": "/__sink/hook", "webhookMethod": "POST", **AUTHOR}
# The seed's executor is 456; `run` adds a webhook executor (457) and a local one (458).
JOB = {"projectId": 123, "executorId": 457, "timezone": "UTC", "spec": "0 0 9 * * *", **AUTHOR}
JOB["startDate"] = "2027-10-30T09:00:00+00:00"
JOB_VARIANTS = {
    "spec": [None, "0 30 2 * * *", "0 9 1 * *", "0 9 * * MON", "@daily", "@daily ", "@every 7h", "0 0 9, * * *"]
    + ["0 0 0 30 2 *", "0 0 0 29 2 */7"],
    "startDate": [None, "", "2020-01-01T00:00:00Z", "2027-10-31T03:00:00Z", "2027-11-01", "2027-11-01t09:00:00z"],
    "endDate": ["", "2027-10-30T12:00:00Z", "2027-11-01T09:00:00+01:00"],
    "timezone": ["Europe/Berlin", "Asia/Tokyo", "America/Santiago"],
    "executorId": [None, 458, 458],
    "retryMax": [1, 2, 4],
    "status": ["inactive", "active"],
}
READS = [
    "jobs",
    "executors",
    "executors/457",
    "executors/99",
    "credentials/99",
    "executions",
    "executions?limit=100&orderDirection=asc",
    "executions/totals",
    "executions/analytics?startDate=2027-10-30&startTime=09:00:00",
    "accounts/123/execution-count",
    "accounts/123/tokens",
    "local-executors/458/jobs",
]


def scenario(rng):
    """A list of (method, path, body)."""

    def varied(body):
        changes = {name: rng.choice(JOB_VARIANTS[name]) for name in rng.sample(list(JOB_VARIANTS), rng.randint(1, 2))}
        return {name: value for name, value in {**body, **changes}.items() if value is not None}

    def step():
        job = f"api/v1/jobs/{rng.randint(1, 2)}"
        weighted = [
            (2, ("POST", "api/v1/jobs", [varied(JOB)])),
            (5, ("PUT", job, varied({"projectId": 123, **AUTHOR}))),
            (1, ("GET", job, None)),
            (1, ("DELETE", rng.choice([job, job, "api/v1/executors/457", "api/v1/projects/123"]), {"deletedBy": "t"})),
            (1, ("PUT", "api/v1/executors/457", rng.choice([HOOK, AUTHOR, {**HOOK, "tags": ["a"]}]))),
            (1, ("POST", "api/v1/projects", {"name": rng.choice(["p", 1]), "description": "d", **AUTHOR})),
            (1, ("POST", "api/v1/ai/prompt", {"prompt": rng.choice(["Remind me every Monday at 9", " "])})),
            (1, ("POST", "__admin/jobs/1/run", None)),
            (5, ("GET", f"api/v1/{rng.choice(READS)}", None)),
            (5, ("POST", "__admin/clock/advance", {"by": rng.choice(["PT6S", "PT9H", "P1D"])})),
        ]
        weights, steps = zip(*weighted)
        return rng.choices(steps, weights)[0]

    statuses = [{"status": rng.choice([200, 500])} for _ in range(4)]
    start = [("PUT", "__admin/sinks/hook", {"answers": statuses}), ("POST", "api/v1/jobs", [varied(JOB)])]
    return start + [step() for _ in range(10)]


@pytest.fixture(scope="module")
def server():
    with Server(now="2027-10-30T00:00:00Z", api_level="1.2") as running:
        yield running


def has_rows(point):
    return point["scheduled"] or point["success"] or point["failed"]


def run(server, steps, settings):
    """Runs the steps in a new world. Returns the responses and webhooks, and the names of reported differences."""
    server.drop("scenario")
    # A difference whose advice the client has followed since is left only in the header of its response.
    in_headers = set()
    with contextlib.closing(http.client.HTTPConnection(server.url[len("http://") :], timeout=60)) as connection:

        def send(method, path, body=None):
            connection.request(method, f"/worlds/scenario/{path}", body and json.dumps(body).encode(), LOGIN)
            response = connection.getresponse()
            content = json.loads(response.read() or "null")
            in_headers.update(filter(None, response.getheader("X-Mock-Differs", "").split(", ")))
            has_no_job = path == "__admin/jobs/1/run" and response.status in (404, 409)
            assert response.status < 300 or path.startswith("api/") or has_no_job, content
            return response.status, content

        send("PUT", "__admin/settings", settings)
        assert send("POST", "api/v1/executors", {**HOOK, "description": "d"})[1]["data"]["id"] == 457
        assert send("POST", "api/v1/local-executors", {"name": "l", "command": "true", **AUTHOR})[0] == 201
        seen, deleted = [], set()
        for step in [*steps, ("GET", "api/v1/executions?limit=1000"), ("GET", "api/v1/jobs")]:
            status, content = send(*step)
            if "analytics" in step[1] and status == 200 and not any(map(has_rows, content["data"]["points"])):
                content = "no rows"
            # An invalid update of a deleted job is rejected by both profiles, so nothing warns that the job comes back.
            if step[0] == "PUT" and step[1] in deleted and status in (400, 404):
                status = 404
            if (step[0], status) == ("DELETE", 204):
                deleted.add(step[1])
            # When both profiles reject a request with the same status, the message is not a difference.
            seen.append((step, status, content if status < 400 and step[1].startswith("api/") else None))
        webhooks = send("GET", "__admin/sinks/hook?limit=1000")[1]["received"]
        seen.append(sorted(json.dumps([webhook["at"], webhook["body"]]) for webhook in webhooks))
        listed = {entry["name"] for entry in send("GET", "__admin/differences")[1]["differences"]}
        listed.discard("update-replaces-job")  # The profile `server` does not have it.
        return seen, listed | (in_headers & {"executor-update-answers-first", "runs-after-end-date"})


@pytest.mark.parametrize("seed", range(int(os.environ.get("PROFILE_SCENARIOS", "70"))))
@pytest.mark.parametrize("profile", ["lenient", "documented"])
@pytest.mark.scheduler0_mock(strict=False)
def test_every_difference_is_reported(server, profile, seed):
    steps = scenario(random.Random(seed))
    enabled, reported = set(), NEVER_WARN
    while not reported <= enabled:
        enabled |= reported
        seen, reported = run(server, steps, {"profile": profile, "quirks": dict.fromkeys(enabled, True)})
    for ours, expected in zip(seen, run(server, steps, {"profile": "server"})[0]):
        assert ours == expected, f"reported only {sorted(enabled - NEVER_WARN)} for {steps}"


def test_retries_that_end_in_success_are_reported(server):
    steps = [
        ("PUT", "__admin/sinks/hook", {"answers": [{"status": status} for status in (500, 500, 200)]}),
        ("POST", "api/v1/jobs", [{**JOB, "retryMax": 2}]),
        ("POST", "__admin/clock/advance", {"by": "PT10H"}),
    ]
    assert run(server, steps, {"profile": "documented"})[1] == {"retries-of-retries"}


@pytest.mark.parametrize(
    "steps",
    [
        [("PUT", "__admin/sinks/hook", {"answers": [{"status": 500}]}), ("POST", "__admin/jobs/1/run", None)],
        [("PUT", "api/v1/jobs/1", {**JOB, "retryMax": 1, "status": status}) for status in ("inactive", "active")],
    ],
    ids=["a manual run fails", "a job is paused between runs"],
)
def test_both_profiles_keep_the_same_execution_log(server, steps):
    steps = [("POST", "api/v1/jobs", [{**JOB, "retryMax": 1}]), *steps]
    ours = run(server, steps, {"quirks": dict.fromkeys(NEVER_WARN, True)})[0]
    assert ours[-3] == run(server, steps, {"profile": "server"})[0][-3]


def test_a_paused_job_that_returns_with_another_time_is_reported(server):
    changes = [{"status": "inactive"}, {"status": "active", "startDate": "2027-11-01T09:00:00+00:00"}]
    updates = [("PUT", "api/v1/jobs/1", {**JOB, **change}) for change in changes]
    steps = [("POST", "api/v1/jobs", [JOB]), *updates, ("POST", "__admin/clock/advance", {"by": "P1D"})]
    assert "planned-run-stays" in run(server, steps, {"profile": "documented"})[1]
    webhooks = run(server, steps, {"quirks": {"planned-run-stays": True}})[0][-1]
    assert len(webhooks) == len(run(server, steps, {"profile": "server"})[0][-1]) == 1


@pytest.mark.parametrize("field", ["startDate", "endDate"])
@pytest.mark.scheduler0_mock(profile="documented", accept_difference="update-replaces-job")
def test_the_advice_on_a_stored_date_is_to_send_it_again(scheduler0_mock, field):
    world, date = RawWorld(scheduler0_mock.url), {field: "2026-07-01T09:00:00-04:00"}
    world.job("0 0 9 * * *", timezone="America/New_York", **date)

    def advice_after(changes):
        world.api("PUT", "jobs/1", {**AUTHOR, "projectId": 123, "spec": "0 0 9 * * *", "data": "new", **changes})
        differences = world.admin("GET", "differences")["differences"]
        return [each["instead"] for each in differences if each["name"] == "zulu-dates-are-local"]

    assert advice_after(date) == []
    assert advice_after({}) == []
    assert advice_after({field: "2026-07-01T13:00:00+00:00"}) == []
    assert advice_after({})[0].startswith(f"Send {field} again in the PUT")
