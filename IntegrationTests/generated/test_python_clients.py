"""The generated Python clients import, and those of Scheduler0 call each operation and lose nothing of its result."""

import base64
import datetime
import functools
import importlib
import json
import pkgutil
import re
import sys
import typing

import msgspec
import pytest
from documents import CALLS, DOCUMENTS, ROOT

pytestmark = pytest.mark.filterwarnings("ignore:.* is deprecated:DeprecationWarning")
OPERATOR = {"Authorization": "Basic " + base64.b64encode(b"username:password").decode(), "X-Peer": "cmd"}


def plain(name):
    """Makes `getAIUsage` and `get_ai_usage` the same name."""
    return re.sub("[-_]", "", name).lower()


@functools.cache
def modules(package):
    found = pkgutil.walk_packages(importlib.import_module(package).__path__, f"{package}.")
    return [importlib.import_module(each.name) for each in found]


def converted(value, kind):
    """Makes a model or a date of JSON, if the annotation `kind` has one."""
    if typing.get_origin(kind) is list:
        return [converted(each, typing.get_args(kind)[0]) for each in value]
    if typing.get_args(kind):
        return converted(value, typing.get_args(kind)[0])
    if kind is datetime.date:
        return kind.fromisoformat(value)
    return kind.from_dict(value) if hasattr(kind, "from_dict") else value


def arguments(function, call):
    """The required parameters by their names. The body is the function's first argument that is no parameter."""
    given, kinds = {plain(name): value for name, value in call.parameters.items()}, typing.get_type_hints(function)
    found = {name: given[plain(name)] for name in kinds if plain(name) in given}
    if call.body is not None:
        others = [name for name in kinds if name not in found and name not in ("client", "x_account_id")]
        found[others[0]] = call.body
    return {name: converted(value, kinds[name]) for name, value in found.items()}


def call_with_openapi_generator(world, call):
    package = importlib.import_module("scheduler0_client")
    login = {"api_key": {"key": "api-key", "secret": "api-secret"}}
    if call.is_for_operator:
        login = {"username": "username", "password": "password", "api_key": {"peer": "cmd"}}
    client = package.ApiClient(package.Configuration(host=f"{world.url}/api/v1", **login))
    groups = [group(client) for name, group in vars(package).items() if name.endswith("Api")]
    method = {plain(name): getattr(group, name) for group in groups for name in dir(group)}[plain(call.operation)]
    return method(**arguments(method, call))


def call_with_openapi_python_client(world, call):
    headers = OPERATOR if call.is_for_operator else {"X-Secret-Key": "api-secret", "X-API-Key": "api-key"}
    ending = f".{plain(call.operation)}"
    (module,) = [each for each in modules("scheduler0_httpx.api") if plain(each.__name__).endswith(ending)]
    # Certificates take long to load, and there is no TLS here.
    client = sys.modules["scheduler0_httpx"].Client(f"{world.url}/api/v1", headers=headers, verify_ssl=False)
    with client:
        response = module.sync_detailed(client=client, **arguments(module.sync_detailed, call))
    assert response.status_code < 300, response.content
    return response.parsed


CLIENTS = {"openapi_generator": call_with_openapi_generator, "openapi_python_client": call_with_openapi_python_client}


def field_paths(value, path=()):
    members = value.items() if isinstance(value, dict) else enumerate(value) if isinstance(value, list) else ()
    return {path}.union(*(field_paths(each, (*path, key)) for key, each in members))


# The faults change nothing in a response without a body.
# The documents' examples have a partial update of a job, and a prompt for a recurring one.
@pytest.mark.scheduler0_mock(
    seed={"extends": "full"}, api_level="1.2",
    accept_difference=["unused", "update-replaces-job", "cron-seconds-first"])
