"""Jobs that an application creates outside tests, which `scheduler0_mock_environment` copies into each test's world."""

import random
import re
import threading
from datetime import datetime, timedelta
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from scheduler0_mock import Server
from scheduler0_mock.plugin.run_world import _OF_JOBS

INI = "[pytest]\nscheduler0_mock_environment = true\n"
SHOP = """
import os, requests

API = os.environ["SCHEDULER0_BASE_URL"] + "/api/v1"
HEADERS = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}

def post(path, body):
    response = requests.post(API + path, json=body, headers=HEADERS)
    response.raise_for_status()
    return response.json()["data"]

def subscribe(data, url=os.environ["OWN_URL"], spec="0 0 9 * * *", start="2026-01-01T09:00:00Z"):
    executor = {"name": data, "type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST", "createdBy": "shop"}
    job = {"projectId": 123, "timezone": "UTC", "createdBy": "shop", "spec": spec, "startDate": start, "data": data}
    task = post("/jobs", [{**job, "executorId": post("/executors", {**executor, "webhookSecret": "s3"})["id"]}])
    polls = (requests.get(f"{API}/async-tasks/{task}", headers=HEADERS).json()["data"] for _ in range(10))
    assert any(each["state"] == 2 for each in polls)

def jobs():
    return sorted(job["data"] for job in requests.get(API + "/jobs", headers=HEADERS).json()["data"]["jobs"])
"""


@pytest.fixture(autouse=True)
def own_url_calls(pytester, monkeypatch):
    """The requests to the executors' own URL, which stands for production."""
    calls = []

    class Handler(BaseHTTPRequestHandler):
        def do_POST(self):
            calls.append(self.rfile.read(int(self.headers["Content-Length"])))
            self.send_response(204)
            self.end_headers()

    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, args=[0.05]).start()
        monkeypatch.setenv("OWN_URL", f"http://127.0.0.1:{server.server_port}/due")
        pytester.makeini(INI)
        pytester.makepyfile(shop=SHOP)
        yield calls
        server.shutdown()


def some_date(choices):
    return f"{datetime(2025, 10, 1) + timedelta(hours=choices.randrange(20_000)):%FT%TZ}"


def some_module(choices):
    """Creates a job in some scope. Its tests start on some date, or a fixture sets the clock forward."""
    scope = choices.choice(["session", "package", "module", "class"])
    markers = [
        choices.choice([
            {"now": some_date(choices)},
            {"now": some_date(choices), "clock": "ticking"},
            {"now": some_date(choices), "profile": "server", "sync_time": True},
            {"clock": "real"},
            {"variant": f"leap-day@{some_date(choices)}"},
            {"now": some_date(choices), "variant": choices.choice(["webhook-twice", "webhook-overlap"])},
        ])
        for _ in range(4)
    ]
    return f"""
import pytest, shop

@pytest.fixture(scope={scope!r})
def job():
    shop.subscribe({scope!r}, spec={choices.choice(["0 0 9 * * *", "@every 7h", ""])!r})

@pytest.fixture
def world(scheduler0_mock):
    {choices.choice(["pass", "scheduler0_mock.reset()", "scheduler0_mock.freeze('2040-01-01')"])}
    return scheduler0_mock

@pytest.mark.parametrize("_", [pytest.param(0, marks=pytest.mark.scheduler0_mock(**each)) for each in {markers}])
def test_only_the_handler_is_called(job, world, scheduler0_mock_worlds, _):
    seen = []
    world.deliver_to(seen.append)
    scheduler0_mock_worlds("second").deliver_to(len)
    world.freeze()
    assert world.advance(next=3).fired and seen
"""


