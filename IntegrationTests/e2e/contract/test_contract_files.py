"""What `contract --har` reads, and the files that commands write."""

import json
from xml.etree import ElementTree as ET

import pytest
import yaml
from support.cluster_stand_in import TEST_KEY, envelope, gateway, mock
from support.har import PROJECT, entry


@pytest.fixture
def check(cli, tmp_path):
    def run(entries, *options):
        (tmp_path / "a.har").write_text(json.dumps({"log": {"entries": entries}}))
        return cli("contract", "--har", "a.har", *options)

    return run


def write_split_document(folder, version, identifier):
    """Refers to a path item, a response and schemas in other folders, with a cycle and a way back."""
    body = {"properties": {"data": {"$ref": "../shared%20types/project.json#/Project"}}, "example": {"$ref": "no.json"}}
    files = {
        "api/openapi.yaml": {
            "openapi": version, "info": {"title": "Split", "version": "1"}, "servers": [{"url": "/api/v1"}],
            "paths": {"/projects/1": {"$ref": "./paths/project.yaml"}}, "components": {"schemas": {"ID": identifier}},
        },
        "api/paths/project.yaml": {"get": {"responses": {"200": {"$ref": "../../common/responses.yaml#/OK"}}}},
        "common/responses.yaml": {"OK": {"description": "", "content": {"application/json": {"schema": body}}}},
        "shared types/project.json": {
            "Project": {"properties": {"id": {"$ref": "#/ID"}, "parent": {"$ref": "#/Project"}}},
            "ID": {"$ref": "../api/openapi.yaml#/components/schemas/ID"},
        },
    }
    for name, value in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(json.dumps(value) if name.endswith("json") else yaml.safe_dump(value))
    return "--openapi", "api/openapi.yaml"


@pytest.mark.parametrize("version", ["3.0.3", "3.1.0"])
def test_references_to_other_files_are_followed(check, tmp_path, version):
    options = write_split_document(tmp_path, version, {"type": "integer"})
    assert "GREEN: the contract is kept" in check([entry()], *options).stdout
    wrong = check([entry(data={"parent": {"id": "1"}})], *options)
    assert wrong.returncode == 1 and "/data/parent/id: expected integer" in wrong.stdout
    (tmp_path / "shared types/project.json").unlink()
    missing = check([entry()], *options)
    assert missing.returncode == 2 and "project.json cannot be read" in missing.stderr


def write_document(folder, **fields):
    document = {"openapi": "3.1.0", "info": {"title": "A", "version": "1"}, "servers": [{"url": "/api/v1"}], **fields}
    (folder / "api.json").write_text(json.dumps(document))
    return "--openapi=api.json"


def paths_with(schema, **fields):
    response = {"description": "", "content": {"application/json": {"schema": schema}}}
    return {"/projects/1": {"get": {"responses": {"200": response}, **fields}}}


INDEX, NAMED = {"$ref": "index.json"}, {"$ref": "#/components/schemas/A"}


@pytest.mark.parametrize(("place", "fields", "code"), [
    ("paths", {"paths": INDEX}, 2),
    ("schemas", {"paths": paths_with(NAMED), "components": {"schemas": INDEX}}, 2),
    ("components", {"paths": paths_with(NAMED), "components": INDEX}, 2),
    ("properties", {"paths": paths_with({"properties": INDEX})}, 2),
    ("parameters", {"paths": paths_with({}, parameters=INDEX)}, 2),
    ("responses", {"paths": paths_with({}, responses=INDEX)}, 0),
])
def test_a_reference_in_place_of_a_whole_list_gets_a_remedy(check, tmp_path, place, fields, code):
    result = check([entry()], write_document(tmp_path, **fields))
    assert result.returncode == code
    assert f"/{place}/$ref: OpenAPI allows no $ref here; give each entry" in result.stdout + result.stderr


def test_a_document_without_statuses_reaches_no_minimum_coverage(check, tmp_path):
    result = check([entry()], write_document(tmp_path, paths=paths_with({}, responses={})), "--min-coverage=100")
    assert result.returncode == 1 and "coverage 0.0 %: 0 of 0" in result.stdout


def write_schemas(folder, schemas):
    """A project's `id` has the schema in `s/0.json`."""
    options = write_split_document(folder, "3.1.0", {"$ref": "s/0.json"})
    (folder / "api/s").mkdir()
    for number, schema in enumerate(schemas):
        (folder / f"api/s/{number}.json").write_text(json.dumps(schema))
    return options


@pytest.mark.parametrize("paths", [[".//0.json"], ["a/0.json", "b/0.json"], ["%2e/0.json"], ["../s//0.json?v=2"]])
def test_a_file_is_read_once_however_its_path_is_spelled(check, tmp_path, paths):
    again = {"allOf": [{"$ref": path} for path in paths]}
    options = write_schemas(tmp_path, [{"type": "object", "minlength": 1, "additionalProperties": again}])
    for link in "ab":
        (tmp_path / "api/s" / link).symlink_to(".")
    result = check([entry(data={"id": {"x": {"y": 1}}})], *options)
    assert result.returncode == 1 and "/data/id/x/y: expected object" in result.stdout
    assert "1 part of the OpenAPI document not checked" in result.stdout


