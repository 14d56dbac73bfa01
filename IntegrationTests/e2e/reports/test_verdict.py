"""The same exchanges give the same findings and exit codes at every entry point."""

import json
import os
import signal
import subprocess
import sys
from xml.etree import ElementTree

import pytest
from support.receivers import receiver
import requests
from support.login import LOGIN

from scheduler0_mock import Server

JOB = {"projectId": 123, "timezone": "UTC", "createdBy": "me", "startDate": "2099-01-01T00:00:00Z"}
VALID = {**JOB, "executorId": 456}
ROW = {"id": 123, "name": "Quickstart", "accountId": 123, "dateCreated": "2026-01-01T00:00:00Z"}

#: Method, path, body, and the finding expected: kind, operation, part of its message.
REQUESTS = [
    ("GET", "/projects?limit=5", None, None),
    ("GET", "/projects/999", None, None),
    ("POST", "/jobs", [{**JOB, "ExecutorID": 456}], None),
    ("PUT", "/projects/123", {**ROW, "description": "d", "modifiedBy": "me"}, None),
    ("PUT", "/account/ai-settings", {"provider": "openai", "dateCreated": "2026-01-01T00:00:00Z"}, None),
    ("GET", "/executions?state=1", None, ("request", "listExecutions", "query parameter state")),
    ("POST", "/projects", {"name": "n", "description": "d"}, ("request", "createProject", "createdBy")),
    ("GET", "/jbos", None, ("route", None, "GET /api/v1/jbos")),
    ("PATCH", "/jobs", None, ("route", None, "found PATCH")),
    ("POST", "/jobs", [{**VALID, "cron": "@daily"}], ("ignored", "createJobs", '"cron"; did you mean spec?')),
    ("POST", "/jobs", [{**VALID, "executor_id": 456}] * 2, ("ignored", "createJobs", "did you mean executorId?")),
    ("GET", "/jobs?projectid=1", None, ("ignored", "listJobs", "did you mean projectId?")),
    ("GET", "/executions?orderByDirection=ASC", None, ("ignored", "listExecutions", "did you mean orderDirection?")),
    (
        "POST", "/executors/456/test-invoke", {"job": {"accountId": 123, "retrymx": 1}},
        ("ignored", "testInvokeExecutor", "in /job; did you mean retryMax?"),
    ),
    (
        "POST", "/local-executors", {"name": "n", "command": "c", "createdBy": "me", "tags": ["a"]},
        ("ignored", "registerLocalExecutor", '"tags"'),
    ),
]
CLIENT = """
import os, pytest, requests

ROWS = {rows!r}

def send(url, row):
    requests.request(row[0], url + "/api/v1" + row[1], json=row[2], headers={headers!r})

@pytest.mark.parametrize("row", ROWS)
def test_request(scheduler0_mock, row):
    send(scheduler0_mock.url, row)

if __name__ == "__main__":
    for row in ROWS:
        send(os.environ["SCHEDULER0_BASE_URL"], row)
"""
PYTEST = [sys.executable, "-m", "pytest", "-q", "test_client.py"]


def send(url, rows):
    for method, path, body, *_ in rows:
        requests.request(method, f"{url}/api/v1{path}", json=body, headers=LOGIN)


def through_proxy(program, folder, target, rows, flags):
    command = [program, "proxy", "--target", target, "--listen", "127.0.0.1:0", *flags]
    with subprocess.Popen(command, cwd=folder, stdout=subprocess.PIPE, text=True) as proxy:
        try:
            send(proxy.stdout.readline().split()[2], rows)
        finally:
            proxy.terminate()
    return proxy.returncode


