"""What a team's document leaves out excuses neither a lost core route nor a missing login check."""

import json
import re
from dataclasses import replace

import pytest
from support.cluster_stand_in import LOGIN, OPERATOR, Response, envelope, gateway, mock, run
from support.document_runs import UNROUTED, outcomes, runner, without
from support.other_documents import UNUSED_ID, add_operation, is_for, operations, our_document

pytestmark = pytest.mark.any_pytest
TOKENS = "PUT /accounts/{id}/tokens/add"


@pytest.fixture
def contract(tmp_path):
    return runner(tmp_path, profile="documented")


def as_operator(request, url):
    return replace(request, headers=LOGIN).send(url)


def page(status):
    return Response(status, b"<html>The gateway's page</html>", {"Content-Type": "text/html"})


@pytest.mark.parametrize(
    "route, response", [("POST /jobs", Response(405, b"Method Not Allowed", {})), ("POST /local-executors", UNROUTED)])
def test_a_lost_core_route_is_the_first_finding_and_a_baseline_accepts_it(contract, tmp_path, route, response):
    def check(*options):
        return contract(without(route), "--only", "executions", *options, routes=[route], handler=lambda *_: response)

    result = check()
    assert result.code == 1 and re.search(rf"^1\. BREACH no route .*{route.split()[1]}", result.text, re.M), result.text
    assert len(result.report["findings"]) == 1
    baseline = ["--only", "health", "--baseline", tmp_path / "accepted.json"]
    check(*baseline, "--write-baseline")
    assert check(*baseline).code == 0


def test_a_document_cannot_deprecate_a_core_route(contract):
    document = our_document()
    document["paths"]["/executions/totals"]["get"]["deprecated"] = True
    result = contract(document, "--only", "routing", routes=["GET /executions/totals"], handler=lambda *_: UNROUTED)
    assert result.code == 1 and "BREACH no route" in result.text


def test_keys_that_cannot_be_deleted_are_listed(contract):
    route = "DELETE /credentials/{id}"
    result = contract(
        without(route), "--only", "health", routes=[route], handler=lambda *_: Response(405, b"", {}),
        login="operator in 123", leaves_rows=True)
    assert result.code == 1 and re.search("left on the server: .*credential", result.text), result.text


def test_a_build_may_leave_the_optional_operations_out(contract):
    routes = [
        f"{method.upper()} {path}" for path, method, operation in operations(our_document())
        if "ai" in operation["tags"] or operation.get("deprecated") or re.search("rotate|cleanup|tokens", path)
    ]
    result = contract(
        without(*routes), "--only", "scopes,prompt,rotation,projects", "--may-harm", routes=routes,
        handler=lambda *_: UNROUTED)
    assert result.code == 0 and "a route which the server lacks" in result.text.splitlines()[-1], result.text
    assert "(POST /account/rotate-secret), which neither your document nor the server has" in result.text
    assert {each.headers["X-Account-ID"] for each in result.all if each.path == "/projects" and each.body} == {"457"}


def test_a_router_or_a_gateway_may_say_in_its_own_way_that_it_lacks_one(contract):
    responses = {
        "PUT /accounts/{id}/feature": envelope(404, "no such route"),
        "DELETE /accounts/{id}/feature": Response(404, b'{"detail": "Not Found"}'),
        "GET /accounts/{id}/tokens": envelope(403, "blocked"),
        "GET /accounts/{id}/execution-count": envelope(401, "blocked"),
        "GET /cluster/dump/job-queues": page(403),
        "GET /cluster/dump/job-queue-versions": page(401),
        "GET /cluster/dump/schedule-queue": page(200),
        "GET /cluster/list-nodes": Response(302, b"", {"Location": "/login"}),
        "GET /cluster/dump/job-executions-cache": Response(200, b"", {}),
        "POST /accounts": page(503),
        TOKENS: envelope(503, "this build has no tokens"),
        "GET /ai/settings": page(429),
        "GET /features": envelope(429, "too many requests"),
        "GET /ai/models": envelope(400, "no route for GET /api/v1/ai/models"),
        "PUT /ai/settings": envelope(400, "no route for PUT /api/v1/ai/settings"),
        "POST /ai/prompt/classify": envelope(500, "classify is unknown, reference 7c9e-6679"),
        "PUT /accounts/{id}": envelope(500, "Request method 'PUT' is not supported"),
    }
    routes = responses | {
        "GET /ai/no-such-route": envelope(400, "no route for GET /api/v1/ai/no-such-route"),
        "GET /ai/prompt/no-such-route": envelope(500, "no-such-route is unknown, reference 16fd-2706"),
        "POST /healthcheck": envelope(500, "Request method 'POST' is not supported"),
    }

    def handler(request, _):
        return next(response for route, response in routes.items() if is_for(route, request))

    result = contract(
        without(*responses), "--only", "authentication,scopes", routes=routes, handler=handler, login="plain key")
    assert result.code == 0 and "a route which the server lacks" in result.text.splitlines()[-1], result.text
    assert result.text.count("an access check did not reach") == len(responses)
    assert set(outcomes(result).values()) == {"passed", "skipped"} and not result.report["findings"]


