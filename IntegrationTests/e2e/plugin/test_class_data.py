"""With `sync_time`, the fixtures that run before a test's world have the time at which it starts."""

TESTS = """
import os, time, unittest
from datetime import datetime, timedelta, timezone

import pytest, requests, time_machine

def today():
    return datetime.now(timezone.utc).date().isoformat()

def schedule(data):
    job = {"data": data, "startDate": (datetime.now(timezone.utc) + timedelta(days=3)).isoformat()}
    job.update(projectId=123, executorId=456, timezone="UTC", createdBy="me")
    login = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
    requests.post(os.environ["SCHEDULER0_BASE_URL"] + "/api/v1/jobs", json=[job], headers=login).raise_for_status()

def next_run(world, data):
    return next(job["next"] for job in world.call("GET", "jobs")["jobs"] if job["data"] == data)

@pytest.fixture(scope="session")
def nightly():
    schedule("session")

def test_session_fixture(nightly, scheduler0_mock):
    assert next_run(scheduler0_mock, "session") == "2026-01-04T00:00:00Z"

@pytest.mark.scheduler0_mock(now="2030-05-01")
class TestClassData(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        schedule("class")

    @pytest.fixture(autouse=True)
    def use_world(self, scheduler0_mock):
        self.world = scheduler0_mock

    def test_the_job(self):
        assert next_run(self.world, "class") == "2030-05-04T00:00:00Z"

class TestOwnTravel:
    @pytest.fixture(scope="class", autouse=True)
    def in_1999(self):
        with time_machine.travel(datetime(1999, 1, 1, tzinfo=timezone.utc), tick=False):
            yield

    def test_the_world_wins(self):
        assert today() == "2026-01-01"

    @pytest.mark.scheduler0_mock(sync_time=False)
    def test_the_fixture_keeps_its_own(self):
        assert today() == "1999-01-01"

@pytest.mark.scheduler0_mock(sync_time=False)
def test_no_travel_is_left():
    assert not time_machine.escape_hatch.is_travelling()
"""


def test_jobs_of_wider_fixtures_have_the_worlds_time(pytester):
    pytester.makeini("[pytest]\nscheduler0_mock_environment = true\nscheduler0_mock_sync_time = true")
    pytester.makepyfile(TESTS)
    pytester.runpytest_subprocess().assert_outcomes(passed=5)
