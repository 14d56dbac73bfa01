"""The sweep in pytest: planted bugs are found, correct twins are quiet, and reproductions fail."""

import json
import re
import shutil
import subprocess
import sys
import textwrap
from xml.etree import ElementTree

import pytest
from support.checkout import APPLICATIONS, ROOT
from support.sweeping import SWEEP, causes, findings, paste, reproductions, risks, run_pytest, summary


@pytest.fixture
def applications(tmp_path):
    return shutil.copytree(APPLICATIONS, tmp_path / "applications")


@pytest.fixture
def example(tmp_path):
    return shutil.copytree(ROOT / "Examples/python-reminders", tmp_path / "example")


@pytest.mark.any_pytest
@pytest.mark.slow
def test_planted_bugs_are_found_and_reproduce(applications, cli):
    result = run_pytest(applications, "suite.py", SWEEP, "--scheduler0-mock-save", "saved")
    assert findings(result.stdout) == {
        ("month-end", "test_monthly_bill"),
        ("leap-day", "test_renewal"),
        ("daylight-saving", "test_standup"),
        ("daylight-saving", "test_backup"),
        ("response-lost:createJobs", "test_enable"),
        ("response-lost:deleteJob", "test_disable"),
        ("transient-503:createJobs", "test_trial"),
        ("task-fails:createJobs", "test_trial"),
        ("webhook-twice", "test_campaign"),
        ("response-lost:createProject", "test_tenant"),
    }, result.stdout
    assert result.returncode == 1
    assert "9 passed" in result.stdout
    assert "2 jobs instead of 1" in result.stdout
    commands = reproductions(result.stdout)
    assert len(commands) == 9
    for command in commands:
        pasted = paste(command, applications)
        assert (pasted.returncode, "1 failed" in pasted.stdout) == (1, True), pasted.stdout
    recordings = list((applications / "saved").iterdir())
    assert len(recordings) >= 10
    for recording in recordings:
        assert "every response matches" in cli("replay", recording).stdout, recording.name


@pytest.mark.any_pytest
@pytest.mark.slow
def test_correct_twins_have_no_findings(applications):
    result = run_pytest(applications, "suite.py", SWEEP, CORRECT="1")
    assert re.search(r"Sweep: no findings in \d+ variants of 9 tests", result.stdout), result.stdout
    assert "Reported by the application" in result.stdout
    assert result.returncode == 0


@pytest.mark.slow
def test_the_example_has_the_same_findings_under_xdist_and_in_the_report(example):
    alone = run_pytest(example, SWEEP)
    assert causes(alone.stdout) == {"daylight-saving", "response-lost:createJobs", "webhook-twice"}, alone.stdout
    shared = run_pytest(example, SWEEP, "-n2", "--scheduler0-mock-report", "json=report.json")
    assert (shared.returncode, summary(shared.stdout)) == (1, summary(alone.stdout))
    assert "2 jobs instead of 1" in json.dumps(json.loads((example / "report.json").read_text()))


def test_the_manuals_sample_prints_its_finding_and_passes_after_the_fix(tmp_path):
    blocks = re.findall(r"```(?:python|text)\n(.*?)```", (ROOT / "docs/reference/sweep.md").read_text(), re.DOTALL)
    application, test, finding, fixed = blocks[:4]
    (tmp_path / "welcome.py").write_text(application)
    (tmp_path / "test_welcome.py").write_text(test)
    output = run_pytest(tmp_path, SWEEP).stdout
    assert finding in output.replace("python -m ", "").replace(" -p no:cacheprovider", "")
    (tmp_path / "welcome.py").write_text(fixed)
    assert (paste(reproductions(output)[0], tmp_path).returncode, run_pytest(tmp_path, SWEEP).returncode) == (0, 0)


@pytest.mark.any_pytest
def test_the_fixed_example_has_no_findings(example):
    subprocess.run(["patch", "-p1", "-i", "fix.patch"], cwd=example, check=True)
    result = run_pytest(example, SWEEP, "--scheduler0-mock-strict")
    assert re.search(r"Sweep: no findings in \d+ variants of 3 tests", result.stdout), result.stdout


HEADER = """
import itertools
import pytest
from scheduler0.types import JobRequestBody

pytestmark = pytest.mark.scheduler0_mock(quirks={"first-run-at-once": False})

def schedule(client, spec="0 0 9 * * *", **fields):
    client.create_job(JobRequestBody(123, "Europe/Berlin", 456, spec=spec, created_by="app", **fields))
"""


@pytest.fixture
def sweep(tmp_path):
    """Sweeps a test file that has its application, `schedule`, in it."""

    def run(source, *arguments):
        (tmp_path / "test_it.py").write_text(HEADER + textwrap.dedent(source))
        return run_pytest(tmp_path, SWEEP, *arguments)

    return run


def test_the_first_test_of_the_readme_has_no_findings(sweep):
    result = sweep(re.search(r"```python\n(.*?)```", (ROOT / "README.md").read_text(), re.DOTALL)[1])
    assert "Sweep: no findings in 7 variants of 1 test" in result.stdout
    assert "5 variants: the test or a fixture makes the call itself" in result.stdout
    assert "2 variants: the webhooks go to a sink" in result.stdout
    assert result.returncode == 0


