"""Extreme values for the numbers, dates and durations of the three OpenAPI documents and the state document."""

import json
import re
from urllib.parse import urlencode

import pytest
from support.checkout import ROOT
from support.ports import CLOSED_URL
from support.raw_world import JOB, MAX, NOW, RawWorld

from scheduler0_mock import Server

DOCUMENTS = {
    "/api/v1": "openapi.json",
    "/__admin": "Sources/MockCore/Control/control.json",
    "": "Sources/MockCore/FlaskAPScheduler/flask-apscheduler.json",
}
NUMBERS = [-1, 0, 2**32, MAX, -MAX - 1, 1e308]
DATES = ["0000-01-01T00:00:00+23:59", "0001-01-02T00:00:00Z", "9999-12-31T23:59:59Z", "9999-12-31T23:59:59-23:59"]
DURATIONS = ["PT0S", f"PT{MAX // 1000}.807S", "2562047h"]
# The first never ends; the second has its own test.
SEPARATE = {"listenToEvents", "setState"}


@pytest.fixture(scope="module", params=["documented", "server"])
def server(request):
    with Server(now=NOW, profile=request.param, max_events=1000) as running:
        yield running


@pytest.fixture
def world(server):
    """A world with jobs, runs, scripts and a fault, saved as the snapshot `start`."""
    world = RawWorld(server.start().url)
    world.admin("POST", "reset")
    world.admin("PUT", "test", {})
    world.admin("PUT", "sinks/quickstart", {"answers": [{"status": 500}]})
    world.admin("PUT", "executors/456/outcomes", {"outcomes": [{"result": "failure", "times": 1}], "then": "live"})
    world.admin("PUT", "faults/slow", {"delay": "PT0S"})
    world.admin("PUT", "functions/a:b", {"result": "success", "delay": "PT1S"})
    world.job("0 * * * * *", retryMax=1)
    world.flask_job("1", minutes=1)
    world.api("POST", "local-executors", {"name": "local", "command": "true", "createdBy": "test"})
    world.api("GET", "local-executors/457/jobs")
    world.api("POST", "cluster/add-node?nodeId=2&nodeAddress=a&clientAddress=b")
    world.send("POST", "/api/v1/ai/prompt", {"prompt": "Remind me every day at 9am"})()
    world.advance("PT119S")
    world.admin("PUT", "snapshots/start")
    return world


def resolve(node, document):
    while "$ref" in node:
        target = document
        for step in node["$ref"].split("/")[1:]:
            target = target[step]
        node = {**target, **{key: value for key, value in node.items() if key != "$ref"}}
    return node


def variants(schema, value, document, name=""):
    """Yields copies of `value`, each with one number, date or duration of `schema` set to an extreme."""
    if not isinstance(schema, dict):
        return
    schema = resolve(schema, document)
    for part in schema.get("oneOf", []) + schema.get("anyOf", []) + schema.get("allOf", []) + [schema.get("then")]:
        yield from variants(part, value, document, name)
    fields = value if isinstance(value, dict) else {}
    for key, part in schema.get("properties", {}).items():
        yield from ({**fields, key: new} for new in variants(part, fields.get(key), document, key))
    if isinstance(schema.get("additionalProperties"), dict):
        key = next(iter(fields), "a")
        yield from ({**fields, key: new} for new in variants(schema["additionalProperties"], fields.get(key), document))
    if "items" in schema:
        yield from ([new] for new in variants(schema["items"], (value or [None])[0], document, name))
    if re.search("integer|number", str(schema.get("type"))):
        yield from NUMBERS + ([schema["maximum"]] if "maximum" in schema else [])
    elif schema.get("x-duration") or name == "age":
        yield from DURATIONS
    elif schema.get("format") == "date-time" or re.search("(date|time)$", name, re.IGNORECASE):
        yield from DATES


def requests_of(path, operation, shared, document):
    """Yields the path, query and body of each extreme request for one operation."""
    content = resolve(operation.get("requestBody", {}), document).get("content", {}).get("application/json", {})
    examples = [resolve(example, document)["value"] for example in content.get("examples", {}).values()]
    examples = examples or [content.get("example")]
    # No example may point a webhook at another host.
    examples = json.loads(re.sub(r'https?://[^"]*', CLOSED_URL, json.dumps(examples)))
    if path == "/jobs" and isinstance(examples[0], list):
        examples = [[{**JOB, "spec": "0 * * * * *"}]]
    if path == "/clock/advance":
        examples = [{}]
    known = {"accounts": 123, "projects": 123, "executors": 456, "local-executors": 457}.get(path.split("/")[1], 1)
    usual = re.sub("{.*?}", str(known), path)
    parameters = [resolve(parameter, document) for parameter in shared + operation.get("parameters", [])]
    query = {p["name"]: p.get("example", 1) for p in parameters if p["in"] == "query" and p.get("required")}
    for parameter in parameters:
        name = parameter["name"]
        for value in variants(parameter.get("schema"), None, document, name):
            if parameter["in"] == "path":
                yield path.replace(f"{{{name}}}", str(value)), query, examples[0]
            elif parameter["in"] == "query":
                yield usual, {**query, name: value, **({"wait": "PT0S"} if name == "atLeast" else {})}, examples[0]
    for example in examples:
        yield from ((usual, query, body) for body in variants(content.get("schema"), example, document))


