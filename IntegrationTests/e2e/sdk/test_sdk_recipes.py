"""The recipes of docs/reference/sdk.md tell a correct client from a faulty one, and the faults that they rely on."""

import json
import os
from datetime import datetime, timedelta

import pytest
import requests
from support.checkout import ROOT
from support.client_packages import run, samples
from support.login import LOGIN
from support.sdk_guide import pytest_commands

from scheduler0_mock import Server

CLIENT = """
import os, time

BUGS = os.environ["BUGS"] == "1"

class Client(Client):
    def send(self, method, path, **options):
        headers = self.headers if BUGS else {**self.headers, "User-Agent": "tinysdk/1"}
        while True:
            try:
                response = requests.request(method, f"{self.url}/api/v1{path}", headers=headers, timeout=10, **options)
            except requests.ConnectionError:
                if BUGS:
                    continue
                raise
            if response.status_code != 503:
                return response.json()["data"]
            time.sleep(0 if BUGS else int(response.headers["Retry-After"]))

    def all_jobs(self):
        jobs = []
        while True:
            page = self.send("GET", "/jobs", params={"limit": 100, "offset": len(jobs)})
            jobs += page["jobs"] or []
            if len(jobs) + (99 if BUGS else 0) >= page["total"]:
                return jobs

    def create_job(self, job):
        task_id = self.send("POST", "/jobs", json=[job])
        while True:
            task = self.send("GET", f"/async-tasks/{task_id}")
            if task["output"] or (BUGS and task["state"] >= 1):
                return
"""


@pytest.fixture
def project(tmp_path):
    _, client, fixtures, _, recipes = samples("python", "docs/reference/sdk.md")
    (tmp_path / "tinysdk.py").write_text(client + CLIENT)
    (tmp_path / "test_sdk.py").write_text("\n\n".join([fixtures[: fixtures.index("def test_")], recipes]))
    return tmp_path


def test_each_recipe_fails_for_its_bug(project):
    _, output = run(project, "pytest", "--tb=line", BUGS="1")
    assert "= 5 failed in" in output, output


@pytest.mark.parametrize("command", pytest_commands())
def test_each_recipe_passes_under_the_guides_commands(project, command):
    variables = {f"SCHEDULER0_MOCK_{name}": "1" for name in ("FAIL_ON_UNUSED", "FAIL_ON_IGNORED")}
    code, output = run(project, "sh", "-c", command, BUGS="0", **variables)
    assert (code, "= 5 passed in" in output) == (0, True), output


def test_a_faults_headers_replace_the_usual_ones_and_their_secrets_are_masked(scheduler0_mock, cli):
    world, date = scheduler0_mock, "Fri, 02 Jan 2026 00:00:00 GMT"
    headers = {"content-type": "text/html", "Retry-After": date, "Set-Cookie": "session=hush-hush-hush", "X-Left": 0}
    world.fault("status", body="<p>down", headers=headers)
    response = requests.get(f"{world.url}/api/v1/jobs", headers=LOGIN, timeout=60)
    assert {name: response.headers[name] for name in headers} == {**headers, "X-Left": "0"}
    cli("save", "bug.json", "--url", world.url, check=True)
    shown = [world.request(1), world.call("GET", "recording"), cli("status", "--url", world.url).stdout]
    assert all(date in str(each) and "hush-hush" not in str(each) for each in shown), shown
    assert "every response matches" in cli("replay", "bug.json").stdout


