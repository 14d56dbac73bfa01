"""The ini option `scheduler0_mock_environment`, for applications that read their settings when they are imported."""

import sys

import pytest

from scheduler0_mock import Server
from scheduler0_mock.binary import find_program

INI = """
[pytest]
scheduler0_mock_environment =
    SHOP_API=${SCHEDULER0_BASE_URL}/api/v1
    SHOP_PROJECT=123
"""
SHOP = """
import os, requests

API, PROJECT = os.environ["SHOP_API"], int(os.environ["SHOP_PROJECT"])
session = requests.Session()
session.headers.update({
    "X-API-Key": os.environ["SCHEDULER0_API_KEY"], "X-Secret-Key": os.environ["SCHEDULER0_API_SECRET"],
    "X-Account-ID": os.environ["SCHEDULER0_ACCOUNT_ID"]})

def create_executor():
    body = {"name": "shop", "type": "webhook_url", "webhookUrl": "https://127.0.0.1:1/due", "webhookMethod": "POST"}
    return session.post(f"{API}/executors", json={**body, "createdBy": "shop"}).json()["data"]["id"]

def subscribe(executor=456):
    job = {"projectId": PROJECT, "executorId": executor, "timezone": "UTC", "createdBy": "shop", "spec": "0 0 9 * * *"}
    response = session.post(f"{API}/jobs", json=[{**job, "startDate": "2026-06-01T09:00:00Z"}])
    response.raise_for_status()
    task = f"{API}/async-tasks/{response.json()['data']}"
    assert any(session.get(task).json()["data"]["state"] == 2 for _ in range(10))
    return session.get(f"{API}/jobs").json()["data"]["total"]
"""
TESTS = """
import subprocess, sys, pytest, shop
from conftest import EXECUTOR

@pytest.mark.parametrize("number", range(2))
def test_without_the_fixture(number):
    assert shop.subscribe() == 1

@pytest.mark.scheduler0_mock(now="2026-06-01")
def test_with_a_subprocess(scheduler0_mock):
    seen = []
    scheduler0_mock.deliver_to(seen.append)
    shop.subscribe(EXECUTOR)
    subprocess.run([sys.executable, "-c", "import shop; shop.subscribe()"], check=True)
    assert scheduler0_mock.advance(days=1).fired == len(seen) == 2
"""


@pytest.fixture
def project(pytester):
    pytester.makeini(INI)
    pytester.makeconftest("import shop\nEXECUTOR = shop.create_executor()")
    pytester.makepyfile(shop=SHOP, test_shop=TESTS)
    return pytester


@pytest.mark.parametrize("workers", ["0", "2"])
def test_one_url_leads_to_each_tests_world(project, workers):
    result = project.runpytest_subprocess("-n", workers, "--scheduler0-mock-strict")
    result.assert_outcomes(passed=3)
    assert result.ret == 0


def test_the_option_works_under_exec_and_on_a_running_server(project):
    assert project.run(find_program(), "exec", "--", sys.executable, "-m", "pytest").ret == 0
    with Server() as server:
        project.runpytest_subprocess("--scheduler0-mock-url", server.url).assert_outcomes(passed=3)
        assert [each["name"] for each in server.world().call("GET", "worlds")["worlds"]] == ["default"]


@pytest.mark.parametrize("scoped", ["false", "true"])
def test_a_job_from_an_import_in_a_modules_fixture_stays(pytester, scoped):
    pytester.makeini(f"{INI}scheduler0_mock_scoped_jobs = {scoped}")
    pytester.makeconftest("import pytest\n@pytest.fixture(scope='module')\ndef app(): import app")
    test = """
import pytest

@pytest.mark.scheduler0_mock(now="{}")
def test_nightly(app, scheduler0_mock):
    assert scheduler0_mock.advance(days=1).fired == 1
"""
    on_time, overdue = test.format("2026-06-01"), test.format("2026-12-01")
    pytester.makepyfile(shop=SHOP, app="import shop\nshop.subscribe()", test_1=on_time, test_2=on_time, test_3=overdue)
    pytester.runpytest_subprocess().assert_outcomes(passed=3)


@pytest.mark.parametrize("given", [{}, {"NO_PROXY": "db.invalid", "SCHEDULER0_ACTOR": "ada"}, {"no_proxy": "*"}])
def test_the_option_sets_the_variables_of_exec(pytester, passes, monkeypatch, given):
    for name in ("no_proxy", "NO_PROXY"):
        monkeypatch.delenv(name, raising=False)
    for name, value in given.items():
        monkeypatch.setenv(name, value)
    lines = pytester.run(find_program(), "exec", "--", "env").outlines
    of_exec = dict(line.split("=", 1) for line in lines if line.upper().startswith(("SCHEDULER0_", "NO_PROXY")))
    del of_exec["SCHEDULER0_BASE_URL"], of_exec["SCHEDULER0_EXEC"]
    pytester.makeini(INI)
    passes(f"import os\ndef test_it(): assert dict(os.environ) == dict(os.environ, **{of_exec})")


def test_a_variable_that_is_set_again_gets_a_warning(pytester, passes):
    pytester.makeini(INI + "filterwarnings = error:scheduler0-mock")
    pytester.makeconftest("import os\nos.environ['SHOP_API'] = 'elsewhere'")
    text = passes("def test_it(): pass").stdout.str()
    assert text.count("was changed after scheduler0_mock_environment") == text.count("SHOP_API was changed") == 1


def test_the_url_outlasts_a_restart(project):
    project.makepyfile(test_crash="def test_crash(scheduler0_mock_server): scheduler0_mock_server.kill()")
    project.runpytest_subprocess().assert_outcomes(passed=4)


@pytest.mark.parametrize("line, words", [("URL=$BASE", "expected $SCHEDULER0_BASE_URL"), ("ture", "expected true")])
def test_a_wrong_line_is_named(pytester, line, words):
    pytester.makeini(f"[pytest]\nscheduler0_mock_environment = {line}")
    result = pytester.runpytest_subprocess()
    assert (result.ret, words in result.stderr.str()) == (4, True)


def test_an_overriding_fixture_runs_before_all_others(pytester, passes):
    pytester.makeini(INI)
    passes("""
import pytest
order = []

@pytest.fixture
def scheduler0_mock(scheduler0_mock): order.append("world")
@pytest.fixture(autouse=True)
def app(): order.append("app")

def test_it(): assert order == ["world", "app"]
""")
