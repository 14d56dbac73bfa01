"""Servers that differ from the mock and are correct, and runs that meet each other or a developer's data."""

import json
import re
import time
from dataclasses import replace
from urllib.parse import parse_qs, urlsplit

import pytest
from scheduler0_mock import Server
from support.cluster_stand_in import (
    KEY, LOGIN, OPERATOR, PASSWORD, Request, Response, envelope, gateway, mock, rows, run,
)
from support.other_documents import operations, our_document

LISTS = ("/credentials", "/projects", "/executors", "/jobs")


@pytest.fixture
def cluster():
    with mock(profile="documented", no_admin=True) as url:
        yield url


@pytest.fixture
def check(tmp_path):
    def contract(respond, *options, document=None, login=OPERATOR):
        if document:
            (tmp_path / "own.json").write_text(json.dumps(document))
            options += ("--openapi", tmp_path / "own.json")
        with gateway(respond) as front:
            return run("contract", "--base-url", front.url, *login, *options)

    return contract


def selections(quick):
    return [["--only", quick], pytest.param(["--except", "runs"], marks=pytest.mark.slow)]


def with_errors(media_type, field):
    document = our_document()
    schema = {"type": "object", "required": [field], "properties": {field: {"type": "string"}}}
    content = {media_type: {"schema": schema}}
    for _, _, operation in operations(document):
        for status in operation["responses"]:
            if int(status) >= 400:
                operation["responses"][status] = {"description": "An error.", "content": content}
    return document


def errors_as(url, media_type, field):
    def respond(request):
        response = request.send(url)
        if response.status < 400 or not response.body.startswith(b"{"):
            return response
        body = {field: response.data if isinstance(response.data, str) else "refused", "status": response.status}
        return Response(response.status, json.dumps(body).encode(), {**response.headers, "Content-Type": media_type})

    return respond


@pytest.mark.parametrize("form", [("application/problem+json", "detail"), ("application/json", "error")])
@pytest.mark.parametrize("options", selections("projects,suggestions,send-times"))
def test_the_document_decides_the_form_of_errors(cluster, check, form, options):
    result = check(errors_as(cluster, *form), *options, document=with_errors(*form))
    assert result.returncode == 0 and "left on the server" not in result.stderr, result.stdout


@pytest.mark.parametrize("document", [None, with_errors("application/problem+json", "title")], ids=["ours", "other"])
def test_errors_that_the_document_does_not_describe_fail(cluster, check, document):
    respond = errors_as(cluster, "application/problem+json", "detail")
    assert check(respond, "--only", "projects", document=document).returncode == 1


def with_pages(default, maximum):
    document = our_document()
    document["components"]["parameters"]["Limit"]["schema"].update(default=default, maximum=maximum)
    return document


def pages_of(url, default, maximum):
    def respond(request):
        query = {name: values[0] for name, values in parse_qs(urlsplit(request.target).query).items()}
        limit = query.pop("limit", str(default))
        if request.method != "GET" or request.path not in LISTS or not limit.isdigit() or limit == "0":
            return request.send(url)
        rest = re.sub(r"limit=\d*&?", "", urlsplit(request.target).query)
        size = 101 if int(limit) > maximum else min(int(limit), 100)
        response = replace(request, target=f"/api/v1{request.path}?limit={size}&{rest}").send(url)
        if response.status == 429:
            return envelope(429, f"at most {maximum} rows")
        if response.status != 200:
            return response
        return envelope(200, {**response.data, "limit": int(limit)}, response.headers)

    return respond


@pytest.mark.parametrize("sizes", [(25, 500), (20, 30)])
@pytest.mark.parametrize("options", selections("paging,batches"))
def test_the_document_decides_the_sizes_of_pages(cluster, check, sizes, options):
    result = check(pages_of(cluster, *sizes), *options, document=with_pages(*sizes))
    assert result.returncode == 0, result.stdout


def test_pages_that_differ_from_the_document_fail(cluster, check):
    result = check(lambda r: r.send(cluster), "--only", "paging", document=with_pages(25, 500))
    assert result.returncode == 1 and "expected limit 25, found 10" in result.stdout


@pytest.mark.parametrize("policy, code", [("one origin", 0), ("a list", 0), ("403", 0), ("not for errors", 1)])
def test_cors_need_not_allow_every_origin(cluster, check, policy, code):
    def respond(request):
        if policy == "403" and "Origin" in request.headers:
            return Response(403, b"Invalid CORS request", {"Content-Type": "text/plain"})
        response = request.send(cluster)
        if policy == "one origin":
            response.headers["Access-Control-Allow-Origin"] = "https://console.example"
        elif policy == "a list" or response.status >= 400:
            response.headers.pop("Access-Control-Allow-Origin", None)
        return response

    assert check(respond, "--only", "health,browsers").returncode == code


