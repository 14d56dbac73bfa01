"""Results of a release that an obvious change to the receivers or to the copying of jobs would break."""

import time
from datetime import datetime, timezone
from unittest.mock import AsyncMock, Mock

import pytest
from fastapi import BackgroundTasks, FastAPI
from fastapi.testclient import TestClient

DAILY = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}


@pytest.mark.scheduler0_mock(sync_time=True)
def test_background_work_ends_before_the_clock_moves(scheduler0_mock):
    app, days = FastAPI(), []

    def work():
        time.sleep(0.2)
        days.append(datetime.now(timezone.utc).day)

    @app.post("/due", status_code=202)
    def due(tasks: BackgroundTasks):
        tasks.add_task(work)

    with TestClient(app):
        scheduler0_mock.deliver_to(app, "/due")
        scheduler0_mock.call("POST", "jobs", DAILY)
        scheduler0_mock.advance(days=3)
        assert days == [1, 2, 3]


@pytest.mark.parametrize("target", [Mock(), AsyncMock(), lambda *args, **kwargs: None])
@pytest.mark.parametrize("path", [None, "/due"])
def test_an_ambiguous_target_is_a_function(scheduler0_mock, target, path):
    scheduler0_mock.deliver_to(target, path)
    scheduler0_mock.call("POST", "jobs", DAILY)
    assert scheduler0_mock.advance(days=1).succeeded == 1


@pytest.mark.scheduler0_mock(
    now="2026-06-01", seed={"extends": "quickstart", "jobs": [{"startDate": "2026-05-01T00:00:00Z", "executorId": 456}]}
)
def test_an_overdue_seeded_job_reaches_its_sink(scheduler0_mock):
    assert len(scheduler0_mock.sink("quickstart").wait(1)) == 1
