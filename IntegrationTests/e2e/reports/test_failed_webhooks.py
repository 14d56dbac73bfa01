"""Which failed webhooks fail a test. Fixtures/test-packages checks that each package obeys the verdict."""

import sys
import time

import pytest
from support.raw_world import RawWorld
from support.receivers import receiver

from scheduler0_mock import Server

PAGE = b"<html><style>p { margin: 0 }</style><h1>Forbidden</h1><p>CSRF cookie not set.</p></html>"
UNSERVED = {
    "name": "shop", "type": "webhook_url", "webhookUrl": "http://127.0.0.1:1/due", "webhookMethod": "POST",
    "modifiedBy": "me",
}


@pytest.fixture(scope="module")
def server():
    with Server(profile="lenient") as started:
        yield started


@pytest.fixture
def judge(server, request):
    """Takes a test through these steps with a handler that gives these responses, and returns its verdict."""
    world = server.world(f"test-{abs(hash(request.node.name))}")
    raw = RawWorld(world.url)

    def judge(responses, steps, options=None, faults=""):
        responses = list(responses)

        def respond(webhook):
            response = responses.pop(0) if responses else 200
            if response in ("drop", "hang"):
                time.sleep(0.5 if response == "hang" else 0)
                webhook.close_connection = True
            else:
                webhook.reply(response, PAGE)

        variables = {"SCHEDULER0_MOCK_FAULTS": faults, "SCHEDULER0_MOCK_FAIL_ON_HAZARDS": "1" * ("all" in steps)}
        world.call("PUT", "test", {"options": options or {}, "environment": variables, "report": True})
        job = {"startDate": "2026-01-01T09:00:00Z"}
        actions = {
            "all": lambda: None,
            "job": lambda: raw.job("0 0 9 * * *", **job),
            "retries": lambda: raw.job("0 0 9 * * *", retryMax=1, **job),
            "first-call": lambda: raw.advance("9h1s"),
            "day": lambda: raw.advance("1d"),
            "week": lambda: raw.advance("7d"),
            "run": lambda: world.run(1),
            "delete": lambda: raw.ok("DELETE", "/api/v1/jobs/1", {"deletedBy": "me"}),
            "invoke": lambda: raw.api("POST", "executors/456/test-invoke", {"job": {"data": "x"}}),
            "fault": lambda: world.fault("slow", delay=0.001),
            "outcomes": lambda: world.outcomes(456, "success", then="live"),
            "short": lambda: world.settings(webhook_timeout=0.1),
            "sink": lambda: (world.deliver_to(None), world.sink("quickstart").answer(500)),
            "closed": lambda: world.deliver_to("http://127.0.0.1:1", "/due"),
            "own-closed": lambda: (world.deliver_to(None), raw.api("PUT", "executors/456", UNSERVED)),
            "next-test": lambda: world.call("POST", "test/verdict", {"outcome": "passed", "continues": True}),
        }
        with receiver(respond) as application:
            world.deliver_to(application.url, "/due?token=hush", "s3")
            for step in steps.split():
                actions[step]()
        assert any(each.outcome == "failed" for each in world.deliveries())
        return world.call("POST", "test/verdict", {"outcome": "passed"})

    return judge


@pytest.mark.parametrize("responses, steps, faults, words", [
    ([500], "job day", "", "job 1, POST /due, got 500: Forbidden CSRF cookie not set."),
    ([403], "job day", "", "exempt the route from logins and CSRF checks"),
    ([404], "job day", "", "path matches a route of the application. If the handler itself responds with 404"),
    ([200, 200, 422], "job week", "", "got 422"),
    ([503], "retries day", "", "got 503"),
    ([503], "retries first-call", "", "got 503"),
    ([500], "job day delete", "", "got 500"),
    ([500], "job run", "", "got 500"),
    (["drop"], "job day", "", "the connection was closed"),
    (["hang"], "short job day", "", "no answer in time"),
    ([500], "job day fault delete", "", "got 500"),
    ([200, 500], "job day next-test day", "", "got 500"),
    ([500], "job day", "webhook-new-field", "got 500"),
    ([500], "job day", "webhook-twice", "got 500"),
    ([401] * 3, "job day", "wrong-secret", "got 401"),
    ([500], "fault job day", "", "got 500"),
    ([500], "job outcomes week", "", "got 500"),
    ([200, 500], "job day", "webhook-twice", "a repeated webhook of job 1, POST /due, got 500"),
    ([200, "drop"], "job day", "webhook-twice", "the connection was closed"),
    ([], "closed job day", "", "Start the application first"),
    ([500], "invoke", "", "the webhook of a test invocation"),
])
def test_a_failed_webhook_fails_the_test(judge, responses, steps, faults, words):
    verdict = judge(responses, steps, faults=faults)
    assert [each["name"] for each in verdict["findings"]] == ["webhook-failed"]
    assert words in verdict["failure"] and "hush" not in verdict["failure"] + verdict["report"]


