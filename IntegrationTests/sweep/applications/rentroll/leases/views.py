"""Internal API of the rent roll. Staff are authenticated by the gateway in front of it."""
import json
import logging
from datetime import timedelta
from zoneinfo import ZoneInfo

from django.conf import settings
from django.forms import modelform_factory
from django.http import HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.utils import timezone
from django.utils.crypto import constant_time_compare
from django.views.decorators.http import require_POST

from . import scheduler
from .models import Invoice, Lease

log = logging.getLogger(__name__)
LeaseForm = modelform_factory(Lease, fields=["reference", "rent_cents", "due_day", "zone"])


def next_month(day):
    return (day.replace(day=1) + timedelta(days=32)).replace(day=day.day)


@require_POST
def sign(request):
    form = LeaseForm(request.POST)
    if not form.is_valid():
        return JsonResponse(form.errors, status=400)
    lease = form.save(commit=False)
    now = timezone.now().astimezone(ZoneInfo(lease.zone))
    first_run = now.replace(day=lease.due_day, hour=6, minute=0, second=0, microsecond=0)
    lease.first_due = (first_run if lease.due_day >= now.day else next_month(first_run)).date()
    if first_run <= now + timedelta(minutes=5):
        first_run = next_month(first_run)
    try:
        scheduler.start_billing(lease, first_run)
    except scheduler.Unavailable:
        log.exception("lease %s was not signed", lease.reference)
        return JsonResponse({"error": "Billing is unavailable, try again"}, status=503)
    lease.save()
    raise_invoices(lease)
    return JsonResponse({"first_due": lease.first_due}, status=201)


@require_POST
def end(request, reference):
    Lease.objects.filter(reference=reference).update(ended=True)
    try:
        scheduler.stop_billing(get_object_or_404(Lease, reference=reference))
    except scheduler.Unavailable:
        log.exception("lease %s has ended, but its job remains", reference)
        return JsonResponse({"error": "Billing is unavailable, try again"}, status=503)
    return HttpResponse(status=204)


def raise_invoices(lease):
    """Invoice every month that has come due, so that a repeated or missed run does no harm."""
    today = timezone.now().astimezone(ZoneInfo(lease.zone)).date()
    due = lease.first_due
    while due <= today:
        Invoice.objects.get_or_create(lease=lease, due=due, defaults={"amount_cents": lease.rent_cents})
        due = next_month(due)


@require_POST
def rent_due(request):
    secret = settings.SCHEDULER0["WEBHOOK_SECRET"]
    if not secret or not constant_time_compare(request.headers.get("X-Webhook-Secret", ""), secret):
        return HttpResponse(status=403)
    body = json.loads(request.body)
    references = [run["job"].get("data") for run in body.get("jobs", [body])]
    for lease in Lease.objects.filter(reference__in=references, ended=False):
        raise_invoices(lease)
    return HttpResponse(status=204)


urlpatterns = [path("leases", sign), path("leases/<slug:reference>/end", end), path("hooks/rent-due", rent_due)]
