"""The fields and operations that only the user's document has are compared like the built-in ones."""

import copy
import functools
import json
import re
import time
from dataclasses import replace

import pytest
from support.checkout import ROOT
from support.cluster_stand_in import OPERATOR, envelope, gateway, mock, run

pytestmark = pytest.mark.any_pytest
SETTABLE, READ_ONLY = {}, {"readOnly": True}


def own_document(kind, in_update):
    document = json.loads((ROOT / "openapi.json").read_text())
    schemas = document["components"]["schemas"]
    for name in schemas.keys() & {kind, f"Created{kind}"}:
        schemas[name]["properties"]["extra"] = {}
    if in_update is not None:
        schemas[f"{kind}Update"]["properties"]["extra"] = in_update
    summary = copy.deepcopy(document["paths"]["/executions/totals"]["get"])
    summary["responses"]["200"]["content"]["application/json"] = {"schema": {"type": "object"}}
    document["paths"]["/summary"] = {"get": {**summary, "operationId": "getSummary"}}
    return json.dumps(document)


@pytest.fixture
def contract(tmp_path):
    """Runs scenarios on a server that has `GET /summary`, and the field `extra` in one kind of row."""

    def check(only, extra=lambda *_: None, summary=lambda _: {}, profile=None, kind="Project", in_update=None):
        """Both functions get the writes so far, and `extra` also the row. `in_update` is its schema in an update."""
        (tmp_path / "own.json").write_text(own_document(kind, in_update))
        writes, collection = [], f"{kind.lower()}s"

        def respond(request):
            if request.path == "/prompt-requests":  # A server need not have this deprecated path.
                return replace(request, target="/api/v1/absent").send(url)
            is_summary = request.path == "/summary"
            response = (replace(request, target="/api/v1/executions/totals") if is_summary else request).send(url)
            if request.method != "GET":
                writes.append(f"{'' if response.status < 300 else 'refused '}{request.method} {request.path}")
            if response.status not in (200, 201) or not request.path.startswith((f"/{collection}", "/summary")):
                return response
            if is_summary:
                return envelope(200, summary(writes))
            data = response.data
            for row in data.get(collection, [data]):
                if "id" in row:
                    row["extra"] = extra(writes, {**row, "isListed": collection in data})
            return envelope(response.status, data)

        with mock(no_admin=True, profile=profile or "documented") as url, gateway(respond) as front:
            options = ["--only", only, "--openapi", tmp_path / "own.json", "--fail-fast"]
            options += ["--profile", profile] if profile else []
            return run("contract", "--base-url", front.url, *OPERATOR, *options)

    return check


def updates(writes, row, prefix=""):
    return sum(bool(re.fullmatch(rf"{prefix}PUT /\w+/{row['id']}", write)) for write in writes)


def version(writes, row):
    return 1 + updates(writes, row)


@functools.cache
def first_seen(*_):
    return time.strftime("%FT%TZ", time.gmtime())


def edited_at(writes, row):
    return first_seen(row["name"], updates(writes, row)) if updates(writes, row) else None


def slug(_, row):
    return row.get("name", "").upper()


def deleted_jobs(writes):
    return sum(write.startswith("DELETE /jobs") for write in writes)


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.slow)


@pytest.mark.parametrize("only, extra", [
    ("consistency", lambda writes, row: "" if updates(writes, row) else "fast"),
    slow("consistency", lambda writes, row: {"age": int(time.time()), "kept": not updates(writes, row)}),
    slow("side-effects", lambda writes, _: 0 if deleted_jobs(writes) else 9),
    slow("side-effects", lambda writes, _: {"jobs": 0 if deleted_jobs(writes) else 9}),
    slow("consistency", lambda writes, row: updates(writes, row) % 2 == 0),
])
def test_a_write_that_changes_a_custom_field_fails(contract, only, extra):
    result = contract(only, extra)
    assert result.returncode == 1 and re.search("BREACH .*found that .*extra", result.stdout), result.stdout


@pytest.mark.parametrize("only, extra, reason", [
    ("consistency", updates, "the server sets at an update"),
    slow("projects,consistency,isolation,side-effects", lambda *_: time.time(), "changes without a write"),
    slow("side-effects", lambda writes, _: 9 - deleted_jobs(writes), "may follow from other rows"),
    slow("side-effects", lambda writes, _: {"jobs": 9 - deleted_jobs(writes)}, "may follow from other rows"),
    slow("projects,consistency", lambda _, row: len(row["description"]), "the server sets at an update"),
])
def test_a_custom_field_that_may_change_is_listed(contract, only, extra, reason):
    result = contract(only, extra)
    assert result.returncode == 0 and f"not checked: projects.extra, which {reason}" in result.stdout, result.stdout


