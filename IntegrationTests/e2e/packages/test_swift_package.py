"""Scheduler0Testing under both Swift test runners, the manual's samples, and the example service."""

import json
import re
import shutil

import pytest
from support.checkout import ROOT
from support.client_packages import PACKAGES, run, samples, succeed, sweep
from support.swift_programs import SWIFT_TESTING, build_tests, swift_import_flags

pytestmark = pytest.mark.extra


@pytest.fixture(scope="module")
def tests(tmp_path_factory):
    """One program with the manual's samples and the tests that fail on purpose."""
    folder = tmp_path_factory.mktemp("swift")
    for number, sample in enumerate(samples("swift", "docs/*/swift.md") + samples("swift", "README.md")):
        if sample.startswith("import "):  # The others need SwiftPM and Hummingbird, and `make test-install` runs them.
            (folder / f"Sample{number}.swift").write_text(sample)
    return build_tests(folder, [*folder.iterdir(), PACKAGES / "swift/FailingTests.swift"])


def reported(output):
    return sorted(re.findall(r"^scheduler0-mock: AppTests\.\w+/(.*) failed in http", output, re.MULTILINE))


@pytest.mark.parametrize("profile", ["documented", "server"])
def test_the_manuals_samples_pass(tests, tmp_path, profile):
    variables = {"SCHEDULER0_MOCK_PROFILE": profile, "SCHEDULER0_MOCK_STRICT": "1"}
    assert "with 2 tests" in succeed(tmp_path, tests, *SWIFT_TESTING, "--filter", r"Sample\d", **variables)
    assert "Executed 1 test" in succeed(tmp_path, tests, "AppTests.ReportTests", **variables)


def test_the_client_exports_no_other_module(tmp_path):
    (tmp_path / "main.swift").write_text("import Scheduler0Client\ntypealias Names = (Scheduler0, Node, Zone, JSON)\n")
    _, output = run(tmp_path, "swiftc", "-typecheck", *swift_import_flags(), "main.swift")
    assert set(re.findall(r"cannot find type '(\w+)'", output)) == {"Node", "Zone", "JSON"}, output


def test_swift_testing_reports_and_saves_exactly_the_failed_tests(tests, tmp_path):
    code, output = run(tmp_path, tests, *SWIFT_TESTING, "--filter", "Outcomes", SCHEDULER0_MOCK_SAVE="it's saved")
    assert code == 1
    assert reported(output) == [
        "error()", 'expectation(word:) ["wrong"]', "expectationInHandler()", "handlerHangs()", "handlerThrows()",
    ]
    assert "Test expectationInHandler() recorded an issue" in output
    assert "the webhook handler failed, 3 times:\n  | OutOfTea" in output
    assert "webhooks that are still being handled" in output
    assert len(list((tmp_path / "it's saved").iterdir())) == 5
    succeed(tmp_path, "sh", "-c", re.search("recording: (.*handlerThrows.*) --serve", output)[1])
    replayed = succeed(tmp_path, "sh", "-c", re.search("recording: (.*handlerHangs.*) --serve", output)[1])
    assert "The recording ends before the handler responded to step 9 (webhook to" in replayed


def test_parallel_tests_outgrow_the_soft_limit_of_open_files(tests, tmp_path):
    command = [tests, *SWIFT_TESTING, "--filter", "manyAtOnce"]
    assert "40 test cases passed" in succeed(tmp_path, "sh", "-c", 'ulimit -Sn 64 && exec "$@"', "sh", *command)


def test_xctest_reports_and_saves_exactly_the_failed_tests(tests, tmp_path):
    code, output = run(tmp_path, tests, "AppTests.OutcomeTests", SCHEDULER0_MOCK_SAVE="saved")
    assert (code, reported(output)) == (1, ["testAssertion", "testError"])
    assert len(list((tmp_path / "saved").iterdir())) == 2