@pytest.mark.parametrize("options", selections("executors,test-invoke,jobs"))
@pytest.mark.parametrize("refused, code", [(rb"127\.0\.0\.1", 0), (rb"", 1)], ids=["loopback", "every URL"])
def test_a_server_may_refuse_webhooks_to_loopback(cluster, check, refused, code, options):
    def respond(request):
        response = replace(request, body=re.sub(rb'(?<=Url":")https?://' + refused + rb'[^"]*', b"", request.body))
        if response.body == request.body or not request.path.startswith("/executors"):
            return request.send(cluster)
        return envelope(400, "this address is not allowed")

    before = rows(cluster)
    result = check(respond, *options, login=[*KEY, "--test-cluster"])
    assert (result.returncode, rows(cluster)) == (code, before), result.stdout
    assert ("which the server refuses" in result.stdout) == (code == 0)


@pytest.mark.parametrize("login", [KEY[:4], PASSWORD], ids=["admin key", "operator"])
@pytest.mark.parametrize("options", selections("accounts,features,projects,routing"))
def test_a_server_without_accounts_may_say_so_in_json(cluster, check, login, options, monkeypatch):
    monkeypatch.setenv("SCHEDULER0_ACCOUNT_ID", "123")
    document = our_document()
    document["paths"] = {path: item for path, item in document["paths"].items() if not path.startswith("/accounts")}

    def respond(request):
        return envelope(404, "not found") if request.path.startswith("/accounts") else request.send(cluster)

    result = check(respond, "--test-cluster", *options, document=document, login=login)
    assert result.returncode == 0, result.stdout + result.stderr


@pytest.mark.parametrize("login", [OPERATOR, [*KEY, "--test-cluster"]], ids=["own accounts", "user's account"])
@pytest.mark.parametrize("command, is_elsewhere", [("contract", False), ("contract", True), ("calibrate", True)])
def test_a_second_run_ends_before_it_disturbs_the_first(check, login, command, is_elsewhere, tmp_path):
    second = []

    def respond(request):
        if (request.method, request.path) == ("PUT", "/projects/1") and not second:
            variables = {"TMPDIR": str(tmp_path)} if is_elsewhere else {}
            with gateway(lambda r: r.send(url)) as front:
                second.extend([run(command, "--base-url", front.url, *login, **variables), front.requests])
        return request.send(url)

    seed = {"accounts": [{"id": 1}, {"id": 123}], "credentials": [{"apiKey": "api-key", "apiSecret": "api-secret"}]}
    if login == OPERATOR:
        seed = {"accounts": [{"id": 1}]}
    else:
        seed["credentials"][0].update(accountId=123, scopes=["read", "write", "execute"])
    (tmp_path / "seed.json").write_text(json.dumps(seed))
    with mock(profile="documented", no_admin=True, seed_file=tmp_path / "seed.json") as url:
        first = check(respond, "--only", "freshness,projects", login=login)
    result, requests = second
    assert (first.returncode, result.returncode) == (0, 2), first.stdout
    assert "overlap" in result.stderr and ("was killed" in result.stderr) == is_elsewhere
    # A key's scopes are probed with an unused ID.
    assert [r.path for r in requests if r.method != "GET" and "999999999" not in r.path] == []


@pytest.mark.parametrize("age, code", [(60, 2), (3_700, 0)])
def test_the_rows_of_another_machines_run_count_for_an_hour(cluster, check, age, code):
    body = {"createdBy": f"contract suite {int((time.time() - age) * 1000):x}", "scopes": ["read"]}
    Request("POST", "/api/v1/credentials", {**LOGIN, "X-Account-ID": "123"}, json.dumps(body).encode()).send(cluster)
    assert check(lambda r: r.send(cluster), "--only", "health", login=KEY).returncode == code


@pytest.mark.parametrize("command", [
    ["contract", "--only", "executions,test-invoke,backups,rotation,cluster", "--account-id", "123"],
    ["contract", "--only", "test-invoke,accounts", "--test-cluster"],
    ["calibrate"],
    pytest.param(["contract", "--webhook-listen", "127.0.0.1:0"], marks=pytest.mark.slow),
], ids=["account", "test cluster", "calibrate", "whole"])
def test_a_developers_mock_is_left_as_it_was(tmp_path, command):
    with gateway(lambda r: envelope(200, "ok")) as application:
        options = {"database": tmp_path / "dev.db", "backup_dir": tmp_path, "forward_to": application.url}
        with Server(api_level=None, **options) as server:

            def control(path):
                return json.loads(Request("GET", f"/__admin/{path}", {}).send(server.url).body)

            job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "startDate": "2099-01-01T00:00:00Z"}
            headers = {**LOGIN, "X-Account-ID": "123"}
            Request("POST", "/api/v1/jobs", headers, json.dumps([{**job, "createdBy": "me"}]).encode()).send(server.url)
            before = {**control("state"), "clock": None}, control("worlds")
            result = run(*command, "--base-url", server.url, *PASSWORD)
            assert result.returncode == 0, result.stdout + result.stderr
            assert ({**control("state"), "clock": None}, control("worlds")) == before
    assert application.requests == []


def test_a_mock_that_gives_the_run_no_world_counts_as_a_cluster(check):
    with mock() as url:

        def respond(request):
            request.headers.pop("X-Mock-Contract-World", None)
            return request.send(url)

        result = check(respond, "--only", "health,jobs", login=KEY)
        assert result.returncode == 2 and "no world of its own" in result.stderr
        assert len(json.loads(Request("GET", "/__admin/worlds", {}).send(url).body)["worlds"]) == 1
