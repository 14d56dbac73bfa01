"""A test's world starts on Thursday, 1 January 2026."""

from datetime import datetime, timezone

import pytest
from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.test import Client, TestCase

from scheduler0_mock import World

from . import jobs
from .models import Invoice


def january(day: int) -> datetime:
    return datetime(2026, 1, day, 9, tzinfo=timezone.utc)


class WorldTestCase(TestCase):
    @pytest.fixture(autouse=True)
    def use_world(self, scheduler0_mock: World) -> None:
        self.world = scheduler0_mock
        self.world.deliver_to(get_wsgi_application(), "/hooks/due", settings.WEBHOOK_SECRET)


class OneCustomerTests(WorldTestCase):
    @classmethod
    def setUpTestData(cls) -> None:
        """Each test's world begins with a copy of this job."""
        jobs.subscribe("ada@example.com")

    def test_each_invoice_of_a_month_is_followed_by_its_reminder(self) -> None:
        self.world.advance("1mo")
        times = list(Invoice.objects.order_by("pk").values_list("issued_at", "reminded_at"))
        assert times == [(january(day), january(day + 3)) for day in (5, 12, 19, 26)]

    def test_a_paid_invoice_gets_no_reminder(self) -> None:
        self.world.advance(to=january(6))
        Invoice.objects.update(is_paid=True)
        assert self.world.advance(days=3).succeeded == 1
        assert Invoice.objects.get().reminded_at is None

    def test_a_duplicate_webhook_makes_no_second_invoice(self) -> None:
        self.world.fault("webhook-twice")
        self.world.advance(to=january(6))
        assert (len(self.world.deliveries()), Invoice.objects.count()) == (2, 1)

    def test_two_runs_with_one_key_make_two_invoices(self) -> None:
        self.world.fault("lost-result", times=1)
        self.world.advance("1mo")
        assert Invoice.objects.count() == 4


class NoCustomerTests(WorldTestCase):
    def test_nothing_runs(self) -> None:
        assert self.world.advance("1mo").fired == 0

    def test_the_hook_asks_for_the_secret_and_not_for_a_csrf_token(self) -> None:
        response = Client(enforce_csrf_checks=True).post("/hooks/due")
        assert (response.status_code, response.content) == (403, b"wrong webhook secret")