def test_the_runs_faults_survive_a_reset_beside_the_tests_own(pytester, monkeypatch):
    pytester.makepyfile("""
        import pytest

        SEED = {"extends": "full", "faults": [{"name": "slow", "delay": "PT0.001S"}]}

        @pytest.mark.scheduler0_mock(seed=SEED, faults={"status": {"status": 429}}, accept_difference="unused")
        def test_it(scheduler0_mock):
            for _ in range(2):
                faults = {each["name"]: each for each in scheduler0_mock.call("GET", "faults")["faults"]}
                assert sorted(faults) == ["new-field", "slow", "status"]
                assert (faults["slow"]["delay"], faults["status"]["status"]) == ("PT0.001S", 429)
                scheduler0_mock.reset()
            for change in (scheduler0_mock.end_faults, lambda: scheduler0_mock.load({"extends": "full"})):
                change()
                assert sorted(each.name for each in scheduler0_mock.faults()) == ["new-field", "slow", "status"]
    """)
    with Server() as server:
        monkeypatch.setenv("SCHEDULER0_MOCK_FAULTS", "status,new-field,slow")
        for options in ([], [f"--scheduler0-mock-url={server.url}"]):
            pytester.runpytest_subprocess(*options).assert_outcomes(passed=1)


def test_standing_faults_hide_no_finding_of_the_sweep(pytester, monkeypatch):
    pytester.makepyfile(app="""
        import requests
        from support.calls import JOB, api

        def create(world):
            for _ in range(2):
                try:
                    return api(world, "POST", "/api/v1/jobs", [{**JOB, "createdBy": "me"}]).raise_for_status()
                except requests.ConnectionError:
                    continue
    """, test_app="""
        import app

        def test_create(scheduler0_mock):
            app.create(scheduler0_mock)
            assert len(scheduler0_mock.jobs()) == 1
    """)
    monkeypatch.setenv("PYTHONPATH", f"{ROOT}/IntegrationTests/e2e", prepend=os.pathsep)
    monkeypatch.setenv("SCHEDULER0_MOCK_FAULTS", "precise-dates,new-field")
    result = pytester.runpytest_subprocess("--scheduler0-mock-sweep")
    assert result.ret == 1 and "response-lost" in result.stdout.str()
    assert "sets its own faults" not in result.stdout.str()


DATED = {"headers": {"Expires": datetime(2026, 1, 1), "Retry-After": timedelta(seconds=2)}}
DATED_SEED = {"faults": [{"name": "status", **DATED}]}


@pytest.mark.parametrize("switch_on", [
    pytest.param(lambda world: world.fault("status", **DATED), id="call"),
    pytest.param(lambda world: world.load(DATED_SEED), id="load"),
    pytest.param(id, marks=pytest.mark.scheduler0_mock(faults={"status": DATED}), id="marker"),
    pytest.param(id, marks=pytest.mark.scheduler0_mock(seed=DATED_SEED), id="seed"),
])
def test_dates_and_durations_in_headers_have_the_form_of_http(scheduler0_mock, switch_on):
    switch_on(scheduler0_mock)
    headers = requests.get(f"{scheduler0_mock.url}/api/v1/jobs", headers=LOGIN, timeout=60).headers
    assert (headers["Expires"], headers["Retry-After"]) == ("Thu, 01 Jan 2026 00:00:00 GMT", "2")


def test_a_client_without_a_package_has_the_faults_in_every_world(cli):
    with Server(faults="new-field") as server:
        world = server.world("a")
        for change in (lambda: None, world.reset, lambda: world.load({"extends": "full"})):
            change()
            assert [each.name for each in world.faults()] == ["new-field"]
        assert requests.get(f"{world.url}/api/v1/jobs", headers=LOGIN, timeout=60).headers["X-Mock-Fault"]
        cli("save", "bug.json", "--url", world.url, check=True)
    assert "every response matches" in cli("replay", "bug.json").stdout
    command = ["exec", "--", "sh", "-c", 'curl -s "$SCHEDULER0_BASE_URL/__admin/faults"']
    listed = cli(*command, env={**os.environ, "SCHEDULER0_MOCK_FAULTS": "precise-dates"}).stdout
    assert [each["name"] for each in json.loads(listed)["faults"]] == ["precise-dates"]
    misspelt = cli(*command, env={**os.environ, "SCHEDULER0_MOCK_FAULTS": "precise-date"})
    assert misspelt.returncode == 2 and "SCHEDULER0_MOCK_FAULTS: unknown fault" in misspelt.stderr
