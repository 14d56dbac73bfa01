"""Lenient arguments, complete lists, and text that is safe to print."""

import sys

import pytest
import requests

from scheduler0_mock.printing import printable

FORMS = ["2026-03-02T09", "2026-03-02 09:00z", "2026-03-02T10:00:00.000000+01:00"]
if sys.version_info >= (3, 11):
    FORMS += ["20260302T09", "2026-W10-1T09:00", "20260302T100000+0100"]


@pytest.mark.parametrize("text", FORMS)
def test_dates_are_read_as_fromisoformat_reads_them(scheduler0_mock, text):
    assert scheduler0_mock.advance(text).to.isoformat() == "2026-03-02T09:00:00+00:00"
    assert scheduler0_mock.freeze(text).now.isoformat() == "2026-03-02T09:00:00+00:00"


@pytest.mark.filterwarnings("error")
def test_a_filter_for_a_path_that_no_api_has_only_warns(scheduler0_mock):
    assert scheduler0_mock.requests(path="/legacy/jobs") == []
    with pytest.warns(UserWarning, match="did you mean GET /jobs"):
        assert scheduler0_mock.requests(path="/jbos") == []


def credential(account, key, **more):
    return {"accountId": account, "apiKey": key, "apiSecret": key.replace("key", "secret"), **more}


@pytest.mark.scheduler0_mock(seed={
    "accounts": [{"id": 7, "name": "Other"}, {"id": 123, "name": "Mine"}],
    "credentials": [credential(123, "old-key", archived=True), credential(7, "other-key"), credential(123, "api-key")],
})
def test_a_client_works_in_the_account_of_its_key(scheduler0_mock):
    clients = [scheduler0_mock.client(*given) for given in [("api-key", "api-secret"), ("api-key",), ()]]
    assert [client.account_id for client in clients] == ["123", "123", "7"]
    assert all(client.list_projects()["success"] for client in clients)


def test_jobs_lists_more_than_ten_thousand(scheduler0_mock, monkeypatch):
    jobs = [{"startDate": "2030-01-01T00:00:00Z", "executorId": 456}] * 10_001
    scheduler0_mock.load({**scheduler0_mock.state(), "jobs": jobs})
    assert len(scheduler0_mock.jobs()) == 10_001
    monkeypatch.setattr("scheduler0_mock.world.ALL", 5)
    with pytest.raises(ValueError, match="10,001 jobs"):
        scheduler0_mock.jobs()


@pytest.mark.scheduler0_mock(execution_quota="unlimited")
def test_a_log_or_sink_says_when_it_has_lost_entries(scheduler0_mock, recwarn):
    sink = scheduler0_mock.sink("big")
    for _ in range(34):
        requests.post(sink.url, data="x" * 1_000_000).raise_for_status()
    assert len(sink.received(limit=1)) == 1 and not recwarn
    assert len(sink.received()) == 33 and "evicted the 1 oldest" in str(recwarn.pop().message)
    scheduler0_mock.call("POST", "jobs", {"spec": "* * * * * *"})
    scheduler0_mock.advance(seconds=20_002)  # The first run is at once.
    assert len(scheduler0_mock.deliveries(since=20_000)) == 3 and not recwarn
    evicted = 20_003 - scheduler0_mock.call("GET", "deliveries?limit=1")["total"]
    assert evicted >= 3
    assert scheduler0_mock.deliveries(job=2) == [] and f"evicted the {evicted:,} oldest" in str(recwarn.pop().message)
    scheduler0_mock.reset()
    assert scheduler0_mock.deliveries() == [] and not recwarn


@pytest.mark.parametrize("text, shown", [
    ("a\x1b[2J\rb\u202e", "a\\u{1b}[2J\\u{d}b\\u{202e}"),
    ("a\r\n  ::error::x\n\tb ##[error]y", "a\n  \\u{3a}:error::x\n\tb \\u{23}#[error]y"),
    ("test_a.py::test_b ## é", "test_a.py::test_b ## é"),
])
def test_text_is_escaped_once(text, shown):
    assert printable(text) == printable(shown) == shown


def test_a_duration_has_no_months(scheduler0_mock):
    with pytest.raises(TypeError, match="no argument months: .* months and years are not accepted; to="):
        scheduler0_mock.advance(months=1)
    with pytest.raises(TypeError, match="no argument years"):
        scheduler0_mock.upcoming(years=1)
