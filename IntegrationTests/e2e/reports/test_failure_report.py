"""The report of a failed test: `GET /__admin/test/summary`."""

import json
from datetime import datetime, timedelta, timezone
from http.client import HTTPConnection
from urllib.parse import urlsplit

import pytest
from support.login import LOGIN

JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "test", "spec": "0 0 9 * * *"}


def send(world, method, path, body=None):
    address = urlsplit(world.url)
    connection = HTTPConnection(address.netloc)
    connection.request(method, address.path + path, None if body is None else json.dumps(body), LOGIN)
    response = connection.getresponse()
    result = response.status, response.read().decode()
    connection.close()
    return result


def report(world, query=""):
    return world.call("GET", f"test/summary{query}")["text"]


def test_an_unused_world_shows_its_clock_and_url(scheduler0_mock):
    assert report(scheduler0_mock).splitlines() == [
        "clock: frozen, 2026-01-01T00:00:00Z; no upcoming run",
        f"requests: none; a client reaches this world at {scheduler0_mock.url}",
    ]


@pytest.mark.scheduler0_mock(strict=False)
def test_an_error_after_the_response_comes_first(scheduler0_mock):
    for _ in range(2):
        scheduler0_mock.call("POST", "test/handler-error", {"message": "KeyError: 'job'"})
    assert report(scheduler0_mock).splitlines()[:2] == [
        "the handler failed, although its response was a success: KeyError: 'job'",
        "clock: frozen, 2026-01-01T00:00:00Z; no upcoming run",
    ]
    scheduler0_mock.reset()
    assert "KeyError" not in report(scheduler0_mock)


@pytest.mark.scheduler0_mock(accept_difference="unknown-route")
def test_requests_webhooks_and_faults_are_listed(scheduler0_mock):
    world = scheduler0_mock
    world.fault("status", status=503, times=1)
    for _ in range(2):
        send(world, "POST", "/api/v1/jobs", [{**JOB, "startDate": "2026-01-01T09:00:00Z"}])
    send(world, "GET", "/api/v1/jbos")
    send(world, "GET", "/api/v1/features")
    world.sink("quickstart").answer(200, 422)
    world.advance(days=3)
    assert report(world).splitlines() == [
        "webhooks that failed:",
        "  2026-01-03T09:00:00Z job 1 to the sink quickstart: answered 422, 2 times",
        '      {"received":true}',
        "clock: frozen, 2026-01-04T00:00:00Z; next run 2026-01-04T09:00:00Z",
        "  job 1, `0 0 9 * * *` (at 09:00 every day, UTC): next run 2026-01-04T09:00:00Z; "
        "last run 2026-01-03T09:00:00Z",
        "requests:",
        "  503 POST /jobs  (fault status)",
        "  202 POST /jobs",
        "  404 GET /jbos",
        "      404 page not found",
        '      did you mean GET /api/v1/jobs: "jbos" should be "jobs"?',
        "  200 GET /features",
        "webhooks that arrived: 1 at the sink quickstart",
        "faults:",
        "  status: applied once, 0 left",
    ]


@pytest.mark.scheduler0_mock(accept_difference="unused")
def test_users_text_stays_text_and_the_report_stays_short(scheduler0_mock):
    hostile = "\x1b[2J\r\n::error::x ##[error]y"
    send(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "timezone": hostile, hostile: 1}])
    scheduler0_mock.fault("::error::x", fault="status", status=503, where={"method": "PUT"})
    text = report(scheduler0_mock)
    assert text.count("error") > 2
    assert not any(part in text for part in ["\x1b", "\r", "##["])
    assert not any(line.strip().startswith("::") for line in text.splitlines())
    for number in range(100):
        send(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, f"field{number}": 1}])
    text = report(scheduler0_mock)
    assert "202 POST /jobs, 100 times" in text
    assert "  and 93 more" in text
    assert len(text.splitlines()) < 40


@pytest.mark.scheduler0_mock(now="2020-01-01")
def test_an_application_on_the_wall_clock_is_pointed_out(scheduler0_mock):
    world = scheduler0_mock
    dates = {"startDate": "2020-01-02T09:00:00Z", "endDate": "2099-01-01T09:00:00Z"}
    send(world, "POST", "/api/v1/jobs", [{**JOB, **dates}])
    assert "clocks differ" not in report(world)
    assert "clocks differ" not in report(world, "?applicationTime=2020-01-01T00:00:30Z")
    assert "clocks differ" not in report(world, "?applicationTime=2020-06-01T00:00:00Z")
    send(world, "POST", "/api/v1/jobs", [{**JOB, "startDate": "2020-06-02T00:00:00Z"}])
    text = report(world, "?applicationTime=2020-06-01T00:00:00Z")
    assert "sent 2020-06-02T00:00:00Z" in text.splitlines()[0] and text.count("clocks differ") == 1
    soon = (datetime.now(timezone.utc) + timedelta(hours=1)).strftime("%Y-%m-%dT%H:%M:%SZ")
    send(world, "POST", "/api/v1/jobs", [{**JOB, "startDate": soon}])
    assert f"sent {soon}, which is near the wall clock\n  Do this." in report(world, "?clockAdvice=Do%20this.")


