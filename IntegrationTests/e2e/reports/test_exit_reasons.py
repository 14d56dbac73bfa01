"""At each entry point, and for each reason to fail, every format of the report names what set the exit code."""

import html
import json
import re
import signal
import subprocess
import sys
import threading
from urllib.parse import unquote
from xml.etree import ElementTree as ET

import pytest
from support.cluster_stand_in import KEY, Request, envelope, gateway, mock
from support.har import entry
from support.login import LOGIN
from support.sweeping import SWEEP, run_pytest

REPORTS = ["text=r.txt", "json=r.json", "junit=r.xml", "html=r.html", "github"]
FLAGS = [f"--report={each}" for each in REPORTS]
PYTEST_FLAGS = [f"--scheduler0-mock-report={each}" for each in REPORTS]
STRICT = "--scheduler0-mock-strict"

#: A path to request, and words of the finding that it causes.
CLEAN = "/projects/123"
REQUEST = "/executions?state=1", "query parameter state"
ROUTE = "/jbos", "found GET /api/v1/jbos"
IGNORED = "/jobs?projectid=1", "did you mean projectId?"
DIFFERENCE = "/executors/99", "an executor with id 0"
COVERAGE = CLEAN, "is below 99"

APPLICATION = f"""
import os, sys, requests

def get(url, path):
    return requests.get(url + "/api/v1" + path, headers={LOGIN})

def create_job_and_ignore_errors(url):
    job = dict(projectId=123, executorId=456, timezone="UTC", startDate="2099-01-01T00:00:00Z", createdBy="me")
    try:
        requests.post(url + "/api/v1/jobs", json=[job], headers={LOGIN}, timeout=5)
    except OSError:
        pass

if __name__ == "__main__":
    get(os.environ["SCHEDULER0_BASE_URL"], sys.argv[1])
"""


@pytest.fixture(autouse=True)
def project(tmp_path, monkeypatch):
    (tmp_path / "app.py").write_text(APPLICATION)
    monkeypatch.setenv("GITHUB_STEP_SUMMARY", str(tmp_path / "r.md"))


def failures_by_format(folder, output):
    """What each format presents as a failure, without its warnings."""

    def found(pattern, name):
        return re.findall(pattern, (folder / name).read_text(), re.MULTILINE)

    report = json.loads((folder / "r.json").read_text())
    breaches = [each["sentence"] for each in report["findings"] if each["severity"] == "breach"]
    marked = found(r"<h1><span>(?:RED|INTERRUPTED).*", "r.html") + found(r"<summary>.*>breach<.*", "r.html")
    annotations = re.findall(r"^::(?:error |warning title=INTERRUPTED).*", output, re.MULTILINE)
    return {
        "json": breaches + ([] if report["passed"] else [report["verdict"]]),
        "text": found(r"^(?:\d+\. BREACH|RED|INTERRUPTED).*", "r.txt"),
        "junit": [each.get("message") for each in ET.parse(folder / "r.xml").iter("failure")],
        "html": list(map(html.unescape, marked)),
        "annotations": list(map(unquote, annotations)),
        "step summary": list(map(html.unescape, found(r"(?:❌|INTERRUPTED).*", "r.md"))),
    }


@pytest.fixture
def assert_reason(tmp_path):
    """Without `words` the run has passed, and no format may show a failure."""

    def check(result, words, code=1):
        assert result.returncode == (code if words else 0), result
        for name, failures in failures_by_format(tmp_path, result.stdout + (result.stderr or "")).items():
            assert words.lower() in "\n".join(failures).lower() if words else not failures, (name, failures)

    return check


def write_test(folder, body, decorator=""):
    (folder / "test_it.py").write_text(f"import app, pytest\n{decorator}\ndef test_it(scheduler0_mock):\n    {body}\n")


def requesting(path):
    return f"app.get(scheduler0_mock.url, {path!r})"


@pytest.mark.parametrize(("options", "path", "words"), [
    ([], DIFFERENCE[0], None),
    ([STRICT], *DIFFERENCE),
    ([STRICT, "-n1"], *REQUEST),
    ([STRICT, "--scheduler0-mock-accept-difference=unknown-executor-is-zero"], DIFFERENCE[0], None),
    (["--scheduler0-mock-fail-on-ignored"], *IGNORED),
    (["--scheduler0-mock-min-coverage=99"], *COVERAGE),
])
def test_reports_say_why_a_pytest_option_failed_the_run(tmp_path, assert_reason, options, path, words):
    write_test(tmp_path, requesting(path))
    assert_reason(run_pytest(tmp_path, *options, *PYTEST_FLAGS), words)