@pytest.mark.parametrize("responses, steps, options, faults, warns", [
    ([500], "job day", {"variant": "transient-503:listJobs"}, "", True),
    ([500], "job day", {"acceptDifferences": ["webhook-failed"]}, "", False),
    ([500], "job day", {"strict": False}, "", True),
    ([200, 409], "all job day", {}, "webhook-twice", False),
    ([409], "all job day", {}, "webhook-overlap", False),
    ([401, 401], "all job day", {}, "wrong-secret", False),
    ([], "all job day", {}, "webhook-status", False),
    ([], "all sink job day", {}, "", False),
    ([500, 500], "all job day", {}, "wrong-secret", False),
    ([], "all own-closed job day", {}, "", False),
    ([], "all closed job day", {}, "webhook-refused", False),
])
def test_these_fail_nothing(judge, responses, steps, options, faults, warns):
    verdict = judge(responses, steps, options, faults)
    assert (verdict["failure"], "webhook-failed" in str(verdict["notices"])) == ("", warns)


def test_a_standing_fault_excuses_the_second_webhook_of_a_duplicated_run(pytester, monkeypatch):
    monkeypatch.setenv("SCHEDULER0_MOCK_FAULTS", "duplicate-run")
    pytester.makepyfile("""
        import pytest

        @pytest.mark.parametrize("statuses", [[200, 409], [500, 200]], ids=["right", "wrong"])
        def test_it(scheduler0_mock, statuses):
            scheduler0_mock.deliver_to(lambda webhook: statuses.pop(0))
            scheduler0_mock.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"})
            scheduler0_mock.advance(days=1)
    """)
    result = pytester.runpytest_subprocess("-v")
    result.stdout.fnmatch_lines(["*right? PASSED*", "*wrong? FAILED*"])


@pytest.mark.parametrize("options, code", [([], 1), (["--accept-difference=webhook-failed"], 0)])
def test_it_fails_exec_outside_a_test(cli, options, code):
    script = """curl -sX PUT $SCHEDULER0_BASE_URL/__admin/forwarding -d '{"to":"%s","path":"/due"}'
        curl -s $SCHEDULER0_BASE_URL/__admin/jobs -d '{"spec":"0 0 9 * * *"}'; scheduler0-mock advance 1d; true"""
    with receiver(lambda webhook: webhook.reply(500, b"no card")) as application:
        result = cli("exec", *options, "--", "sh", "-c", script % application.url)
    assert result.returncode == code and "got 500: no card" in result.stderr, result.stderr


def test_a_host_that_a_tests_own_server_refuses_is_named_without_strict_mode(pytester, monkeypatch):
    monkeypatch.setenv("SCHEDULER0_MOCK_STRICT", "0")
    pytester.makepyfile("""
        from scheduler0_mock import Server

        def test_it():
            with Server() as server:
                hook = {"type": "webhook_url", "webhookUrl": "http://shop.invalid/", "webhookMethod": "POST"}
                executor = server.world().client()._post("/executors", {**hook, "name": "shop", "createdBy": "me"})
                server.world().call("POST", "jobs", {"spec": "0 0 9 * * *", "executorId": executor["data"]["id"]})
                server.world().run(1)
    """)
    result = pytester.run(sys.executable, "-m", "pytest")
    assert result.ret == 0 and "shop.invalid" in result.stdout.str()


def test_a_webhook_that_the_end_of_its_test_cuts_off_has_not_failed(pytester):
    pytester.makepyfile("""
        import pytest
        from scheduler0.types import JobRequestBody

        @pytest.mark.parametrize("turn", range(20))
        def test_it(scheduler0_mock, turn):
            scheduler0_mock.deliver_to(lambda webhook: None)
            job = JobRequestBody(project_id=123, executor_id=456, timezone="UTC", created_by="me", spec="@every 1h")
            scheduler0_mock.client().batch_create_jobs([job] * 10)
            scheduler0_mock.deliveries(at_least=1)
    """)
    result = pytester.runpytest_subprocess()
    result.assert_outcomes(passed=20)
    assert "webhook-failed" not in result.stdout.str()
