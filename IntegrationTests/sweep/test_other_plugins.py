"""Other pytest plugins neither retry nor report the sweep's reruns, and their failures count."""

import re

import pytest

SWEEP = ("--scheduler0-mock-sweep", "--scheduler0-mock-sweep-budget=1")
SHOP = """
from scheduler0.types import JobRequestBody

def subscribe(client, name):
    job = JobRequestBody(123, "UTC", 456, created_by="shop", data=name, start_date="2030-01-01T09:00:00Z")
    try:
        client.create_job(job)
    except OSError:
        client.create_job(job)
"""
PLAIN = """
def test_one(scheduler0_mock):
    shop.subscribe(scheduler0_mock.client(), "a")
    assert len(scheduler0_mock.jobs()) == 1
"""
SOFT = """
def test_one(scheduler0_mock, check):
    shop.subscribe(scheduler0_mock.client(), "a")
    check.equal(len(scheduler0_mock.jobs()), 1)
"""
PROPERTY = """
from hypothesis import HealthCheck, given, settings, strategies

class TestIt:
    @settings(max_examples=3, deadline=None, suppress_health_check=[HealthCheck.function_scoped_fixture])
    @given(strategies.text("abc", min_size=1))
    def test_one(self, scheduler0_mock, name):
        before = len(scheduler0_mock.jobs())
        shop.subscribe(scheduler0_mock.client(), name)
        assert len(scheduler0_mock.jobs()) == before + 1
"""


@pytest.fixture
def finds_the_bug(tmp_path, run_pytest):
    def check(source, plugin, *arguments):
        (tmp_path / "shop.py").write_text(SHOP)
        (tmp_path / "test_shop.py").write_text("import pytest, shop\n" + source)
        result = run_pytest(*SWEEP, *arguments, plugins=[plugin])
        assert re.findall(r"^\d+\. .*\[(\S+)\]$", result.stdout, re.MULTILINE) == ["response-lost:createJobs"], (
            result.stdout + result.stderr
        )
        assert (result.returncode, "(4 reruns)" in result.stdout) == (1, True), result.stdout
        assert "self-check" not in result.stdout and "Another plugin" not in result.stdout

    return check


@pytest.mark.parametrize(
    ("source", "plugin", "arguments"),
    [
        (SOFT, "pytest_check.plugin", []),
        ("@pytest.mark.flaky" + PLAIN, "flaky.flaky_pytest_plugin", []),
        (PLAIN, "pytest_retry.retry_plugin", ["--retries", "2"]),
        (PLAIN, "pytest_rerunfailures", ["--reruns", "2"]),
        (PROPERTY, "_hypothesis_pytestplugin", []),
    ],
    ids=["check", "flaky", "retry", "rerunfailures", "hypothesis"],
)
def test_the_finding_is_the_same_beside_another_plugin(finds_the_bug, source, plugin, arguments):
    finds_the_bug(source, plugin, *arguments)


def test_allure_gets_one_result(finds_the_bug, tmp_path):
    finds_the_bug(PLAIN + '    __import__("allure").attach("text")\n', "allure_pytest.plugin", "--alluredir", "out")
    assert len(list((tmp_path / "out").glob("*-result.json"))) == 1


def test_each_private_interface_that_has_changed_is_named(tmp_path, run_pytest):
    (tmp_path / "conftest.py").write_text("""
import asyncio.selector_events, sys, types, unittest.mock
import _pytest.junitxml, django.db.transaction
from _pytest.runner import call_and_report

_pytest.junitxml.LogXML.__name__ = "Writer"
del asyncio.selector_events.BaseSelectorEventLoop._accept_connection, django.db.transaction.Atomic
sys.modules["pytest_check"] = sys.modules["pyfakefs.pytest_plugin"] = types.ModuleType("other")
unittest.mock.Mock = lambda wraps=None: types.SimpleNamespace(side_effect=None)
sys._current_frames = dict

def pytest_runtest_makereport(item, call):
    if call.excinfo and not vars(item).get("was_retried"):
        item.was_retried = True
        call_and_report(item, "call", log=False)
""")
    (tmp_path / "shop.py").write_text(SHOP)
    (tmp_path / "test_shop.py").write_text(f"import shop\n{PLAIN}test_one.is_hypothesis_test = True")
    result = run_pytest(*SWEEP, "--junitxml=out.xml")
    names = ["asyncio servers", "lifespan", "unittest.mock", "pytest-check", "atomic()", "Hypothesis", "pyfakefs"]
    names += ["--junitxml lacks", "Another plugin repeated", "no findings in 1 variant of 1 test, 1 risk"]
    assert [name for name in names if name not in result.stdout] == [], result.stdout


def test_a_rename_in_pytest_breaks_no_run_that_does_not_need_it(tmp_path, run_pytest):
    (tmp_path / "renamed.py").write_text("import sys\nsys.modules['_pytest.skipping'] = None")
    (tmp_path / "test_it.py").write_text("def test_it(scheduler0_mock): pass")
    result = run_pytest("--scheduler0-mock-strict", PYTEST_ADDOPTS="-prenamed -pscheduler0_mock.pytest_plugin")
    assert result.returncode == 0, result.stdout + result.stderr