@pytest.fixture
def run(cli, program, tmp_path):
    """Sends requests through an entry point; returns its exit code and JSON report."""

    def exit_code(entry, rows, flags):
        (tmp_path / "test_client.py").write_text(CLIENT.format(rows=rows, headers=LOGIN))
        plugin = PYTEST + [flag.replace("--", "--scheduler0-mock-", 1) for flag in flags]
        if entry.startswith("exec"):
            command = PYTEST if entry == "exec pytest" else [sys.executable, "test_client.py"]
            return cli("exec", *flags, "--", *command).returncode
        if entry in ("pytest", "xdist"):
            return subprocess.run([*plugin, "-n", "2" if entry == "xdist" else "0"], cwd=tmp_path).returncode
        with Server() as server:
            if entry == "pytest url":
                return subprocess.run([*plugin, f"--scheduler0-mock-url={server.url}"], cwd=tmp_path).returncode
            if entry == "proxy":
                return through_proxy(program, tmp_path, server.url, rows, flags)
            send(server.url, rows)
            (tmp_path / "traffic.har").write_text(json.dumps(server.world().call("GET", "requests.har")))
        return cli("contract", "--har", "traffic.har", *flags).returncode

    def run(entry, rows, *flags):
        code = exit_code(entry, rows, ["--report=json=report.json", *flags])
        return code, json.loads((tmp_path / "report.json").read_text())

    return run


def of_kind(*kinds):
    return [row for row in REQUESTS if (row[3] and row[3][0]) in kinds]


@pytest.mark.parametrize("entry", ["exec", "exec pytest", "pytest", "xdist", "pytest url", "proxy", "har"])
@pytest.mark.scheduler0_mock(accept_difference=["ignored-input", "unknown-route"])
def test_every_entry_point_has_the_same_findings_and_coverage(run, entry):
    _, report = run(entry, REQUESTS)
    # Only the mock knows what the real server would have done.
    found = [each for each in report["findings"] if each["kind"] not in ("difference", "hazard")]
    expected = [row[3] for row in REQUESTS if row[3]]
    for kind, operation, words in expected:
        matches = [(each["kind"], each["operationId"], each["count"]) for each in found if words in each["sentence"]]
        assert matches == [(kind, operation, 1)], words
    assert len(found) == len(expected), [each["sentence"] for each in found]
    assert all(each["curl"].startswith("curl") for each in found)
    assert report["counts"]["exchanges"] == len(REQUESTS)
    rows = {row["operationId"]: row for row in report["coverage"]["rows"]}
    assert rows["createJobs"]["statuses"] == {"202": 3}
    assert rows["createJobs"]["requestFields"]["seen"] == sorted(f"/*/{name}" for name in [*JOB, "executorId"])
    assert rows["listProjects"]["parameters"]["seen"] == ["limit"]
    statuses = [each["status"] for row in rows.values() for each in row["documented"]]
    assert report["coverage"]["statuses"]["all"] == 3 + sum(each not in ("301", "413", "431") for each in statuses)
    assert "api-secret" not in json.dumps(report)


@pytest.mark.scheduler0_mock(accept_difference="ignored-input")
def test_the_request_log_shows_violations_and_ignored_input(scheduler0_mock):
    rows = of_kind(None, "request", "ignored")
    send(scheduler0_mock.url, rows)
    for row, logged in zip(rows, scheduler0_mock.requests()):
        notes = [("request", each) for each in logged.violations] + [("ignored", each) for each in logged.ignored]
        assert [kind for kind, _ in notes] == ([row[3][0]] if row[3] else [])
        assert all(row[3][2] in note.sentence for _, note in notes)


@pytest.mark.parametrize("entry", ["exec", "pytest", "proxy", "har"])
@pytest.mark.scheduler0_mock(accept_difference="ignored-input")
def test_options_decide_the_exit_code(run, entry):
    strict = "--strict" if entry == "pytest" else "--strict-requests"
    for rows, flags, expected in [
        (of_kind(None, "request"), ["--fail-on-ignored", "--min-coverage=0.5"], 0),
        (of_kind("ignored"), ["--fail-on-ignored"], 1),
        (of_kind("request"), [strict], 1),
        (of_kind(None), ["--min-coverage=50"], 1),
    ]:
        code, report = run(entry, rows, *flags)
        assert (code, report["passed"]) == (expected, not expected), flags


