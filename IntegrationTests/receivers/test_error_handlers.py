"""A failed assertion counts even if the application turns it into a response, unless that is a validation's."""

import sys
from contextlib import suppress
from functools import cached_property
from types import ModuleType

import bottle
import falcon
import falcon.asgi
import fastapi
import flask
import pytest
import quart
from django.core.wsgi import get_wsgi_application
from django.http import HttpResponse
from django.urls import path
from django.utils.deprecation import MiddlewareMixin
from django.views.decorators.csrf import csrf_exempt
from webhooks import daily, next_status, report


def due(*request):
    raise AssertionError("no card")


def with_error_handler(module, status):
    app = (flask.Flask if module is flask else quart.Quart)("shop")
    app.post("/due")(due)
    app.errorhandler(Exception)(lambda error: ("sorry", status))
    return app


def with_flask_extension(status, settings):
    app = with_error_handler(flask, 200)
    app.handle_user_exception = lambda error: ("sorry", status)
    return app


def with_fastapi():
    app = fastapi.FastAPI()
    app.post("/due")(lambda: due())
    return app


def with_fastapi_handler(status, settings, kind=AssertionError):
    app = with_fastapi()
    app.exception_handler(kind)(lambda request, error: fastapi.Response(status_code=status))
    return app


def with_http_error(status, settings):
    app = fastapi.FastAPI()

    @app.post("/due")
    def converts():
        try:
            due()
        except Exception as error:
            raise fastapi.HTTPException(status) from error

    return app


def with_fastapi_middleware(status, settings):
    app = with_fastapi()

    @app.middleware("http")
    async def catch(request, call_next):
        try:
            return await call_next(request)
        except Exception:
            return fastapi.Response(status_code=status)

    return app


class Catches(MiddlewareMixin):
    status = 0

    def process_exception(self, request, exception):
        return HttpResponse(status=self.status)


def respond(exception, context):
    return HttpResponse(status=Catches.status)


@csrf_exempt
def rest_view(request):
    from rest_framework.decorators import api_view

    return api_view(["POST"])(due)(request)


class LateURLs(ModuleType):
    """Imports Django Ninja during the first request, as a project's views do."""

    @cached_property
    def urlpatterns(self):
        from ninja import NinjaAPI

        api = NinjaAPI(urls_namespace=f"api-{Catches.status}")
        api.post("due")(lambda request: due())
        api.add_exception_handler(Exception, respond)
        return [path("", api.urls)]


urlpatterns = [path("due", due)]


def with_django_middleware(status, settings):
    Catches.status, settings.MIDDLEWARE, settings.ROOT_URLCONF = status, [f"{__name__}.Catches"], __name__
    return get_wsgi_application()


def with_rest_framework(status, settings):
    settings.REST_FRAMEWORK = {"EXCEPTION_HANDLER": f"{__name__}.respond"}
    urls = ModuleType("rest_urls")
    urls.urlpatterns = [path("due", rest_view)]
    return with_urls(urls, status, settings)


def with_urls(urls, status, settings):
    Catches.status, settings.ROOT_URLCONF, sys.modules[urls.__name__] = status, urls.__name__, urls
    return get_wsgi_application()


def with_falcon(is_asgi, status):
    def respond(request, response, error, parameters):
        response.status = status

    def adapted(function):
        async def coroutine(*arguments):
            function(*arguments)

        return coroutine if is_asgi else function

    app = falcon.asgi.App() if is_asgi else falcon.App()
    app.add_sink(adapted(due), "/due")
    if status != 500:
        app.add_error_handler(Exception, adapted(respond))
    return app


def with_bottle(status, settings):
    app = bottle.Bottle()
    app.post("/due")(due)
    app.error(500)(lambda error: bottle.HTTPResponse(status=status))
    return app


APPLICATIONS = {
    "flask": lambda status, settings: with_error_handler(flask, status),
    "quart": lambda status, settings: with_error_handler(quart, status),
    "flask-extension": with_flask_extension,
    "fastapi-handler": with_fastapi_handler,
    "fastapi-last-handler": lambda status, settings: with_fastapi_handler(status, settings, Exception),
    "http-error": with_http_error,
    "fastapi-middleware": with_fastapi_middleware,
    "django-middleware": with_django_middleware,
    "rest-framework": with_rest_framework,
    "ninja": lambda status, settings: with_urls(LateURLs("late_urls"), status, settings),
    "falcon": lambda status, settings: with_falcon(False, status),
    "falcon-asgi": lambda status, settings: with_falcon(True, status),
    "bottle": with_bottle,
}


def hazards(world, application, status):
    world.call("PUT", "test", {"report": True, "options": {"acceptDifferences": ["handler-assertion"]}})
    world.deliver_to(application, "/due", host="shop.invalid")
    daily(world)
    assert next_status(world) == status
    return [each["cause"] for each in world.call("GET", "test")["findings"] if each["kind"] == "hazard"]


@pytest.mark.parametrize("status", [500, 400, 200])
@pytest.mark.parametrize("application", APPLICATIONS)
def test_an_assertion_that_the_application_takes(scheduler0_mock, settings, application, status):
    causes = hazards(scheduler0_mock, APPLICATIONS[application](status, settings), status)
    assert causes == ["handler-assertion AssertionError: no card"] * (status != 400)


@pytest.mark.parametrize("status", [503, 400, 200])
@pytest.mark.parametrize("cards", [0, 1])
def test_a_tests_assert_that_the_handler_catches_counts_if_the_webhook_fails(scheduler0_mock, cards, status):
    def handler(webhook):
        with suppress(Exception):
            assert cards == 1
        return status

    is_counted = (cards, status) == (0, 503)
    assert hazards(scheduler0_mock, handler, status) == ["handler-assertion AssertionError: assert 0 == 1"] * is_counted
    assert ("assert cards == 1" in report(scheduler0_mock)) == is_counted


def test_a_tests_assert_that_escapes_counts_once(scheduler0_mock):
    def handler(webhook):
        assert len(webhook) == 0

    assert len(hazards(scheduler0_mock, handler, 500)) == 1
    assert report(scheduler0_mock).count("the webhook handler raised:") == 1