@pytest.mark.parametrize(("options", "marker", "words"), [
    ([], "scheduler0_mock(strict=True)", DIFFERENCE[1]),
    ([STRICT], "scheduler0_mock(strict=False)", None),
    ([STRICT], "xfail", None),
])
def test_reports_say_why_a_marker_failed_the_run(tmp_path, assert_reason, options, marker, words):
    write_test(tmp_path, requesting(DIFFERENCE[0]), f"@pytest.mark.{marker}")
    assert_reason(run_pytest(tmp_path, *options, *PYTEST_FLAGS), words)


OWN_SERVER = "from scheduler0_mock import Server\n    with Server() as server: "


@pytest.mark.parametrize(("option", "body", "words"), [
    ("-q", "assert False", "exited with code 1"),
    (STRICT, f"{OWN_SERVER}app.get(server.url, {DIFFERENCE[0]!r})", DIFFERENCE[1]),
    (STRICT, f"{OWN_SERVER}app.os.kill(server.pid, 9)", "ended before its findings were read"),
    (SWEEP, "app.create_job_and_ignore_errors(scheduler0_mock.url); assert scheduler0_mock.jobs()", "503"),
])
def test_reports_say_why_a_test_failed_the_run(tmp_path, assert_reason, option, body, words):
    write_test(tmp_path, body)
    assert_reason(run_pytest(tmp_path, option, *PYTEST_FLAGS), words)


@pytest.mark.parametrize(("options", "body", "words", "code"), [
    ([], "raise KeyboardInterrupt", "interrupted", 2),
    (["--scheduler0-mock-accept-difference=none"], "pass", "unknown difference none", 4),
    ([SWEEP], f"{requesting(CLEAN)}; app.os.mkdir('once')", "no variant could be tried", 1),
    (
        [SWEEP, "-n1", "--max-worker-restart=0"],
        f"{requesting(CLEAN)}; app.os._exit(1) if app.os.path.exists('once') else app.os.mkdir('once')",
        "the sweep is incomplete",
        4,
    ),
], ids=["interrupt", "usage", "nothing-swept", "lost-worker"])
def test_reports_say_why_pytest_could_not_finish(tmp_path, assert_reason, options, body, words, code):
    write_test(tmp_path, body)
    assert_reason(run_pytest(tmp_path, *options, *PYTEST_FLAGS), words, code)


@pytest.mark.parametrize(("marker", "body", "breaches"), [
    ("xfail", requesting(DIFFERENCE[0]), 0),
    ("xfail", f"{OWN_SERVER}app.get(server.url, {DIFFERENCE[0]!r})", 0),
    ("xfail(False, reason='')", requesting(DIFFERENCE[0]), 1),
    ("xfail(raises=KeyError)", requesting(DIFFERENCE[0]), 1),
], ids=["expected", "own-server", "condition", "other-error"])
def test_an_expected_failure_is_no_breach_when_another_test_fails(cli, tmp_path, marker, body, breaches):
    write_test(tmp_path, body, f"def test_other(): assert False\n@pytest.mark.{marker}")
    cli("exec", "--report=json=exec.json", "--", sys.executable, "-m", "pytest", STRICT, *PYTEST_FLAGS)
    counts = [json.loads((tmp_path / name).read_text())["counts"] for name in ("r.json", "exec.json")]
    assert [each["breaches"] for each in counts] == [breaches] * 2
    assert counts[0]["differences"] == 1


def test_a_failed_command_is_not_counted_as_a_check(cli, tmp_path):
    cli("exec", *FLAGS, "--", "false")
    assert [name for name in ("r.html", "r.txt", "r.md") if "checks passed" in (tmp_path / name).read_text()] == []


