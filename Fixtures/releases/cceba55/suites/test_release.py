"""A user's tests, written for the Python package 0.10.0. Never edit this file."""

import json

import pytest

mark = pytest.mark.scheduler0_mock
pytestmark = pytest.mark.filterwarnings("error")
JOB = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


@mark(accept_difference="unused", faults="no-leader")
def test_a_week_without_its_fault(scheduler0_mock):
    assert scheduler0_mock.advance(days=7).fired == 0


@mark(faults="webhook-twice")
def test_the_order_of_copies(scheduler0_mock):
    for _ in range(34):
        scheduler0_mock.call("POST", "jobs", JOB)
    scheduler0_mock.advance(days=1)
    received = scheduler0_mock.call("GET", "sinks/quickstart")["received"]
    assert [json.loads(each["body"])["job"]["id"] for each in received] == [*range(1, 33), 1, 33, 2, 34, *range(3, 35)]


@mark(now="2029-01-01")
class Base:
    @mark(profile="documented")
    @pytest.mark.parametrize("profile", ["documented", pytest.param("server", marks=mark(profile="server"))])
    def test_the_nearest_marker_wins(self, scheduler0_mock, profile):
        assert (scheduler0_mock.settings()["profile"], scheduler0_mock.now.year) == (profile, 2030)


@mark(now="2030-01-01")
class TestSubclass(Base):
    pass