@pytest.mark.parametrize("anchor", ["", "#next"])
def test_a_long_chain_of_files_is_followed_to_its_end(check, tmp_path, anchor):
    named = {"$anchor": "next"} if anchor else {}
    chain = [{**named, "items": {"$ref": f".//{number + 1}.json{anchor}"}} for number in range(3000)]
    result = check([entry()], *write_schemas(tmp_path, [*chain, {**named, "minlength": 1}]))
    assert result.returncode == 0 and "s/3000.json#/minlength" in result.stdout


def test_a_reference_can_name_the_id_of_a_file_that_is_read_later(check, tmp_path):
    schemas = [{"$ref": "name.json", "items": {"$ref": "1.json"}}, {"$id": "name.json", "type": "string"}]
    assert "/data/id: expected string" in check([entry()], *write_schemas(tmp_path, schemas)).stdout


def test_what_cannot_be_applied_is_named_and_no_url_is_fetched(check, tmp_path):
    with gateway(lambda _: envelope(200, {})) as server:
        options = write_split_document(tmp_path, "3.1.0", {"$ref": f"{server.url}/id.json", "minlength": 1})
        result = check([entry()], *options)
    assert (result.returncode, server.requests) == (0, [])
    assert f"refers to {server.url}/id.json" in result.stdout and "minlength is not a known keyword" in result.stdout
    assert "2 parts of the OpenAPI document not checked" in result.stdout
    assert "the contract is kept" not in result.stdout


def test_junit_cases_have_distinct_names(check):
    result = check([entry(data={**PROJECT, "id": "1", "name": 5, "dateCreated": "yesterday"})], "--report", "junit=-")
    names = [case.get("name") for case in ET.fromstring(result.stdout).iter("testcase")]
    assert len(set(names)) == len(names) == 3


@pytest.mark.parametrize("response", [
    {"status": 304},
    {"headers": [], "content": {"mimeType": "x-unknown", "size": -1}, "_failureText": "net::ERR_ABORTED"},
    {"status": 0, "_error": "net::ERR_ABORTED"},
])
def test_what_the_server_did_not_send_is_not_checked(check, response):
    result = check([entry(), entry("/executions?limit=-1", **response)], "--profile", "server")
    assert result.returncode == 0 and "not checked" in result.stdout and "deviation" not in result.stdout


@pytest.mark.parametrize("mark", [{}, {"_error": "net::ERR_EMPTY_RESPONSE"}])
def test_a_closed_connection_is_judged_as_by_the_proxy(check, mark):
    known = check([entry("/executions?limit=-1", status=0, **mark)], "--profile", "server")
    assert known.returncode == 0 and "1 known deviation" in known.stdout
    assert check([entry(), entry(status=0, **mark)], "--profile", "server").returncode == (1 if mark else 0)


def test_the_folder_of_a_report_is_created(check, cli, tmp_path):
    assert check([entry()], "--report", "junit=new/er/a.xml").returncode == 0
    assert "<testsuites" in (tmp_path / "new/er/a.xml").read_text()
    (tmp_path / "none.json").write_text("[]")
    assert cli("report", "none.json", "--dry-run", "--report", "json=dry/a.json").returncode == 0
    assert not (tmp_path / "dry").exists()


@pytest.mark.parametrize(("code", "expected"), [(9, 9), (0, 2)])
def test_a_lost_report_hides_neither_the_exit_code_nor_other_files(cli, program, tmp_path, code, expected):
    script = f'rmdir out; "{program}" advance 1h --url "$SCHEDULER0_BASE_URL"; exit {code}'
    files = ["--report", "json=out/r.json", "--report", "text=r.txt", "--save", "saved"]
    result = cli("exec", *files, "--", "sh", "-c", script)
    assert result.returncode == expected and "out/r.json cannot be written" in result.stderr
    assert (tmp_path / "r.txt").exists()
    assert bool(list(tmp_path.glob("saved/*"))) == (code != 0)


def test_the_minimum_coverage_of_shards_applies_to_the_merged_report(cli):
    assert cli("exec", "--min-coverage", 50, "--report", "json=shard.json", "--", "true").returncode == 1
    merged = cli("report", "shard.json")
    assert merged.returncode == 1 and "is below 50" in merged.stderr
    assert cli("report", "shard.json", "--min-coverage", 0).returncode == 0


def test_calibrate_writes_where_it_is_told(cli, tmp_path):
    (tmp_path / "link.json").symlink_to("new/p.json")
    with mock() as url:
        with gateway(lambda request: request.send(url)) as front:
            refused = cli("calibrate", "--base-url", front.url, *TEST_KEY, "--output", "/dev/null/p.json")
        assert (refused.returncode, front.requests) == (2, [])
        assert cli("calibrate", "--base-url", url, *TEST_KEY, "--output", "link.json").returncode == 0
        printed = cli("calibrate", "--base-url", url, *TEST_KEY, "--output", "-")
    assert (tmp_path / "link.json").is_symlink() and not (tmp_path / "-").exists()
    assert json.loads(printed.stdout) == json.loads((tmp_path / "new/p.json").read_text())
