"""The suite compares by meaning, and its first finding names the fault. Variations.swift has more that must pass."""

import json
import re
import time
from dataclasses import replace

import pytest
from support.checkout import ROOT
from support.cluster_stand_in import LOGIN, OPERATOR, Request, envelope, gateway, mock, run

pytestmark = pytest.mark.any_pytest

LEAK = "another account|only another one|rows of account|other's"


def contract(change, only, *options):
    """`change` gets each request, the mock's URL and a memory. It returns a response, or None for the mock's."""
    memory = {}
    with (
        mock(profile="documented", no_admin=True) as url,
        gateway(lambda each: change(each, url, memory) or each.send(url)) as front,
    ):
        return run("contract", "--base-url", front.url, *OPERATOR, "--only", only, *options)


def breaches(result):
    return re.findall(r"^\d+\. BREACH (.*)", result.stdout, re.MULTILINE)


def changing(field):
    def change(request, url, _):
        response = request.send(url)
        if request.path.startswith("/credentials") and response.status in (200, 201):
            data = response.data
            for row in data.get("credentials", [data]):
                row[field] = f"{time.time_ns():x}" * 8
            return envelope(response.status, data)
        return response

    return change


def test_a_field_of_the_users_document_may_change_and_an_undeclared_one_is_one_finding(tmp_path):
    document = json.loads((ROOT / "openapi.json").read_text())
    for name in ("Credential", "CreatedCredential"):
        document["components"]["schemas"][name]["properties"]["lastUse"] = {"type": "string"}
    (tmp_path / "own.json").write_text(json.dumps(document))
    only = "consistency,isolation,determinism"
    result = contract(changing("lastUse"), only, "--openapi", tmp_path / "own.json")
    assert result.returncode == 0, result.stdout
    (finding,) = breaches(contract(changing("lastUse"), only))
    assert "lastUse" in finding


def test_a_declared_field_that_changes_is_no_leak_and_shows_no_key(tmp_path):
    result = contract(changing("modifiedBy"), "isolation,determinism", "--report", f"json={tmp_path / 'report.json'}")
    assert "modifiedBy changed" in breaches(result)[0] and not re.search(LEAK, str(breaches(result)))
    assert not re.search(r'apiKey\\*":\\*"\w{5}', result.stdout + (tmp_path / "report.json").read_text())


def test_a_baseline_that_quotes_a_row_keeps_its_effect():
    baseline = ROOT / "Fixtures/releases/1e99546/contract-baseline-rows.json"
    result = contract(changing("modifiedBy"), "isolation,determinism", "--baseline", baseline)
    assert result.returncode == 0, result.stdout


def numbers_jobs_from_one(request, url, _):
    if request.path.startswith("/async-tasks/") and (response := request.send(url)).status == 200:
        jobs = [{**job, "id": number} for number, job in enumerate(json.loads(response.data["output"]), 1)]
        return envelope(200, {**response.data, "output": json.dumps(jobs)})


def forgets_a_task(request, _, memory):
    if request.path.startswith("/async-tasks/") and memory.setdefault(request.path, request) is not request:
        return envelope(404, "task doesn't exist")


def ignores_filters(request, url, _):
    if request.path in ("/executions", "/jobs"):
        return replace(request, target=re.sub(r"(jobId|projectId)=\d+", "", request.target)).send(url)


def drops_a_failed_worker(request, _, memory):
    worker = request.path.rpartition("/")[0]
    if b'"state":2' in request.body:
        memory[worker] = "failed"
    return envelope(200, []) if request.path.endswith("/jobs") and worker in memory else None


def refuses_an_account_id(request, *_):
    return envelope(400, "no") if request.method == "PUT" and b'"accountId"' in request.body else None


