"""A user's tests, written for the Python package 0.11.0. Never edit this file."""

from datetime import timedelta

import pytest
import requests

from scheduler0_mock import Server

pytestmark = pytest.mark.filterwarnings("error")
JOB = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}
LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}


def test_a_week_on_a_server_with_a_list_of_hosts():
    with Server(webhook_hosts=["app", "10.0.0.0/8"], now="2026-01-01") as server:
        server.world().call("POST", "jobs", JOB)
        assert server.world().advance(days=7).succeeded == 7


def test_a_fault_has_headers(scheduler0_mock):
    scheduler0_mock.fault("status", status=429, headers={"Retry-After": timedelta(seconds=5)})
    response = requests.get(f"{scheduler0_mock.url}/api/v1/jobs", headers=LOGIN, timeout=60)
    assert (response.status_code, response.headers["Retry-After"]) == (429, "5")


def test_a_standing_fault_stays_on():
    with Server(faults="new-field") as server:
        server.world().fault("slow")
        server.world().end_faults()
        assert [each.name for each in server.world().faults()] == ["new-field"]


def test_a_job_is_deleted(scheduler0_mock):
    scheduler0_mock.call("POST", "jobs", JOB)
    scheduler0_mock.call("DELETE", "jobs/1")
    assert scheduler0_mock.jobs() == []
