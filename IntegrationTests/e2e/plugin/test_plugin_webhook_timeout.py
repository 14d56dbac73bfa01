"""The webhook timeout as an option of pytest, and under a debugger."""

import pytest

TESTS = """
import pytest

def test_plain(scheduler0_mock):
    print("timeout:", scheduler0_mock.settings().get("webhookTimeout"))

@pytest.mark.scheduler0_mock(webhook_timeout=5)
def test_the_marker_always_decides(scheduler0_mock):
    assert scheduler0_mock.settings()["webhookTimeout"] == "PT5S"
"""
TRACER = "import sys; sys.settrace(lambda *_: None)"
DEBUGGER = """
import bdb, sys

class Debugger(bdb.Bdb):
    def trace_dispatch(self, *_):
        pass

sys.settrace(Debugger().trace_dispatch)
"""


@pytest.mark.parametrize(
    ("arguments", "conftest", "timeout"),
    [
        (["--pdb"], "", "none"),
        (["--pdb", "--scheduler0-mock-webhook-timeout=3m"], "", "PT3M"),
        ([], DEBUGGER, "none"),
        ([], TRACER, "PT2M"),
    ],
    ids=["pdb", "command-line", "debugger", "tracer"],
)
def test_only_a_debugger_lifts_the_timeout(pytester, arguments, conftest, timeout):
    pytester.makeini("[pytest]\nscheduler0_mock_webhook_timeout = 2m")
    pytester.makepyfile(TESTS, conftest=conftest)
    result = pytester.runpytest_subprocess("-s", *arguments)
    result.assert_outcomes(passed=2)
    assert f"timeout: {timeout}\n" in result.stdout.str()