@pytest.mark.parametrize("seed", [1, 2])
def test_no_copied_job_calls_its_own_url_during_set_up(pytester, own_url_calls, seed):
    choices = random.Random(seed)
    # The sink's overdue webhook makes the other runs wait.
    pytester.makeconftest("""
import os, shop
shop.subscribe("sink", os.environ["SCHEDULER0_BASE_URL"] + "/__sink/a", "0 0 8 * * *", "2026-01-01T08:00:00Z")
shop.subscribe("import")
""")
    pytester.makepyfile(**{f"test_{number}": some_module(choices) for number in range(6)})
    pytester.runpytest_subprocess("-o", f"scheduler0_mock_scoped_jobs={seed % 2}").assert_outcomes(passed=24)
    assert own_url_calls == []


def test_a_sweep_calls_no_host_that_the_passing_run_did_not(pytester, own_url_calls):
    """The tests forward nothing. Their jobs fall due only under the sweep's other dates and profile."""
    choices = random.Random(3)
    for scope in ["session", "module", "function"]:
        start = f"2026-01-{choices.randint(10, 28)}T09:00:00Z"
        pytester.makepyfile(**{f"test_{scope}": f"""
import pytest, shop

@pytest.fixture(scope={scope!r})
def job():
    shop.subscribe({scope!r}, start={start!r})

def test_swept(job, scheduler0_mock):
    shop.subscribe("test", start={start!r})
    with open("fired", "a") as file:
        print(scheduler0_mock.advance(days={choices.randint(1, 5)}).fired, file=file)
"""})
    pytester.runpytest_subprocess("--scheduler0-mock-sweep").assert_outcomes(passed=3)
    fired = list(map(int, (pytester.path / "fired").read_text().split()))
    assert (fired[:3], any(fired[3:]), own_url_calls) == ([0, 0, 0], True, [])


def test_runs_that_a_test_asks_for_still_reach_the_own_url(fails, own_url_calls):
    text = fails("""
import pytest, shop
shop.subscribe("import")

@pytest.fixture
def a_day_later(scheduler0_mock):
    scheduler0_mock.advance(days=1)

@pytest.mark.scheduler0_mock(now="2026-06-01")
def test_live_server(a_day_later, scheduler0_mock):
    scheduler0_mock.reset()
    scheduler0_mock.freeze("2026-07-01")
    scheduler0_mock.advance(days=1)
    scheduler0_mock.outcomes(456, "failure")
    assert False
""")
    assert len(own_url_calls) == 3
    assert "job 1 was copied into this world and fell due during the test's set-up" in text
    assert 'executor 456 has scripted outcomes, and after them every run is a success; with then="live"' in text


def test_copies_stay_muted_when_a_fixture_loads_them_again(passes, own_url_calls):
    passes("""
import pytest, shop
shop.subscribe("import")

@pytest.fixture(params=["state", "later state", "snapshot", "other seed"])
def world(request, scheduler0_mock):
    state, snapshot = scheduler0_mock.state(), scheduler0_mock.snapshot()
    if request.param == "later state":
        state["clock"]["now"] = "2026-02-01T00:00:00Z"
    if request.param == "other seed":
        state["jobs"][0]["data"] = "seeded"
        state["executors"][-1]["webhookUrl"] += "/other"
    scheduler0_mock.load({})
    snapshot.restore() if request.param == "snapshot" else scheduler0_mock.load(state)
    scheduler0_mock.freeze("2026-02-01")
    return scheduler0_mock

def test_it(world): world.advance(seconds=1)
""", count=4)
    assert [b"seeded" in call for call in own_url_calls] == [True]


def test_the_set_up_of_unittest_is_part_of_the_set_up(passes, own_url_calls):
    passes("""
import unittest, pytest, shop
shop.subscribe("import")

class Case:
    @pytest.fixture(autouse=True)
    def keep_world(self, scheduler0_mock): self.world = scheduler0_mock
    def setUp(self): self.world.freeze("2026-02-01")
    def test_it(self): self.world.freeze("2026-04-01")

class TestSync(Case, unittest.TestCase): pass

class TestAsync(Case, unittest.IsolatedAsyncioTestCase):
    async def asyncSetUp(self): self.world.freeze("2026-03-01")
    async def test_it(self): super().test_it()
""", count=2)
    assert len(own_url_calls) == 2


