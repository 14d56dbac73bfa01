"""The mock against what was measured on the 2024 server and its cron library (docs/evidence/observed.md)."""

import contextlib
import http.client
import json
from datetime import datetime

import pytest
from support.checkout import ROOT
from support.login import LOGIN

from scheduler0_mock import Server

JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 9 * * *", "createdBy": "t"}
JOB["startDate"] = "2027-01-01T09:00:00Z"
LAYOUT = ' as "2006-01-02T15:04:05Z07:00": cannot parse '


class Api:
    """A new world with the given profile."""

    def __init__(self, server, profile):
        server.drop(profile)
        self.address, self.prefix = server.url[len("http://") :], f"/worlds/{profile}/api/v1/"
        self.control = server.world(profile).call
        self.control("PUT", "settings", {"profile": profile})

    def send(self, method, path, body=None):
        with contextlib.closing(http.client.HTTPConnection(self.address, timeout=60)) as connection:
            connection.request(method, self.prefix + path, body and json.dumps(body), LOGIN)
            response = connection.getresponse()
            self.differs = response.headers.get("X-Mock-Differs", "")
            return response.status, json.load(response)["data"]

    def create(self, **fields):
        return self.send("POST", "jobs", [{**JOB, **fields}])


@pytest.fixture(scope="module")
def server():
    with Server(now="2026-12-25T00:00:00Z", deliveries="simulated") as running:
        yield running


@pytest.fixture
def real(server):
    return Api(server, "server")


@pytest.fixture
def documented(server):
    return Api(server, "documented")


@pytest.mark.scheduler0_mock(accept_difference=["cron-seconds-first", "endless-cron-search"])
def test_schedules_equal_those_of_the_cron_library(real):
    lines = (ROOT / "Fixtures/cron/observed.tsv").read_text().splitlines()
    jobs = 0
    for row in (line.split("\t") for line in lines if not line.startswith("#")):
        kind, spec, zone, start, expected = row
        status, _ = real.create(spec=json.loads(spec), timezone=zone, startDate=start)
        assert status == (400 if expected == "refused" else 202), row
        if status == 400:
            continue
        jobs += 1
        unusual = kind == "rare" and "@every" not in spec
        assert ("unusual-clock-changes" in real.differs) == unusual, row
        assert "never" not in expected or "endless-cron-search" in real.differs, row
        if not unusual:
            runs = real.control("GET", f"jobs/{jobs}/schedule?count=5")["next"]
            times = [int(datetime.strptime(run, "%Y-%m-%dT%H:%M:%S%z").timestamp()) for run in runs]
            gaps = [str(later - earlier) for earlier, later in zip(times, times[1:])]
            assert [*gaps, "never"][:4] == expected.split(), row
    assert jobs > 1400


def test_a_finished_task_first_has_no_output(real):
    _, task = real.create()
    polls = [real.send("GET", f"async-tasks/{task}")[1] for _ in range(4)]
    assert [(poll["state"], bool(poll["output"])) for poll in polls] == [(1, False), (2, False), (2, True), (2, True)]


def test_a_job_in_the_repeated_hour_runs_twice(real, documented):
    job = {"spec": "0 30 2 * * *", "timezone": "Europe/Berlin", "startDate": "2027-10-30T02:30:00+02:00"}
    for api, differs, fired in [(real, "", 4), (documented, "repeated-hour-runs-twice", 3)]:
        api.create(**job, endDate="2027-10-31T02:30:00+02:00")
        assert api.differs == ""
        api.create(**job)
        assert api.differs == differs
        assert api.control("POST", "clock/advance", {"to": "2027-11-01T12:00:00Z"})["fired"] == fired + 2


@pytest.mark.parametrize(
    ("date", "ending"),
    [
        ("", LAYOUT + '"" as "2006"'),
        ("2030-01-01t09:00:00z", LAYOUT + '"t09:00:00z" as "T"'),
        ("2030-01-01 09:00:00Z", LAYOUT + '" 09:00:00Z" as "T"'),
        ("2030-01-01T09:00Z", LAYOUT + '"Z" as ":"'),
        ("2030-01-01T09:00:00+0100", LAYOUT + '"+0100" as "Z07:00"'),
        ("2030-02-30T09:00:00Z", ": day out of range"),
        ("2030-01-01T09:00:60Z", ": second out of range"),
    ],
)
def test_dates_are_decoded_strictly(real, documented, date, ending):
    for field in ("startDate", "endDate", "dateCreated"):
        expected = 422, f'parsing time "{date}"{ending}'
        assert real.create(**{field: date}) == real.send("PUT", "jobs/1", {field: date}) == expected
        assert documented.create(**{field: date})[0] == 422 or documented.differs


def test_fields_of_the_wrong_type_get_gos_messages(real, documented):
    assert real.create(id="x") == (422, "json: cannot unmarshal string into Go struct field Job.id of type uint64")
    assert real.create(endDate=5) == (422, "Time.UnmarshalJSON: input is not a JSON string")
    assert real.create(id=7, endDate="0001-01-01T00:00:00Z", dateCreated="2028-02-29T00:00:00.123456789Z")[0] == 202
    assert (documented.create(id="x")[0], documented.differs) == (202, "strict-job-decoding")
    for api, expected in [(real, (400, "")), (documented, (422, "project-syntax-is-bad-request"))]:
        assert (api.send("POST", "projects", {"name": 1})[0], api.differs) == expected


@pytest.mark.parametrize(
    ("quirk", "job"),
    [("endless-cron-search", {"spec": "0 0 0 30 2 *"}), ("unusual-clock-changes", {"timezone": "Africa/Cairo"})],
)
@pytest.mark.scheduler0_mock(accept_difference="endless-cron-search")
def test_both_profiles_warn_of_what_neither_reproduces(real, documented, quirk, job):
    for api in (real, documented):
        assert api.create(**job)[0] == 202
        assert quirk in api.differs
        api.control("PUT", "settings", {"quirks": {quirk: False}})
        api.create(**job)
        assert quirk not in api.differs


@pytest.mark.scheduler0_mock(accept_difference="update-replaces-job")
def test_a_stored_spec_that_the_library_rejects_keeps_running(real, documented):
    assert documented.create(spec="@daily ", startDate="2026-12-26T00:00:00Z")[0] == 202
    assert documented.differs == "cron-library-syntax"
    real.control("PUT", "state", {**documented.control("GET", "state"), "settings": {"profile": "server"}})
    # The update omits the spec, so that only the stored one is in question.
    assert real.send("PUT", "jobs/1", {"projectId": 123, "modifiedBy": "t", "data": "new"})[0] == 200
    assert real.control("POST", "clock/advance", {"by": "P3D"})["fired"] == 3
