"""The checks of a webhook handler, on correct and faulty code in several styles. Each project is swept once."""

from cases import CANCEL, HEADER, OTHER_EVENTS, assert_first_finding_reproduces, rules, sweep
from projects import SWEEP, only

SENDERS = """
import threading
from contextlib import suppress

def raises(mailer, state, webhook):
    mailer.send("a")
    mailer.send("b")

def retries(mailer, state, webhook):
    for to in "ab":
        try:
            mailer.send(to)
        except OSError:
            mailer.send(to)

def skips_one(mailer, state, webhook):
    for to in "ab":
        with suppress(OSError):
            mailer.send(to)

def hides_second(mailer, state, webhook):
    mailer.send("a")
    with suppress(OSError):
        mailer.send("b")

def marks_first(mailer, state, webhook):
    if not state:
        state.append("done")
        for to in "ab":
            mailer.send(to)

def worker(mailer, state, webhook):
    thread = threading.Thread(target=skips_one, args=(mailer, state, webhook))
    thread.start()
    thread.join()
"""


def test_only_an_acknowledged_failure_is_a_finding(tmp_path, run_pytest):
    tests = """
@pytest.mark.parametrize("name", ["raises", "retries", "skips_one", "hides_second", "marks_first", "worker"])
def test_it(scheduler0_mock, name):
    mailer = Mock()
    scheduler0_mock.must_succeed(mailer, "send")
    scheduler0_mock.must_succeed(mailer, "close")
    scheduler0_mock.deliver_to(functools.partial(getattr(app, name), mailer, []))
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert [call.args for call in mailer.send.call_args_list] == [("a",), ("b",)]
"""
    result = sweep(tmp_path, SENDERS, tests, OTHER_EVENTS)
    assert rules(result, "dependency-fails") == {
        "raises": ["test-passed", "dependency-call-repeated"],
        "retries": ["test-passed"],
        "skips_one": ["failure-acknowledged"],
        "hides_second": ["test-passed", "failure-acknowledged"],
        "marks_first": ["failure-acknowledged"],
    }, result.output
    assert "no handler reached before its response:\n  Mock.close\n" in result.output
    assert "1 variant: the handler repeated a failed call" in result.output
    assert_first_finding_reproduces(result, run_pytest)


def test_a_dependency_may_fail_by_its_result(tmp_path):
    application = """
import requests
def ignores(url, webhook): requests.post(url)
def checks(url, webhook): requests.post(url).raise_for_status()
async def post(url): return requests.request("POST", url)
async def ignores_none(url, webhook): await post(url)
async def checks_none(url, webhook): return 200 if await post(url) else 502

import asyncio, functools
@functools.wraps(post)
def decorated(url, post=post): return post(url)
def delegates(url, post=post): return post(url)
@functools.wraps(post)
def blocks(url, post=post): return asyncio.run(post(url))
async def ignores_decorated(url, webhook): await decorated(url)
async def ignores_delegated(url, webhook): await delegates(url)
def checks_blocking(url, webhook): return 200 if blocks(url) else 502
"""
    tests = """
import requests

@pytest.mark.parametrize("name", [name for name in vars(app) if name.startswith(("ignores", "checks"))])
def test_it(scheduler0_mock, name):
    busy, provider = requests.Response(), scheduler0_mock.sink("mail")
    busy.status_code = 503
    with pytest.raises(TypeError, match="either error= or returns="):
        scheduler0_mock.must_succeed(requests, "post", error=OSError, returns=busy)
    scheduler0_mock.must_succeed(requests, "post", returns=busy)
    for function in ("post", "decorated", "delegates", "blocks"):
        scheduler0_mock.must_succeed(app, function, returns=None)
    scheduler0_mock.deliver_to(functools.partial(getattr(app, name), provider.url))
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert len(provider.received()) == 1
"""
    result = sweep(tmp_path, application, tests, only("dependency-fails"))
    assert rules(result, "dependency-fails") == {
        **dict.fromkeys(["ignores", "ignores_none"], ["failure-acknowledged"]),
        **dict.fromkeys(["ignores_decorated", "ignores_delegated"], ["failure-acknowledged"]),
        **dict.fromkeys(["checks", "checks_none", "checks_blocking"], ["test-passed"]),
    }, result.output


