"""The pytest plugin, the failure report and the terminal commands, for jobs of Flask-APScheduler."""

import re
from zoneinfo import ZoneInfo

import pytest
import requests
from support.checkout import ROOT

from scheduler0_mock import Server

TEA = {"id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 9}


def add(world, prefix="/scheduler", auth=None, **fields):
    return requests.post(f"{world.url}{prefix}/jobs", json={**TEA, **fields}, auth=auth)


def report(world):
    return world.call("GET", "test/summary")["text"]


@pytest.fixture
def command(cli, scheduler0_mock):
    def run(*arguments):
        result = cli(*arguments, "--url", scheduler0_mock.url)
        return result.stdout + result.stderr

    return run


@pytest.mark.scheduler0_mock(
    flask_prefix="/api/scheduler", flask_timezone="Asia/Tokyo", flask_auth="ada:tea",
    flask_job_defaults={"misfire_grace_time": None}, flask_job_stores=["durable"], flask_executors=["slow"])
def test_the_marker_configures_the_scheduler_also_after_a_reset(scheduler0_mock):
    for _ in range(2):
        assert add(scheduler0_mock).status_code == 404
        assert add(scheduler0_mock, "/api/scheduler").status_code == 401
        fields = {"hour": 12, "jobstore": "durable", "executor": "slow"}
        job = add(scheduler0_mock, "/api/scheduler", ("ada", "tea"), **fields).json()
        assert (job["next_run_time"], job["misfire_grace_time"]) == ("2026-01-01T12:00:00+09:00", None)
        assert scheduler0_mock.advance(days=1).succeeded == 1
        scheduler0_mock.reset()


def test_the_ini_file_and_the_variables_configure_the_scheduler(pytester, monkeypatch):
    pytester.makepyprojecttoml("""
        [tool.pytest.ini_options]
        scheduler0_mock_flask_prefix = "/cron"
        scheduler0_mock_flask_job_stores = ["a", "b"]
        scheduler0_mock_flask_job_defaults = {max_instances = 3, coalesce = false}
    """)
    for name, value in {"PREFIX": "/weaker", "TIMEZONE": "Asia/Tokyo", "AUTH": "ada:tea", "EXECUTORS": "c,d"}.items():
        monkeypatch.setenv(f"SCHEDULER0_MOCK_FLASK_{name}", value)
    pytester.makepyfile("""
        def test_settings(scheduler0_mock):
            assert {name[5:]: value for name, value in scheduler0_mock.settings().items() if "flask" in name} == {
                "Prefix": "/cron", "Timezone": "Asia/Tokyo", "Auth": "ada:tea", "JobStores": ["a", "b"],
                "Executors": ["c", "d"], "JobDefaults": {"misfireGraceTime": 1, "maxInstances": 3, "coalesce": False}}
    """)
    pytester.runpytest_subprocess().assert_outcomes(passed=1, warnings=0)


def test_each_world_has_its_own_prefix_and_a_database_keeps_it(tmp_path):
    seed = tmp_path / "seed.yaml"
    seed.write_text("settings: {flaskPrefix: /seeded}")
    options = {"database": tmp_path / "mock.db", "seed_file": seed, "flask_job_stores": "durable"}
    with Server(**options) as server:
        server.world().settings(flask_prefix="/cron")
        assert add(server.world(), "/cron", jobstore="durable").ok
        assert requests.get(f"{server.url}/worlds/new/seeded/jobs").json() == []
    with Server(**options) as server:
        assert requests.get(f"{server.url}/cron/jobs/tea").ok
        server.world().reset()
        assert requests.get(f"{server.url}/seeded/jobs").json() == []


def test_function_calls_keep_the_arguments_as_they_were_sent(scheduler0_mock):
    scheduler0_mock.function("tasks:tea", result="raises", message="no water")
    add(scheduler0_mock, args=["green"], kwargs={"cupSize": 2, "tea_pot": None})
    add(scheduler0_mock, id="cake", func="tasks:cake", hour=10)
    assert scheduler0_mock.advance(days=1).failed == 1
    (call,) = scheduler0_mock.function_calls("tasks:tea")
    assert (call.at.hour, call.job_id, call.args) == (9, "flask:tea", ["green"])
    assert call.kwargs == {"cupSize": 2, "tea_pot": None}
    assert [call.func for call in scheduler0_mock.function_calls()] == ["tasks:tea", "tasks:cake"]
    with pytest.warns(match="module:function"):
        assert scheduler0_mock.function_calls("tasks.tea") == []


def test_the_report_names_each_run_that_was_missed_skipped_or_raised(scheduler0_mock):
    scheduler0_mock.deliver_to(lambda webhook: None)
    scheduler0_mock.function("tasks:slow", delay=90)
    scheduler0_mock.function("tasks:tea", result="raises", message="no water\n::error::")
    add(scheduler0_mock, id="late", next_run_time="2025-12-31 23:00:00")
    add(scheduler0_mock, id="slow", func="tasks:slow", hour=0, minute="1,2")
    add(scheduler0_mock)
    scheduler0_mock.advance(hours=10)
    requests.post(f"{scheduler0_mock.url}/scheduler/pause")
    text = report(scheduler0_mock)
    for line in [
        "2025-12-31T23:00:00Z job flask:late: .*misfire_grace_time", "00:02:00Z job flask:slow: .*max_instances",
        "09:00:00Z job flask:tea: .*no water", "send no webhooks.*function_calls", "tasks:tea was called 2 times",
        "job flask:tea.*the scheduler is paused",
    ]:
        assert re.search(line, text), text
    assert "\n::" not in text
    scheduler0_mock.reset()
    assert "flask" not in report(scheduler0_mock).replace(scheduler0_mock.url, "").lower()


def test_the_commands_show_the_function_and_why_its_runs_fail(scheduler0_mock, command):
    scheduler0_mock.function("tasks:tea", result="raises", message="no water", delay="36h")
    add(scheduler0_mock, args=["grün"], kwargs={"password": "hunter22"})
    once = {"id": "once", "func": "tasks:tea", "run_date": "10:00"}
    requests.post(f"{scheduler0_mock.url}/scheduler/jobs", json=once)
    text = command("advance", "2d")
    assert text.count("1 failed (its function raised an exception: no water)") == 2
    assert re.search("Job flask:tea: skipped.*max_instances", text)
    assert "max_instances" not in command("advance", "1h")
    text = command("jobs", "flask:tea")
    assert all(word in text for word in ["tasks:tea", '["grün"]', "no water", "Skipped"]), text
    assert not any(word in text for word in ["Executor", "Retries", "hunter22"]), text
    for name in ["run", "jobs", "pause"]:
        assert "did you mean flask:tea?" in command(name, "tea")


def test_the_commands_say_that_the_scheduler_is_paused(scheduler0_mock, command):
    add(scheduler0_mock)
    assert "paused" not in command("status").replace(scheduler0_mock.url, "")
    requests.post(f"{scheduler0_mock.url}/scheduler/pause")
    assert command("pause", "flask:tea") == "Job flask:tea is inactive.\n"
    assert command("resume", "flask:tea") == "Job flask:tea is active. Next run: none: the scheduler is paused\n"
    for name in ["status", "jobs"]:
        assert "scheduler is paused" in command(name)


@pytest.mark.scheduler0_mock(
    flask_timezone=ZoneInfo("Asia/Tokyo"),
    flask_auth=("ada", "tea"),
    flask_executors="slow, mail",
    flask_job_stores={"durable": object()},
    flask_job_defaults="misfire_grace_time=None,max_instances=3",
)
def test_a_marker_takes_the_forms_of_an_application_and_of_an_ini_file(scheduler0_mock):
    job = add(scheduler0_mock, auth=("ada", "tea"), jobstore="durable", executor="mail").json()
    assert (job["misfire_grace_time"], job["max_instances"], job["next_run_time"][-6:]) == (None, 3, "+09:00")
    assert scheduler0_mock.advance(days=1).succeeded == 1
    assert scheduler0_mock.settings(flask_executors="slow")["flaskExecutors"] == ["slow"]


def test_a_manual_run_is_the_last_run(scheduler0_mock, command):
    add(scheduler0_mock)
    assert "never" in command("jobs")
    command("run", "flask:tea")
    assert "never" not in command("jobs")
    scheduler0_mock.advance(days=1)
    scheduler0_mock.function("tasks:tea", result="raises")
    requests.post(f"{scheduler0_mock.url}/scheduler/jobs/tea/run")
    assert "2026-01-02T00:00:00Z failed" in command("jobs")


def test_scoped_jobs_end_with_their_fixture(pytester):
    pytester.makeini("[pytest]\nscheduler0_mock_environment = true\nscheduler0_mock_scoped_jobs = true")
    pytester.makepyfile("""
        import os, pytest, requests

        def add(name, **fields):
            job = {"id": name, "func": "tasks:tea", "replace_existing": True, **fields}
            requests.post(os.environ["SCHEDULER0_BASE_URL"] + "/scheduler/jobs", json=job).raise_for_status()

        add("import", trigger="cron", hour=9)

        @pytest.fixture(scope="class")
        def jobs():
            add("at once")
            add("class", trigger="cron", hour=9)
            add("import", trigger="cron", hour=9)

        class TestInside:
            def test_it(self, jobs, scheduler0_mock):
                assert scheduler0_mock.advance(days=1).succeeded == 2

        def test_afterwards(scheduler0_mock):
            scheduler0_mock.advance(days=1)
            assert [call.job_id for call in scheduler0_mock.function_calls()] == ["flask:import"]
    """)
    pytester.runpytest_subprocess().assert_outcomes(passed=2)


def test_the_run_prints_the_warnings_of_a_markers_seed(pytester):
    pytester.makefile(".yaml", seed="flaskJobs: [{id: tea, func: 'tasks:tea', coalesce: no}]")
    pytester.makepyfile("""
        import pytest
        @pytest.mark.scheduler0_mock(seed="seed.yaml")
        def test_it(scheduler0_mock): pass
    """)
    result = pytester.runpytest_subprocess("-Werror")
    assert result.ret == 0 and '/flaskJobs/0/coalesce: "no" is a string' in result.stdout.str()


def test_the_samples_of_the_manual(pytester):
    page = (ROOT / "docs/reference/flask-apscheduler.md").read_text()
    client, test = re.findall(r"^```python\n(.*?)^```", page, re.MULTILINE | re.DOTALL)[:2]
    (failure,) = re.findall(r"^```text\n(.*?)^```", page, re.MULTILINE | re.DOTALL)
    (seed,) = re.findall(r"^```yaml\n(.*?)^```", page, re.MULTILINE | re.DOTALL)
    fixed = client.replace('"trigger": "date"', '"trigger": "date", "misfire_grace_time": 3600')
    pytester.makefile(".yaml", seed=seed)
    pytester.makepyfile(
        reminders=client, fixed=fixed, test_reminders=test, test_fixed=test.replace("from reminders", "from fixed"),
        test_seed="""
            def test_seed(scheduler0_mock):
                scheduler0_mock.load("seed.yaml")
                assert scheduler0_mock.advance(days=1).succeeded == 25
        """)
    result = pytester.runpytest_subprocess()
    result.assert_outcomes(passed=2, failed=1)
    assert failure in result.stdout.str()
