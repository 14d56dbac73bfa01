"""The tests of the applications. They pass with and without the bugs."""

import asyncio
import json
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from zoneinfo import ZoneInfo

import billing
import drips
import pytest
import reports
import standups
import tenants
import trials
from common import NO_RUN_AT_ONCE
from scheduler0.types import ExecutorRequestBody

pytestmark = pytest.mark.scheduler0_mock(quirks=NO_RUN_AT_ONCE)


def test_monthly_bill(scheduler0_mock):
    billing.bill_monthly(scheduler0_mock.client(), "ada", scheduler0_mock.now)
    assert scheduler0_mock.advance(days=365).fired == 12


def test_renewal(scheduler0_mock):
    billing.renew_next_year(scheduler0_mock.client(), "ada", scheduler0_mock.now)
    assert scheduler0_mock.advance(days=365).fired == 1


def test_standup(scheduler0_mock):
    standups.schedule_standup(scheduler0_mock.client())
    scheduler0_mock.advance(days=7)
    assert [each.at.astimezone(ZoneInfo("America/New_York")).hour for each in scheduler0_mock.deliveries()] == [10] * 5


def test_backup(scheduler0_mock):
    standups.schedule_backup(scheduler0_mock.client())
    assert scheduler0_mock.advance(days=7).fired == 7


class TestReports:
    @pytest.fixture(autouse=True)
    def enabled(self, scheduler0_mock):
        self.service = reports.Reports(scheduler0_mock.url)
        self.service.enable()

    def test_enable(self, scheduler0_mock):
        assert scheduler0_mock.advance(days=31).fired == 1
        assert len(scheduler0_mock.requests(method="POST")) == 1

    # With this quirk a repeated DELETE succeeds, so the blind retry would do no harm.
    @pytest.mark.scheduler0_mock(quirks={"deleted-jobs-readable": False})
    def test_disable(self, scheduler0_mock):
        for job in self.service.ids():
            self.service.delete(job)
        assert scheduler0_mock.jobs() == []


def test_trial(scheduler0_mock):
    assert trials.sign_up(scheduler0_mock.client(), "ada") == "welcome"
    assert [job.next is not None for job in scheduler0_mock.jobs()] == [True]


def register(client, port):
    body = ExecutorRequestBody(
        "app", "webhook_url", "me", webhook_url=f"http://127.0.0.1:{port}", webhook_method="POST"
    )
    return client.create_executor(body)["data"]["id"]


@pytest.fixture
def campaign(scheduler0_mock):
    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            campaign.on_webhook(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
            self.send_response(204)
            self.end_headers()

    campaign = drips.Campaign(scheduler0_mock.client(), lambda: scheduler0_mock.now)
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        campaign.executor = register(campaign.client, server.server_port)
        threading.Thread(target=server.serve_forever, args=[0.005], daemon=True).start()
        yield campaign
        server.shutdown()


def test_campaign(scheduler0_mock, campaign):
    campaign.schedule(1)
    scheduler0_mock.advance(days=5)
    assert len(scheduler0_mock.deliveries()) == 3
    assert campaign.sent == [1, 2, 3]


@pytest.mark.parametrize("name", ["it's $HOME"])
def test_tenant(scheduler0_mock, name):
    assert asyncio.run(tenants.provision(scheduler0_mock.url, name))["name"] == name
