"""`check_decoded` and the seed `full`. Tests/ContractReportTests has the table of the comparison's rules."""

import json
import re
from collections import namedtuple
from dataclasses import make_dataclass
from datetime import datetime
from enum import Enum
from ipaddress import ip_network
from types import SimpleNamespace
from zoneinfo import ZoneInfo

import msgspec
import pydantic
import pytest
from scheduler0.types import ClassifyPromptRequest, PromptJobRequest
from support.checkout import ROOT
from support.raw_world import RawWorld

from scheduler0_mock import Refused

SCHEMAS = json.loads((ROOT / "openapi.json").read_text())["components"]["schemas"]
JOB = "jobs/5000000041"
pytestmark = pytest.mark.scheduler0_mock(seed={"extends": "full"})


@pytest.fixture
def api(scheduler0_mock):
    return RawWorld(scheduler0_mock.url).api


def typed(row):
    row = {**row, "startDate": datetime.fromisoformat(row["startDate"]), "timezone": ZoneInfo(row["timezone"])}
    row["status"] = Enum("Status", {"ON": "active"})(row["status"])
    return {re.sub("[A-Z]", r"_\g<0>", name).lower(): value for name, value in row.items()}


def with_properties(row):
    properties = {name: property(lambda _, value=value: value) for name, value in typed(row).items()}
    return type("Job", (), {**properties, "project": property(lambda _: pytest.fail("a relation was loaded"))})()


def with_cycle(row):
    job = SimpleNamespace(**typed(row), client=pytest)
    job.siblings = [job]
    return job


class Model(pydantic.BaseModel, extra="allow"):
    created: datetime = pydantic.Field(alias="dateCreated")
    retries: int = pydantic.Field(validation_alias=pydantic.AliasChoices("tries", "retryMax"))
    data: pydantic.SecretStr


def with_aliases(row, alias):
    names = {f"my_{name}": pydantic.Field(validation_alias=alias(name)) for name in row}
    plain = type("Job", (), {"__annotations__": dict.fromkeys(names, object), **names})
    return pydantic.dataclasses.dataclass(plain)(**row)


STYLES = {
    "pydantic-dataclass": lambda row: with_aliases(row, str),
    "alias-path": lambda row: with_aliases(row, pydantic.AliasPath),
    "getattr": lambda row: type("Job", (), {"__getattr__": lambda _, name: typed(row)[name]})(),
    "generated": lambda row: SimpleNamespace(additional_properties=row),
    "union": lambda row: SimpleNamespace(anyof_schema_1_validator=None, actual_instance=Model(**row)),
    "msgspec": lambda row: msgspec.convert(
        row, msgspec.defstruct("Job", [f"my_{name}" for name in row], rename=lambda name: name[3:])
    ),
    "dict": typed,
    "properties": with_properties,
    "plain": with_cycle,
    "pydantic": Model.model_validate,
    "dataclass": lambda row: make_dataclass("Job", list(typed(row)), slots=True)(**typed(row)),
    "namedtuple": lambda row: namedtuple("Job", typed(row))(**typed(row)),
    "private": lambda row: SimpleNamespace(**{f"_{name}": value for name, value in typed(row).items()}),
    "root": lambda row: pydantic.RootModel[Model](row),
}


@pytest.mark.parametrize("decode", STYLES.values(), ids=STYLES)
def test_each_style_of_model_passes_unless_it_loses_a_field(scheduler0_mock, api, decode):
    row = api("GET", JOB)
    scheduler0_mock.check_decoded(decode(row))
    with pytest.raises(AssertionError, match=r"\):\n  lost /data/retryMax: the response has 2, the SDK has 0$"):
        scheduler0_mock.check_decoded(decode({**row, "retryMax": 0}))
    scheduler0_mock.check_decoded(decode({**row, "retryMax": 0}), ignore="retry_max")


def test_an_undeclared_field_does_not_hide_a_wrong_alias(scheduler0_mock, api):
    class Wrong(pydantic.BaseModel, extra="allow"):
        retry_max: int = pydantic.Field(0, alias="maxRetries")

    with pytest.raises(AssertionError, match="lost /data/retryMax"):
        scheduler0_mock.check_decoded(Wrong(**api("GET", JOB)))


def test_a_json_string_may_be_parsed_into_a_model(scheduler0_mock):
    data = json.dumps({"orderId": 7, "hosts": "127.0.0.0/8"})
    scheduler0_mock.load({"extends": "quickstart", "jobs": [{"spec": "0 0 9 * * *", "data": data}]})
    job = RawWorld(scheduler0_mock.url).api("GET", "jobs/1")
    scheduler0_mock.check_decoded({**job, "data": SimpleNamespace(order_id=7, hosts=ip_network("127.0.0.0/8"))})
    with pytest.raises(AssertionError, match="lost /data/data/orderId"):
        scheduler0_mock.check_decoded({**job, "data": SimpleNamespace(order=7)})