def test_a_dependency_may_be_any_kind_of_callable_and_is_put_back(tmp_path):
    (tmp_path / "mail.py").write_text("def send(): return 1")
    application = """
import inspect
from mail import send

async def handle(call, results, webhook):
    try:
        result = call()
        results.append(await result if inspect.isawaitable(result) else result)
    except TimeoutError:
        pass
"""
    tests = """
import mail

class Base:
    __slots__ = ()
    def send(self): return 1
    async def send_later(self): return 1
    __call__ = send
    static = staticmethod(lambda: 1)
    of_class = classmethod(lambda cls: 1)

@dataclasses.dataclass(frozen=True)
class Mailer(Base): pass

frozen, slotted, mock, before = Mailer(), Base(), AsyncMock(**{"send.return_value": 1}), dict(vars(Base))
KINDS = {
    "frozen": (frozen, "send", lambda: frozen.send()),
    "slotted": (slotted, "send", lambda: slotted.send()),
    "inherited": (Mailer, "send", lambda: Mailer().send()),
    "coroutine": (Base, "send_later", lambda: Base().send_later()),
    "static": (Base, "static", lambda: Base().static()),
    "of_class": (Base, "of_class", lambda: Base.of_class()),
    "called": (frozen, "__call__", lambda: frozen()),
    "mock": (mock, "send", lambda: mock.send()),
    "imported": (mail, "send", lambda: app.send()),
}

@pytest.mark.parametrize("kind", KINDS)
def test_it(scheduler0_mock, kind):
    assert (dict(vars(Base)), vars(frozen), "send" in vars(Mailer), app.send) == (before, {}, False, mail.send)
    (owner, name, call), results = KINDS[kind], []
    scheduler0_mock.must_succeed(owner, name, error=TimeoutError)
    scheduler0_mock.deliver_to(functools.partial(app.handle, call, results))
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert results == [1]
"""
    result = sweep(tmp_path, application, tests, OTHER_EVENTS)
    assert list(rules(result, "dependency-fails").values()) == [["failure-acknowledged"]] * 9, result.output


def test_a_lost_run_is_a_finding_only_after_a_programming_error(tmp_path, run_pytest):
    application = CANCEL + """
def missing_key(fake, webhook): return {}[webhook["job"]["id"]]
def own_raise(fake, webhook): raise KeyError(webhook["job"]["id"])
def status(fake, webhook): return 404
def in_fake(fake, webhook): return fake(webhook["job"]["id"])
def ignores(fake, webhook): return 204
"""
    tests = """
@pytest.mark.parametrize("name", ["missing_key", "own_raise", "status", "in_fake", "ignores"])
def test_it(scheduler0_mock, name):
    scheduler0_mock.deliver_to(functools.partial(getattr(app, name), lambda key: {}[key]))
    add_job(scheduler0_mock)
    app.cancel(scheduler0_mock.client())
    scheduler0_mock.advance(days=1)
"""
    result = sweep(tmp_path, application, tests)
    assert rules(result, "handler-crashes:transient-503") == {
        "missing_key": ["handler-accident"],
        "own_raise": ["handler-raised"],
        "status": ["handler-refused"],
        "in_fake": ["handler-raised"],
    }, result.output
    assert "Handler:   app.py:9\n   Failure:   app.py:9: KeyError: 1" in result.output
    assert_first_finding_reproduces(result, run_pytest)


def test_a_target_that_only_collects_is_a_sink(tmp_path):
    application = "def strict(job, lastExecutionStatus, lastExecutionDateTime=None): pass"
    tests = """
TARGETS = {"append": [].append, "put": queue.Queue().put, "mock": Mock(), "async_mock": AsyncMock(),
           "spy": Mock(wraps=lambda body: app.strict(**body))}

@pytest.mark.parametrize("name", TARGETS)
def test_it(scheduler0_mock, name):
    scheduler0_mock.deliver_to(TARGETS[name])
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
"""
    result = sweep(tmp_path, application, tests)
    assert rules(result, "webhook-") == {"spy": ["test-passed", "test-passed", "new-field-refused"]}, result.output
    assert (result.exit_code, result.risks) == (0, {"webhook-new-field"})


def test_the_summary_explains_a_comparison_and_a_profiler(tmp_path):
    tests = """
sys.setprofile(lambda *event: None)

def test_it(scheduler0_mock):
    sent, message = [], ("+4470001", "Reminder: your appointment is on 8 January")
    scheduler0_mock.deliver_to(lambda body: sent.append(message))
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert sent == [message]
"""
    result = sweep(tmp_path, "", tests, f"{SWEEP}-budget=2")
    assert "Left contains one more item" in result.output
    assert "Threads could not take turns" in result.output


def test_a_timeout_in_a_fixture_leaves_the_other_results(tmp_path):
    application = """
import time

def start(client):
    try:
        return client.list_executors()
    except OSError:
        time.sleep(30)
"""
    tests = """
@pytest.fixture
def started(scheduler0_mock):
    return app.start(scheduler0_mock.client())

def test_it(started):
    assert started["success"]
"""
    result = sweep(tmp_path, application, tests, f"{SWEEP}-timeout=5")
    assert (result.exit_code, rules(result, "")) == (0, {"test_it": ["time-limit", "never-retries", "test-passed"]})