def wrong_server():
    return receiver(lambda request: request.reply(418))


@pytest.mark.parametrize("entry", ["proxy", "proxy that keeps one finding", "har"])
def test_a_cause_at_two_operations_fails_both(cli, program, tmp_path, entry):
    paths = ["/nowhere", "/projects/7", "/jobs/8"]
    flags = ["--report=junit=report.xml", "--report=json=report.json"]
    if entry == "har":
        entries = [
            {
                "request": {"method": "GET", "url": f"http://127.0.0.1/api/v1{path}", "headers": []},
                "response": {"status": 418, "headers": [], "content": {"size": 0, "text": ""}},
            }
            for path in paths
        ]
        (tmp_path / "traffic.har").write_text(json.dumps({"log": {"version": "1.2", "entries": entries}}))
        code = cli("contract", "--har", "traffic.har", *flags).returncode
    else:
        with wrong_server() as server:
            flags += [] if entry == "proxy" else ["--keep=1"]
            rows = [("GET", path, None) for path in paths]
            code = through_proxy(program, tmp_path, server.url, rows, flags)
    cases = ElementTree.parse(tmp_path / "report.xml").findall(".//testcase")
    assert code == 1 and all(case.find("failure") is not None for case in cases)
    assert {"getProject", "getJob"} <= {case.get("name").partition(":")[0] for case in cases}
    if "keeps" not in entry:
        findings = json.loads((tmp_path / "report.json").read_text())["findings"]
        (shared,) = [each for each in findings if each["kind"] == "response"]
        assert [each["exchange"] for each in shared["occurrences"]] == [f"GET /api/v1{p} → 418" for p in paths[1:]]


@pytest.mark.usefixtures("mistakes")
def test_reports_of_shards_add_up(run, cli, tmp_path):
    for name in "ab":
        assert run("exec", of_kind("request", "ignored"))[0] == 0
        (tmp_path / "report.json").rename(tmp_path / name)
    merged = cli("report", "a", "b", "--report", "html=all.html")
    assert merged.returncode == 0 and "16 requests served, 4 contract violations, 12 ignored inputs" in merged.stderr
    assert "did you mean executorId?" in (tmp_path / "all.html").read_text()
    assert cli("report", "a", "b", "--fail-on-ignored").returncode == 1
    wrong = cli("report", "/dev/stdin", input="{}")
    assert wrong.returncode == 2 and "expected a JSON report" in wrong.stderr


@pytest.mark.parametrize("workers", ["0", "2"])
def test_plain_pytest_ends_with_a_summary(pytester, workers):
    pytester.makepyfile("""
import pytest, requests

@pytest.mark.parametrize("case", [1, 2])
def test_analytics(scheduler0_mock, case):
    scheduler0_mock.fault("status", status=503, times=1)
    path = "/executions/analytics?startDate=2026-01-01&startTime=09:00:00"
    with pytest.raises(requests.HTTPError):
        scheduler0_mock.client()._get(path)
    scheduler0_mock.call("POST", "jobs", {"startDate": "2026-01-01T09:00:00Z"})
    scheduler0_mock.advance(hours=10)
    scheduler0_mock.client()._get(path)
    scheduler0_mock.reset()
""")
    result = pytester.runpytest_subprocess("-n", workers)
    assert result.ret == 0
    result.stdout.fnmatch_lines([
        "scheduler0-mock: 4 requests served, 0 contract violations, 2 bodies not checked",
        "  hourly-analytics (2): *", "    first in *::test_analytics*",
    ])


def test_each_form_of_a_difference_names_its_own_test(pytester):
    pytester.makepyfile("""
import pytest, requests
KEY = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}

@pytest.mark.scheduler0_mock(profile="lenient")
@pytest.mark.parametrize("spec", ["@daily", ""], ids=["recurring", "finished"])
def test_update(scheduler0_mock, spec):
    scheduler0_mock.call("POST", "jobs", {"spec": spec, "data": "d", "startDate": "2026-01-02T00:00:00Z"})
    scheduler0_mock.advance(days=2)
    requests.put(f"{scheduler0_mock.url}/api/v1/jobs/1", json={"modifiedBy": "me", "projectId": 123}, headers=KEY)
""")
    pytester.runpytest_subprocess().stdout.fnmatch_lines([
        "  update-replaces-job*", "    first in *recurring*", "  update-replaces-job*", "    first in *finished*",
    ])


