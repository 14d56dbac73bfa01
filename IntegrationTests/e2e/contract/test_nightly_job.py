"""A GREEN verdict holds: no failure hides behind another, behind a baseline or behind an outage."""

import json
import re
from dataclasses import replace
from types import SimpleNamespace

import pytest
from support.cluster_stand_in import LOGIN, OPERATOR, Response, envelope, gateway, mock, run


@pytest.fixture
def nightly(tmp_path):
    """`change(request, response)` may return another response."""
    with mock(profile="documented", no_admin=True, empty=True) as url:

        def respond(request):
            response = request.send(url)
            return job.change(request, response) or response

        def contract(only, *options):
            baseline = ["--baseline", job.file] if job.file.exists() or "--write-baseline" in options else []
            result = run("contract", "--base-url", front.url, *OPERATOR, "--only", only, *baseline, *options)
            result.breaches = re.findall(r"^\d+\. BREACH (.*)", result.stdout, re.MULTILINE)
            return result

        with gateway(respond) as front:
            job = SimpleNamespace(url=url, file=tmp_path / "accepted.json", run=contract, requests=front.requests)
            job.change = lambda request, response: None
            yield job


def new_field(request, response):
    if request.method == "GET" and response.status == 200 and re.fullmatch(r"/projects|/jobs/\d+", request.path):
        return envelope(200, {**response.data, "hasMore": False})
    return None


@pytest.mark.parametrize("is_accepted", [False, True])
def test_an_open_list_is_its_own_finding_and_comes_first(nightly, is_accepted):
    def open_list(request, response):
        if (request.method, request.path, response.status) == ("GET", "/projects", 401):
            response = replace(request, headers={**LOGIN, "X-Account-ID": "2"}).send(nightly.url)
        return new_field(request, response)

    if is_accepted:
        nightly.change = new_field
        assert nightly.run("authentication", "--write-baseline").returncode == 0
    nightly.change = open_list
    first, *others = nightly.run("authentication").breaches
    assert first.endswith("expected status 401, found 200") and len(others) == (not is_accepted)


def test_a_field_that_is_accepted_everywhere_hides_no_lost_update(nightly):
    def lose_data(request, response):
        response = new_field(request, response)
        return response and replace(response, body=response.body.replace(b'"data": "second"', b'"data": "first"'))

    nightly.file.write_text(json.dumps({"accepted": [{"cause": 'Job/additionalProperties no member "hasMore"'}]}))
    nightly.change = lose_data
    assert nightly.run("jobs").breaches == ['updateJob stores data: expected data "second", found "first"']


@pytest.mark.parametrize("start", ["/accounts", "/projects"], ids=["setup", "later"])
@pytest.mark.parametrize(
    "outage", [*(Response(status, b"<html>", {}) for status in (200, 403, 502)), envelope(503, "no leader")])
def test_an_outage_is_not_written_and_is_never_green(nightly, outage, start):
    def attempt(*options):
        nightly.requests.clear()
        return nightly.run("health,projects,executors", "--max-wait", 1, *options)

    nightly.change = lambda *_: outage if any(each.path.startswith(start) for each in nightly.requests) else None
    result = attempt("--write-baseline", "--report", "json=-")
    assert result.returncode != 0 and not nightly.file.exists()
    accepted = [{"cause": finding["cause"]} for finding in json.loads(result.stdout)["findings"]]
    nightly.file.write_text(json.dumps({"accepted": accepted}))
    result = attempt()
    assert result.returncode != 0 and "GREEN" not in result.stdout


@pytest.mark.parametrize(
    "failure, times, is_written",
    [(Response(502, b"<html>", {}), 1, False), (envelope(503, "no leader"), 99, False),
     (Response(504, b"<html>", {}), 99, True)])
def test_a_brief_outage_is_not_written_but_a_route_that_never_works_is(nightly, failure, times, is_written):
    failures = [failure] * times
    nightly.change = lambda request, response: (
        request.path.endswith("/test-invoke") and response.status == 200 and failures and failures.pop())
    result = nightly.run("test-invoke", "--write-baseline")
    assert (result.returncode, nightly.file.exists()) == (int(not is_written), is_written), result.stderr


def test_the_only_request_of_an_operation_is_no_proof_that_it_never_works(nightly):
    failures = [Response(502, b"<html>", {})]
    nightly.change = lambda request, response: (
        request.method == "PUT" and "/projects/" in request.path and failures and failures.pop())
    result = nightly.run("projects", "--fail-fast", "--write-baseline")
    assert not failures and result.returncode == 1 and not nightly.file.exists()


