"""An advance ends although a handler keeps creating jobs that run at once."""

import pytest
from support.calls import JOB, api

from scheduler0_mock import Refused

pytestmark = pytest.mark.any_pytest


def start(world, handler):
    world.deliver_to(handler)
    api(world, "POST", "/api/v1/jobs", [{**JOB, "data": "0", "startDate": "2026-01-01T09:00:00Z"}])


@pytest.mark.scheduler0_mock(execution_quota="unlimited")
@pytest.mark.parametrize("jobs, cause", [
    ([JOB] * 2, "give that job a startDate"),
    ([{**JOB, "spec": "", "startDate": "2036-01-01T00:00:00Z"}], "the clocks differ"),
])
def test_a_chain_of_any_width_stops_the_advance_with_its_cause(scheduler0_mock, jobs, cause):
    scheduler0_mock.freeze("2040-01-01T00:00:00Z")
    scheduler0_mock.deliver_to(lambda webhook: api(scheduler0_mock, "POST", "/api/v1/jobs", jobs) and None)
    api(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "startDate": "2040-01-01T09:00:00Z"}])
    with pytest.raises(Refused, match="stopped at 2040-01-01T09:00:00Z: webhooks keep causing others") as refusal:
        scheduler0_mock.advance(days=1)
    assert cause in refusal.value.hint


@pytest.mark.scheduler0_mock(execution_quota="unlimited")
def test_many_jobs_from_a_few_handlers_are_no_such_chain(scheduler0_mock):
    def fan_out(webhook):
        if webhook["job"]["data"] == "0":
            for _ in range(11):
                api(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "data": "1"}] * 100)

    start(scheduler0_mock, fan_out)
    assert scheduler0_mock.advance(hours=10).succeeded == 1101
