"""Correct: it records when it really read the rate, and the next hour's run replaces a retry."""
from datetime import datetime, timezone
from unittest.mock import Mock

import pytest
from scheduler0.types import JobRequestBody

pytestmark = pytest.mark.scheduler0_mock(now="2026-01-05T08:00:00Z", sync_time=True)


class Rates:
    def __init__(self, bank):
        self.bank, self.latest = bank, None

    def poll(self, webhook):
        self.latest = f"{self.bank.rate()} at {datetime.now(timezone.utc):%H:%M}"


@pytest.fixture
def app(scheduler0_mock):
    app = Rates(Mock(rate=lambda: 1.08))
    scheduler0_mock.deliver_to(app.poll)
    scheduler0_mock.must_succeed(app.bank, "rate")
    scheduler0_mock.client().create_job(JobRequestBody(
        project_id=123, executor_id=456, timezone="UTC", created_by="deploy",
        spec="0 15 * * * *", start_date="2026-01-05T08:15:00Z", retry_max=0))
    return app


def test_shows_the_latest_rate(app, scheduler0_mock):
    scheduler0_mock.advance(hours=3)
    assert app.latest == "1.08 at 10:15"
