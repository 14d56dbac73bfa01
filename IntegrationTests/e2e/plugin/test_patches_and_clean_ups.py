"""The plugin works under a test's patches, and reports on a clean-up that fails."""

import pytest

PATCHED = """
import asyncio
from unittest import mock
import pytest

@pytest.fixture(autouse=True, params=["Thread", "Thread.start", "Thread.run", "Event", "Lock", "Timer"])
def patched(request, scheduler0_mock):
    scheduler0_mock.call("POST", "jobs", {"spec": "0 0 9 * * *"})
    with mock.patch("threading." + request.param) as patch:
        yield
    assert request.param in ("Event", "Lock") or not patch.called

async def coroutine(webhook):
    pass

@pytest.mark.parametrize("handler", [lambda webhook: None, coroutine])
def test_a_handler(scheduler0_mock, handler):
    scheduler0_mock.deliver_to(handler)
    assert scheduler0_mock.advance(days=1).succeeded == 1

def test_a_sink(scheduler0_mock):
    assert asyncio.run(scheduler0_mock.advance_async(days=1)).succeeded == 1
"""
CLEAN_UP = """
import pytest, requests

LOGIN = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}

@pytest.fixture
def project(scheduler0_mock):
    yield
    url = scheduler0_mock.url + "/api/v1/projects/123"
    requests.delete(url, json={"deletedBy": "me"}, headers=LOGIN).raise_for_status()

def test_an_election(project, scheduler0_mock):
    scheduler0_mock.fault("no-leader")

def test_a_quiet_day(project):
    pass
"""


def test_an_advance_works_while_threading_is_patched(pytester):
    pytester.makepyfile(PATCHED)
    pytester.runpytest_subprocess(timeout=120).assert_outcomes(passed=18)


@pytest.mark.parametrize("options", [[], ["--junitxml=report.xml"]])
def test_a_clean_up_that_fails_gets_the_failure_report(pytester, options):
    pytester.makepyfile(CLEAN_UP)
    result = pytester.runpytest_subprocess(*options)
    result.assert_outcomes(passed=2, errors=1)
    assert result.stdout.str().count("the last request failed:") == 1 and "fault no-leader" in result.stdout.str()
