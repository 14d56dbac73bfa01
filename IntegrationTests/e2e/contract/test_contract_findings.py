"""How `contract` groups, orders and explains what it finds."""

import json
import os
import subprocess
import time
from dataclasses import replace

import pytest
from support.checkout import ROOT
from support.cluster_stand_in import TEST_KEY, LOGIN, OPERATOR, Request, Response, envelope, gateway, mock, run


def contract(url, only, *options):
    return run("contract", "--base-url", url, *OPERATOR, "--only", only, *options)


def findings(url, only, *options):
    return json.loads(contract(url, only, "--report", "json=-", *options).stdout)["findings"]


def leaking(url):
    """Shows the secret of the newest credential in a field of every project."""
    secrets = []

    def respond(request):
        response = request.send(url)
        if request.path == "/credentials" and response.status == 201:
            secrets.append(response.data["plaintextSecret"])
        if request.path == "/projects" and response.status == 201:
            return envelope(201, {**response.data, "modifiedBy": secrets[-1]})
        return response

    return respond


def test_a_leak_is_one_finding_and_comes_first(tmp_path):
    scenarios, file = "routing,projects,jobs,bodies", tmp_path / "baseline.json"
    with mock(profile="server") as url, gateway(leaking(url)) as front:
        result = contract(front.url, scenarios, "--baseline", file, "--write-baseline")
    assert "1. BREACH expected no secret in the answer" in result.stdout
    assert result.stdout.count("BREACH expected no secret") == 1
    causes = {row["cause"] for row in json.loads(file.read_text())["accepted"]}
    assert {f"{name}: no secret in the answer" for name in ("projects", "jobs", "bodies")} <= causes


def test_the_curl_line_asks_for_the_kind_of_key_that_showed_the_fault():
    with mock(profile="documented") as url:

        def respond(request):
            response = request.send(url)
            if request.method == "DELETE" and request.path.startswith("/projects/") and response.status == 403:
                return replace(request, headers={**LOGIN, "X-Account-ID": "123"}).send(url)
            return response

        with gateway(respond) as front:
            (finding,) = findings(front.url, "scopes", "--account-id", 123)
            command = ["sh", "-c", finding["curl"]]
            asked = subprocess.run(command, check=False, capture_output=True, text=True)
            assert "READ_KEY: set it to the key of a credential of account 123" in asked.stderr
            body = json.dumps({"createdBy": "me", "scopes": ["read"]}).encode()
            made = Request("POST", "/api/v1/credentials", {**LOGIN, "X-Account-ID": "123"}, body).send(url).data
            keys = {**os.environ, "READ_KEY": made["apiKey"], "READ_SECRET": made["plaintextSecret"]}
            shown = subprocess.run(command, check=True, capture_output=True, text=True, env=keys)
    assert shown.stdout.split()[1] == str(finding["exchange"]["response"]["status"])
    assert front.requests[-1].headers["X-API-Key"] == made["apiKey"]


def test_a_negative_limit_needs_may_harm():
    with mock(profile="documented", no_admin=True) as url, gateway(lambda request: request.send(url)) as front:
        for options, count in (([], 0), (["--may-harm"], 4)):
            assert contract(front.url, "paging", *options).returncode == 0
            assert sum("limit=-" in request.target for request in front.requests) == count


def test_exec_warns_of_an_applications_requests_and_not_of_the_suites(cli, program, documented):
    suite = f"{program} contract --except quotas,backups --webhook-listen 127.0.0.1:0"
    application = 'curl -s "$SCHEDULER0_BASE_URL/api/v1/executions" -H "X-API-Key: api-key" '
    application += '-H "X-Secret-Key: api-secret" -H "X-Account-ID: 123"'
    result = cli("exec", "--strict-requests", "--", "sh", "-c", f"{suite} && {application}", timeout=300)
    assert result.returncode == 0 and " 0 contract violations" in result.stderr, result.stdout + result.stderr
    lines = [line for line in result.stderr.splitlines() if "contract: scenario" not in line]
    assert len(lines) == 5 and "fifty-executions-a-page (1)" in lines[3], result.stderr