@pytest.mark.parametrize("change, only, words", [
    (numbers_jobs_from_one, "isolation", "a task's IDs do not lead to its jobs"),
    (forgets_a_task, "jobs", "a finished task can be read again"),
    (ignores_filters, "isolation", "the filter projectId"),
    (drops_a_failed_worker, "local-executors", "a pull still returns"),
    (refuses_an_account_id, "unknown-fields", "ignores an accountId"),
])
def test_the_first_finding_names_the_fault(change, only, words):
    result = contract(change, only, "--fail-fast")
    assert words in breaches(result)[0] and not re.search(LEAK, str(breaches(result))), result.stdout


def counts_late(request, url, memory):
    """A new value shows two seconds after it was first asked for."""
    if request.method == "GET" and re.search("/(totals|analytics|execution-count|usage|tokens)$", request.path):
        response = request.send(url)
        history = memory.setdefault((request.target, request.headers.get("X-Account-ID"), response.status), [])
        history.append((time.monotonic(), response))
        return next((old for at, old in reversed(history) if at < time.monotonic() - 2), history[0][1])


@pytest.mark.slow
@pytest.mark.parametrize("only", ["local-executors,executions", "accounts", "features,isolation", "prompts", "side-ef"])
def test_a_counter_may_lag(only):
    result = contract(counts_late, only)
    assert result.returncode == 0, result.stdout


@pytest.mark.slow
def test_a_lag_hides_no_leak():
    def shares_totals(request, url, memory):
        account = request.headers.get("X-Account-ID")
        if request.path == "/jobs" and request.method == "POST":
            memory["busy"] = memory.get("busy", account)
        if request.path == "/executions/totals":
            busy = replace(request, headers={**LOGIN, "X-Account-ID": memory.get("busy", account)})
            late = counts_late(busy, url, memory)
            return envelope(200, {**late.data, "accountId": int(account)})
        if request.path.endswith("/executions") and request.method == "POST":
            shares_totals(replace(request, method="GET", target="/api/v1/executions/totals", body=b""), url, memory)

    assert "only another one writes" in breaches(contract(shares_totals, "isolation"))[0]


@pytest.mark.slow
def test_a_lag_hides_no_side_effect():
    def adds_a_token(request, url, memory):
        if request.path.endswith("/archive"):
            account = request.headers["X-Account-ID"]
            headers = {**LOGIN, "X-Account-ID": account}
            Request("PUT", f"/api/v1/accounts/{account}/tokens/add", headers, b'{"amount":1}').send(url)
        return counts_late(request, url, memory)

    assert "tokens" in breaches(contract(adds_a_token, "side-effects"))[0]


@pytest.mark.slow
def test_a_lag_hides_no_charge_for_a_first_refusal():
    def charges_once(request, url, memory):
        if b"capital of France" in request.body:
            memory.setdefault("asked", time.monotonic())
        response = counts_late(request, url, memory)
        if request.path.endswith("/tokens") and time.monotonic() > memory.get("asked", float("inf")) + 2:
            return envelope(200, {**response.data, "tokens": max(0, response.data["tokens"] - 1)})
        return response

    assert "a question costs no token" in breaches(contract(charges_once, "prompts", "--fail-fast"))[0]


@pytest.mark.slow
def test_a_lag_hides_no_usage_by_a_refused_prompt():
    def counts_a_refusal(request, url, memory):
        if b"Mars/Olympus" in request.body:
            replace(request, body=request.body.replace(b"Mars/Olympus", b"Europe/Paris")).send(url)
        return counts_late(request, url, memory)

    assert "ai/usage" in breaches(contract(counts_a_refusal, "prompts", "--fail-fast"))[0]


def test_the_mocks_own_responses_are_the_same_byte_for_byte():
    paths = ["credentials", "projects", "executors", "jobs", "executions", "features", "ai/models", "ai/settings"]

    def read(url):
        responses = [Request("GET", f"/api/v1/{each}", {**LOGIN, "X-Account-ID": "123"}).send(url) for each in paths]
        assert {each.status for each in responses} == {200}
        return [each.body.replace(url.encode(), b"") for each in responses]

    with mock(now="2026-01-01") as url, mock(now="2026-01-01") as other:
        assert read(url) == read(url) == read(other)