def test_teardown_is_audited_and_a_late_request_is_rejected(pytester):
    pytester.makepyfile("""
import pytest, requests

URLS = []

@pytest.fixture
def service(scheduler0_mock):
    URLS.append(scheduler0_mock.url)
    yield
    scheduler0_mock.client()._get("/jobs?limt=1")

def test_first(service): pass

def test_late():
    assert requests.get(URLS[0] + "/api/v1/healthcheck").status_code == 410
""")
    result = pytester.runpytest_subprocess("--scheduler0-mock-fail-on-ignored")
    result.assert_outcomes(passed=2, errors=1)
    assert "did you mean limit?" in result.stdout.str()


def test_exec_warns_when_nothing_was_checked(cli):
    done = cli("exec", "--min-operations", "0", "--", "true")
    assert done.returncode == 0 and "warning: no requests" in done.stderr


def test_exec_returns_the_exit_code_with_sigchld_ignored(cli):
    done = cli("exec", "--", "sh", "-c", "exit 7", preexec_fn=lambda: signal.signal(signal.SIGCHLD, signal.SIG_IGN))
    assert done.returncode == 7


@pytest.mark.parametrize("given, expected", [
    ({}, "127.0.0.1 127.0.0.1"), ({"NO_PROXY": "a"}, "a,127.0.0.1 a,127.0.0.1"),
    ({"no_proxy": "*", "NO_PROXY": "b"}, "* b,127.0.0.1"),
])
def test_exec_exempts_its_server_from_proxies(cli, given, expected):
    with wrong_server() as server:
        proxy = server.url
        script = 'curl -sfm 20 -o out $SCHEDULER0_BASE_URL/api/v1/healthcheck && echo "$http_proxy $no_proxy $NO_PROXY"'
        done = cli("exec", "--", "sh", "-c", script, env={"PATH": os.environ["PATH"], "http_proxy": proxy, **given})
    assert done.stdout == f"{proxy} {expected}\n"


@pytest.mark.parametrize("workers", ["0", "2"])
@pytest.mark.parametrize(
    ("job", "quirks", "is_quiet"),
    [({}, {}, False), ({"spec": "0 0 9 * * *"}, {}, True), ({}, {"cron-seconds-first": False}, True)],
)
def test_strict_mode_only_warns_of_the_differences_of_a_markers_seed(pytester, workers, job, quirks, is_quiet):
    seed = {"jobs": [{"spec": "0 9 * * *", "executorId": 456, **job}]}
    pytester.makepyfile(f"""
import pytest

@pytest.mark.scheduler0_mock(seed={seed!r}, quirks={quirks!r})
def test_week(scheduler0_mock):
    assert scheduler0_mock.advance(days=7).fired == 7
""")
    result = pytester.runpytest_subprocess("--scheduler0-mock-strict", "-n", workers)
    assert result.ret == 0
    assert ("cron-seconds-first" in result.stdout.str()) != is_quiet


def test_a_loaded_state_reports_what_a_seed_file_reports(scheduler0_mock_server):
    world = scheduler0_mock_server.world("loaded")
    for count in [1, 2]:
        world.call("PUT", "state", {"jobs": [{"spec": "0 9 * * *", "executorId": 456}]})
        rows = world.call("GET", "differences")["differences"]
        assert [(row["name"], row["count"]) for row in rows] == [("cron-seconds-first", count)]


