"""How `contract` groups, orders and explains what it finds."""

import json
import os
import subprocess
from dataclasses import replace

from support.cluster_stand_in import KEY, LOGIN, OPERATOR, Request, Response, envelope, gateway, mock, run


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
    with mock() as url:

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
    with mock(no_admin=True) as url, gateway(lambda request: request.send(url)) as front:
        for options, count in (([], 0), (["--may-harm"], 4)):
            assert contract(front.url, "paging", *options).returncode == 0
            assert sum("limit=-" in request.target for request in front.requests) == count


def test_exec_does_not_blame_the_suite_for_its_invalid_requests(cli, program):
    result = cli("exec", "--strict-requests", "--", program, "contract", "--only", "routing,path-ids")
    assert result.returncode == 0 and " 0 contract violations" in result.stderr, result.stderr


def test_a_missing_allow_header_is_one_whole_sentence():
    with mock(profile="server") as url:
        (finding,) = findings(url, "routing")
    assert (finding["sentence"], finding["count"]) == ("expected GET in Allow, found no Allow header", 4)


def test_calibrate_quotes_a_failure_that_comes_with_status_200():
    failure = Response(200, b'{"success": false, "data": "the disk is full"}')
    with mock() as url, gateway(lambda r: failure if r.path.startswith("/executions") else r.send(url)) as front:
        output = run("calibrate", "--base-url", front.url, *KEY).stdout
    assert "the disk is full" in output and "unexpected body" not in output