@pytest.mark.parametrize("faults", [[], ["precise-dates", "new-field"]], ids=["today", "newer"])
@pytest.mark.parametrize("generator", CLIENTS)
@pytest.mark.parametrize("call", CALLS, ids=lambda call: call.operation)
def test_an_operation_is_called_and_decoded(request, scheduler0_mock, generator, call, faults):
    request.getfixturevalue(generator)
    for name in faults:
        scheduler0_mock.fault(name)
    result = CLIENTS[generator](scheduler0_mock, call)
    (row,) = scheduler0_mock.requests()
    assert (row.violations, row.fault) == ([], ", ".join(faults) if faults and call.has_result else None)
    if call.body is not None:
        assert field_paths(call.body) <= field_paths(scheduler0_mock.request(row.id).request.body)
    if call.has_result:
        scheduler0_mock.check_decoded(result)


@pytest.mark.scheduler0_mock(seed={"extends": "full"})
def test_the_sample_of_the_guide(openapi_generator, scheduler0_mock):
    page = (ROOT / "docs/reference/sdk.md").read_text(encoding="utf-8")
    sample, names = re.search("```python\n(.*?)```", page, re.DOTALL), {}
    exec(sample[1], names)
    names["test_list_jobs"](scheduler0_mock)


@pytest.mark.scheduler0_mock(api_level="1.0")
@pytest.mark.parametrize("generator", CLIENTS)
def test_the_other_form_of_a_union_is_decoded(request, scheduler0_mock, generator):
    request.getfixturevalue(generator)
    (call,) = [each for each in CALLS if each.operation == "createJobConfigurations"]
    scheduler0_mock.check_decoded(CLIENTS[generator](scheduler0_mock, call))


def test_the_generated_clients_of_the_other_documents_work(openapi_generator, scheduler0_mock):
    flask, control = map(importlib.import_module, ["flask_client", "control_client"])
    client = flask.ApiClient(flask.Configuration(host=scheduler0_mock.url))
    job = flask.JobCreate(id="tea", func="kitchen:boil", trigger=flask.JobCreateTrigger("cron"), hour=9, args=[1])
    added = flask.JobsApi(client).add_job(job)
    assert (added.id, added.args, added.max_instances) == ("tea", [1], 1)
    scheduler0_mock.call("POST", "jobs", {"spec": "0 0 9 * * *"})
    client = control.ApiClient(control.Configuration(host=f"{scheduler0_mock.url}/__admin"))
    assert {each.id for each in control.JobsApi(client).list_all_jobs().jobs} == {1, "flask:tea"}


@pytest.mark.parametrize("name", DOCUMENTS)
def test_each_client_has_every_operation(openapi_generator, openapi_python_client, name):
    paths = json.loads(DOCUMENTS[name].read_text(encoding="utf-8"))["paths"]
    members = [each for item in paths.values() for each in item.values()]
    operations = {plain(each["operationId"]) for each in members if "operationId" in each}
    groups = [group for key, group in vars(importlib.import_module(f"{name}_client")).items() if key.endswith("Api")]
    assert operations <= {plain(method) for group in groups for method in dir(group)}
    assert operations <= {plain(each.__name__.rpartition(".")[2]) for each in modules(f"{name}_httpx")}


@pytest.mark.parametrize("name", DOCUMENTS)
def test_the_models_of_datamodel_code_generator_import(name, succeed, tmp_path):
    options = ["--input", DOCUMENTS[name], "--input-file-type", "openapi", "--openapi-scopes", "schemas", "paths"]
    options += ["--formatters", "builtin", "--output", "models.py"]
    succeed(tmp_path, sys.executable, "-m", "datamodel_code_generator", *options)
    succeed(tmp_path, sys.executable, "-c", "import models")


def test_the_msgspec_models_decode_the_ai_settings(succeed, tmp_path, monkeypatch):
    options = ["--input", DOCUMENTS["scheduler0"], "--input-file-type", "openapi", "--formatters", "builtin"]
    options += ["--output-model-type", "msgspec.Struct", "--output", "structs.py"]
    succeed(tmp_path, sys.executable, "-m", "datamodel_code_generator", *options)
    monkeypatch.syspath_prepend(tmp_path)
    sent = {"account_id": 123, "openai_api_key": "•", "anthropic_api_key": "", "bedrock_secret_key": None}
    settings = msgspec.json.decode(json.dumps(sent), type=importlib.import_module("structs").AISettings)
    assert msgspec.to_builtins(settings) == sent
