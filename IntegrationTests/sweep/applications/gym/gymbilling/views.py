import json
import logging
from datetime import date, datetime, timedelta

from django.conf import settings
from django.http import HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.utils import timezone
from django.utils.crypto import constant_time_compare
from django.views.decorators.http import require_POST

from . import scheduler
from .models import Debit, Membership

log = logging.getLogger(__name__)


def first_debit(starts):
    if starts.day > 28:
        starts = (starts + timedelta(days=4)).replace(day=1)
    return timezone.make_aware(datetime(starts.year, starts.month, starts.day, 6))


@require_POST
def join(request):
    starts = date.fromisoformat(request.POST["starts"])
    if starts <= timezone.localdate():
        return JsonResponse({"error": "A membership starts tomorrow at the earliest"}, status=400)
    member = Membership.objects.create(email=request.POST["email"], fee_cents=int(request.POST["fee_cents"]))
    try:
        member.job_id = scheduler.create_monthly_job(first_debit(starts), str(member.pk))
    except scheduler.SchedulerError:
        log.exception("could not set up billing for %s", member.pk)
        return JsonResponse({"error": "Please try again"}, status=503)
    member.active = True
    member.save()
    return JsonResponse({"id": member.pk}, status=201)


@require_POST
def leave(request, pk):
    member = get_object_or_404(Membership, pk=pk, job_id__isnull=False)
    Membership.objects.filter(pk=pk).update(active=False)
    try:
        scheduler.delete_job(member.job_id)
    except scheduler.SchedulerError:
        log.exception("job %s stays until its next run", member.job_id)
    return HttpResponse(status=204)


@require_POST
def bill(request):
    secret = request.headers.get("X-Webhook-Secret")
    if not secret or not constant_time_compare(secret, settings.SCHEDULER0["WEBHOOK_SECRET"]):
        return HttpResponse(status=401)
    job = json.loads(request.body)["job"]
    member = Membership.objects.filter(pk=job["data"]).first()
    if member is None:
        return HttpResponse(status=204)
    if not member.active:
        scheduler.delete_job(job["id"])
        return HttpResponse(status=204)
    period = f"{timezone.localdate():%Y-%m}"
    Debit.objects.get_or_create(membership=member, period=period, defaults={"amount_cents": member.fee_cents})
    return HttpResponse(status=204)


urlpatterns = [path("members", join), path("members/<uuid:pk>/leave", leave), path("hooks/bill", bill)]
