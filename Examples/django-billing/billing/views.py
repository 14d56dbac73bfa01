import json
from hmac import compare_digest

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.views.decorators.csrf import csrf_exempt
from django.views.decorators.http import require_POST

from . import jobs


@csrf_exempt  # The scheduler has no CSRF token. It sends the executor's secret instead.
@require_POST
def due(request: HttpRequest) -> HttpResponse:
    if not compare_digest(request.headers.get("X-Webhook-Secret", "").encode(), settings.WEBHOOK_SECRET.encode()):
        return HttpResponse("wrong webhook secret", status=403)
    data = json.loads(json.loads(request.body)["job"]["data"])
    if "renew" in data:
        jobs.renew(data["renew"])
    else:
        jobs.remind(data["remind"])
    return HttpResponse(status=204)
