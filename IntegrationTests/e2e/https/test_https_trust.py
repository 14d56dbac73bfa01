"""`exec`, `sweep` and the pytest plugin make a test's clients trust the server, and keep the roots that they had."""

import json
import re
import shutil
import sys
from pathlib import Path

import pytest

from scheduler0_mock import Server

VARIABLES = ["SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "NODE_EXTRA_CA_CERTS"]
READ_BUNDLES = f"import json, os; print(json.dumps({{n: open(os.environ[n]).read() for n in {VARIABLES}}}))"
CLIENTS = """
import os, subprocess, urllib.request
import freezegun, httpx, requests

def test_clients(scheduler0_mock):
    url = os.environ["SCHEDULER0_BASE_URL"] + "/api/v1/healthcheck"
    assert url.startswith("https://") and scheduler0_mock.url.startswith("https://")
    with freezegun.freeze_time("2099-01-01"):
        assert scheduler0_mock.client().list_projects(limit=1, offset=0)
    assert requests.get(url).ok and httpx.get(url).is_success and urllib.request.urlopen(url).read()
    subprocess.run(["curl", "-fsS", url], check=True)
    subprocess.run(["scheduler0-mock", "status"], check=True)
"""


@pytest.fixture(autouse=True)
def temporary_folder(monkeypatch, tmp_path):
    """The test starts with none of the variables, and what it runs must leave no file of ours behind."""
    for name in [*VARIABLES, "SSL_CERT_DIR"]:
        monkeypatch.delenv(name, raising=False)
    (folder := tmp_path / "temporary").mkdir()
    monkeypatch.setenv("TMPDIR", str(folder))
    yield
    assert list(folder.glob("scheduler0-mock-*")) == []


def bundles_of_exec(cli):
    result = cli("exec", "--tls", "--min-operations", 0, "--", sys.executable, "-c", READ_BUNDLES)
    assert result.returncode == 0, result.stderr
    return json.loads(result.stdout)


def bundles_of_world(cli):
    with Server(tls=True) as server:
        environment = server.world().environment
        return {name: Path(environment[name]).read_text() for name in VARIABLES}


@pytest.mark.parametrize("bundles", [bundles_of_exec, bundles_of_world])
@pytest.mark.parametrize(("given", "kept"), [
    ({}, ["system", "system", "system", ""]),
    (dict(zip(VARIABLES, "abcd")), ["a", "b", "c", "d"]),
    ({"SSL_CERT_FILE": "a"}, ["a", "system", "a", ""]),
    ({"CURL_CA_BUNDLE": "c"}, ["system", "c", "c", ""]),
    ({"SSL_CERT_DIR": "folder", "REQUESTS_CA_BUNDLE": "folder"}, ["system hashed", "hashed", "system hashed", ""]),
    ({"SSL_CERT_FILE": "", "NODE_EXTRA_CA_CERTS": "missing"}, ["system", "system", "system", ""]),
])
def test_each_variable_keeps_its_roots(cli, tmp_path, monkeypatch, bundles, given, kept):
    (tmp_path / "folder").mkdir()
    for path, mark in [*zip("abcd", "abcd"), ("folder/5ad8a5d6.0", "hashed"), ("folder/other", "other")]:
        (tmp_path / path).write_text(f"<{mark}>", "utf-8-sig")
    for name, path in given.items():
        monkeypatch.setenv(name, path and str(tmp_path / path))
    found = bundles(cli)
    for name, expected in zip(VARIABLES, kept):
        lines = found[name].splitlines()
        assert lines[0] == "-----BEGIN CERTIFICATE-----"
        marks = ["system"] * (lines.count(lines[0]) > 10) + [line[1:-1] for line in lines if line.startswith("<")]
        assert " ".join(marks) == expected, name


def test_pytest_under_exec(pytester):
    pytester.makepyfile(CLIENTS)
    pytester.run(shutil.which("scheduler0-mock"), "exec", "--tls", "--", "pytest").assert_outcomes(passed=1)


def test_the_plugin_sets_the_variables_in_each_worker_and_after_a_restart(pytester):
    pytester.makeini("[pytest]\nscheduler0_mock_tls = true\nscheduler0_mock_environment = true")
    pytester.makepyfile(CLIENTS + """
def test_restart(scheduler0_mock_server):
    scheduler0_mock_server.stop()
    assert requests.get(scheduler0_mock_server.start().url + "/api/v1/healthcheck").ok
""")
    pytester.runpytest_subprocess("-n1").assert_outcomes(passed=2)


def test_the_plugin_trusts_a_running_server_and_rejects_one_without_tls(pytester):
    pytester.makepyfile("""
        import httpx, ssl

        def test_it(scheduler0_mock):
            assert scheduler0_mock.client().list_projects(limit=1, offset=0)
            context = ssl.create_default_context(cafile=scheduler0_mock.ca_file)
            assert httpx.get(scheduler0_mock.url + "/api/v1/healthcheck", verify=context).is_success
    """)
    with Server(tls=True, admin_token="hush") as server:
        options = ["--scheduler0-mock-tls", "--scheduler0-mock-token=hush", "--scheduler0-mock-url"]
        pytester.runpytest_subprocess(*options, server.url).assert_outcomes(passed=1, warnings=0)
        result = pytester.runpytest_subprocess(*options, server.url.replace("https:", "http:"))
    result.assert_outcomes(errors=1)
    result.stdout.fnmatch_lines(["*scheduler0_mock_tls is on, but the server is http://*"])


def test_a_sweep_injects_its_faults_over_tls(cli):
    login = '-H "X-API-Key: api-key" -H "X-Secret-Key: api-secret" -H "X-Account-ID: 123"'
    job = '[{"projectId":123,"executorId":456,"timezone":"UTC","spec":"0 0 9 * * *","createdBy":"me"}]'
    create = f"curl --proto =https -fsS {login} -d '{job}' $SCHEDULER0_BASE_URL/api/v1/jobs"
    has_one_job = "curl --proto =https -fsS $SCHEDULER0_BASE_URL/__admin/jobs | grep -q '.total.:1,'"
    result = cli("sweep", "--tls", "--", "sh", "-c", f"{create} || {create}; {has_one_job}")
    assert (result.returncode, "created a duplicate" in result.stdout) == (1, True), result.stdout + result.stderr
    assert re.search("Reproduce: .*--tls", result.stdout)


def test_the_failure_report_names_a_rejected_certificate(pytester):
    pytester.makepyfile("""
        import contextlib, requests

        def test_raised(scheduler0_mock):
            requests.get(scheduler0_mock.url, verify=requests.certs.where())

        def test_swallowed(scheduler0_mock):
            with contextlib.suppress(requests.RequestException):
                requests.get(scheduler0_mock.url, verify=requests.certs.where())
            assert scheduler0_mock.jobs()

        def test_another_cause(scheduler0_mock):
            assert not scheduler0_mock.client().list_jobs()
    """)
    output = pytester.runpytest_subprocess("--scheduler0-mock-tls", "--tb=short").stdout.str()
    phrases = ["has rejected a certificate", "may have rejected", "exec --tls", "the clocks differ"]
    assert [output.count(each) for each in phrases] == [1, 1, 2, 0], output