@pytest.mark.parametrize(("command", "arguments", "words", "code"), [
    ("exec", ["--", "./missing"], "cannot run ./missing", 2),
    ("exec", ["--seed-file=missing.yaml", "--", "true"], "missing.yaml", 2),
    ("exec", ["--", "sh", "-c", "kill -TERM $PPID; exec sleep 60"], "interrupted", 143),
    ("sweep", ["--skip=nothing", "--", "true"], "nothing", 2),
    ("sweep", ["--", "sh", "-c", "kill -TERM $PPID; exec sleep 60"], "interrupted", 143),
    ("contract", ["--har=missing.har"], "missing.har", 2),
    ("proxy", [], "--target is missing", 2),
    ("report", ["missing.json"], "missing.json", 2),
])
def test_reports_say_why_a_command_could_not_finish(cli, assert_reason, command, arguments, words, code):
    assert_reason(cli(command, *FLAGS, *arguments), words, code)


def test_a_merge_that_fails_keeps_the_report_that_it_was_to_replace(cli, tmp_path):
    cli("exec", "--report=json=r.json", "--", "true")
    before = (tmp_path / "r.json").read_text()
    assert cli("report", "./r.json", "missing.json", *FLAGS).returncode == 2
    assert (tmp_path / "r.json").read_text() == before


def test_reports_say_that_the_server_rejected_the_credentials(cli, scheduler0_mock, assert_reason):
    login = ["--api-key=api-key", "--api-secret=wrong", "--account-id=123"]
    assert_reason(cli("contract", "--base-url", scheduler0_mock.url, *login, *FLAGS), "rejects the credentials", 2)


def test_reports_name_a_strict_failure_on_an_external_server(tmp_path, assert_reason):
    write_test(tmp_path, requesting(DIFFERENCE[0]))
    with mock() as url:
        assert_reason(run_pytest(tmp_path, STRICT, f"--scheduler0-mock-url={url}", *PYTEST_FLAGS), DIFFERENCE[1])


def test_reports_name_a_strict_failure_under_exec(cli, tmp_path, assert_reason):
    write_test(tmp_path, requesting(DIFFERENCE[0]))
    assert_reason(cli("exec", *FLAGS, "--", sys.executable, "-m", "pytest", STRICT), DIFFERENCE[1])


def test_only_our_own_commands_reach_the_log_of_pytest(tmp_path):
    write_test(tmp_path, requesting("/jobs?%0A::stop-commands::x%0A%23%23[group]%1B[2J=1"))
    others = [f"--scheduler0-mock-report={name}=-" for name in ("text", "junit", "html")]
    output = run_pytest(tmp_path, "--scheduler0-mock-report=github", *others).stdout
    assert re.findall(r"^\s*::([\w-]+).*::", output, re.MULTILINE) == ["warning", "notice"]
    assert "stop-commands" in output and "##[" not in output and "\x1b" not in output


@pytest.mark.parametrize(("option", "path", "words"), [
    ("--fail-on-ignored", DIFFERENCE[0], None),
    ("--fail-on-differences", *DIFFERENCE),
    ("--strict-requests", *REQUEST),
    ("--strict-requests", *ROUTE),
    ("--fail-on-ignored", *IGNORED),
    ("--min-coverage=99", *COVERAGE),
])
def test_reports_say_why_an_exec_option_failed_the_run(cli, assert_reason, option, path, words):
    assert_reason(cli("exec", option, *FLAGS, "--", sys.executable, "app.py", path), words)


@pytest.mark.parametrize(("options", "words"), [([], None), (["--strict-contract"], "/data/name")])
def test_reports_name_the_response_that_fails_strict_contract(cli, tmp_path, assert_reason, options, words):
    (tmp_path / "seed.yaml").write_text("extends: quickstart\nprojects: [{id: 123, name: ''}]")
    assert_reason(cli("exec", "--seed-file=seed.yaml", *options, *FLAGS, "--", sys.executable, "app.py", CLEAN), words)


def test_a_failed_command_is_named_beside_a_violation_and_after_a_merge(cli, tmp_path, assert_reason):
    script = f"{sys.executable} app.py {ROUTE[0]}; exit 7"
    assert_reason(cli("exec", "--strict-requests", *FLAGS, "--", "sh", "-c", script), "exited with code 7", code=7)
    (tmp_path / "r.md").unlink()
    assert_reason(cli("report", (tmp_path / "r.json").rename(tmp_path / "shard.json"), *FLAGS), "exited with code 7")


