"""A user's tests, written for the Python package 0.6.0. Never edit this file."""

import pytest
import requests

LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
JOB = {"projectId": 123, "executorId": 456, "createdBy": "me", "timezone": "UTC"}
DAILY = {**JOB, "spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}
each_profile = pytest.mark.parametrize(
    "profile",
    [pytest.param(each, marks=pytest.mark.scheduler0_mock(profile=each)) for each in ("documented", "server")],
)


def call(world, method, path, body=None):
    response = requests.request(method, f"{world.url}/api/v1/{path}", json=body, headers=LOGIN)
    assert response.ok, response.text
    return response.json()["data"]


@pytest.mark.scheduler0_mock(strict=True)
@each_profile
def test_a_week(scheduler0_mock, profile):
    call(scheduler0_mock, "POST", "jobs", [{**DAILY, "endDate": "2026-01-05T09:00:00Z"}])
    assert scheduler0_mock.advance(days=7).succeeded == 5
    assert call(scheduler0_mock, "GET", "jobs/1")["status"] == "inactive"


@each_profile
def test_an_end_between_runs(scheduler0_mock, profile):
    call(scheduler0_mock, "POST", "jobs", [{**DAILY, "endDate": "2026-01-02T23:59:59Z"}])
    assert scheduler0_mock.advance(days=7).succeeded == {"documented": 2, "server": 3}[profile]
    assert call(scheduler0_mock, "GET", "jobs/1")["status"] == "inactive"


@each_profile
def test_a_start_at_the_present_instant(scheduler0_mock, profile):
    call(scheduler0_mock, "POST", "jobs", [{**JOB, "startDate": "2026-01-01T00:00:00Z"}])
    scheduler0_mock.advance(seconds=1)
    assert len(scheduler0_mock.sink("quickstart").wait(1)) == 1


@pytest.mark.scheduler0_mock(profile="server", quirks={"runs-after-end-date": False})
def test_a_quirk_is_switched_off(scheduler0_mock):
    call(scheduler0_mock, "POST", "jobs", [{**DAILY, "endDate": "2026-01-02T23:59:59Z"}])
    assert scheduler0_mock.advance(days=7).succeeded == 2
