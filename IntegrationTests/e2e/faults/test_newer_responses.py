"""The faults `precise-dates` and `new-field`. IntegrationTests/generated calls every operation under them."""

import json

import pytest
from support.raw_world import JOB, RawWorld

from scheduler0_mock import Refused

NEW = "addedInALaterVersion"
DATE = "2026-03-01T08:00:00Z"
BOTH = ["precise-dates", "new-field"]


@pytest.fixture
def world(scheduler0_mock):
    return RawWorld(scheduler0_mock.url)


@pytest.mark.scheduler0_mock(profile="server", faults=["precise-dates"])
@pytest.mark.parametrize(("stored", "written"), [
    (DATE, "2026-03-01T13:30:00.000123456+05:30"),
    ("2026-12-31T20:00:00.25Z", "2027-01-01T01:30:00.250123456+05:30"),
    ("9999-12-31T23:59:59.999Z", "9999-12-31T18:29:59.999123456-05:30"),
])
def test_only_dates_that_are_set_become_precise(scheduler0_mock, world, stored, written):
    world.job("0 0 9 * * *", endDate=stored, data=DATE, createdBy=DATE)
    job = world.api("GET", "jobs/1")
    assert (job["endDate"], job["data"], job["createdBy"]) == (written, DATE, DATE)
    assert job["lastExecutionDate"] == "0001-01-01T00:00:00Z"
    scheduler0_mock.check_decoded({**job, "endDate": stored})
    with pytest.raises(AssertionError, match="changed /data/endDate"):
        scheduler0_mock.check_decoded({**job, "endDate": written[:-6]})


@pytest.mark.scheduler0_mock(faults=["precise-dates"])
def test_a_date_keeps_the_offset_of_its_zone(world):
    result = world.api("POST", "ai/prompt", {"prompt": "Remind me every day at 9am", "timezone": "America/New_York"})
    assert result["providers"][0]["jobs"][0]["nextRunAt"] == "2026-01-01T09:00:00.000123456-05:00"


@pytest.mark.scheduler0_mock(faults=["new-field"], strict=True)
def test_each_described_object_gains_a_field_that_an_sdk_may_drop(scheduler0_mock, world):
    catalogue = world.api("GET", "ai/models")
    assert NEW not in catalogue
    assert all(NEW in model for models in catalogue.values() for model in models)
    body = world.ok("GET", "/api/v1/projects")
    (project,) = body["data"]["projects"]
    scheduler0_mock.check_decoded(body)
    assert [each.pop(NEW) for each in (body, body["data"], project)] == [True] * 3
    scheduler0_mock.check_decoded([project])
    with pytest.raises(AssertionError, match=r"\):\n  lost /data/projects/0/name[^\n]*$"):
        scheduler0_mock.check_decoded([{**project, "name": ""}])


@pytest.mark.scheduler0_mock(seed={"extends": "quickstart", "faults": [{"name": name, "times": 1} for name in BOTH]})
def test_other_responses_are_unchanged_and_do_not_use_the_faults_up(scheduler0_mock, world):
    assert NEW not in json.dumps([world.send("GET", "/api/v1/jobs/7")(), world.flask_job("tea", hours=1)])
    world.ok("DELETE", "/api/v1/projects/123", {"deletedBy": "me"})
    assert NEW in world.api("POST", "executors/456/test-invoke", {"job": {**JOB, "data": "tea"}})
    assert NEW not in world.api("GET", "executors/456")
    assert [row.fault for row in scheduler0_mock.requests()] == [None, None, None, "precise-dates, new-field", None]


@pytest.mark.parametrize("name", BOTH)
def test_a_filter_for_a_response_without_a_body_is_rejected(scheduler0_mock, name):
    with pytest.raises(Refused, match="never applies"):
        scheduler0_mock.fault(name, where={"operation": "deleteProject"})
