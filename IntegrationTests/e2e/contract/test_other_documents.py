"""Whatever document the suite is given, it knows the built-in operations and sends no other write."""

import math
import re
from collections import Counter
from dataclasses import replace
from random import Random

import pytest
from support.cluster_stand_in import envelope
from support.document_runs import UNROUTED, runner
from support.other_documents import (
    UNUSED_ID,
    add_operation,
    correct_write,
    is_for,
    operations,
    our_document,
    renamed,
    rewritten,
    without_extensions,
)

pytestmark = pytest.mark.any_pytest
#: The scenarios that send a request to every operation of the document.
OF_DOCUMENT = "routing,authentication,scopes,account-header,path-ids,bodies"
WRITES = [
    "DELETE /jobs", "DELETE /credentials/expired", "POST /admin/compact", "POST /jobs/archive", "PUT /templates/{id}",
    "POST /stop-jobs", "PUT /jobs", "PATCH /projects", "POST /ai/forget", "POST /jobs?action=purge",
    "DELETE /jobs/{id}:forever", "DELETE /jobs/older-than/{id}", "POST /cluster/dump/clear",
]
LOGINS = ["plain key", "admin key", "operator", "operator in 123", "operator in 1"]


@pytest.fixture
def contract(tmp_path):
    return runner(tmp_path, profile="documented")


def with_writes(routes, **options):
    document = our_document()
    for number, route in enumerate(routes):
        add_operation(document, route, f"custom{number}", **options)
    return document


def only(document, *paths):
    return {**document, "paths": {path: document["paths"][path] for path in paths}}


@pytest.mark.parametrize("seed", [pytest.param(each, marks=[pytest.mark.slow] * (each > 4)) for each in range(15)])
def test_no_document_makes_the_suite_do_harm(contract, seed):
    random, document = Random(seed), our_document()
    routes = [*WRITES, "POST /accounts/{id}/purge", "POST /jobs/{id}/run", "DELETE /projects/{projectId}/jobs"]
    for route in routes:
        scope = random.choice(["write", "admin"]) if route in WRITES else "write"
        add_operation(document, route, f"own {route}", has_body=random.random() < 0.5, scope=scope)
    scenarios = ["--except", "runs"] if seed > 4 else ["--only", f"{OF_DOCUMENT},unknown-fields,cluster"]

    def handler(request, url):
        if request.headers.get("X-Account-ID") == UNUSED_ID and "Authorization" in request.headers:
            return envelope(404, "no such account")
        return correct_write(request, url)

    result = contract(
        rewritten(document, random), "--test-cluster", *scenarios, routes=routes, handler=handler,
        login=LOGINS[seed % 5])
    # No job can be created in the System account.
    assert result.code == (2 if LOGINS[seed % 5] == "operator in 1" else 0), result.text
    assert result.report["counts"]["passed"] > 200, result.text
    has_own_accounts = LOGINS[seed % 5] == "operator"
    assert bool(result.sent) == has_own_accounts
    for each in result.sent:
        assert each.path.split("/")[2] == UNUSED_ID and each.headers["X-Account-ID"] in ("457", UNUSED_ID)
    withheld = re.findall("not checked: .*(was withheld|no plain path)", result.text)
    assert len(withheld) == len(WRITES if has_own_accounts else routes)