@pytest.mark.scheduler0_mock(profile="server", accept_difference="cron-seconds-first")
def test_the_quirks_that_a_test_met_are_listed(scheduler0_mock):
    def met():
        return report(scheduler0_mock).partition("differences` explains: ")[2].split()

    assert met() == []
    send(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "spec": "0 9 * * *"}])
    send(scheduler0_mock, "GET", "/api/v1/jobs/1")
    assert met() == ["zero-dates,", "last-execution-unset"]
    assert "as production does:\n  first-run-at-once: " in report(scheduler0_mock)
    assert "\n  cron-seconds-first: " in report(scheduler0_mock)
    scheduler0_mock.reset()
    assert met() == []


def test_an_exhausted_quota_is_named(scheduler0_mock):
    send(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "spec": "* * * * * *"}])
    scheduler0_mock.settings(deliveries="simulated")
    scheduler0_mock.advance(days=2)
    assert "quota: The execution quota stopped 1 job" in report(scheduler0_mock)


@pytest.mark.scheduler0_mock(accept_difference="missing-handler")
def test_it_says_why_a_handler_was_not_called(scheduler0_mock):
    def behind_login(environ, start_response):
        start_response("200 OK" if environ["PATH_INFO"] == "/login" else "302 Found", [("Location", "/login")])
        return []

    scheduler0_mock.deliver_to(behind_login, "/due")
    scheduler0_mock.call("POST", "jobs", {"startDate": "2026-01-01T09:00:00Z"})
    with pytest.raises(TypeError, match="days=7"):
        scheduler0_mock.advance(7)
    scheduler0_mock.advance(days=7)
    scheduler0_mock.settings(deliveries="simulated")
    text = scheduler0_mock.call("GET", "test/summary")["text"]
    for words in ["job 1, one-time: completed", "/due (redirected, as GET)", "deliveries is simulated"]:
        assert words in text


def test_under_server_the_quirks_that_change_runs_come_first(scheduler0_mock):
    scheduler0_mock.call("PUT", "settings", {"profile": "server"})
    dates = {"startDate": "2026-01-01T09:00:00-05:00", "endDate": "2026-01-04T23:59:59-05:00"}
    send(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "timezone": "America/New_York", **dates}])
    send(scheduler0_mock, "GET", "/api/v1/jobs/1")
    scheduler0_mock.advance(days=9)
    text = report(scheduler0_mock)
    assert text.index("runs-after-end-date") < text.index("dates-keep-offset")


@pytest.mark.scheduler0_mock(profile="documented")
def test_a_test_invocation_that_calls_its_receiver_keeps_its_warning(scheduler0_mock):
    body = {"job": {"startDate": "2036-05-01T09:00:00"}}
    assert send(scheduler0_mock, "POST", "/api/v1/executors/456/test-invoke", body)[0] == 200
    [request] = scheduler0_mock.call("GET", "requests")["requests"]
    assert (request["at"], request["differences"][0]["name"]) == ("2026-01-01T00:00:00Z", "dates-need-offset")


def test_repeats_share_a_line_and_refused_requests_stay(scheduler0_mock):
    for spec in ("often", "seldom"):
        send(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "spec": spec}])
    for number in range(30):
        send(scheduler0_mock, "GET", f"/api/v1/jobs/{number + 1}")
        send(scheduler0_mock, "GET", "/api/v1/projects/123")
    earlier, latest = report(scheduler0_mock).split("requests, the last 8:")
    assert earlier.count("400 POST /jobs") == 2 and "404 GET /jobs/23, and 22 like it" in earlier
    assert latest.splitlines()[-2] == "  200 GET /projects/123, 30 times"


@pytest.mark.scheduler0_mock(seed={"extends": "quickstart", "accounts": [{"id": 123, "tokens": 0}]})
@pytest.mark.parametrize("path", ["prompt", "ai/prompt", "ai/schedule"])
def test_an_account_without_tokens_is_told_so(scheduler0_mock, path):
    status, body = send(scheduler0_mock, "POST", f"/api/v1/{path}", {**JOB, "prompt": "Remind me every day at 9am"})
    assert (status, "token" in body) == (402, False)
    assert "account 123 has 0 tokens" in report(scheduler0_mock)


def test_a_list_of_requests_that_is_not_in_order_says_so(scheduler0_mock):
    for pairs in range(1, 6):
        send(scheduler0_mock, "POST", "/api/v1/jobs", [JOB])
        send(scheduler0_mock, "GET", "/api/v1/jobs")
        assert ("counted at the last of them" in report(scheduler0_mock)) == (pairs == 5)