def test_what_is_not_a_finding_is_counted(sweep):
    result = sweep(
        """
        runs = itertools.count(1)

        def test_flaky(scheduler0_mock):
            schedule(scheduler0_mock.client())
            assert next(runs) % 6

        def test_utc_hour(scheduler0_mock):
            schedule(scheduler0_mock.client())
            scheduler0_mock.advance(days=7)
            assert {each.at.hour for each in scheduler0_mock.deliveries()} == {8}

        def test_days_of_24_hours(scheduler0_mock):
            schedule(scheduler0_mock.client())
            scheduler0_mock.advance(days=7)
            assert len({each.at.hour for each in scheduler0_mock.deliveries()}) == 1

        def test_fixed_date(scheduler0_mock):
            schedule(scheduler0_mock.client())
            assert scheduler0_mock.advance(to="2026-01-20").fired

        @pytest.mark.scheduler0_mock(now="2026-05-05T00:00:00Z")
        def test_own_clock_and_fault(scheduler0_mock):
            scheduler0_mock.fault("webhook-status")
            schedule(scheduler0_mock.client())
            assert scheduler0_mock.advance(days=1).failed == 1
        """,
        f"{SWEEP}-accept=task-fails",
    )
    assert result.returncode == 0, result.stdout
    for reason in ("it is flaky", "tied to its dates", "6 variants: the test sets its own clock", "its own faults"):
        assert reason in summary(result.stdout)


COUNTS_JOBS = """
def test_it(scheduler0_mock):
    schedule(scheduler0_mock.client())
    assert len(scheduler0_mock.jobs()) == 1
"""


def test_markers_and_options_reproduce_and_accept(sweep):
    found = sweep(COUNTS_JOBS, "-vv")
    assert (causes(found.stdout), risks(found.stdout)) == ({"task-fails:createJobs"}, {"task-repeated:createJobs"})
    marker = re.search(r"Marker: +(.*)", found.stdout)[1]
    assert "assert 0 == 1" in sweep(marker + COUNTS_JOBS).stdout
    for result in (
        sweep('@pytest.mark.scheduler0_mock(accept=["task-fails", "task-repeated"])' + COUNTS_JOBS),
        sweep(COUNTS_JOBS, f"{SWEEP}-accept", "task-fails:createJobs"),
    ):
        assert (result.returncode, "Accepted findings:" in result.stdout) == (0, True)
    misspelt = sweep(COUNTS_JOBS, f"{SWEEP}-accept", "task-repeted")
    assert (misspelt.returncode, 'cannot accept "task-repeted"' in misspelt.stdout) == (4, True)
    assert "1 failed, 1 passed" in misspelt.stdout.splitlines()[-1]


@pytest.mark.slow
def test_sweep_all_keeps_its_budget_and_time_limit_and_fails_on_risks(sweep):
    result = sweep(COUNTS_JOBS, f"{SWEEP}-all", f"{SWEEP}-budget", "20", f"{SWEEP}-timeout", "5")
    assert "over the budget of 20 variants per test" in result.stdout
    assert "in 20 variants of 1 test" in result.stdout
    assert causes(result.stdout) == {"task-fails:createJobs", "task-repeated:createJobs", "stall:createJobs"}
    assert "still waiting at the sweep's time limit" in result.stdout
    assert "Give every request a timeout" in result.stdout


def test_findings_are_in_the_reports_and_in_the_last_line(sweep, tmp_path):
    source = COUNTS_JOBS.replace("== 1", r'== 1, "\x1b[2J<b>"')
    reports = ["--scheduler0-mock-report", "html=out.html", "--scheduler0-mock-report", "json=out.json"]
    result = sweep(source, "--junitxml", "out.xml", *reports)
    assert (result.returncode, "1 failed, 1 passed" in result.stdout.splitlines()[-1]) == (1, True), result.stdout
    assert "\x1b" not in result.stdout
    suite = ElementTree.parse(tmp_path / "out.xml").find("testsuite")
    assert (suite.get("tests"), suite.get("failures")) == ("2", "1")
    assert "Reproduce: " in suite.find("testcase[@name='test_it[sweep task-fails:createJobs]']/failure").text
    page = (tmp_path / "out.html").read_text()
    for words in ("<b>1</b> test swept", "<b>1</b> finding", "</span> 1 finding", "task-fails:createJobs</code></pre>"):
        assert words in page
    assert "checks passed" not in page
    outcomes = {row["variant"]: row["outcome"] for row in json.loads((tmp_path / "out.json").read_text())["sweep"]}
    assert (outcomes["task-fails:createJobs"], outcomes["transient-503:createJobs"]) == ("finding", "reported")


def test_a_finding_is_printed_once_on_ci(sweep, monkeypatch):
    monkeypatch.setenv("CI", "true")
    result = sweep(COUNTS_JOBS)
    assert result.stdout.count("Failure: ") == 1, result.stdout
    assert "[sweep task-fails:createJobs] - POST /jobs returned 202, but its task failed" in result.stdout


