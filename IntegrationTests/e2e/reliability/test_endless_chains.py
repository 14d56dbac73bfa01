"""An advance ends although a handler keeps creating jobs that run at once."""

import pytest
from support.calls import JOB, api

from scheduler0_mock import Refused

pytestmark = pytest.mark.any_pytest


def start(world, handler):
    world.deliver_to(handler)
    api(world, "POST", "/api/v1/jobs", [{**JOB, "data": "0", "startDate": "2026-01-01T09:00:00Z"}])


def test_a_chain_without_an_end_stops_the_advance(scheduler0_mock):
    start(scheduler0_mock, lambda webhook: api(scheduler0_mock, "POST", "/api/v1/jobs", [JOB]) and None)
    with pytest.raises(Refused, match="stopped at 2026-01-01T09:00:00Z: more than 1000 webhooks in a row") as refusal:
        scheduler0_mock.advance(days=1)
    assert "startDate" in refusal.value.hint


@pytest.mark.scheduler0_mock(execution_quota="unlimited")
def test_many_jobs_from_a_few_handlers_are_no_such_chain(scheduler0_mock):
    def fan_out(webhook):
        if webhook["job"]["data"] == "0":
            for _ in range(11):
                api(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "data": "1"}] * 100)

    start(scheduler0_mock, fan_out)
    assert scheduler0_mock.advance(hours=10).succeeded == 1101
