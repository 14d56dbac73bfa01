"""A failed assertion counts even if the application turns it into a response, unless that is a validation's."""

import sys
from types import ModuleType

import fastapi
import flask
import pytest
import quart
from django.core.wsgi import get_wsgi_application
from django.http import HttpResponse
from django.urls import path
from django.utils.deprecation import MiddlewareMixin
from webhooks import daily, next_status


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


class LateURLs(ModuleType):
    """Imports the REST framework during the first request, as a project's views do."""

    @property
    def urlpatterns(self):
        from rest_framework.decorators import api_view

        return [path("due", api_view(["POST"])(due))]


urlpatterns = [path("due", due)]


def with_django_middleware(status, settings):
    Catches.status, settings.MIDDLEWARE, settings.ROOT_URLCONF = status, [f"{__name__}.Catches"], __name__
    return get_wsgi_application()


def with_rest_framework(status, settings):
    Catches.status, settings.ROOT_URLCONF = status, "late_urls"
    settings.REST_FRAMEWORK = {"EXCEPTION_HANDLER": f"{__name__}.respond"}
    sys.modules["late_urls"] = LateURLs("late_urls")
    return get_wsgi_application()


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
}


@pytest.mark.parametrize("status", [500, 400, 200])
@pytest.mark.parametrize("application", APPLICATIONS)
def test_an_assertion_that_the_application_takes(scheduler0_mock, settings, application, status):
    world = scheduler0_mock
    world.call("PUT", "test", {"report": True, "options": {"acceptDifferences": ["handler-assertion"]}})
    world.deliver_to(APPLICATIONS[application](status, settings), "/due", host="shop.invalid")
    daily(world)
    assert next_status(world) == status
    causes = [each["cause"] for each in world.call("GET", "test")["findings"] if each["kind"] == "hazard"]
    assert causes == ["handler-assertion AssertionError: no card"] * (status != 400)
