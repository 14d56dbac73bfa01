"""The scenarios `runs` and `webhooks` from the command line. Tests/ContractSuiteTests has their rules."""

import json
import re
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import datetime, timedelta, timezone
from itertools import chain

import pytest
from support.cluster_stand_in import OPERATOR, Request, gateway, mock, rows, run
from support.ports import reserved_port

JSON = {"Content-Type": "application/json"}
LISTEN = ["--webhook-listen", "127.0.0.1:0"]


def test_the_mock_passes_with_its_clock_off_and_the_suites_quota_used_up(tmp_path):
    def check(scenario, profile, seconds):
        now = (datetime.now(timezone.utc) + timedelta(seconds=seconds)).isoformat(timespec="seconds")
        accounts = [{"id": 1}, {"id": 2, "name": "contract suite: runs", "executionCount": 0}]
        seed = tmp_path / f"{scenario}-{profile}.json"
        seed.write_text(json.dumps({"clock": {"mode": "ticking", "now": now}, "accounts": accounts}))
        with mock(profile=profile, seed_file=seed, no_admin=True) as url, gateway(lambda r: r.send(url)) as front:
            options = ["--only", scenario, "--profile", profile, *LISTEN]
            result = run("contract", "--base-url", front.url, *OPERATOR, *options)
            assert not any(rows(url, 2).values())
        skipped = {"runs": 3, "webhooks": 1}[scenario] if profile == "server" else 0
        assert result.returncode == 0 and f" 0 failed, {skipped} skipped" in result.stdout, result.stdout
        assert ("not checked: whether jobs run" in result.stdout) == (scenario == "webhooks")
        batches = [json.loads(r.body) for r in front.requests if (r.method, r.path) == ("POST", "/jobs")]
        active = [job for job in chain(*batches) if job.get("status") != "inactive"]
        assert active
        for job in active:
            start, end = (datetime.fromisoformat(job[name]) for name in ("startDate", "endDate"))
            assert end - start < timedelta(minutes=1)

    with ThreadPoolExecutor(4) as pool:
        scenarios = ["runs", "runs", "webhooks", "webhooks"]
        # The dates stay clear of the last real minute, which the mock refuses.
        list(pool.map(check, scenarios, ["documented", "server"] * 2, [180, -180, -180, 180]))


def test_specs_hold_across_midnight_and_the_end_of_a_month():
    """The clock is set when the scenario begins. 18:15 is midnight in the zone of one job."""

    def check(profile, now):
        with mock(profile=profile) as url:
            times = [now]

            def respond(request):
                if times and b"jobs that run" in request.body:
                    clock = json.dumps({"mode": "ticking", "now": times.pop()}).encode()
                    assert Request("PUT", "/__admin/clock", JSON, clock).send(url).status == 200
                return request.send(url)

            morning = json.dumps({"mode": "ticking", "now": now[:11] + "12:00:00Z"}).encode()
            assert Request("PUT", "/__admin/clock", JSON, morning).send(url).status == 200
            with gateway(respond) as front:
                result = run("contract", "--base-url", front.url, *OPERATOR, "--only", "runs", "--profile", profile)
        assert result.returncode == 0 and "not checked" not in result.stdout and not times, result.stdout

    dates = ["2044-12-31T23:59:55Z", "2044-12-31T23:59:56Z", "2044-02-29T18:14:56Z", "2044-02-29T23:59:20Z"]
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(check, ["documented", "server"] * 2, dates))


@pytest.mark.parametrize(
    "spoil, words",
    [(lambda body: body[:40], r'not JSON: \w+ …/\w+ {"'), (lambda body: body + b" " * 9_000_000, "too large: .* 900")])
def test_an_unreadable_webhook_is_one_finding_with_its_start(spoil, words):
    """The gateway gives the executors the address of a relay, which spoils their webhooks."""
    listeners = []
    with mock() as url, gateway(lambda r: replace(r, body=spoil(r.body)).send(listeners[0])) as relay:

        def respond(request):
            for listener in re.findall(r"http://127.0.0.1:[1-9]\d+", request.body.decode().replace("\\/", "/")):
                listeners.append(listener)
                request.body = request.body.replace(listener[7:].encode(), relay.url[7:].encode())
            return request.send(url)

        with gateway(respond) as front:
            result = run("contract", "--base-url", front.url, *OPERATOR, "--only", "webhooks", *LISTEN)
    assert result.stdout.count("BREACH") == 1 and re.search(words, result.stdout), result.stdout


def test_a_frozen_clock_is_a_reason_to_skip_and_is_not_moved():
    with mock(clock="frozen") as url:
        before = Request("GET", "/__admin/clock", {}).send(url).body
        result = run("contract", "--base-url", url, *OPERATOR, "--only", "health,runs,webhooks")
        assert Request("GET", "/__admin/clock", {}).send(url).body == before
    assert result.returncode == 2 and "needs --webhook-listen" in result.stdout
    assert result.stdout.endswith("no job was created (the server's clock stands still)\n")


def test_a_busy_port_is_an_error_before_any_request():
    with gateway(lambda request: None) as front:
        result = run("contract", "--base-url", front.url, *OPERATOR, "--webhook-listen", front.url.split("//")[1])
    assert (result.returncode, front.requests) == (2, [])
    assert result.stderr.startswith("scheduler0-mock: --webhook-listen: ")


def test_webhooks_that_do_not_arrive_are_one_finding_with_the_url():
    with mock() as url, reserved_port() as port:
        address = f"127.0.0.1:{port}/hooks"
        options = ["--only", "webhooks", "--timeout", 3, *LISTEN, "--webhook-url", f"http://me:hunter2@{address}"]
        result = run("contract", "--base-url", url, *OPERATOR, *options, "--report", "json=-")
    (finding,) = json.loads(result.stdout)["findings"]
    assert finding["sentence"] == f"no webhook has arrived at http://{address} within 3 s"
    assert result.returncode == 1 and "hunter2" not in result.stdout + result.stderr


def test_the_listener_accepts_only_the_paths_of_its_run():
    statuses = []
    with mock(clock="frozen") as url:

        def respond(request):
            if (request.method, request.path) == ("POST", "/executors") and not statuses:
                listener, token, name = json.loads(request.body)["webhookUrl"].rsplit("/", 2)
                for path in ("/", "/__admin/state", f"/{token[1:]}/{name}", f"/{token}/{name}"):
                    statuses.append(Request("POST", path, {}, b"{}").send(listener).status)
            return request.send(url)

        with gateway(respond) as front:
            run("contract", "--base-url", front.url, *OPERATOR, "--only", "webhooks", *LISTEN)
    assert statuses == [404, 404, 404, 200]


@pytest.mark.slow
@pytest.mark.parametrize("profile, code", [("documented", 1), ("server", 0)])
def test_an_empty_unique_id_is_found_without_the_documents_rule(tmp_path, profile, code):
    document = json.loads(run("openapi").stdout)
    del document["components"]["schemas"]["Execution"]["properties"]["uniqueId"]["x-documented"]
    (tmp_path / "own.json").write_text(json.dumps(document))
    with mock(quirk=["outcomes-have-no-identity"]) as url:
        options = ["--only", "runs", "--openapi", tmp_path / "own.json", "--profile", profile]
        result = run("contract", "--base-url", url, *OPERATOR, *options)
    assert result.returncode == code and "without a uniqueId" in result.stdout
