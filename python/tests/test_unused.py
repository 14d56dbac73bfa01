"""The summary names the passing tests whose set-up never took effect."""

import json
import re

import pytest

TESTS = """
import unittest
import pytest, requests

pytestmark = pytest.mark.scheduler0_mock(faults="task-fails")

def check_health(world):
    requests.get(f"{world.url}/api/v1/healthcheck")

@pytest.fixture
def application(scheduler0_mock):
    yield
    check_health(scheduler0_mock)

def test_used_at_teardown(scheduler0_mock, application):
    scheduler0_mock.fault("starting")

@pytest.mark.scheduler0_mock(faults="starting")
def test_used_before_a_reset(scheduler0_mock):
    check_health(scheduler0_mock)
    scheduler0_mock.reset()
    assert len(scheduler0_mock.faults()) == 1

@pytest.mark.scheduler0_mock(accept_difference="unused")
def test_meant(scheduler0_mock):
    scheduler0_mock.fault("status")

@pytest.mark.xfail
def test_failed(scheduler0_mock):
    scheduler0_mock.fault("status")
    assert False

class Case(unittest.TestCase):
    @pytest.fixture(autouse=True)
    def fault(self, scheduler0_mock):
        scheduler0_mock.fault("status")

    def test_skipped(self):
        self.skipTest("no")

@pytest.mark.scheduler0_mock(faults="webhook-twice")
def test_marker(scheduler0_mock):
    pass

@pytest.mark.parametrize("number", range(3))
def test_missed(scheduler0_mock, number):
    requests.put(f"{scheduler0_mock.url}/__admin/faults/status", json={"where": {"method": "PUT"}})
    if number == 2:
        check_health(scheduler0_mock)
"""


@pytest.mark.parametrize("options", [[], ["-n2"], ["--scheduler0-mock-fail-on-hazards"]])
def test_one_cause_is_one_entry_and_fails_nothing_with_strict_mode_off(mistakes, pytester, options):
    pytester.makepyfile(test_app=TESTS)
    result = pytester.runpytest_subprocess("-Werror", "-pno:asyncio", "--scheduler0-mock-report=json=r.json", *options)
    assert result.ret == 0 and json.loads((pytester.path / "r.json").read_text())["findings"] == []
    assert re.findall("unused set-up in (.*)", result.stdout.str()) == [
        "test_app.py::test_marker", "3 tests, first in test_app.py::test_missed[0]",
    ]
    result.stdout.fnmatch_lines(["  also in *1]", "  also in *2]", "*were GET /healthcheck"], consecutive=True)


def test_the_option_fails_those_tests(fails):
    output = fails(TESTS, "--scheduler0-mock-fail-on-unused", passed=7, errors=4, skipped=1, xfailed=1)
    assert "the fault webhook-twice never took effect: no webhook was sent" in output
    assert 'accept_difference="unused"' in output and "unused set-up in" not in output


@pytest.mark.skipif(pytest.version_tuple < (9,), reason="subtests came with pytest 9")
def test_a_test_that_skips_after_a_passing_subtest_gets_no_note(pytester):
    pytester.makepyfile(test_app="""
        import pytest

        def test_skipped(scheduler0_mock, subtests):
            scheduler0_mock.fault("cut")
            with subtests.test():
                pass
            pytest.skip()

        def test_passed(scheduler0_mock, subtests):
            scheduler0_mock.fault("stall")
            with subtests.test():
                pytest.skip()
    """)
    result = pytester.runpytest_subprocess("--scheduler0-mock-fail-on-unused")
    assert set(re.findall(r"the fault (\w+) never", result.stdout.str())) == {"stall"}