def test_a_call_that_cannot_be_replaced_is_refused_in_a_plain_run(tmp_path, run_pytest):
    (tmp_path / "test_it.py").write_text("""
import collections, json, pytest

@pytest.mark.parametrize(("owner", "name"), [
    ([], "append"), (json, "JSONDecoder"), ("json", "dumps"), (collections.namedtuple("Pair", "send")(print), "send"),
])
def test_it(scheduler0_mock, owner, name):
    with pytest.raises(TypeError, match="must_succeed"):
        scheduler0_mock.must_succeed(owner, name)
""")
    assert "4 passed" in run_pytest().stdout


def test_a_race_between_coroutines_shows_every_time(tmp_path, run_pytest):
    (tmp_path / "app.py").touch()
    (tmp_path / "test_it.py").write_text(HEADER + """
@pytest.mark.parametrize("attempt", range(10))
def test_it(scheduler0_mock, attempt):
    sent = []
    async def handle(webhook):
        if not sent:
            await asyncio.sleep(0)
            sent.append(webhook)
    scheduler0_mock.deliver_to(handle)
    add_job(scheduler0_mock)
    scheduler0_mock.advance(days=1)
    assert len(sent) == 2
""")
    assert "10 passed" in run_pytest("--scheduler0-mock-variant=webhook-overlap").stdout


def test_a_redirect_refuses_a_forgery_and_leads_a_rerun_to_no_new_host(tmp_path):
    application = """
import flask
web = flask.Flask("web")
web.get("/login")(lambda: "Please log in")

@web.post("/due")
def due():
    return "" if flask.request.headers.get("X-Webhook-Secret") == "hush" else flask.redirect(web.login)
"""
    tests = """
import select, socket

@pytest.mark.parametrize("place", ["own", "other"])
def test_it(scheduler0_mock, place):
    with socket.create_server(("127.0.0.1", 0)) as other:
        app.web.login = "/login" if place == "own" else f"http://127.0.0.1:{other.getsockname()[1]}/"
        scheduler0_mock.deliver_to(app.web, "/due", secret="hush")
        add_job(scheduler0_mock)
        scheduler0_mock.advance(days=1)
        assert select.select([other], [], [], 0)[0] == []
"""
    result = sweep(tmp_path, application, tests, OTHER_EVENTS)
    assert rules(result, "wrong-secret") == {"own": ["test-passed"], "other": ["test-passed"]}, result.output


def test_a_web_form_may_report_an_error_without_an_error_status(tmp_path):
    application = """
import flask, uuid
from scheduler0.types import JobDeleteRequestBody
web = flask.Flask("web")
web.secret_key = "key"

@web.post("/<style>")
def cancel(style):
    try:
        web.client.delete_job(1, JobDeleteRequestBody("app"))
        word = "done"
    except OSError:
        word = "impossible"
    if style == "flash":
        flask.flash(word)
    pages = {"page": f"<p>That is {word}.</p>", "silent": f"<p>Request {uuid.uuid4()}</p>"}
    return pages.get(style) or flask.redirect(f"/{word}" if style == "redirect" else "/")
"""
    tests = """
@pytest.fixture(scope="module")
def web():
    return app.web

@pytest.mark.parametrize("style", ["page", "redirect", "flash", "silent"])
def test_it(scheduler0_mock, web, style):
    web.client = scheduler0_mock.client()
    add_job(scheduler0_mock)
    web.test_client().post(style)
    assert scheduler0_mock.jobs() == []
"""
    result = sweep(tmp_path, application, tests, f"{SWEEP}-budget=2")
    shown = dict.fromkeys(["page", "redirect", "flash"], ["result-changed"])
    assert rules(result, "transient-503") == {**shown, "silent": ["error-hidden"]}, result.output
    assert "can hide a failure: web\n" in result.output


def test_an_aiohttp_application_is_refused_with_a_remedy_that_works(tmp_path, run_pytest):
    (tmp_path / "app.py").touch()
    (tmp_path / "test_it.py").write_text(HEADER + """
from aiohttp import test_utils, web

async def due(request): return web.Response()

def test_it(scheduler0_mock):
    async def main():
        application = web.Application()
        application.router.add_post("/due", due)
        with pytest.raises(TypeError, match="TestServer"):
            scheduler0_mock.deliver_to(application, "/due")
        async with test_utils.TestServer(application) as server:
            scheduler0_mock.deliver_to(str(server.make_url("")), "/due")
            add_job(scheduler0_mock)
            return await scheduler0_mock.advance_async(days=1)
    assert asyncio.run(main()).succeeded == 1
""")
    assert "1 passed" in run_pytest().stdout
