"""The connection that the server keeps to a receiver carries one webhook after the other."""

import threading

import pytest
from webhooks import daily, report

from scheduler0_mock.forwarding import RECEIVERS


def own_threads():
    return {each for each in threading.enumerate() if each.name == "scheduler0-mock webhook"}


def wsgi(status, body=b"ok", after=lambda: None):
    class Body(list):
        close = staticmethod(after)

    def application(environ, start_response):
        start_response(f"{status} X", [])
        return Body([body])

    return application


def test_threads_are_kept_and_end_with_the_receiver(scheduler0_mock):
    earlier, seen, headers_seen = own_threads(), set(), []

    def handle(webhook, headers):
        seen.update(own_threads() - earlier)
        headers_seen.append(headers["Connection"])

    scheduler0_mock.deliver_to(handle)
    daily(scheduler0_mock)
    assert scheduler0_mock.advance(days=20).succeeded == 20
    assert headers_seen == ["close"] * 20
    # The server may open a second connection, because each of its threads keeps its own.
    assert 0 < len(seen) < 10
    RECEIVERS[scheduler0_mock.url].close()
    for thread in seen:
        thread.join(30)
        assert not thread.is_alive()


@pytest.mark.parametrize("status, body", [(204, b"not allowed"), (304, b"not allowed"), (200, b"x" * 500_000)],
                         ids=["204", "304", "long"])
def test_a_response_does_not_reach_into_the_next(scheduler0_mock, status, body):
    scheduler0_mock.deliver_to(wsgi(status, body), "/due")
    daily(scheduler0_mock)
    scheduler0_mock.advance(days=5)
    assert [each.status for each in scheduler0_mock.deliveries()] == [status] * 5, report(scheduler0_mock)


def test_the_next_webhook_does_not_queue_behind_background_work(scheduler0_mock):
    second_began, threads = threading.Event(), []

    def work():
        threads.append(threading.current_thread())
        second_began.set() if len(threads) == 2 else second_began.wait(30)

    scheduler0_mock.settings(webhook_timeout="2s")
    scheduler0_mock.deliver_to(wsgi(200, after=work), "/due")
    daily(scheduler0_mock)
    assert scheduler0_mock.advance(days=2).succeeded == 2
    assert threads[0] is threading.current_thread() is not threads[1]