def test_a_sweep_that_can_try_nothing_fails_and_says_what_to_change(sweep):
    result = sweep(
        """
        @pytest.mark.scheduler0_mock(now="2026-05-05T00:00:00Z")
        def test_own_calls(scheduler0_mock):
            scheduler0_mock.client().list_jobs(123)

        def test_no_world():
            pass
        """
    )
    assert result.returncode == 1, result.stdout
    assert re.search(r"let the application make them, in a module .*\n    test_it.py::test_own_calls", result.stdout)
    assert "or Server.world()\n    test_it.py::test_no_world" in result.stdout
    assert "1 failed, 2 passed" in result.stdout.splitlines()[-1]


@pytest.mark.any_pytest
def test_a_quirk_that_only_the_test_meets_is_a_risk(sweep):
    result = sweep(
        """
        def test_it(scheduler0_mock):
            client = scheduler0_mock.client()
            schedule(client)
            scheduler0_mock.advance(days=1)
            assert "model" in client._get("/ai/settings")["data"]
        """
    )
    assert "real-server:settings-without-model" in risks(result.stdout), result.stdout
    assert "only the test's own calls meet this quirk" in result.stdout


@pytest.mark.parametrize("start", ["", "world.reset()"])
def test_tests_that_share_a_world_are_swept(sweep, tmp_path, start):
    result = sweep(
        f"""
        @pytest.fixture(scope="session")
        def world(scheduler0_mock_server):
            return scheduler0_mock_server.world("shared")

        @pytest.mark.parametrize("number", [1, 2])
        def test_it(world, number):
            {start}
            before = len(world.jobs())
            schedule(world.client())
            assert (before, len(world.jobs())) == {(0, 1) if start else "(number - 1, number)"}
        """
    )
    assert findings(result.stdout) == {("task-fails:createJobs", "test_it")}, result.stdout
    assert "variants of 2 tests" in result.stdout
    assert "assert (0, 0) == (0, 1)" in paste(reproductions(result.stdout)[0], tmp_path).stdout


def test_a_world_that_workers_share_is_left_alone(cli, tmp_path):
    source = COUNTS_JOBS.replace("scheduler0_mock)", "scheduler0_mock_server)", 1).replace(
        "scheduler0_mock.", "scheduler0_mock_server.world()."
    )
    (tmp_path / "test_it.py").write_text(HEADER + source)
    result = cli("exec", "--", sys.executable, "-m", "pytest", "-q", "-n1", SWEEP)
    assert (result.returncode, "other xdist workers may share its world" in result.stdout) == (1, True), result.stdout
    assert "sweep gw0" not in result.stderr


@pytest.mark.any_pytest
def test_a_neutral_date_has_the_same_utc_offsets(sweep):
    result = sweep(
        """
        def test_it(scheduler0_mock):
            client = scheduler0_mock.client()
            client.create_job(JobRequestBody(123, "Europe/Berlin", 456, spec="0 0 9 * * *", created_by="test"))
            client.create_job(JobRequestBody(123, "America/New_York", 456, spec="0 0 8 * * *", created_by="test"))
            berlin, new_york = sorted(scheduler0_mock.jobs(), key=lambda job: job.id)
            assert berlin.next < new_york.next
        """
    )
    assert result.returncode == 0, result.stdout


def test_an_application_on_the_synchronised_clock_meets_the_dates(sweep):
    result = sweep(
        """
        import datetime

        def bill(world):
            for _ in range(2):
                try:
                    spec = f"0 0 9 {datetime.datetime.now(datetime.timezone.utc).day} * *"
                    return world.client().create_job(JobRequestBody(123, "UTC", 456, spec=spec, created_by="app"))
                except OSError:
                    continue

        @pytest.mark.scheduler0_mock(sync_time=True, accept="task-fails")
        def test_it(scheduler0_mock):
            bill(scheduler0_mock)
            assert scheduler0_mock.advance(days=365).fired == 12
        """
    )
    assert findings(result.stdout) == {("month-end", "test_it"), ("response-lost:createJobs", "test_it")}, result.stdout


def test_a_finding_under_exec_reproduces_with_its_options(cli, tmp_path):
    job = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z", "executorId": 456}
    (tmp_path / "my seed.json").write_text(json.dumps({"jobs": [job]}))
    (tmp_path / "test_it.py").write_text(HEADER + COUNTS_JOBS.replace("== 1", "== 2"))
    options = ["--seed-file", "my seed.json", "--min-coverage", "0.1", "--report=json=report.json"]
    result = cli("exec", *options, "--", sys.executable, "-m", "pytest", "-q", SWEEP)
    command = re.search(r"Reproduce: (.*)", result.stdout)[1]
    assert "coverage" not in command and "report" not in command
    pasted = paste(command, tmp_path)
    assert (pasted.returncode, "assert 1 == 2" in pasted.stdout) == (1, True), pasted.stdout
