"""Prints the microseconds that a run takes with each Python receiver, and that Flask's test client takes for a call."""

import os
import time
from collections.abc import Callable
from typing import Any

import fastapi
import flask  # type: ignore[import-not-found]
import pytest
from scheduler0_mock import World

RUNS = int(os.environ["RUNS"])
JOB = {"spec": "@every 1m", "startDate": "2026-01-01T00:01:00Z", "executorId": 456, "data": "tea"}

flask_application, fastapi_application = flask.Flask(__name__), fastapi.FastAPI()
TARGETS = {"Flask": flask_application, "FastAPI": fastapi_application, "function": len}


def flask_view() -> dict[str, Any]:
    return {"fields": len(flask.request.get_json())}


flask_application.add_url_rule("/due", view_func=flask_view, methods=["POST"])


@fastapi_application.post("/due")
async def fastapi_view(request: fastapi.Request) -> dict[str, Any]:
    return {"fields": len(await request.json())}


def print_time(name: str, work: Callable[[int], None]) -> None:
    work(RUNS // 10 + 1)
    started = time.perf_counter()
    work(RUNS)
    print(f"\nmicroseconds {name} {(time.perf_counter() - started) / RUNS * 1e6}")


@pytest.mark.parametrize("name", TARGETS)
def test_receiver(scheduler0_mock: World, name: str) -> None:
    def advance(runs: int) -> None:
        assert scheduler0_mock.advance(minutes=runs).succeeded == runs

    scheduler0_mock.settings(execution_quota="unlimited")
    scheduler0_mock.deliver_to(TARGETS[name], "/due")
    scheduler0_mock.call("POST", "jobs", JOB)
    print_time(name, advance)
    if name == "Flask":
        client = flask_application.test_client()
        body = scheduler0_mock.call("GET", f"deliveries/{RUNS}")["request"]["body"]

        def post(calls: int) -> None:
            for _ in range(calls):
                assert client.post("/due", json=body).status_code == 200

        print_time("client", post)
