"""Extreme numbers where the control API's schemas do not lead to them: in free-form objects, and for each fault.

`test_boundaries.py` covers the numbers that the schemas describe.
"""

import json
import shutil
from contextlib import suppress

import pytest
import requests
from support.checkout import APPLICATIONS
from support.raw_world import MAX, NOW, RawWorld
from support.sweeping import SWEEP, run_pytest
from test_boundaries import DOCUMENTS, ROOT, resolve, variants

from scheduler0_mock import Server

DOCUMENT = json.loads((ROOT / DOCUMENTS["/__admin"]).read_text())
EXTREMES = [-MAX - 1, -1, 0, 2**32 - 1, MAX]
#: Their free-form objects hold strings or flags, or are passed on to another operation.
WITHOUT_NUMBERS = {"beginTest", "resolveTestSettings", "takeReports", "setPrompts", "setSettings"}
#: A plugin that writes down the control calls of a pytest run.
RECORDER = """
import json
from scheduler0_mock import control

def start(url, method, body=None, *others, original=control.start, **named):
    if body:
        fields = json.loads(body) if isinstance(body, bytes) else control.as_json(body)
        with open("calls.jsonl", "a") as file:
            print(json.dumps([method, url.partition("/__admin")[2], fields]), file=file)
    return original(url, method, body, *others, **named)

control.start = start
"""


def is_free_form(schema):
    """Whether the schema has an object whose fields it does not describe."""
    schema = resolve(schema, DOCUMENT)
    if schema.get("type") == "object" and not {"properties", "additionalProperties"} & set(schema):
        return True
    parts = [*schema.get("properties", {}).values(), *schema.get("oneOf", []), *schema.get("anyOf", [])]
    return any(map(is_free_form, parts + ([schema["items"]] if "items" in schema else [])))


def free_form_operations():
    for path, item in DOCUMENT["paths"].items():
        for method in item.keys() - {"parameters"}:
            content = item[method].get("requestBody", {}).get("content", {}).get("application/json")
            if content and is_free_form(content["schema"]) and item[method]["operationId"] not in WITHOUT_NUMBERS:
                examples = [example["value"] for example in content["examples"].values()]
                yield pytest.param(method.upper(), path, examples, id=item[method]["operationId"])


def numeric_fields(value, path=()):
    """The paths of the numbers in a value, without the indices of arrays."""
    if isinstance(value, dict):
        return {found for key, field in value.items() for found in numeric_fields(field, (*path, key))}
    if isinstance(value, list):
        return {found for item in value for found in numeric_fields(item, path)}
    return {path} if type(value) in (int, float) else set()


def replaced(value, path, number):
    if isinstance(value, list):
        return [replaced(item, path, number) for item in value]
    if isinstance(value, dict) and path and path[0] in value:
        return {**value, path[0]: replaced(value[path[0]], path[1:], number)}
    return value if path else number


@pytest.fixture(scope="module")
def real_calls(tmp_path_factory):
    """What the pytest plugin sends during a sweep with findings."""
    folder = shutil.copytree(APPLICATIONS / "orders", tmp_path_factory.mktemp("sweep") / "orders")
    (folder / "recorder.py").write_text(RECORDER)
    result = run_pytest(folder, "-p", "recorder", "suite.py::test_remind", SWEEP, BUG="ignores-task")
    assert result.returncode == 1, result.stdout
    return [json.loads(line) for line in (folder / "calls.jsonl").read_text().splitlines()]


@pytest.fixture
def world():
    with Server(now=NOW, max_events=1000) as server:
        yield RawWorld(server.url)


@pytest.mark.parametrize(("method", "path", "examples"), list(free_form_operations()))
@pytest.mark.slow
def test_extreme_numbers_in_free_form_objects_cause_no_crash(world, real_calls, method, path, examples):
    bodies = examples + [body for *call, body in real_calls if call == [method, path]]
    # Which code reads a number of a trial depends on the variant, so each variant gets every number.
    cases = {(body.get("variant"), field): body for body in bodies for field in sorted(numeric_fields(body))}
    assert cases, "describe the operation's fields in control.json, or give it an example with its numbers"
    world.admin("PUT", "test", {})
    accepted = 0
    for (variant, field), body in cases.items():
        for number in EXTREMES:
            print(variant, field, number)
            status, data = world.send(method, f"/__admin{path}", replaced(body, field, number))()
            assert status < 300 or status == 400, data
            accepted += status < 300
    assert accepted


def test_extreme_fault_parameters_are_accepted_or_rejected(world):
    schemas = DOCUMENT["components"]["schemas"]["FaultSetting"]["properties"]
    world.job("0 * * * * *")
    world.admin("PUT", "snapshots/start")
    # A delay takes real time, so a request under the longest one would not end.
    cases = [
        (fault["name"], {name: value})
        for fault in world.admin("GET", "faults/catalog")["faults"]
        if "delay" not in fault["parameters"]
        for name in fault["parameters"]
        for value in variants(schemas[name], None, DOCUMENT)
    ]
    accepted = 0
    for fault, parameters in cases:
        print(fault, parameters)
        status, data = world.send("PUT", f"/__admin/faults/{fault}", parameters)()
        assert status in (200, 400), data
        if status == 200:
            accepted += 1
            # Some faults break or stall the response.
            with suppress(requests.RequestException):
                requests.get(f"{world.url.geturl()}/api/v1/jobs", headers=world.headers, timeout=0.3)
            assert world.send("POST", "/__admin/clock/advance", {"by": "PT1M"})()[0] < 500
            world.admin("POST", "snapshots/start/restore")
    assert accepted >= 10
