"""The next test's world is set up early, but a test still gets what it asks for when it starts."""


def test_a_change_between_tests_reaches_the_next_world(pytester):
    pytester.makepyfile("""
import pytest

QUIRKS = {"first-run-at-once": False}
pytestmark = pytest.mark.scheduler0_mock(quirks=QUIRKS)

@pytest.fixture
def quirk():
    QUIRKS["first-run-at-once"] = True

@pytest.fixture
def variable(monkeypatch):
    monkeypatch.setenv("SCHEDULER0_MOCK_FAIL_ON_IGNORED", "1")

@pytest.fixture
def option(monkeypatch, pytestconfig):
    monkeypatch.setattr(pytestconfig.option, "scheduler0_mock_fail_on_ignored", True)

def send_ignored_parameter(world):
    client = world.client()
    headers = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
    assert client.session.get(f"{world.url}/api/v1/jobs?colour=red", headers=headers).ok

def test_before(scheduler0_mock):
    assert scheduler0_mock.settings()["quirks"].get("first-run-at-once") is not True

def test_changed_value_of_the_marker(quirk, scheduler0_mock):
    assert scheduler0_mock.settings()["quirks"]["first-run-at-once"] is True

def test_variable(variable, scheduler0_mock):
    send_ignored_parameter(scheduler0_mock)

def test_neither(scheduler0_mock):
    send_ignored_parameter(scheduler0_mock)

def test_option(option, scheduler0_mock):
    send_ignored_parameter(scheduler0_mock)
""")
    result = pytester.runpytest_subprocess("-rf")
    result.assert_outcomes(passed=3, failed=2)
    result.stdout.fnmatch_lines(["FAILED *::test_variable*", "FAILED *::test_option*"])
