"""Each customer gets an invoice every Monday, and a reminder three days later unless it is paid."""

import json
import time
from datetime import datetime, timedelta

from django.conf import settings
from django.db import transaction
from django.utils import timezone
from scheduler0 import NewClient
from scheduler0.types import JobRequestBody

from .models import Customer, Invoice


def subscribe(email: str) -> None:
    now = timezone.now()
    monday = now.replace(hour=9, minute=0, second=0, microsecond=0) + timedelta(days=7 - now.weekday())
    with transaction.atomic():
        customer = Customer.objects.create(email=email)
        _create_job({"renew": customer.pk}, monday, spec="0 0 9 * * MON")


def renew(customer_id: int, run: str) -> None:
    # If the reminder cannot be scheduled, the invoice is rolled back and the webhook's retry makes both.
    with transaction.atomic():
        invoice, is_new = Invoice.objects.get_or_create(run=run, customer_id=customer_id)
        if is_new:
            _create_job({"remind": invoice.pk}, timezone.now() + timedelta(days=3))


def remind(invoice_id: int) -> None:
    Invoice.objects.filter(pk=invoice_id, is_paid=False, reminded_at=None).update(reminded_at=timezone.now())


def _create_job(data: dict[str, int], start: datetime, spec: str = "") -> None:
    """Returns when the job exists. The 202 of `POST /jobs` only says that a task will try to create it."""
    url, *login = settings.SCHEDULER0
    scheduler = NewClient(url, "v1", *login)
    job = JobRequestBody(
        project_id=settings.PROJECT_ID, executor_id=settings.EXECUTOR_ID, created_by="billing", retry_max=2,
        data=json.dumps(data), start_date=start.isoformat(), spec=spec, timezone="UTC")
    task_id = scheduler.create_job(job)["data"]
    # The world's clock may stand still, so a timeout needs the monotonic one.
    deadline = time.monotonic() + 5
    while (state := scheduler.get_async_task(task_id)["data"]["state"]) != 2:
        if state == 3 or time.monotonic() > deadline:
            raise RuntimeError(f"the job {data} was not created")
        time.sleep(0.05)
