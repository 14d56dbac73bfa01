"""Each field in the OpenAPI document survives every path that lists fields by hand.

The values come from the seed `full`, which test_decoded.py keeps complete.
"""

import json

import pytest
from support.checkout import ROOT
from support.cluster_stand_in import KEY, run
from support.raw_world import RawWorld

SCHEMAS = json.loads((ROOT / "openapi.json").read_text())["components"]["schemas"]
ROWS = {"Project": "projects/5000000021", "Executor": "executors/5000000031", "Job": "jobs/5000000041"}
#: `export` leaves out the history of a row, and replaces the URL with that of a sink.
NOT_EXPORTED = {"dateModified", "modifiedBy", "deletedBy", "webhookUrl"}
pytestmark = pytest.mark.scheduler0_mock(seed={"extends": "full"})


@pytest.fixture
def world(scheduler0_mock):
    return RawWorld(scheduler0_mock.url)


def fields(row, schema):
    return {name: row[name] for name in SCHEMAS[schema]["properties"]}


def test_a_new_job_stores_every_field(world):
    body = fields(world.api("GET", ROWS["Job"]), "JobCreate") | {"startDate": "2026-01-02T09:30:00+05:30"}
    path = f"async-tasks/{world.api('POST', 'jobs', [body])}"
    task = [world.api("GET", path) for _ in range(3)][-1]  # A new task has no output in its first two reads.
    assert fields(world.api("GET", f"jobs/{json.loads(task['output'])[0]['id']}"), "JobCreate") == body


@pytest.mark.scheduler0_mock(profile="documented", strict=False)
def test_an_update_stores_every_field_and_keeps_those_that_it_omits(world):
    body = fields(world.api("GET", ROWS["Job"]), "JobUpdate") | {"startDate": "2026-01-02T00:00:00Z"}
    for update in (body, {"modifiedBy": body["modifiedBy"]}):
        world.api("PUT", "jobs/5000000042", update)
        assert fields(world.api("GET", "jobs/5000000042"), "JobUpdate") == body


def test_a_state_document_keeps_every_field(world):
    before = [world.api("GET", path) for path in ROWS.values()]
    world.round_trip()
    assert [world.api("GET", path) for path in ROWS.values()] == before


def test_export_copies_every_field(scheduler0_mock, world):
    def rows():
        return [world.api("GET", path) | dict.fromkeys(NOT_EXPORTED) for path in ROWS.values()]

    before, exported = rows(), run("export", "--base-url", scheduler0_mock.url, *KEY)
    assert exported.returncode == 0, exported.stderr
    scheduler0_mock.load(json.loads(exported.stdout))
    assert rows() == before
