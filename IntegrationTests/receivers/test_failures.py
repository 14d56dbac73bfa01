"""The usual ways in which a framework's handler fails. Each fails the test, with the response and any traceback."""

import fastapi
import flask
import pydantic
import pytest
from django.core.wsgi import get_wsgi_application
from django.http import HttpResponse
from django.urls import path
from webhooks import daily, next_status, report

urlpatterns = [path("due", lambda request: HttpResponse())]


class Order(pydantic.BaseModel):
    number: int


def with_flask(view):
    app = flask.Flask("shop")
    app.post("/due")(view)
    return app


def with_validation(settings):
    app = fastapi.FastAPI()

    @app.post("/due")
    def due(order: Order):
        pass

    return app


def with_csrf(settings):
    settings.MIDDLEWARE, settings.ROOT_URLCONF = ["django.middleware.csrf.CsrfViewMiddleware"], __name__
    return get_wsgi_application()


@pytest.mark.parametrize("application, status, response, traceback", [
    (lambda settings: with_flask(lambda: flask.request.json["data"]), 500, "KeyError: 'data'", "KeyError: 'data'"),
    (lambda settings: with_flask(lambda: None), 500, "TypeError: The view", "did not return a valid response"),
    (with_validation, 422, "Field required", ""),
    (with_csrf, 403, "CSRF verification failed", ""),
], ids=["raises", "returns nothing", "validation", "csrf"])
def test_a_failure_is_described(scheduler0_mock, settings, application, status, response, traceback):
    world = scheduler0_mock
    world.call("PUT", "test", {"report": True, "options": {"acceptDifferences": ["webhook-failed"]}})
    world.deliver_to(application(settings), "/due")
    daily(world)
    assert next_status(world) == status
    (finding,) = [each for each in world.call("GET", "test")["findings"] if each["kind"] == "hazard"]
    assert f"got {status}" in finding["sentence"] and response in finding["sentence"]
    assert traceback in report(world)


def with_dependency():
    app = fastapi.FastAPI()

    def session():
        yield
        raise ValueError("cannot commit")

    app.post("/due", dependencies=[fastapi.Depends(session)])(lambda: None)
    return app


def fail():
    raise ValueError("cannot commit")


def with_background_task():
    app = fastapi.FastAPI()

    @app.post("/due")
    def due(tasks: fastapi.BackgroundTasks):
        tasks.add_task(fail)

    return app


def with_error_page():
    app = with_flask(fail)
    app.register_error_handler(500, lambda error: ("sorry", 200))
    return app


@pytest.mark.parametrize("application", [with_dependency, with_background_task, with_error_page])
def test_an_exception_fails_the_test_although_its_runs_succeed(scheduler0_mock, application):
    world = scheduler0_mock
    world.call("PUT", "test", {"report": True, "options": {"acceptDifferences": ["webhook-failed"]}})
    world.deliver_to(application(), "/due")
    daily(world)
    assert world.advance(days=7).succeeded == 7
    (finding,) = [each for each in world.call("GET", "test")["findings"] if each["kind"] == "hazard"]
    assert finding["sentence"].endswith("was a success: ValueError: cannot commit") and finding["count"] == 7
    assert "raised 7 times" in report(world)
