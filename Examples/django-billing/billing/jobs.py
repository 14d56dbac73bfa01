"""Each customer gets an invoice every Monday, and a reminder three days later unless it is paid."""

import json
from datetime import timedelta

from django.conf import settings
from django.db import transaction
from django.utils import timezone
from scheduler0 import NewClient

from .models import Customer, Invoice
from .safe_jobs import SafeJobs


def subscribe(email: str) -> None:
    with transaction.atomic():
        customer = Customer.objects.create(email=email)
        _jobs().create(json.dumps({"renew": customer.pk}), "0 0 9 * * MON")


def renew(customer_id: int) -> None:
    # If the reminder cannot be scheduled, the invoice is rolled back and the webhook's retry makes both.
    with transaction.atomic():
        invoice, is_new = Invoice.objects.get_or_create(customer_id=customer_id, week=f"{timezone.now():%G-W%V}")
        if is_new:
            _jobs().create(json.dumps({"remind": invoice.pk}), start=timezone.now() + timedelta(days=3))


def remind(invoice_id: int) -> None:
    Invoice.objects.filter(pk=invoice_id, is_paid=False, reminded_at=None).update(reminded_at=timezone.now())


def _jobs() -> SafeJobs:
    url, *login = settings.SCHEDULER0
    return SafeJobs(NewClient(url, "v1", *login), settings.PROJECT_ID, settings.EXECUTOR_ID, "billing")