def test_a_wider_fixture_that_first_runs_inside_a_test_gets_a_warning(passes):
    text = passes("""
import pytest, shop

@pytest.fixture(scope="session")
def of_session(): shop.subscribe("session")
@pytest.fixture(scope="class")
def of_class(): shop.subscribe("class")
@pytest.fixture(scope="session")
def only_reads(): shop.jobs()
@pytest.fixture(scope="session")
def in_time(): shop.subscribe("in time")

class TestLazy:
    def test_it(self, request, in_time):
        for name in ["of_session", "of_class", "only_reads"]:
            request.getfixturevalue(name)

def test_without_a_class(request): request.getfixturevalue("of_class")
""", count=2).stdout.str()
    assert re.findall(r"the fixture (\w+) first ran inside this test", text) == ["of_session", "of_class"]


def test_a_fixtures_marker_counts_and_keeps_what_earlier_fixtures_created(fails, own_url_calls):
    text = fails("""
import time, pytest, shop
shop.subscribe("import")

@pytest.fixture(autouse=True)
def marks(request, keywords):
    shop.subscribe("before")
    request.applymarker(pytest.mark.scheduler0_mock(**keywords))

@pytest.fixture(autouse=True)
def then(marks): shop.subscribe("after", start="2026-12-01T09:00:00Z")

@pytest.mark.parametrize("keywords", [{"now": "soon"}, {"nwo": 1}])
def test_wrong(): pass

@pytest.mark.parametrize("keywords", [{"strict": True}])
def test_strict(scheduler0_mock, then): shop.subscribe("five fields", spec="0 9 * * *")

@pytest.mark.parametrize("keywords", [{"now": "2026-02-01", "sync_time": True}])
def test_date(): assert (time.gmtime()[:3], shop.jobs()) == ((2026, 2, 1), ["after", "before", "import"])

@pytest.mark.parametrize("keywords", [{"seed": {}}])
def test_seed(): assert "before" in shop.jobs()
""", passed=2, failed=1, errors=2)
    assert "--scheduler0-mock-strict is on" in text
    assert (re.findall(r"the marker's (.*) came too late", text), own_url_calls) == (["seed"], [])


def test_a_fixtures_marker_does_not_double_what_a_hook_creates(pytester, passes):
    pytester.makeconftest("""
import pytest, shop
@pytest.hookimpl(trylast=True)
def pytest_scheduler0_mock_world_ready(): shop.subscribe("hook")
""")
    passes("""
import pytest, shop

@pytest.fixture
def marks(request): request.applymarker(pytest.mark.scheduler0_mock(now="2025-02-01"))

def test_it(marks, scheduler0_mock): assert (scheduler0_mock.now.month, shop.jobs()) == (2, ["hook"])
""")


def test_sinks_keep_their_webhooks_under_any_name(passes):
    passes("""
import os, shop

def test_sinks(scheduler0_mock, scheduler0_mock_worlds):
    seen, own, other = [], scheduler0_mock.sink("a"), scheduler0_mock_worlds("other").sink("a")
    scheduler0_mock.deliver_to(seen.append)
    for url in [os.environ["SCHEDULER0_BASE_URL"] + "/__sink/a", own.url.replace("127.0.0.1", "localhost"), other.url]:
        shop.subscribe("sink", url)
    shop.subscribe("handler", os.environ["OWN_URL"] + "/__sink/a")
    scheduler0_mock.advance(days=1)
    assert (len(own.received()), len(other.received()), len(seen)) == (2, 1, 1)
""")


