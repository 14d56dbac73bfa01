"""Correct: a notice is useless after its deadline, so a late one is dropped on purpose."""
from datetime import datetime, timedelta, timezone
from unittest.mock import Mock

import pytest
from scheduler0.types import JobRequestBody

pytestmark = pytest.mark.scheduler0_mock(now="2026-01-05T08:00:00Z", sync_time=True)


class Notices:
    def __init__(self, push):
        self.push = push

    def due(self, webhook):
        deadline = webhook["job"]["data"]
        if datetime.now(timezone.utc) < datetime.fromisoformat(deadline):
            self.push.send("15 minutes left", idempotency_key=deadline)


@pytest.fixture
def app(scheduler0_mock):
    app = Notices(Mock())
    scheduler0_mock.deliver_to(app.due)
    scheduler0_mock.must_succeed(app.push, "send")
    return app


@pytest.mark.parametrize(
    "deadline", ["2026-01-05T12:00:00+00:00", "2026-01-06T00:00:00+00:00"], ids=["noon", "midnight"])
def test_warns_before_the_deadline(app, scheduler0_mock, deadline):
    scheduler0_mock.client().create_job(JobRequestBody(
        project_id=123, executor_id=456, timezone="UTC", retry_max=3, created_by="deploy",
        start_date=(datetime.fromisoformat(deadline) - timedelta(minutes=15)).isoformat(), data=deadline))
    scheduler0_mock.advance(days=1)
    app.push.send.assert_called_with("15 minutes left", idempotency_key=deadline)