SWEPT = """
import app
url = app.os.environ["SCHEDULER0_BASE_URL"]
app.create_job_and_ignore_errors(url)
assert app.requests.get(url + "/__admin/jobs").json()["total"] == 1
"""


@pytest.mark.parametrize(("script", "words", "code"), [
    (SWEPT, "503", 1),
    ("exit(1)", "fails without any variant", 2),
    ("pass", "nothing to sweep", 2),
], ids=["finding", "failing", "idle"])
def test_reports_say_why_the_sweep_of_a_command_failed(cli, assert_reason, script, words, code):
    assert_reason(cli("sweep", "--budget=2", "--all", *FLAGS, "--", sys.executable, "-c", script), words, code)


def broken_health(url):
    def respond(request):
        return envelope(200, 7) if request.path == "/healthcheck" else request.send(url)

    return gateway(respond)


@pytest.mark.parametrize(("options", "words"), [
    (["--only=health"], "found integer 7"),
    (["--only=health", "--baseline=accepted.json", "--write-baseline"], None),
    (["--only=path-ids", "--min-coverage=99"], COVERAGE[1]),
])
def test_reports_say_why_the_contract_suite_failed(cli, assert_reason, options, words):
    with mock() as url, broken_health(url) as front:
        assert_reason(cli("contract", "--base-url", front.url, *KEY, *options, *FLAGS), words)


@pytest.mark.parametrize("requests", [0, 8, 100], ids=["connecting", "set-up", "scenarios"])
def test_reports_say_that_the_contract_suite_was_interrupted(program, tmp_path, assert_reason, requests):
    is_under_way, is_interrupted = threading.Event(), threading.Event()

    def respond(request):
        if len(front.requests) > requests:
            is_under_way.set()
            is_interrupted.wait(60)
        return request.send(url)

    with mock() as url, gateway(respond) as front:
        command = [program, "contract", "--base-url", front.url, *KEY, *FLAGS]
        pipe = subprocess.PIPE
        with subprocess.Popen(command, cwd=tmp_path, stdout=pipe, stderr=pipe, text=True) as suite:
            assert is_under_way.wait(60)
            suite.send_signal(signal.SIGINT)
            assert "interrupted" in next(line for line in suite.stderr if "contract: scenario" not in line)
            is_interrupted.set()
            output = suite.communicate(timeout=120)[0]
    assert_reason(subprocess.CompletedProcess(command, suite.returncode, output), "interrupted", code=130)
    assert json.loads((tmp_path / "r.json").read_text())["verdict"] == "INTERRUPTED: no breach so far"


TRAFFIC = pytest.mark.parametrize(("options", "path", "words"), [
    ([], IGNORED[0], None),
    ([], "/healthcheck", "found integer 7"),
    ([], *ROUTE),
    (["--strict-requests"], *REQUEST),
    (["--fail-on-ignored"], *IGNORED),
    (["--min-coverage=99"], *COVERAGE),
])


@pytest.fixture(scope="module")
def cluster():
    with mock() as url, broken_health(url) as front:
        yield front.url


@TRAFFIC
@pytest.mark.scheduler0_mock(accept_difference=["ignored-input", "unknown-route"])
def test_reports_say_why_a_har_file_failed(cli, tmp_path, cluster, assert_reason, options, path, words):
    response = Request("GET", f"/api/v1{path}", LOGIN).send(cluster)
    content = {"mimeType": "application/json", "text": response.body.decode()}
    entries = [entry(), entry(path, status=response.status, content=content)]
    (tmp_path / "a.har").write_text(json.dumps({"log": {"entries": entries}}))
    assert_reason(cli("contract", "--har=a.har", *options, *FLAGS), words)


@TRAFFIC
@pytest.mark.scheduler0_mock(accept_difference=["ignored-input", "unknown-route"])
def test_reports_say_why_the_proxy_failed(program, tmp_path, cluster, assert_reason, options, path, words):
    command = [program, "proxy", "--target", cluster, "--listen=127.0.0.1:0", *options, *FLAGS]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, text=True) as proxy:
        try:
            Request("GET", f"/api/v1{path}", LOGIN).send(proxy.stdout.readline().split()[2])
        finally:
            proxy.terminate()
        output = proxy.stdout.read()
    assert_reason(subprocess.CompletedProcess(command, proxy.returncode, output), words)
