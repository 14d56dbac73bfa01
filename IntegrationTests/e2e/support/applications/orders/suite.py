"""These tests pass with every bug of the service."""

import pytest
from orders import Orders

pytestmark = pytest.mark.scheduler0_mock(now="2026-05-05T00:00:00Z")


@pytest.fixture
def orders(scheduler0_mock):
    orders = Orders(scheduler0_mock.client(), lambda: scheduler0_mock.now)
    scheduler0_mock.deliver_to(orders.handle, secret="s3cret")
    return orders


def test_remind(scheduler0_mock, orders):
    orders.remind("order 503", seconds=2)
    assert orders.sent == []
    assert scheduler0_mock.advance(minutes=1).fired == 1
    assert orders.sent == ["order 503"]


def test_send_at_once(scheduler0_mock, orders):
    orders.remind("order 1", seconds=2)
    scheduler0_mock.advance(minutes=1)
    assert orders.sent == ["order 1"]


def test_cancel(scheduler0_mock, orders):
    assert orders.pending() == []
    orders.remind("order 2", seconds=3600)
    orders.cancel_all()
    assert scheduler0_mock.jobs() == []


def test_postpone(scheduler0_mock, orders):
    orders.remind("order 3", seconds=3600)
    orders.postpone("order 3", seconds=7200)
    assert [job.next.hour for job in scheduler0_mock.jobs()] == [2]


def test_history(scheduler0_mock, orders):
    orders.remind("order 4", seconds=3600)
    (job,) = scheduler0_mock.jobs()
    scheduler0_mock.advance(hours=2)
    assert orders.count_runs(job.id) == 1