@pytest.mark.parametrize("only, extra, server", [
    ("projects,consistency", version, {"in_update": READ_ONLY}),
    slow("projects,consistency", version, {"in_update": SETTABLE}),
    slow("projects,consistency", updates, {"in_update": SETTABLE, "profile": "server"}),
    slow("jobs", lambda writes, row: {"version": version(writes, row)}, {"in_update": SETTABLE, "kind": "Job"}),
    slow("credentials,consistency", version, {"in_update": SETTABLE, "kind": "Credential"}),
    slow("consistency", edited_at, {"in_update": SETTABLE}),
    slow("projects,consistency", lambda _, row: row.get("modifiedBy") or row.get("createdBy"), {}),
    slow("executors,consistency", slug, {"kind": "Executor", "profile": "server"}),
    slow("executors,consistency", slug, {"kind": "Executor", "profile": "server", "in_update": READ_ONLY}),
    slow("consistency", lambda _, row: row.get("webhookMethod") == "POST", {"kind": "Executor"}),
])
def test_an_update_may_change_a_field_that_records_it_or_follows_from_it(contract, only, extra, server):
    result = contract(only, extra, **server)
    assert result.returncode == 0, result.stdout
    assert result.stdout.count("which the server sets at an update") == 1, result.stdout
    assert "never set" not in result.stdout or only == "consistency", result.stdout


@pytest.mark.slow
def test_a_version_may_grow_only_if_an_update_changes_a_value(contract):
    history = {}

    def changes(_, row):
        states = history.setdefault(row["id"], [row["archived"]])
        states += [row["archived"]] * (states[-1] != row["archived"])
        return len(states)

    # The stand-in ignores a version that is sent, so the schema allows none that the suite would guess.
    result = contract("credentials", changes, kind="Credential", in_update={"type": "integer", "minimum": 100})
    assert result.returncode == 0 and "not checked: credentials.extra" in result.stdout, result.stdout


@pytest.mark.slow
@pytest.mark.parametrize("old, new, values", [
    ("fast", "default", '"fast" to "default"'),
    ({"password": "hush-hush-1"}, {"password": "hush-hush-2"}, "*** to ***"),
])
def test_an_overwritten_read_only_field_is_listed_with_both_values(contract, old, new, values):
    result = contract("projects", lambda writes, row: new if updates(writes, row) else old)
    assert result.returncode == 0 and f"at an update, first from {values}" in result.stdout, result.stdout


def after_update(old, new):
    return lambda writes, row: new if updates(writes, row) else old


@pytest.mark.slow
@pytest.mark.parametrize("only, extra, server", [
    ("consistency", after_update("a-slug", ""), {"kind": "Executor"}),
    ("consistency", after_update("a-slug", ""), {"kind": "Executor", "profile": "server"}),
    ("projects", after_update("fast", None), {"in_update": READ_ONLY}),
    ("consistency", after_update("fast", ""), {"in_update": SETTABLE}),
    ("consistency", after_update("fast", "default"), {"in_update": SETTABLE}),
    ("consistency", after_update(3, 5), {"in_update": SETTABLE}),
    ("consistency", after_update(None, "2030-01-01T00:00:00Z"), {"in_update": SETTABLE}),
    ("consistency", lambda writes, row: 9 - updates(writes, row), {"in_update": SETTABLE}),
    ("side-effects", lambda writes, row: 1 + updates(writes, row, "(refused )?"), {"in_update": SETTABLE}),
    ("consistency", lambda writes, row: 1 if row["isListed"] else version(writes, row), {"in_update": READ_ONLY}),
], ids=[
    "blank slug", "blank slug beside a known deviation", "lost read-only field", "wiped", "overwritten",
    "raised once", "dated once", "falling", "raised by a refused update", "stale in the list",
])
def test_an_update_that_loses_a_custom_value_fails(contract, only, extra, server):
    result = contract(only, extra, **server)
    assert result.returncode == 1 and re.search("BREACH .*found that .*extra", result.stdout), result.stdout


@pytest.mark.slow
def test_a_known_deviation_covers_a_custom_copy_of_its_field(contract):
    result = contract("consistency", lambda _, row: row.get("modifiedBy"), profile="server")
    assert result.returncode == 0, result.stdout