SCOPES = """
import importlib, unittest, pytest, shop

@pytest.fixture(scope="session")
def of_session(): shop.subscribe("session")

@pytest.fixture(scope="module", autouse=True)
def of_module(request):
    shop.subscribe("module")
    importlib.import_module("app")
    request.getfixturevalue("of_session")
    shop.subscribe("module")
    yield
    shop.subscribe("teardown")

@pytest.fixture(scope="class")
def without_class(): shop.subscribe("class")

OF_MODULE = ["import", "module", "module", "session"]

class TestSubscriber(unittest.TestCase):
    @classmethod
    def setUpClass(cls): shop.subscribe("class")
    def test_inside(self): assert shop.jobs() == ["class", *OF_MODULE]

def test_outside_a_class(without_class): assert shop.jobs() == ["class", *OF_MODULE]
def test_after_the_class(): assert shop.jobs() == OF_MODULE
"""
LATER = """
import pytest, shop

@pytest.fixture(scope="module")
def seen_by_fixture(): return shop.jobs()

def test_after_the_module(seen_by_fixture, scheduler0_mock):
    assert seen_by_fixture == shop.jobs() == ["import", "session"]
    assert {"class", "module"} < {each["name"] for each in scheduler0_mock.state()["executors"]}
"""


def test_scoped_jobs_end_with_their_fixture_and_a_failure_names_the_option(pytester):
    pytester.makepyfile(app="import shop\nshop.subscribe('import')", test_1=SCOPES, test_2=LATER)
    result = pytester.runpytest_subprocess()
    result.assert_outcomes(passed=1, failed=3)
    assert "set scheduler0_mock_scoped_jobs = true" in result.stdout.str()
    pytester.runpytest_subprocess("-o", "scheduler0_mock_scoped_jobs=true").assert_outcomes(passed=4)


@pytest.mark.parametrize("profile", ["documented", "server"])
def test_a_scoped_job_leaves_no_row_behind(pytester, profile):
    pytester.makepyfile(test_1="""
import os, pytest, requests, shop

ADMIN = os.environ["SCHEDULER0_BASE_URL"] + "/__admin"
JOB = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "shop", "spec": "0 0 9 * * *",
       "startDate": "2026-01-01T09:00:00Z", "endDate": "2026-01-01T12:00:00Z"}

@pytest.fixture(scope="module")
def jobs():
    shop.post("/jobs", [JOB, {**JOB, "retryMax": 3}])
    requests.post(ADMIN + "/jobs/1/run").raise_for_status()
    requests.put(ADMIN + "/sinks/quickstart", json={"answers": [{"status": 200}, {"status": 500}]}).raise_for_status()
    requests.post(ADMIN + "/clock/advance", json={"to": "2026-01-01T09:00:00Z"}).raise_for_status()

def test_with_the_jobs(jobs):
    state = requests.get(ADMIN + "/state").json()
    assert state["manualRuns"] and (state["attempts"] or "job-end" in str(state["timers"]))
""", test_2="""
def test_without_them(scheduler0_mock):
    state = scheduler0_mock.state()
    assert state["jobs"] == state["manualRuns"] == state["attempts"] == [] and "job-end" not in str(state["timers"])
""")
    options = ["-o", "scheduler0_mock_scoped_jobs=true", "--scheduler0-mock-profile", profile]
    pytester.runpytest_subprocess(*options).assert_outcomes(passed=2)


def test_scoped_jobs_know_every_list_of_an_exported_state():
    """If the rows of a new list belong to jobs, `RunWorld.remove_jobs` must remove them. Otherwise name it here."""
    without_jobs = """
        faults nodes accounts accountFeatures aiSettings aiCredits creditLedger credentials projects executors leases
        pulls outcomes asyncTasks promptRequests flaskFunctions sinks sinkRequests
    """.split()
    with Server() as server:
        lists = {name for name, value in server.world().state().items() if isinstance(value, list)}
    assert lists == {*_OF_JOBS, "schedules", "timers", *without_jobs}