@pytest.mark.parametrize("status, handler", [
    (404, as_operator), (500, lambda *_: page(500)), (429, lambda *_: envelope(429, "monthly AI quota is used up")),
    (403, lambda request, url: request.send(url) if "X-API-Key" in request.headers else envelope(403, "log in")),
])
def test_an_operations_own_wrong_response_is_not_taken_for_the_routers(contract, status, handler):
    route = "GET /accounts/{id}/tokens"
    result = contract(without(route), "--only", "authentication", routes=[route], handler=handler, login="plain key")
    assert result.code == 1 and outcomes(result)["getAccountTokens needs a credential"] == "failed", result.text
    assert re.search(rf"^1\. BREACH .*{status}", result.text, re.M), result.text


def test_an_open_operation_is_found_behind_a_router_that_uses_its_status(contract):
    def handler(request, url):
        if request.path.startswith("/cluster/dump/"):
            return request.send(url) if "X-Account-ID" in request.headers else envelope(400, "no account")
        if request.path in ("/features", "/no-such-route"):
            return envelope(200, [])
        if request.path == "/ai/models":
            return request.send(url) if "X-API-Key" in request.headers else envelope(500, "internal error")
        return envelope(400, "invalid amount") if request.method == "PUT" else envelope(*unknown[request.path[:3]])

    unknown = {"/ai": (500, "internal error"), "/ac": (400, "unknown route")}
    omitted = [TOKENS, "GET /ai/models", "GET /cluster/dump/job-queues", "GET /features"]
    routes = omitted + [f"GET {path}/no-such-route" for path in ("/accounts/{id}/tokens", "/ai", "/cluster/dump", "")]
    result = contract(without(*omitted), "--only", "authentication", routes=routes, handler=handler, login="plain key")
    failed = {name.split()[0] for name, outcome in outcomes(result).items() if outcome == "failed"}
    assert failed == {"addAccountTokens", "listAIModels", "dumpJobQueues", "listFeatures"}, result.text


def hang_up():
    raise ConnectionError


@pytest.mark.parametrize("route, failure", [("GET /accounts/{id}/tokens", lambda: page(502)), (TOKENS, hang_up)])
def test_one_failure_of_a_gateway_does_not_show_that_an_operation_is_absent(contract, route, failure):
    failures = [failure]
    result = contract(
        without(route), "--only", "authentication", routes=[route], login="plain key",
        handler=lambda request, url: failures.pop()() if failures else as_operator(request, url))
    (failed,) = [name for name, outcome in outcomes(result).items() if outcome == "failed"]
    assert result.code == 1 and failed.endswith("AccountTokens needs a credential"), result.text


@pytest.mark.parametrize("checks_login, without_caller, message", [
    (False, UNUSED_ID, "account doesn't exist"), (False, "abc", "not found"), (True, "abc", "not found"),
])
def test_an_open_write_is_found_without_changing_the_users_account(contract, checks_login, without_caller, message):
    """The handler takes a malformed ID for the caller's account."""
    def handler(request, url):
        if checks_login and "X-API-Key" not in request.headers:
            return request.send(url)
        target = request.target.replace("abc", request.headers.get("X-Account-ID", without_caller))
        return envelope(404, message) if UNUSED_ID in target else as_operator(replace(request, target=target), url)

    route = "PUT /accounts/{id}/features/all"
    result = contract(
        without(route), "--only", "authentication,scopes", routes=[route], handler=handler, login="plain key")
    assert result.code == 1 and re.search(r"^1\. BREACH .*addAllFeaturesToAccount", result.text, re.M), result.text
    assert not [each for each in result.sent if UNUSED_ID not in each.path and "X-Account-ID" in each.headers]


@pytest.mark.parametrize("response", [envelope(403, "blocked"), envelope(404, "blocked"), page(503)])
def test_a_blocked_write_gets_no_login_but_that_of_each_check(contract, response):
    result = contract(
        without(TOKENS), "--only", "authentication,scopes", routes=[TOKENS], handler=lambda *_: response,
        login="plain key")
    assert result.code == 0, result.text
    keys = [each.headers["X-API-Key"] for each in result.sent if "X-API-Key" in each.headers]
    assert len(keys) == len(set(keys)) == 3


