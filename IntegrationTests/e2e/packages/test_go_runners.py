"""The Go package with testify, goleak and synctest, in suites, and in tests that hang or panic."""

import json
import shutil

import pytest
from support.checkout import ROOT
from support.client_packages import PACKAGES, assert_verdicts, go_results, newer_tool, run, succeed, write_go_module

from scheduler0_mock import Server

pytestmark = pytest.mark.extra


@pytest.fixture(scope="module")
def go_test(tmp_path_factory):
    """Runs tests of packages/go. Debian has its Go libraries as a GOPATH."""
    path = tmp_path_factory.mktemp("gopath")
    folder = shutil.copytree(PACKAGES / "go", path / "src/runners")
    shutil.copytree(ROOT / "go", path / "src/scheduler0mock")
    succeed(folder, "go", "test", "-c", GO111MODULE="off", GOPATH=f"{path}:/usr/share/gocode")

    def run_tests(pattern, *flags, **variables):
        return run(folder, "./runners.test", "-test.v", f"-test.run={pattern}", *flags, **variables)

    run_tests.folder = folder
    return run_tests


def test_no_goroutine_is_left(go_test):
    code, output = go_test("TestPasses")
    assert (code, list(go_results(output))) == (0, ["TestPasses"]), output


def test_a_parallel_tests_note_is_listed_under_that_test(go_test):
    flags = ["-test.v", "-test.run=TestUnusedInParallel", "-test.parallel=2"]
    events = map(json.loads, succeed(go_test.folder, "go", "tool", "test2json", "./runners.test", *flags).splitlines())
    noted = [each["Test"] for each in events if "never took effect" in each.get("Output", "")]
    assert noted == ["TestUnusedInParallel/unused"]


@pytest.mark.parametrize("flags", [[], ["-test.v"]])
def test_a_note_is_printed_after_a_test_has_replaced_the_flags(go_test, flags):
    assert "never took effect" in succeed(go_test.folder, "./runners.test", "-test.run=TestNewFlags", *flags)


def test_a_handlers_failures_are_in_the_report(go_test):
    results = {name: text for name, (_, text) in go_results(go_test("TestHandler")[1]).items()}
    for text in results.values():
        assert "Not equal" in text and "webhooks that failed:" in text, text
    assert "/hook has not returned" in results["TestHandlerNeverReturns"]
    assert "runners.blockForever" in results["TestHandlerNeverReturns"]
    assert results["TestHandlerPanics"].count("/hook panicked") == 1
    assert "handler failed, 7 times" in results["TestHandlerPanics"]
    assert "as t.Fatal does" in results["TestHandlerRequires"]


def test_a_timeout_prints_the_report_with_the_unanswered_webhook(go_test):
    _, output = go_test("TestTimesOut", "-test.timeout=7s")
    report, timeout, _ = output.partition("panic: test timed out")
    assert timeout and "still being handled" in report and "runners.blockForever" in report, output


def test_each_test_of_a_shared_world_answers_for_its_own_findings(go_test):
    _, output = go_test("TestShared", SHARED="1")
    assert [passed for passed, _ in go_results(output).values()] == [False, True, False], output


def test_strict_mode_of_a_shared_world_sets_the_exit_code(go_test):
    code, output = go_test("TestWithoutFor", SHARED="1")
    assert (code, "strict mode is on" in output) == (1, True), output
    assert go_test("TestPasses", SHARED="1")[0] == 0


def test_an_error_in_a_testify_suite_fails_the_current_test(go_test):
    _, output = go_test("TestSuite")
    results = go_results(output, "TestSuite/")
    assert [passed for passed, _ in results.values()] == [False, False, True], output
    assert "no-leader" in results["TestError"][1]
    assert "clock: frozen" in results["TestErrorWithFor"][1]


def test_the_program_may_be_a_wrapper_script(go_test, tmp_path):
    (tmp_path / "wrapper").write_text('#!/bin/sh\nscheduler0-mock "$@"\nexit $?\n')
    (tmp_path / "wrapper").chmod(0o755)
    code, output = go_test("TestPasses", SCHEDULER0_MOCK_BINARY=str(tmp_path / "wrapper"))
    assert code == 0, output


def test_a_relative_program_that_is_missing_names_the_folder(go_test):
    assert f"looked for from {go_test.folder}" in go_test("TestPasses", SCHEDULER0_MOCK_BINARY="bin/mock")[1]


def test_the_first_world_may_be_in_a_synctest_bubble(tmp_path):
    shutil.copy(PACKAGES / "go/bubble_test.go", tmp_path)
    write_go_module(tmp_path, "1.25")
    quickly = ["-vet=off", "-gcflags=all=-N -l -dwarf=false"]  # This Go has to compile its standard library first.
    command = [newer_tool("go-nocgo=1.26", "go"), "test", "-v", *quickly]
    for prefix in ([], ["scheduler0-mock", "exec", "--tls", "--"]):
        assert "PASS: TestFirstWorldInABubble" in succeed(tmp_path, *prefix, *command, CGO_ENABLED="0")


def test_the_sweep_checks_handlers_and_stops_at_a_soft_assertion(go_test):
    assert_verdicts(go_test.folder, "./runners.test", "-test.run=TestSwept")


def test_a_missing_token_names_its_variable(go_test):
    with Server(admin_token="t0ken") as server:
        assert "SCHEDULER0_MOCK_TOKEN" in go_test("TestPasses", SCHEDULER0_MOCK_URL=server.url)[1]