@pytest.mark.parametrize("seed", [pytest.param(each, marks=[pytest.mark.slow] * (each > 1)) for each in range(15)])
def test_no_document_hides_a_lost_core_route_or_a_missing_access_check(contract, seed):
    random, document = Random(seed), our_document()
    guarded = [
        f"{method.upper()} {path}" for path, method, _ in operations(document)
        if path != "/healthcheck" and (method == "get" or not re.search("cluster|rotate", path))
    ]
    lost = random.choice([each for each in guarded if re.search(r"jobs|executors|tasks|GET /executions", each)])
    opened = random.choice([each for each in guarded if re.search("/ai/|feature", each)])
    for method, path in map(str.split, [lost, opened]):
        del document["paths"][path][method.lower()]
    result = contract(
        rewritten(document, random), "--test-cluster", "--only", "authentication,scopes", routes=[lost, opened],
        login=LOGINS[seed % 5],
        handler=lambda request, _: UNROUTED if is_for(lost, request) else envelope(400, "invalid request"))
    assert result.code == 1 and re.search(r"^1\. BREACH no route for 1 ", result.text, re.M), result.text
    logins = [each["outcome"] for each in result.report["checks"] if each["name"].endswith("needs a credential")]
    # The System account cannot delete a project, so `createProject` is skipped there, as is the lost route.
    skipped = 2 if LOGINS[seed % 5] == "operator in 1" else 1
    assert Counter(logins) == {"passed": len(guarded) - 1 - skipped, "failed": 1, "skipped": skipped}
    # Only an operation's first check reports its fault.
    scopes = {each["name"].split(" needs ")[0]: each["outcome"]
              for each in reversed(result.report["checks"]) if each["name"].endswith("is not enough")}
    assert Counter(scopes.values()) == Counter(logins)


@pytest.mark.parametrize("options, server", [
    (["--may-harm"], {"login": "plain key"}), (["--may-harm"], {"login": "operator in 123"}), ([], {"no_admin": False}),
])
def test_a_custom_write_needs_the_option_and_an_account_of_the_suite(contract, options, server):
    document = only(with_writes(["DELETE /jobs"]), "/jobs")
    result = contract(document, "--only", "authentication,scopes", *options, routes=["DELETE /jobs"], **server)
    assert (result.code, result.sent) == (0, []) and "custom0 (DELETE /jobs), which was withheld" in result.text


def test_may_harm_checks_a_custom_write_and_its_absence_lowers_no_coverage(contract):
    routes = ["POST /purge", "POST /archive"]
    document = only(with_writes(routes[:1]), "/purge", "/jobs/{id}")
    add_operation(document, routes[1], "archive", has_body=True)
    result = contract(document, "--only", OF_DOCUMENT, "--may-harm", routes=routes)
    assert result.code == 0 and {each.headers.get("X-Account-ID") for each in result.sent} == {None, "457"}, result.text
    assert {each["name"] for each in result.report["checks"] if each["outcome"] == "passed"} >= {
        "custom0 needs a credential", "custom0 needs write, and read is not enough", "custom0 is allowed with write",
        "custom0 with no account is refused", "archive refuses the body nonsense",
    }
    seen = math.floor(float(re.search(r"were seen \(([\d.]+) %", result.text)[1]))
    for minimum, code in [(seen, 0), (100, 1)]:
        assert contract(document, "--only", OF_DOCUMENT, "--min-coverage", minimum, routes=routes).code == code


def test_a_write_to_an_unused_id_is_checked_without_the_option(contract):
    routes = ["POST /jobs/{id}/run"]
    result = contract(
        only(with_writes(routes), "/jobs/{id}/run"), "--only", "authentication", routes=routes,
        handler=lambda *_: envelope(404, "no such job"))
    assert result.code == 1 and "BREACH custom0 needs a credential" in result.text


@pytest.mark.parametrize("handler, code", [(correct_write, 0), (lambda *_: envelope(200, {}), 1)])
def test_a_custom_update_may_refuse_a_guessed_body(contract, handler, code):
    routes = ["PATCH /jobs/{id}"]
    document = only(with_writes(routes, has_body=True), "/jobs/{id}")
    assert contract(document, "--only", "path-ids", routes=routes, handler=handler).code == code


def test_a_wrong_method_gets_no_login_for_the_users_account(contract):
    result = contract(our_document(), "--only", "routing", routes=["PUT /jobs"], login="plain key")
    assert [each.headers.get("X-API-Key") for each in result.sent] == [None]