def test_a_forgotten_path_fails_the_test(tests, tmp_path):
    code, output = run(tmp_path, tests, *SWIFT_TESTING, "--filter", "forgottenPath", SCHEDULER0_MOCK_STRICT="")
    assert code == 1 and "missing-handler: executor 456's webhooks went to a sink" in output, output


def test_exec_fails_on_a_difference(tests, tmp_path):
    command = [tests, *SWIFT_TESTING, "--filter", "difference"]
    succeed(tmp_path, *command)
    code, output = run(tmp_path, "scheduler0-mock", "exec", "--tls", "--fail-on-differences", "--", *command)
    assert code == 1
    assert "first-run-at-start-date" in output


def test_a_sweep_tells_the_cases_of_a_parameterised_test_apart(tests, tmp_path):
    code, output, findings = sweep(tmp_path, "--", tests, *SWIFT_TESTING, "--filter", "swept")
    assert code == 1, output
    assert set(findings) == {"transient-503:createJobs", "task-fails:createJobs"}
    assert re.findall("Test: +(.*)", output)[:2] == ["AppTests.swept(hidesErrors:) [true]"] * 2
    assert "Expectation failed: (jobs.count → 0) == 1" in output


def test_a_sweep_fails_a_handlers_declared_call_and_sees_what_it_throws(tests, tmp_path):
    skip = "--skip=response-lost,real-server,webhook-new-field,webhook-twice,webhook-overlap,delivery-fails"
    command = [tests, *SWIFT_TESTING, "--filter", "mailer|cancelsSilently"]
    code, output, _ = sweep(tmp_path, skip, "--report=json=report.json", "--", *command)
    rows = json.loads((tmp_path / "report.json").read_text())["sweep"]
    assert sorted((row["test"], row["rule"]) for row in rows if row["outcome"] != "passed") == [
        ("AppTests.cancelsSilently()", "handler-raised"),
        ('AppTests.mailer(style:) ["detaches"]', None),  # It has no variant, because its call is not the handler's.
        ('AppTests.mailer(style:) ["hides"]', "failure-acknowledged"),
        ('AppTests.mailer(style:) ["throws"]', "dependency-failure-reported"),
    ], output
    assert code == 1
    assert "OutOfTea" in output


@pytest.mark.parametrize("name", ["AppPackageTests.xctest", "AppTests-test-runner"])
def test_a_reproduction_keeps_a_command_that_may_build_the_tests(tests, tmp_path, name):
    (tmp_path / name).symlink_to(tests)
    command = ["env", tmp_path / name, *SWIFT_TESTING, "--filter", "swept"]
    _, output, findings = sweep(tmp_path, "--skip=response-lost,real-server,task-fails", "--", *command)
    assert " -- env " in findings["transient-503:createJobs"], output
    assert run(tmp_path, "sh", "-c", findings["transient-503:createJobs"])[0] == 1


def test_a_variant_fails_a_declared_call_without_a_sweep(tests, tmp_path):
    assert "with 1 test" in succeed(tmp_path, tests, *SWIFT_TESTING, "--filter", "declaredCallUnderVariant")


def test_a_sweep_finds_the_examples_bugs_and_passes_the_fix(tmp_path):
    example = tmp_path / "example"
    shutil.copytree(ROOT / "Examples/swift-invoices", example, ignore=shutil.ignore_patterns(".*"))
    sources = list(example.glob("*/*/*.swift"))
    code, output, findings = sweep(example, "--", build_tests(tmp_path, sources, "Invoices"), *SWIFT_TESTING)
    assert (code, set(findings)) == (1, {"response-lost:createJobs", "webhook-twice"}), output
    code, output = run(example, "sh", "-c", findings["webhook-twice"])
    assert code == 1
    assert "Expectation failed" in output

    succeed(example, "patch", "-p1", "--input=fix.patch")
    code, output, findings = sweep(example, "--", build_tests(tmp_path, sources, "Invoices"), *SWIFT_TESTING)
    assert (code, findings) == (0, {}), output