def test_a_missing_allow_header_is_one_whole_sentence():
    with mock(profile="server") as url:
        (finding,) = findings(url, "routing", "--profile", "documented")
    assert finding["sentence"] == "PATCH /projects is not allowed: expected GET in Allow, found no Allow header"
    assert finding["count"] == 4


def test_calibrate_quotes_a_failure_that_comes_with_status_200():
    failure = Response(200, b'{"success": false, "data": "the disk is full"}')
    with mock() as url, gateway(lambda r: failure if r.path.startswith("/executions") else r.send(url)) as front:
        output = run("calibrate", "--base-url", front.url, *TEST_KEY).stdout
    assert "the disk is full" in output and "unexpected body" not in output


@pytest.mark.parametrize("blocks", [False, True])
def test_a_task_may_take_longer_than_the_timeout(blocks):
    ends = []
    with mock(profile="documented") as url:

        def respond(request):
            response = request.send(url)
            if not request.path.startswith("/async-tasks/"):
                return response
            ends.append(time.monotonic() + 5)
            time.sleep(max(ends[0] - time.monotonic(), 0) * blocks)
            is_running = time.monotonic() < ends[0]
            return envelope(200, {**response.data, "state": 1, "output": ""}) if is_running else response

        with gateway(respond) as front:
            assert findings(front.url, "projects", "--timeout", 4) == [] and ends


def test_a_finding_has_its_rule_and_the_values_of_the_api(tmp_path):
    with mock(profile="server") as url:

        def respond(request):
            response = request.send(url)
            is_log = request.path == "/executions"
            return replace(response, body=response.body.replace(b'"state":2', b'"state":1')) if is_log else response

        with gateway(respond) as front:
            result = contract(front.url, "local-executors", "--profile", "server", "--report", f"html={tmp_path}/html")
    rule = "reported runs appear in the log and its totals"
    assert f"1. BREACH {rule}: expected their states: [0, 1, 2], found [0, 1]" in result.stdout
    assert '"tag">known deviation<' in (tmp_path / "html").read_text()


@pytest.mark.parametrize(
    "release",
    ["c5d90d6"]
    + [
        pytest.param(each, marks=pytest.mark.slow)
        for each in (
            "48bf352", "284c0ab", "1afe4c1", "6f13c3d", "1e99546", "46fdd14", "48a156d", "f026547", "236a09d",
            "cceba55", "8b4dae3", "3c58861", "c9c277f", "d06d1c1",
        )
    ],
)
def test_a_baseline_of_an_earlier_release_accepts_its_server_and_no_new_fault(tmp_path, release):
    baseline = ["--baseline", ROOT / f"Fixtures/releases/{release}/contract-baseline.json"]
    # Before 0.6.0, the profile did not have these deviations.
    later = [
        "projects-lose-authors", "zero-is-a-value", "deleting-twice-succeeds", "negative-retries-accepted",
        "unknown-accounts-unchecked", "unknown-features-removed", "trailing-text-ignored", "any-path-is-restored",
        "empty-executor-list-is-short",
    ]
    absent = later if release in ("48bf352", "284c0ab") else []
    with mock(profile="server", no_quirk=absent, backup_dir=tmp_path) as url:
        result = run("contract", "--base-url", url, *OPERATOR, "--except", "runs,quotas", *baseline)
        assert result.returncode == 0, result.stdout

        def respond(request):
            is_hit = request.method == "DELETE" and request.path.startswith("/jobs/")
            return envelope(400, "deletedBy is required") if is_hit else request.send(url)

        with gateway(respond) as front:
            assert ". BREACH jobs can be deleted: " in contract(front.url, "jobs", *baseline).stdout


def test_the_fields_of_an_update_come_from_the_document(tmp_path):
    document = json.loads((ROOT / "openapi.json").read_text())
    del document["webhooks"]
    document["components"]["schemas"]["ProjectUpdate"]["properties"]["name"] = {"type": "string"}
    (tmp_path / "own.json").write_text(json.dumps(document))
    with mock(profile="documented") as url:
        (finding,) = findings(url, "projects", "--openapi", tmp_path / "own.json")
    assert finding["check"] == "projects: updateProject stores name"
