"""State that belongs to a world, whichever API or path a request comes through."""

import sqlite3
import threading

import pytest
import requests
from support.login import LOGIN

from scheduler0_mock import Server


@pytest.mark.scheduler0_mock(accept_difference="unknown-route")
def test_a_request_without_the_api_prefix_is_logged_in_its_own_world():
    with Server() as server:
        assert requests.get(f"{server.url}/worlds/a/jobs").status_code == 404
        logged = requests.get(f"{server.url}/worlds/a/__admin/requests").json()["requests"]
        assert [(row["path"], row["status"]) for row in logged] == [("/jobs", 404)]
        assert logged[0]["hint"].startswith("the API is at /api/v1")
        assert requests.get(f"{server.url}/__admin/requests").json()["requests"] == []


def test_headers_count_towards_the_bounds_of_the_log_and_the_recording():
    cookie, count = "a=" + "x" * 12_000, 3_000
    with Server() as server, requests.Session() as session:
        for _ in range(count):
            assert session.get(f"{server.url}/api/v1/healthcheck", headers={"Cookie": cookie}).ok
        kept = session.get(f"{server.url}/__admin/requests?limit=1").json()["total"]
        assert 2_000 < kept <= (32 << 20) // len(cookie) < count
        steps = session.get(f"{server.url}/__admin/recording").json()["stepCount"]
        assert 500 < steps <= (16 << 20) // len(cookie)


def test_the_flask_api_waits_for_a_locked_database(tmp_path):
    with Server(database=tmp_path / "world.db") as server:
        other = sqlite3.connect(tmp_path / "world.db", isolation_level=None, check_same_thread=False)
        other.execute("BEGIN IMMEDIATE")
        unlock = threading.Timer(1, other.close)
        unlock.start()
        job = {"id": "daily", "func": "app:daily", "trigger": "cron", "hour": 8}
        response = requests.post(f"{server.url}/scheduler/jobs", json=job)
        unlock.join()
        assert response.status_code == 200, response.text
        assert [job["id"] for job in requests.get(f"{server.url}/scheduler/jobs").json()] == ["daily"]


def test_a_snapshot_holds_what_quirks_remember():
    with Server(profile="server") as server:
        job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "spec": "0 0 9 * * *", "createdBy": "me"}
        task = requests.post(f"{server.url}/api/v1/jobs", json=[job], headers=LOGIN).headers["Location"]

        def three_reads():
            reads = [requests.get(f"{server.url}/api/v1{task}", headers=LOGIN).json()["data"] for _ in range(3)]
            return [(read["state"], bool(read.get("output"))) for read in reads]

        assert requests.put(f"{server.url}/__admin/snapshots/s").ok
        assert three_reads() == [(1, False), (2, False), (2, True)]
        assert requests.post(f"{server.url}/__admin/snapshots/s/restore").ok
        assert three_reads() == [(1, False), (2, False), (2, True)]