@pytest.mark.parametrize("workers", ["0", "2"])
def test_pytest_names_the_variables_that_it_does_not_read(pytester, monkeypatch, workers):
    for name, value in {"STRIKT": "1", "SWEEP": "1", "PROFILE": "server", "SERVICE_HOST": "mock"}.items():
        monkeypatch.setenv(f"SCHEDULER0_MOCK_{name}", value)
    pytester.makepyfile("def test_one(scheduler0_mock): scheduler0_mock.client().get_project('123')")
    result = pytester.runpytest_subprocess("-q", "-n", workers)
    assert result.ret == 0
    assert [line for line in result.outlines if "SCHEDULER0_MOCK_" in line] == [
        "scheduler0-mock: warning: SCHEDULER0_MOCK_STRIKT is ignored: did you mean SCHEDULER0_MOCK_STRICT?",
        "scheduler0-mock: warning: SCHEDULER0_MOCK_SWEEP is ignored: tests do not read it; "
        "give options of the server or of reports to `scheduler0-mock exec`",
    ]


@pytest.mark.parametrize("name", ["strict", "fail_on_ignored"])
def test_a_misspelt_switch_does_not_turn_a_check_off(pytester, name):
    pytester.makepyfile("def test_one(scheduler0_mock): pass")
    result = pytester.runpytest_subprocess("-o", f"scheduler0_mock_{name}=ture")
    assert result.ret == pytest.ExitCode.USAGE_ERROR
    assert f"scheduler0_mock_{name}: 'ture' is not one of" in result.stderr.str()


@pytest.mark.parametrize("place", ["marker", "hook"])
def test_a_misspelt_strict_option_of_a_test_does_not_turn_the_check_off(pytester, place):
    if place == "hook":
        pytester.makeconftest("def pytest_scheduler0_mock_configure(options): options['strict'] = 'ture'")
    marker = "@pytest.mark.scheduler0_mock(strict='ture')" if place == "marker" else ""
    pytester.makepyfile(f"import pytest\n{marker}\ndef test_one(scheduler0_mock): pass")
    result = pytester.runpytest_subprocess()
    result.assert_outcomes(errors=1)
    assert "strict='ture': expected True or False" in result.stdout.str()


@pytest.mark.parametrize(
    ("job", "code"),
    [
        ({"spec": "0 9 * * *"}, 1),
        ({"spec": "0 9 * * MON"}, 1),
        ({"spec": "0 9 * * *", "dateDeleted": "0001-01-01T00:00:00Z"}, 1),
        ({"spec": "0 9 * * *", "dateDeleted": ""}, 1),
        ({"spec": "0 9 * * *", "dateDeleted": "2025-01-01T00:00:00Z"}, 0),
        ({"spec": "0 9 * * *", "status": "inactive"}, 0),
        ({"spec": "0 0 9 * * *"}, 0),
    ],
)
def test_a_seeds_five_field_spec_is_a_difference(cli, tmp_path, job, code):
    (tmp_path / "seed.json").write_text(json.dumps({"jobs": [{"startDate": "2026-01-05T09:00:00Z", **job}]}))
    options = ["--fail-on-differences", "--seed-file", "seed.json", "--now", "2026-01-01", "--min-operations", "0"]
    done = cli("exec", *options, "--", "true")
    assert (done.returncode, "cron-seconds-first" in done.stderr) == (code, code == 1), done.stderr


@pytest.mark.scheduler0_mock(profile="server")
def test_a_closed_connection_has_no_status_in_the_log(scheduler0_mock, cli, tmp_path):
    requests.get(f"{scheduler0_mock.url}/api/v1/projects/123", headers=LOGIN)
    with pytest.raises(requests.ConnectionError):
        requests.get(f"{scheduler0_mock.url}/api/v1/executions?limit=-1", headers=LOGIN)
    assert [row["status"] for row in scheduler0_mock.call("GET", "requests")["requests"]] == [200, None]
    (tmp_path / "log.har").write_text(json.dumps(scheduler0_mock.call("GET", "requests.har")))
    done = cli("contract", "--har", "log.har", "--profile", "server")
    assert done.returncode == 0, done.stdout
