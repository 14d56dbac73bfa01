"""`sweep -- command`, with shell scripts. The tests of the Go and Node packages sweep their examples."""

import re
import subprocess

import pytest

SHELL = """
set -e
W=$SCHEDULER0_BASE_URL
create() {
    curl -fsS -o /dev/null $W/api/v1/jobs -H X-API-Key:api-key -H X-Secret-Key:api-secret -H X-Account-ID:123 "$@" \\
        -d '[{"projectId":123,"executorId":456,"timezone":"UTC","spec":"0 0 9 * * *","createdBy":"t"}]'
}
one_job() { curl -fsS $W/__admin/jobs | grep -q '"total":1'; }
"""


def causes(result):
    return re.findall(r"^\d+\. .*\[(\S+)\]$", result.stdout, re.MULTILINE)


def assert_reproductions_fail(result, folder):
    commands = re.findall(r"^   Reproduce: (.*)", result.stdout, re.MULTILINE)
    assert len(commands) == len(causes(result))
    for command in commands:
        assert subprocess.run(command, shell=True, cwd=folder, check=False).returncode == 1, command


@pytest.mark.parametrize(
    ("next_test", "world"),
    [("curl -fsS -X POST $W/__admin/reset", "default#3"), ("W=$SCHEDULER0_BASE_URL/worlds/t-$$$((n=n+1))", "t-*#3")],
)
def test_each_use_of_a_world_is_judged_alone(cli, tmp_path, next_test, world):
    tests = ["create -H X-Mock-Caller:test", "create", "create 2>/dev/null || true"]
    (tmp_path / "t.sh").write_text(SHELL + "".join(f"{next_test}\n{test}\none_job\n" for test in tests))
    result = cli("sweep", "--budget", "2", "--", "sh", "t.sh")
    assert causes(result) == ["transient-503:createJobs"], result.stdout
    assert re.findall(r"(?:Test|Also in): +world (.*)", result.stdout) == [world]
    assert "0 jobs instead of 1" in result.stdout
    assert "5 variants: the test or a fixture makes the call itself" in result.stdout
    assert_reproductions_fail(result, tmp_path)


@pytest.mark.parametrize(
    ("arguments", "code", "message"),
    [
        (["--", "false"], 2, "fails without any variant"),
        (["--rules", "--", "true"], 2, "runs no command"),
        (["--", "true"], 2, "nothing to sweep"),
        (["--", "mkdir", "once"], 2, "flaky"),
        (["--variant", "response-lost:createJob", "--", "true"], 2, "unknown variant"),
        (["--variant", "webhook-twice", "--", "true"], 2, "never occurred"),
        (["--variant", "webhook-twice", "--timeout", "100ms", "--", "sh", "-c", "sleep 600 & wait"], 1, "--timeout"),
    ],
)
def test_a_sweep_that_cannot_work_says_why(cli, arguments, code, message):
    result = cli("sweep", *arguments)
    assert (result.returncode, message in result.stderr) == (code, True), result.stderr


def test_an_exception_is_only_a_risk_when_later_tests_share_the_world(cli, tmp_path):
    runner = """
        create 2>/dev/null || { printf 'not ok 1 - create\\nerror: scheduler down\\n'; code=1; }
        one_job || code=1
        exit ${code:-0}
        """
    result = cli("sweep", "--budget", "3", "--report", "text=report.txt", "--", "sh", "-c", SHELL + runner)
    assert causes(result) == ["task-fails:createJobs"], result.stdout
    assert "the later calls may be another test's" in result.stdout
    assert "its task failed: exit code 1 (the application never read" in (tmp_path / "report.txt").read_text()


def test_a_named_test_gets_date_variants_and_is_reproduced_alone(cli, tmp_path):
    script = """
        for name in ${1:-january other}; do
            W=$SCHEDULER0_BASE_URL/worlds/$name-$$
            curl -fsS -o /dev/null -X PUT $W/__admin/test -d '{"name":"'$name'","command":["sh","t.sh","'$name'"],
                "clock":{"mode":"frozen","now":"2026-01-01T00:00:00Z"},"clockIsDefault":true}'
            create -H X-Mock-Caller:test
            if [ $name = january ] && curl -fsS $W/__admin/clock | grep -q 02-29T; then exit 1; fi
        done
        """
    (tmp_path / "t.sh").write_text(SHELL + script)
    result = cli("sweep", "--", "sh", "t.sh")
    assert causes(result) == ["leap-day"], result.stdout
    assert "--test=january -- sh t.sh january\n" in result.stdout
    assert_reproductions_fail(result, tmp_path)


def test_a_command_for_which_nothing_can_be_tried_fails(cli):
    script = """curl -fsS -o /dev/null -X PUT $W/__admin/clock -d '{"mode":"frozen","now":"2026-05-05T00:00:00Z"}'"""
    result = cli("sweep", "--", "sh", "-c", f"{SHELL}{script}\ncreate -H X-Mock-Caller:test")
    assert (result.returncode, "it makes every API call itself" in result.stdout) == (2, True), result.stdout


@pytest.mark.parametrize("words", ["want 1 job, have 0", "0 jobs instead of 1"])
@pytest.mark.parametrize("is_named", [False, True])
def test_a_name_and_not_the_wording_makes_a_hidden_error_a_finding(cli, words, is_named):
    name = """curl -fsS -o /dev/null -X PUT $W/__admin/test -d '{"name":"t"}'\n""" if is_named else ""
    script = f"{SHELL}{name}create 2>/dev/null || true\none_job || {{ echo '--- FAIL: {words}'; exit 1; }}"
    result = cli("sweep", "--budget=1", "--skip=response-lost", "--", "sh", "-c", script)
    assert causes(result) == ["transient-503:createJobs"] * is_named, result.stdout
    assert ("name the test with PUT /__admin/test" in result.stdout) != is_named


def test_the_rules_are_printed_with_their_outcomes(cli):
    assert "| `test-passed` |" in cli("sweep", "--rules").stdout


@pytest.mark.parametrize("limit, is_valid", [("20", True), ("20.5", True), ("2d", True), ("0", False)])
def test_the_timeout_is_seconds_or_a_duration(cli, limit, is_valid):
    assert ("is invalid for '--timeout" not in cli("sweep", "--timeout", limit, "--", "true").stderr) == is_valid
