"""Under a frozen clock, a handler's due webhook comes before the world's next request to the mocked API."""

import asyncio
import json
import threading
import time
from datetime import datetime, timezone

import pytest
from support.raw_world import JOB, RawWorld
from support.receivers import receiver

DAILY = "0 0 9 * * *"


def create_and_wait(world):
    raw = RawWorld(world.url)
    task = raw.job(DAILY)
    while not (found := raw.api("GET", f"async-tasks/{task}"))["output"]:
        pass
    return json.loads(found["output"])[0]["id"]


@pytest.fixture(params=["in process", "at a URL"])
def deliver(request, scheduler0_mock):
    """Connects a function that takes a job's ID."""
    handlers = []

    def respond(webhook):
        handlers[0](json.loads(webhook.body)["job"]["id"])
        webhook.reply()

    with receiver(respond) as application:

        def deliver(handler):
            handlers.append(handler)
            target = application.url if request.param == "at a URL" else lambda body: handler(body["job"]["id"])
            scheduler0_mock.deliver_to(target, "/due")

        yield deliver


def test_it_precedes_the_result_of_its_task(scheduler0_mock, deliver):
    rows, found = {}, []
    deliver(lambda job: found.append(job in rows))
    rows[create_and_wait(scheduler0_mock)] = "order"
    assert found == [False]


def test_it_does_not_race_with_the_code_before_that_request(scheduler0_mock, deliver):
    raw, seen = RawWorld(scheduler0_mock.url), []
    deliver(seen.append)
    raw.api("POST", "jobs", [{**JOB, "spec": DAILY}] * 3)
    scheduler0_mock.jobs(), scheduler0_mock.deliveries(), scheduler0_mock.state(), time.sleep(0.05)
    assert scheduler0_mock.advance(days=1, dry_run=True).fired == 3 and seen == []
    assert "next run 2026-01-01T09:00:00Z" in scheduler0_mock.call("GET", "test/summary")["text"]
    raw.ok("DELETE", "/api/v1/jobs/1", {"deletedBy": "me"})
    assert seen == [1, 2, 3]


@pytest.mark.parametrize("wait", [
    lambda world: world.advance(0), lambda world: world.requests(at_least=1), lambda world: world.deliver_to(None),
], ids=["advance", "log", "another handler"])
def test_a_control_call_that_waits_returns_after_all_of_them(scheduler0_mock, deliver, wait):
    seen = []
    deliver(lambda job: (time.sleep(0.02), seen.append(job)))
    RawWorld(scheduler0_mock.url).api("POST", "jobs", [{**JOB, "spec": DAILY}] * 3)
    wait(scheduler0_mock)
    assert seen == [1, 2, 3]


def test_a_handler_may_call_the_api_and_lists_its_own_job(scheduler0_mock, deliver):
    raw, totals = RawWorld(scheduler0_mock.url), []
    deliver(lambda job: totals.append(raw.api("GET", "jobs")["total"]))
    raw.job(DAILY)
    raw.api("GET", "projects")
    assert totals == [1]


def test_a_test_that_holds_the_handlers_lock_goes_on(scheduler0_mock):
    lock, seen = threading.Lock(), []

    def handler(webhook):
        with lock:
            seen.append(webhook["job"]["id"])

    scheduler0_mock.deliver_to(handler)
    with lock:
        create_and_wait(scheduler0_mock)
    scheduler0_mock.advance(0)
    assert seen == [1]


def test_a_coroutine_does_not_wait_for_a_loop_that_the_request_blocks(scheduler0_mock):
    seen = []

    async def handler(webhook):
        seen.append(webhook["job"]["id"])

    async def test():
        scheduler0_mock.deliver_to(handler)
        raw = RawWorld(scheduler0_mock.url)
        raw.api("POST", "jobs", [{**JOB, "spec": DAILY}] * 20)
        raw.api("GET", "projects")
        assert len(seen) == 20

    asyncio.run(test())


def test_its_recording_replays(scheduler0_mock, deliver, cli, tmp_path):
    raw = RawWorld(scheduler0_mock.url)
    deliver(lambda job: raw.api("GET", "jobs"))
    for _ in range(3):
        raw.job(DAILY)
    raw.api("GET", "jobs")
    raw.job(DAILY)
    (tmp_path / "saved.json").write_text(json.dumps(scheduler0_mock.call("GET", "recording")))
    assert "every response matches" in cli("replay", "saved.json").stdout


def test_the_handler_runs_only_while_its_test_does(pytester):
    pytester.makepyfile("""
        import sqlite3
        import pytest
        from scheduler0.types import JobRequestBody

        JOB = JobRequestBody(project_id=123, executor_id=456, timezone="UTC", created_by="me", spec="@daily")

        @pytest.fixture
        def calls(scheduler0_mock):
            calls = []
            yield calls
            scheduler0_mock.client().list_jobs()
            scheduler0_mock.deliver_to(None)
            assert calls == []

        def test_ends_first(scheduler0_mock, calls):
            scheduler0_mock.deliver_to(calls.append)
            scheduler0_mock.client().create_job(JOB)

        def test_needs_its_thread(scheduler0_mock):
            database = sqlite3.connect(":memory:")
            scheduler0_mock.deliver_to(lambda webhook: database.execute("SELECT 1"))
            client = scheduler0_mock.client()
            client.get_async_task(client.create_job(JOB)["data"])
    """)
    result = pytester.runpytest_subprocess()
    result.assert_outcomes(passed=1, failed=1)
    result.stdout.fnmatch_lines([
        "webhooks that failed:", "*give its job a later startDate*", "the webhook handler raised:",
        "  unsent-webhook (1): the webhook of job 1 was due when the test ended*", "*first in *test_ends_first",
    ])


def test_only_the_newest_requests_jobs_are_unlisted_and_only_for_a_second(scheduler0_mock):
    raw, start = RawWorld(scheduler0_mock.url), datetime(2026, 2, 1, tzinfo=timezone.utc).isoformat()
    for _ in range(5):
        raw.job(DAILY, startDate=start)
    assert raw.api("GET", "jobs")["total"] >= 4
    raw.job(DAILY, startDate=start)
    time.sleep(1)
    assert raw.api("GET", "jobs")["total"] == 6