def test_an_accepted_wrong_field_of_a_response_hides_no_other(nightly):
    def wrong(**fields):
        return lambda request, response: (
            (request.method, response.status) == ("PUT", 200) and request.path.startswith("/executors/")
            and envelope(200, {**response.data, **fields}))

    one, both = wrong(createdBy="other"), wrong(createdBy="other", webhookMethod="DELETE")
    nightly.change = both
    assert len(nightly.run("consistency", "--write-baseline").breaches) == 1
    assert len({entry["what"] for entry in json.loads(nightly.file.read_text())["accepted"]}) == 2
    nightly.change = one
    assert nightly.run("consistency").returncode == 0
    assert "no longer occurs" in nightly.run("consistency", "--write-baseline").stderr
    nightly.change = both
    assert "webhookMethod" in "".join(nightly.run("consistency").breaches)


def test_a_failed_update_is_not_also_a_lost_one(nightly):
    nightly.change = lambda request, response: (
        (request.method, response.status) == ("PUT", 200) and "/projects/" in request.path
        and Response(502, b"<html>", {}))
    result = nightly.run("projects")
    assert len(result.breaches) == 1 and "2 checks: the update failed" in result.stdout


def test_a_rewrite_keeps_notes_and_what_it_has_not_checked(nightly):
    nightly.change = lambda request, response: (
        response.status == 404 and not request.path.startswith("/accounts") and replace(response, status=400))
    assert nightly.run("projects,test-invoke", "--write-baseline").returncode == 0
    noted = [{**entry, "ticket": "OPS-12"} for entry in json.loads(nightly.file.read_text())["accepted"]]
    nightly.file.write_text(json.dumps({"accepted": noted}))
    for options in (["projects"], ["projects,test-invoke", "--fail-fast"]):
        assert nightly.run(*options, "--write-baseline").returncode == 0
        assert json.loads(nightly.file.read_text())["accepted"] == noted
    nightly.change = lambda *_: None
    assert nightly.run("projects").stdout.count("no longer occurs") == 1
    assert "removed, because it no longer occurs" in nightly.run("projects", "--write-baseline").stderr
    assert json.loads(nightly.file.read_text())["accepted"] == noted[1:] != []


def test_a_baseline_that_cannot_be_read_is_kept_beside_the_new_one(nightly):
    nightly.file.write_text('{"accepted": [{"tiket": "OPS-12"}]}')
    assert nightly.run("health", "--write-baseline").returncode == 0
    assert "OPS-12" in nightly.file.with_suffix(".json.bak").read_text()


def test_a_run_that_checks_nothing_exits_2_with_the_reasons(nightly):
    result = nightly.run("webhooks,rotation", "--write-baseline")
    assert result.returncode == 2 and not nightly.file.exists() and "GREEN" not in result.stdout
    assert re.search("nothing was checked.*--webhook-listen.*thrown away", result.stderr)
    assert "scenario 2 of 2: rotation\n" in result.stderr


def test_a_renamed_field_of_the_log_is_one_finding_and_no_wait(nightly):
    nightly.change = lambda _, response: replace(response, body=response.body.replace(b'"uniqueId"', b'"runId"'))
    result = nightly.run("local-executors,executions", "--timeout", 600)
    assert len(result.breaches) == 1 and "uniqueId" in result.breaches[0] and 'no member "runId"' in result.stdout


def test_an_empty_log_is_waited_for_once(nightly):
    empty = envelope(200, {"total": 0, "offset": 0, "limit": 100, "executions": []})
    nightly.change = lambda request, _: empty if request.path == "/executions" else None
    result = nightly.run("local-executors,executions", "--timeout", 4)
    assert len(result.breaches) == 1 and "2 checks: needs the execution log" in result.stdout


@pytest.mark.parametrize("profile", ["documented", "server"])
def test_nothing_waits_behind_a_cache(nightly, profile):
    cache = {}
    nightly.change = lambda request, response: (
        (request.method, response.status) == ("GET", 200) and cache.setdefault(request.target, response))
    result = nightly.run("freshness,local-executors,executions,runs", "--timeout", 600, "--profile", profile)
    assert len(result.breaches) == 1 and "cache" in result.breaches[0]


def test_a_row_that_appears_late_is_one_finding_and_costs_no_check(nightly):
    def follower(request, _):
        is_early = [each.path for each in nightly.requests].count(request.path) < 3
        return is_early and re.fullmatch(r"/(projects|jobs)/\d{1,5}", request.path) and envelope(404, "not found")

    nightly.change = follower
    result = nightly.run("projects")
    assert len(result.breaches) == 1 and "after a delay" in result.breaches[0]
    assert "leader's address" in result.stdout and " 0 failed, 0 skipped" in result.stdout