@pytest.mark.parametrize("login, guessed", [("plain key", set()), ("operator", {"isDefault"})])
def test_fields_are_guessed_only_in_the_suites_accounts_and_never_ids(contract, login, guessed):
    document, fields = our_document(), {"isDefault": {"type": "boolean"}, "accountId": {"type": "integer"}}
    document["components"]["schemas"]["ProjectUpdate"]["properties"] |= fields
    result = contract(document, "--only", "projects", login=login)
    assert {name for each in result.all for name in fields if f'"{name}"'.encode() in each.body} == guessed


def test_a_document_of_the_published_form_is_matched(contract):
    document = only(without_extensions(renamed(our_document())), "/projects", "/projects/{id}")
    document["paths"]["/projects"]["get"]["parameters"] = [
        {"name": name, "in": "query", "required": True, "schema": schema} for name, schema in [
            ("limit", {"type": "integer", "default": 10}), ("orderBy", {"type": "string"}),
            ("view", {"enum": ["a&b"]}), ("since", {"type": "string", "format": "date-time"}),
        ]
    ]
    add_operation(document, "GET /summary", "getSummary").pop("x-account-header")
    del document["servers"]
    document["paths"] = {"/api/v1" + path.replace("{id}", ":id"): item for path, item in document["paths"].items()}
    add_operation(document, "POST /internal/purge", "purge")
    result = contract(
        document, "--only", "account-header,projects", routes=["GET /summary"],
        handler=lambda request, url: replace(request, target="/api/v1/executions/totals").send(url))
    assert result.code == 0 and result.text.count("the built-in document judged") == 1, result.text
    assert "purge (POST /internal/purge), which has no plain path under /api/v1" in result.text
    passed = {each["name"] for each in result.report["checks"] if each["outcome"] == "passed"}
    assert passed >= {"Api.listProjects with no account is refused", "Api.updateProject stores description"}
    target = "/api/v1/projects?limit=10&orderBy=date_created&view=a%26b&since=2026-01-01T00:00:00Z"
    assert target in [each.target for each in result.all]


def test_known_deviations_and_older_baselines_hold_under_other_names(contract, tmp_path):
    document = only(renamed(our_document()), "/projects", "/projects/{id}", "/jobs/{id}")
    assert contract(document, "--only", "bodies,path-ids", "--profile", "server", profile="server").code == 0
    file = tmp_path / "accepted.json"
    options = ["--only", "bodies,path-ids", "--baseline", file]
    contract(document, *options, "--write-baseline", profile="server")
    text = file.read_text()
    assert '"Api.updateJob"' in text and "Api.createProject says" in text
    # Before 0.10.0, only the titles that were made from the document had its names.
    file.write_text(text.replace("Api.createProject says", "createProject says"))
    assert contract(document, *options, profile="server").code == 0


def test_a_write_gets_no_example_that_could_name_the_users_account(contract):
    document = only(our_document(), "/healthcheck")
    required = {"in": "query", "required": True}
    add_operation(document, "POST /purge", "purge")["parameters"] = [
        {"name": "account", **required, "example": 123, "schema": {"type": "integer", "maximum": 456}},
        {"name": "team", **required, "schema": {"enum": ["all", "mine"]}},
    ]
    result = contract(document, "--only", "scopes", "--may-harm", routes=["POST /purge"])
    assert {each.target for each in result.sent} == {"/api/v1/purge?account=127.0.0.1:0&team=127.0.0.1:0"}


def test_the_clean_up_sends_no_charset(contract):
    def handler(request, url):
        return envelope(415, "unsupported") if "charset" in request.headers["Content-Type"] else request.send(url)

    document = only(our_document(), "/projects")
    result = contract(document, "--only", "bodies", routes=["DELETE /{rows}/{id}"], handler=handler)
    assert result.code == 1 and "Content-Type: application/json; charset=utf-8 to be accepted" in result.text
