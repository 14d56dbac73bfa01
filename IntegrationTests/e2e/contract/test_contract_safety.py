"""`contract` against servers it must not damage, and servers that are slow, old or subtly wrong."""

import json
import re

import pytest
from support.cluster_stand_in import TEST_KEY, OPERATOR, Response, envelope, gateway, mock, older_server, rows, run

DESTRUCTIVE = re.compile(r"rotate-secret|^/cluster/(?!list-nodes)")


@pytest.fixture
def cluster():
    with mock(profile="documented", no_admin=True) as url:
        yield url


def contract(respond, *options):
    with gateway(respond) as front:
        return run("contract", "--base-url", front.url, *options), front.requests


def test_no_project_is_left_in_the_system_account(cluster):
    result, requests = contract(lambda r: r.send(cluster), *OPERATOR, "--account-id", "1", "--only", "projects,jobs")
    assert result.returncode == 2 and "would leave a project in the System account" in result.stderr
    assert [r.path for r in requests if (r.method, r.path) == ("POST", "/projects")] == []


@pytest.mark.parametrize("route", ["catch-all", "another mock", "mirror", "cluster only", "the mock itself"])
def test_destructive_checks_need_proof_of_a_mock(cluster, route):
    with mock() as other:

        def respond(request):
            if not request.target.startswith("/api/"):
                return Response(200, b'{"status":"ok"}') if route == "catch-all" else request.send(other)
            if route == "mirror":
                request.send(other)
            is_mocked = route == "the mock itself" or (route == "cluster only" and "/cluster" not in request.path)
            return request.send(other if is_mocked else cluster)

        result, requests = contract(respond, *OPERATOR, "--only", "cluster,rotation", "--except", "cluster-states")
    assert result.returncode == 0, result.stdout
    destructive = [r.path for r in requests if r.method == "POST" and DESTRUCTIVE.search(r.path)]
    assert bool(destructive) == (route == "the mock itself")
    assert all(r.headers["User-Agent"].startswith("scheduler0-mock/") for r in requests)


@pytest.mark.parametrize("fault", ["wrong types", "no JSON", "500", "accepts anything"])
def test_rows_are_deleted_whatever_the_response(cluster, fault):
    def respond(request):
        if fault == "accepts anything" and (request.method, request.path) == ("POST", "/credentials"):
            author = json.loads(request.body).get("createdBy") or "nobody"
            request.body = json.dumps({"createdBy": author}).encode()
        response = request.send(cluster)
        response.body = response.body.replace(b'"createdBy":"nobody"', b'"createdBy":""')
        if response.status != 201:
            return response
        return {
            "wrong types": envelope(201, {**response.data, "id": str(response.data["id"]), "scopes": 7}),
            "no JSON": Response(201, b"created"),
            "500": envelope(500, "timed out"),
        }.get(fault, response)

    before = rows(cluster)
    result, _ = contract(respond, *TEST_KEY, "--only", "credentials,projects,executors")
    assert result.returncode == 1
    assert rows(cluster) == before
    assert "left on the server" not in result.stdout + result.stderr


@pytest.mark.parametrize("status", [400, 404, 500])
def test_rows_that_cannot_be_deleted_are_listed(cluster, status):
    before = rows(cluster)["credentials"]
    result, _ = contract(
        lambda r: envelope(status, "no") if r.method == "DELETE" else r.send(cluster),
        *TEST_KEY, "--only", "credentials")
    left = sorted(row["id"] for row in rows(cluster)["credentials"] if row not in before)
    listed = re.search(r"left on the server: credentials ([\d, ]+) in account 123", result.stderr)[1]
    assert left and set(left) <= set(map(int, listed.split(",")))


@pytest.mark.parametrize("command", ["contract", "calibrate"])
@pytest.mark.parametrize("login", ["http://me:hunter2", "http://me:hunter2/#?", "me:hunter2", "ftp://me:a@hunter2"])
def test_a_password_in_the_base_url_is_not_printed(cluster, command, login):
    result = run(command, "--base-url", f"{login}@{cluster[7:]}", "--username", "me", "--password", "wrong")
    assert result.returncode == 2
    assert "hunter2" not in result.stdout + result.stderr


@pytest.mark.parametrize("retry_after", ["0", "Fri, 01 Jan 2021 00:00:00 GMT"])
def test_retry_after_in_the_envelope_is_respected(cluster, retry_after):
    numbers = iter(range(10_000))
    limited = envelope(429, "slow down", {"Retry-After": retry_after})
    result, _ = contract(lambda r: r.send(cluster) if next(numbers) % 7 else limited, *TEST_KEY, "--only", "projects")
    assert result.returncode == 0, result.stdout
    assert "0 failed, 0 skipped" in result.stdout


@pytest.mark.parametrize("headers", [{"Retry-After": "1"}, {"Retry-After": "9" * 30}, {}])
@pytest.mark.parametrize("allowed, code", [(0, 2), (30, 1)])
def test_a_lasting_429_ends_the_run(cluster, headers, allowed, code):
    numbers = iter(range(10_000))
    result, requests = contract(
        lambda r: r.send(cluster) if next(numbers) < allowed else envelope(429, "slow down", headers),
        *TEST_KEY, "--max-wait", "1")
    assert result.returncode == code
    assert "429" in result.stdout + result.stderr
    assert len(requests) < allowed + 15
    assert ("left on the server: credentials" in result.stderr) == bool(allowed)


@pytest.mark.parametrize("login", [TEST_KEY, OPERATOR], ids=["key", "operator"])
def test_an_older_server_is_checked_as_far_as_it_goes(cluster, login):
    before = rows(cluster)
    result, requests = contract(
        older_server(cluster), *login, "--only", "paging,projects,jobs,executors,authentication", "--report", "text=-")
    assert result.returncode == 1
    for once in ["probably an older version", "missing routes: ", "lists require limit and offset"]:
        assert sum(once in line and "already reported" not in line for line in result.stdout.splitlines()) == 1
    assert re.search("^1. BREACH .*older version", result.stdout, re.MULTILINE)
    assert "/executors" in re.search("missing routes: .*", result.stdout)[0]
    assert "found 404" not in result.stdout and "header names are read" not in result.stdout
    assert any(r.method == "POST" and r.path == "/jobs" and b"spec" in r.body for r in requests)
    assert rows(cluster) == before


def test_a_finding_names_the_operation_of_its_request(cluster):
    result, _ = contract(
        lambda r: envelope(400, "no") if r.method == "PUT" else r.send(cluster), *TEST_KEY, "--only", "freshness")
    assert "updateProject: PUT /api/v1/projects/" in result.stdout


@pytest.mark.parametrize("collection, change", [("projects", {"createdBy": ""}), ("executors", {"name": "other"})])
def test_a_known_deviation_hides_no_wrong_update_of_a_server_without_it(cluster, collection, change):
    """WriteMutations.swift has the inconsistent writes that resemble no known deviation."""

    def respond(request):
        response = request.send(cluster)
        is_hit = (request.method, response.status) == ("PUT", 200) and request.path.startswith(f"/{collection}")
        return envelope(200, response.data | change) if is_hit else response

    result, _ = contract(respond, *TEST_KEY, "--only", "consistency", "--profile", "server", "--report", "json=-")
    assert result.returncode == 1
    assert f"/{collection}" in json.dumps(json.loads(result.stdout)["findings"])
