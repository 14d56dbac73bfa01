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