def test_a_server_that_stops_at_an_omitted_operation_ends_the_run(tmp_path):
    def respond(request):
        has_stopped = any(each.path.startswith("/cluster/dump/") for each in front.requests)
        return hang_up() if has_stopped else request.send(url)

    dumps = [f"GET {path}" for path in our_document()["paths"] if path.startswith("/cluster/dump/")]
    (tmp_path / "own.json").write_text(json.dumps(without(*dumps)))
    options = ["--openapi", tmp_path / "own.json", "--baseline", tmp_path / "accepted.json", "--write-baseline"]
    with mock(no_admin=True) as url, gateway(respond) as front:
        result = run("contract", "--base-url", front.url, *OPERATOR, "--only", "authentication", *options)
    assert result.returncode != 0 and "stopped responding" in result.stdout, result.stdout + result.stderr
    assert not (tmp_path / "accepted.json").exists()


def test_an_open_operation_is_found_whatever_the_document_says_of_it(contract):
    document = without(TOKENS, "PUT /accounts/{id}", "POST /cluster/add-self")
    for path in ("/features", "/ai/models"):
        operation = document["paths"][path]["get"]
        operation |= {"responses": {"200": operation["responses"]["200"]}, "x-required-scope": "none"}
    result = contract(
        document, "--only", "authentication,scopes", routes=[TOKENS, "GET /features"], handler=as_operator)
    checks = outcomes(result)
    assert {name.split()[0] for name in checks if checks[name] == "failed"} == {"addAccountTokens", "listFeatures"}
    for name, scope, outcome in [
        ("addAccountTokens", "admin", "failed"), ("listFeatures", "read", "failed"),
        ("updateAccount", "admin", "passed"), ("listAIModels", "read", "passed"),
    ]:
        assert checks[f"{name} needs a credential"] == outcome
        assert checks[f"{name} needs {scope}, and {'write' if scope == 'read' else 'read'} is not enough"] == outcome
    assert "/cluster/add-self" not in [each.path for each in result.all]


def test_a_document_without_operations_is_refused(tmp_path):
    (tmp_path / "own.json").write_text('{"openapi": "3.0.3", "info": {"title": "", "version": "1"}, "paths": {}}')
    with mock() as url:
        result = run("contract", "--base-url", url, *OPERATOR, "--openapi", tmp_path / "own.json")
    assert result.returncode == 2 and "has no operation" in result.stdout + (result.stderr or "")


@pytest.mark.parametrize("reads_account, code", [(True, 0), (False, 1)])
def test_a_nested_read_may_refuse_an_unknown_account_for_its_unknown_row(contract, reads_account, code):
    def handler(request, url):
        if reads_account and request.headers.get("X-Account-ID") != "0":
            return replace(request, target=f"/api/v1/projects/{UNUSED_ID}").send(url)
        return envelope(404, "no such project")

    route, document = "GET /projects/{projectId}/jobs", our_document()
    add_operation(document, route, "listJobsOfProject", scope="read")
    result = contract(
        document, "--only", "account-header", "--profile", "server", routes=[route], handler=handler, profile="server")
    assert result.code == code, result.text


@pytest.mark.parametrize("route, parameter, at_home, code", [
    ("GET /report", "day", 200, 1), ("GET /reports/{day}", None, 200, 1), ("GET /report", "template", 404, 0),
    ("GET /report", "projectId", 200, 0),
])
def test_a_read_may_return_404_for_an_unknown_account_only_if_it_names_a_row(contract, route, parameter, at_home, code):
    def handler(request, _):
        account = request.headers.get("X-Account-ID", "")
        if not account.isdigit():
            return envelope(400, "x-account-id header is required")
        return envelope(404 if account in ("0", UNUSED_ID) else at_home, {})

    document = our_document()
    operation = add_operation(document, route, "getReport", scope="read")
    operation["parameters"] += [{"name": parameter, "in": "query", "required": True}] * bool(parameter)
    result = contract(document, "--only", "account-header", routes=[route], handler=handler)
    assert result.code == code and ("BREACH getReport with" in result.text) == bool(code), result.text


@pytest.mark.parametrize("login, has_feature, reason", [
    ("operator in 123", True, "the account has feature 2"), ("plain key", True, "may have feature 2"),
    ("operator in 123", False, None), ("operator", False, None),
])
def test_large_data_is_a_finding_only_without_its_feature(contract, tmp_path, login, has_feature, reason):
    def handler(request, url):
        return replace(request, body=request.body if has_feature else request.body.replace(b"x" * 3073, b"x")).send(url)

    seed = tmp_path / "seed.yaml"
    seed.write_text(f"extends: quickstart\naccounts: [{{id: 123, features: {[2] * has_feature}}}]")
    result = contract(
        our_document(), "--test-cluster", "--only", "job-rules", routes=["POST /jobs"], handler=handler, login=login,
        seed_file=seed)
    outcome = outcomes(result)["a job with 3073 bytes of data is refused"]
    assert (result.code, outcome) == ((0, "skipped") if has_feature else (1, "failed")), result.text
    assert not reason or reason in result.text
