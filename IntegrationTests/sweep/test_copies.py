"""Repeated and forged webhooks, on correct and faulty handlers in several styles."""

import shlex

from cases import rules, sweep
from projects import SWEEP, only

PAYOUTS = """
import os, sqlite3

def insert(db, verb="INSERT"): return db.execute(f"{verb} INTO payouts VALUES (1)").rowcount

def ignores(db, mails, webhook): mails += ["paid"] * insert(db, "INSERT OR IGNORE")
def raises(db, mails, webhook): mails += ["paid"] * insert(db, os.environ.get("FIX", "INSERT"))

def conflicts(db, mails, webhook, status=200):
    if not insert(db, "INSERT OR IGNORE"):
        return 409
    mails.append("paid")
    return status

def still_at_work(db, mails, webhook): return conflicts(db, mails, webhook, 202)

def mails_again(db, mails, webhook):
    mails.append("paid")
    db.execute("CREATE TABLE december (amount)")
"""
ONE_PAYOUT = """
import contextlib, sqlite3

@pytest.mark.parametrize("name", ["ignores", "raises", "conflicts", "still_at_work", "mails_again"])
def test_it(scheduler0_mock, name):
    mails = []
    with contextlib.closing(sqlite3.connect(":memory:")) as db:
        db.execute("CREATE TABLE payouts (job PRIMARY KEY)")
        scheduler0_mock.deliver_to(functools.partial(getattr(app, name), db, mails))
        add_job(scheduler0_mock)
        scheduler0_mock.advance(days=1)
    assert mails == ["paid"]
"""


def test_an_error_for_a_repetition_is_a_risk_and_excuses_no_duplicate(tmp_path, run_pytest):
    result = sweep(tmp_path, PAYOUTS, ONE_PAYOUT, only("webhook-twice", "webhook-overlap"))
    assert rules(result, "webhook-") == {
        **dict.fromkeys(["ignores", "still_at_work"], ["test-passed", "test-passed"]),
        **dict.fromkeys(["raises", "conflicts"], ["repeat-refused", "test-passed"]),
        "mails_again": ["not-idempotent", "thread-conflict"],
    }, result.output
    command = shlex.split(next(row["command"] for row in result.rows if "[raises]" in row["test"]))[3:]
    assert "repeated webhook with an error: app.py:4: IntegrityError" in run_pytest(*command).stdout
    assert run_pytest(*command, FIX="INSERT OR IGNORE").returncode == 0
    # A regression test that an earlier release has printed keeps passing.
    assert run_pytest(*command[:-1], "webhook-twice").returncode == 0


def test_a_307_turns_a_forgery_away_unless_the_original_follows_it_too(tmp_path):
    application = """
import flask
web = flask.Flask("web")
web.post("/open/")(lambda: "")

@web.post("/guarded/")
def guarded():
    return "" if flask.request.headers.get("X-Webhook-Secret") == "hush" else flask.redirect("/open/", 307)
"""
    tests = """
@pytest.mark.parametrize("name", ["guarded", "open"])
def test_it(scheduler0_mock, name):
    scheduler0_mock.deliver_to(app.web, f"/{name}", secret="hush")  # Flask redirects to the path with a slash.
    add_job(scheduler0_mock)
    assert scheduler0_mock.advance(days=1).succeeded == 1
"""
    result = sweep(tmp_path, application, tests, only("wrong-secret"))
    assert rules(result, "wrong-secret") == {"guarded": ["test-passed"], "open": ["forgery-accepted"]}, result.output


def test_a_function_may_turn_a_forgery_away_with_a_redirect(tmp_path):
    application = """
import itertools, uuid
from flask import redirect

def knows(headers): return headers.get("X-Webhook-Secret") == "hush"
def to_login(webhook, headers): return 204 if knows(headers) else redirect("/login")
def either_way(webhook, headers): return redirect("/done" if knows(headers) else "/login")
def as_tuple(webhook, headers): return "", 303, {"Location": "/done" if knows(headers) else "/login"}
def ignores(webhook, headers): return 204
def ignores_and_redirects(webhook, headers): return redirect("/done")
def by_status(webhook, headers): return redirect("/page/200" if knows(headers) else "/page/403")
def by_query(webhook, headers): return redirect(f"/done?ok={knows(headers):d}")
def to_receipt(webhook, headers, ids=itertools.count()): return redirect(f"/{next(ids)}?receipt={uuid.uuid4()}")
"""
    tests = """
@pytest.mark.parametrize("name", [
    "to_login", "either_way", "as_tuple", "by_status", "by_query", "ignores", "ignores_and_redirects", "to_receipt",
])
def test_it(scheduler0_mock, name):
    scheduler0_mock.deliver_to(getattr(app, name), "/due", secret="hush")
    add_job(scheduler0_mock)
    assert scheduler0_mock.advance(days=1).succeeded == 1
"""
    result = sweep(tmp_path, application, tests, only("wrong-secret"))
    assert rules(result, "wrong-secret") == {
        **dict.fromkeys(["to_login", "either_way", "as_tuple", "by_status", "by_query"], ["test-passed"]),
        **dict.fromkeys(["ignores", "ignores_and_redirects", "to_receipt"], ["forgery-accepted"]),
    }, result.output


def test_a_finding_names_the_line_of_the_handler_or_else_its_route(tmp_path):
    application = """import django.conf, django.core.wsgi, django.http, django.urls, fastapi, flask
sent = []
def function(webhook): sent.append(1)
def flask_view(): return sent.append(1) or ""
def fastapi_view(): sent.append(1)
def django_view(request): return sent.append(1) or django.http.HttpResponse()

in_flask, in_fastapi, router = flask.Flask("web"), fastapi.FastAPI(), fastapi.APIRouter()
in_flask.post("/hooks/due")(flask_view)
router.post("/due")(fastapi_view)
in_fastapi.include_router(router, prefix="/hooks")
urlpatterns = [django.urls.path("hooks/due", django_view)]
django.conf.settings.configure(ROOT_URLCONF="app", ALLOWED_HOSTS=["*"])
in_django = django.core.wsgi.get_wsgi_application()
"""
    tests = """
import threading, werkzeug.serving

@pytest.fixture(scope="module", autouse=True)
def server():
    server = werkzeug.serving.make_server("127.0.0.1", 0, app.in_flask)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    app.url = f"http://127.0.0.1:{server.port}"

@pytest.mark.parametrize("name", ["function", "in_flask", "in_fastapi", "in_django", "url"])
def test_it(scheduler0_mock, name):
    app.sent.clear()
    scheduler0_mock.must_succeed(Mock(), name)
    scheduler0_mock.deliver_to(getattr(app, name), "/hooks/due")
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert app.sent == [1]
"""
    output = sweep(tmp_path, application, tests, f"{SWEEP}-budget=1").output
    lines = ["Handler:   app.py:3", "flask] (app.py:4)", "api] (app.py:5)", "go] (app.py:6)", "url] (POST /hooks/due)"]
    assert [line for line in lines if line not in output] == [], output
    assert "go to a URL. Pass the application or the handler itself to deliver_to:\n  Mock.url\n" in output
    assert ("pytest counts 5 failed cases" in output, "5 failed, 5 passed" in output) == (True, True)