@pytest.mark.parametrize("leaks", [True, slow(False)])
def test_a_clock_in_a_custom_operation_hides_no_leak(contract, leaks):
    def summary(writes):
        return {"rows": [{"at": time.time(), "projects": writes.count("POST /projects") * leaks}]}

    result = contract("isolation,determinism", summary=summary)
    assert "not checked: getSummary.rows.at, which changes without a write" in result.stdout
    assert (result.returncode, "only another one writes" in result.stdout) == (leaks, leaks), result.stdout


def minutes(writes):
    """An uptime that ticks once, between the readings of the account in which nothing happens."""
    return int("PUT /ai/settings" in writes or "POST /ai/prompt" in writes)


@pytest.mark.slow
@pytest.mark.parametrize("only, uptime", [
    ("isolation", minutes),
    ("isolation", lambda writes: f"{7 + minutes(writes)} min"),
    ("isolation", lambda writes: minutes(writes) * (1 + int(time.monotonic() / 13))),
    ("isolation", lambda writes: ["Monday, UTC", "Tuesday, UTC"][minutes(writes)]),
    ("prompt-log", minutes),
    ("prompt-log", lambda writes: ["running", "success"][minutes(writes)]),
], ids=["number", "text", "every 13 s", "word", "beside prompts", "status beside prompts"])
def test_a_slow_clock_in_a_custom_operation_is_no_leak(contract, only, uptime):
    result = contract(only, summary=lambda writes: {"uptime": uptime(writes)})
    assert result.returncode == 0 and "not checked: getSummary.uptime, which" in result.stdout, result.stdout


@pytest.mark.slow
@pytest.mark.parametrize("only, leak", [
    ("isolation", lambda writes: writes.count("POST /projects")),
    ("isolation", lambda writes: list(range(writes.count("POST /jobs")))),
    ("isolation", lambda writes: {f"job {id}": "daily" for id in range(writes.count("POST /jobs"))}),
    ("isolation", lambda writes: "POST /executors" in writes),
    ("isolation", lambda writes: ["local"] * ("POST /executors" in writes)),
    ("isolation", lambda writes: "local" * ("POST /executors" in writes)),
    ("prompt-log", lambda writes: writes.count("POST /ai/prompt")),
    ("prompt-log", lambda writes: writes.count("refused POST /ai/prompt")),
    ("isolation", lambda writes: "isolation-..." * ("POST /executors" in writes)),
    ("isolation", lambda writes: "127.0.0.1" * ("POST /executors" in writes)),
    ("prompt-log", lambda writes: "Remind me to..." * ("POST /ai/prompt" in writes)),
    ("prompt-log", lambda writes: "platform" * ("POST /ai/prompt" in writes)),
], ids=[
    "count", "list", "map", "flag", "distinct values", "latest value", "prompts", "refused prompts",
    "shortened name", "host", "shortened prompt", "provider",
])
def test_a_slow_clock_hides_no_leak(contract, only, leak):
    result = contract(only, summary=lambda writes: {"uptime": minutes(writes), "rows": leak(writes)})
    assert result.returncode == 1 and "another one writes, found that rows changed" in result.stdout, result.stdout


def test_the_terminal_names_every_custom_part_that_was_not_tried(tmp_path):
    document = json.loads(own_document("Job", {"enum": ["low", "high"]}))
    paths, schemas = document["paths"], document["components"]["schemas"]
    schemas["JobCreate"]["properties"] |= {"queue": {"type": "string"}, "pausedAt": READ_ONLY}
    for path in ("/jobs", "/summary"):
        paths[path]["get"]["parameters"].append({"name": "queue", "in": "query", "schema": {"type": "string"}})
    actions = [f"pause{number}" for number in range(9)]
    for action in actions:
        item = copy.deepcopy(paths["/jobs/{id}"])
        operation = {**item["get"], "operationId": action}
        paths[f"/jobs/{{id}}/{action}"] = {"parameters": item.get("parameters", []), "post": operation}
    (tmp_path / "own.json").write_text(json.dumps(document))

    def respond(request):
        if "/pause" in request.path:
            return replace(request, method="GET", target=request.target.split("/pause")[0]).send(url)
        return replace(request, target=request.target.replace("/summary", "/executions/totals")).send(url)

    with mock(no_admin=True, profile="server") as url, gateway(respond) as front:
        options = ["--only", "jobs,path-ids,determinism", "--openapi", tmp_path / "own.json", "--profile", "server"]
        result = run("contract", "--base-url", front.url, *OPERATOR, *options)
    assert result.returncode == 0, result.stdout
    assert re.findall("not checked: (.*), which", result.stdout) == [
        "jobs.extra", "jobs.queue", *(f"{action} (POST /jobs/{{id}}/{action})" for action in actions),
        "the parameter queue of getSummary", "the parameter queue of listJobs",
    ]
