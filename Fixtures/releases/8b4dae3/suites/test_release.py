"""A user's tests, written for the Python package 0.10.1. Never edit this file."""

import json

import pytest

mark = pytest.mark.scheduler0_mock
pytestmark = pytest.mark.filterwarnings("error")
JOB = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


def test_a_week_of_a_crowded_sink(scheduler0_mock):
    for _ in range(100):
        scheduler0_mock.call("POST", "jobs", JOB)
    scheduler0_mock.advance(days=7)
    received = scheduler0_mock.call("GET", "sinks/quickstart?limit=1000")["received"]
    assert [json.loads(each["body"])["job"]["id"] for each in received] == [*range(1, 101)] * 7


@pytest.fixture(params=[pytest.param("any", marks=mark(profile="server"))])
def backend(request):
    return request.param


@mark(profile="documented")
def test_its_own_marker_beats_the_parameter_of_a_fixture(scheduler0_mock, backend):
    assert scheduler0_mock.settings()["profile"] == "documented"