def test_the_check_never_passes_by_default(scheduler0_mock, api):
    def refusal(**options):
        with pytest.raises(Refused, match="nothing to compare") as caught:
            scheduler0_mock.check_decoded({}, **options)
        return caught.value.status

    assert refusal() == 409
    job, world = api("GET", JOB), RawWorld(scheduler0_mock.url)
    assert "/data/id" in scheduler0_mock.call("POST", "decoded", {"value": None})["lost"]
    assert world.send("GET", "/api/v1/jobs/7")()[0] == 404
    world.ok("GET", "/scheduler/jobs")
    scheduler0_mock.check_decoded(job)
    world.ok("DELETE", f"/api/v1/{JOB}", {"deletedBy": "me"})
    assert [refusal(), refusal(request=2), refusal(request=99)] == [409] * 3
    scheduler0_mock.check_decoded(job, request=scheduler0_mock.requests()[0])


def test_secrets_are_compared_but_not_shown_or_kept(scheduler0_mock, api, cli):
    created = api("POST", "credentials", {"createdBy": "me", "scopes": ["read"]})
    scheduler0_mock.check_decoded(created)
    with pytest.raises(AssertionError, match="changed /data/plaintextSecret") as caught:
        scheduler0_mock.check_decoded({**created, "plaintextSecret": "posted-value"})
    shown = str(caught.value) + json.dumps(
        [scheduler0_mock.call("GET", path) for path in ("requests/1", "requests.har")]
    )
    assert created["plaintextSecret"][-8:] not in shown
    assert "posted-value" not in shown + json.dumps(scheduler0_mock.call("GET", "recording"))


#: By schema: where to read its full and its minimal row, and the fields that no seed can fill.
ROWS = {
    "Account": (["accounts/5000000001", "accounts/5000000002"], []),
    "Credential": (["credentials/5000000013", "credentials/5000000012"], []),
    "Project": (["projects/5000000021", "projects/5000000022"], ["deletedBy"]),
    "Executor": (["executors/5000000031", "executors/5000000032"], ["deletedBy"]),
    "Job": ([JOB, "jobs/5000000042"], ["executionId"]),
    "Execution": (["executions#5000000051", "executions#5000000052"], ["dateModified"]),
    "AsyncTask": (["async-tasks/full", "async-tasks/minimal"], []),
    "PromptLogEntry": (
        ["ai/prompt-requests#5000000071", "ai/prompt-requests#5000000072"],
        ["duration_ms"],
    ),
    "AISettings": (["ai/settings"], []),
}
#: The document allows a row without these, but the server always sends them.
ALWAYS_SENT = {"Job": {"status"}, "AsyncTask": {"accountId", "dateModified"}}


@pytest.mark.parametrize("name", ROWS)
@pytest.mark.scheduler0_mock(profile="documented")
def test_the_full_seed_has_every_field_of_the_document(scheduler0_mock, name):
    """The real server drops some documented fields, and sends unset dates."""

    def read(place):
        path, _, number = place.partition("#")
        account = path.partition("/")[2] if name == "Account" else 123
        data = RawWorld(scheduler0_mock.url, account).api("GET", path)
        return {str(row["id"]): row for row in data[re.split("[/-]", path)[-1]]}[number] if number else data

    (full, *minimal), unfilled, schema = map(read, ROWS[name][0]), ROWS[name][1], SCHEMAS[name]
    assert [field for field in schema["properties"] if not full.get(field)] == unfilled
    values = [json.dumps(value) for value in full.values() if value and value != "•"]
    assert len(set(values)) == len(values), "two fields could be swapped unnoticed"
    assert full.get("id", 2**33) > 2**32
    assert {len(value) for value in full.values() if isinstance(value, list)} <= {2}
    for row in minimal:
        assert {field for field, value in row.items() if value} - ALWAYS_SENT.get(name, set()) <= set(
            schema["required"]
        )


def test_the_full_seed_keeps_the_quickstart_login(scheduler0_mock):
    assert scheduler0_mock.environment["SCHEDULER0_API_KEY"] == "api-key"


def test_the_official_sdk_passes(scheduler0_mock):
    client, prompt = scheduler0_mock.client(), "Remind me every day at 9am"
    for call in [
        client.list_credentials, client.list_executors, client.list_executions, client.healthcheck,
        lambda: client.create_job_from_prompt(PromptJobRequest(prompt)),
        lambda: client.classify_prompt(ClassifyPromptRequest(prompt)),
    ]:
        scheduler0_mock.check_decoded(call())


def test_the_full_seed_has_the_rows_of_every_page():
    pages = json.dumps([schema for name, schema in SCHEMAS.items() if name.endswith("Page")])
    assert {"Job"} < set(re.findall(r'"items": \{"\$ref": "#/components/schemas/(\w+)', pages)) <= set(ROWS)


@pytest.mark.parametrize("profile", ["documented", "server"])
def test_the_full_seed_causes_no_warning_and_replays(scheduler0_mock, api, cli, profile):
    changes = {"jobs": [{"id": 5000000041, "retryMax": 1}], "aiSettings": [{"accountId": 123, "bedrockRegion": "x"}]}
    scheduler0_mock.load({"extends": "full", "settings": {"profile": profile}, **changes})
    assert (api("GET", JOB)["retryMax"], api("GET", "ai/settings")["bedrock_region"]) == (1, "x")
    assert scheduler0_mock.advance(days=2).succeeded == 2
    for path in ("credentials", "projects", "executors", "jobs", "executions?limit=9", "ai/prompt-requests"):
        api("GET", path)
    assert (scheduler0_mock.differences(), [row for row in scheduler0_mock.requests() if row.violations]) == ([], [])
    cli("save", "full.json", "--url", scheduler0_mock.url)
    assert cli("replay", "full.json").returncode == 0