def exercise(world):
    """What was accepted can be shown, run, exported and loaded."""
    world.admin("GET", "jobs")
    assert world.send("POST", "/__admin/clock/advance", {"by": "PT1S"})()[0] < 500
    world.round_trip()


@pytest.mark.parametrize("prefix", DOCUMENTS)
@pytest.mark.slow
def test_extreme_values_in_requests_cause_no_internal_error(world, prefix):
    document = json.loads((ROOT / DOCUMENTS[prefix]).read_text())
    cases = {
        (method.upper(), f"{prefix}{target}?{urlencode(query)}", json.dumps(body))
        for path, item in document["paths"].items()
        for method, operation in item.items()
        if isinstance(operation, dict) and operation["operationId"] not in SEPARATE
        for target, query, body in requests_of(path, operation, item.get("parameters", []), document)
    }
    accepted = 0
    for method, target, body in sorted(cases):
        print(method, target, body)
        try:
            status, data = world.send(method, target, json.loads(body))()
        except ConnectionError:
            # The real server drops the connection on a negative limit.
            assert "limit=-" in target and world.admin("GET", "settings")["profile"] == "server"
            continue
        # The mocked servers return 500 for some bad input.
        assert "internal error" not in str(data) and (status < 500 or prefix != "/__admin"), data
        if method != "GET" and status < 300:
            accepted += 1
            exercise(world)
            world.admin("POST", "snapshots/start/restore")
    assert accepted >= 10


def state_variants(value, place=""):
    if isinstance(value, dict):
        for key, field in value.items():
            yield from ((at, {**value, key: new}) for at, new in state_variants(field, f"{place}/{key}"))
    elif isinstance(value, list) and value:
        yield from ((at, [*value[:-1], new]) for at, new in state_variants(value[-1], place))
    elif type(value) in (int, float):
        # IDs end at 2^53 - 1, and new rows need some.
        yield from ((f"{place}={new}", new) for new in (2**53 - (100 if place.endswith("/id") else 1), MAX, -MAX - 1))
    elif re.match(r"\d{4}-\d\d-", str(value)) or re.search("(At|Date)$", place):
        yield from ((f"{place}={new}", new) for new in DATES[1:])
    elif str(value).startswith("PT"):
        yield from ((f"{place}={new}", new) for new in DURATIONS[:2])


@pytest.mark.slow
def test_extreme_values_in_a_state_are_loaded_or_rejected(world):
    accepted = 0
    for place, state in state_variants(world.admin("GET", "state")):
        print(place)
        status, data = world.send("PUT", "/__admin/state", state)()
        assert status in (204, 400), data
        if status == 204:
            accepted += 1
            world.send("POST", "/api/v1/jobs", [{**JOB, "spec": "0 0 9 * * *"}])()
            world.send("GET", "/api/v1/accounts/123/ai/usage")()
            exercise(world)
    assert accepted >= 100


def test_quotas_at_their_limit_do_not_overflow(server):
    world = RawWorld(f"{server.start().url}/worlds/quotas")
    assert list(world.api("PUT", "accounts/123/prompt-count", {"count": MAX}).values()) == [MAX]
    for _ in range(2):
        world.send("PUT", "/api/v1/accounts/123/execution-count", {"count": 9 * 10**18})()
        world.advance("P32D")
    world.round_trip()


def test_the_longest_interval_from_the_last_year_runs_once(world):
    world.flask_job("far", days=999_999_999, start_date="9999-01-01T00:00:00Z")
    assert world.admin("GET", "jobs/flask:far/schedule")["next"] == ["9999-01-01T00:00:00Z"]


@pytest.mark.parametrize("retries", [2**32, MAX])
def test_unchecked_retries_of_the_system_account_do_not_overflow(retries):
    with Server(now=NOW, profile="server") as server:
        world = RawWorld(server.url, account=1)
        named = {"name": "n", "description": "d", "createdBy": "test"}
        hook = {**named, "type": "webhook_url", "webhookUrl": f"{server.url}/__sink/down", "webhookMethod": "POST"}
        world.admin("PUT", "sinks/down", {"answers": [{"status": 500}]})
        project, executor = world.api("POST", "projects", named)["id"], world.api("POST", "executors", hook)["id"]
        world.job("0 * * * * *", projectId=project, executorId=executor, retryMax=retries)
        world.advance("PT20S")
        assert world.admin("GET", "sinks/down")["total"] == 5
        world.round_trip()


@pytest.mark.parametrize(
    "date", ["2031-05-06 07:08:09.5+02:00", "May 6 2031 7:08 PM GMT+3", "6/5/31 17h30m5s -0330", "Monday 20310506 07"]
)
def test_a_huge_number_in_any_part_of_a_flask_date_gets_a_response(world, date):
    for part in re.finditer(r"\d+", date):
        for number in (MAX // 10, MAX, f"00{MAX}", 10**30):
            text = f"{date[: part.start()]}{number}{date[part.end() :]}"
            job = {"id": text, "func": "a:b", "trigger": "date", "run_date": text}
            status, body = world.send("POST", "/scheduler/jobs", job)()
            assert status == 200 or body["error_message"], text
    world.round_trip()
