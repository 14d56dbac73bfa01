"""A test gets production's result. `RealisticProfileTests` has the rules, and this file the ways to them."""

import sys
from datetime import datetime, timedelta, timezone

import pytest
from support.raw_world import RawWorld

from scheduler0_mock import Server

EXEC = ["scheduler0-mock", "exec", "--"]
START = """
import time
from datetime import datetime, timezone
import pytest, requests
from scheduler0.types import JobDeleteRequestBody, JobRequestBody

def create(world, **changes):
    fields = dict(project_id=123, executor_id=456, timezone="UTC", created_by="me", spec="0 0 9 * * *")
    return world.client().create_job(JobRequestBody(**{**fields, "start_date": "2099-01-01T09:00:00Z", **changes}))

def listed(world):
    return len(world.client().list_jobs()["data"]["jobs"])
"""
CORRECT = START + """
@pytest.mark.parametrize("changes", [
    {"start_date": "2025-01-01T09:00:00Z"}, {"retry_max": 5}, {"executor_id": None},
    lambda: {"start_date": datetime.now(timezone.utc).isoformat()},
])
def test_a_refusal(scheduler0_mock, changes):
    with pytest.raises(requests.HTTPError) as caught:
        create(scheduler0_mock, **changes() if callable(changes) else changes)
    assert caught.value.response.status_code == 400

def test_in_a_shared_world(scheduler0_mock_server):
    test_a_refusal(scheduler0_mock_server.world("shared"), {"retry_max": 5})

def test_polling_the_list(scheduler0_mock):
    create(scheduler0_mock)
    assert (len(scheduler0_mock.jobs()), listed(scheduler0_mock), listed(scheduler0_mock)) == (1, 0, 1)

def test_any_advance_ends_the_task(scheduler0_mock):
    create(scheduler0_mock, start_date=None)
    scheduler0_mock.deliver_to(lambda webhook: None)
    scheduler0_mock.advance(seconds=0)
    assert listed(scheduler0_mock) == 1

def test_a_deleted_job(scheduler0_mock):
    create(scheduler0_mock)
    scheduler0_mock.client().delete_job("1", JobDeleteRequestBody(deleted_by="me"))
    assert scheduler0_mock.client().get_job("1")["data"]["deletedBy"] == "me"

@pytest.mark.scheduler0_mock(quirks={"retry-max-three": False}, strict=True)
def test_a_quirk_that_is_switched_off(scheduler0_mock):
    create(scheduler0_mock, retry_max=5)

@pytest.mark.scheduler0_mock(strict=False)
def test_an_option_of_the_verdict_changes_no_response(scheduler0_mock):
    test_a_refusal(scheduler0_mock, {"retry_max": 5})

@pytest.mark.scheduler0_mock(strict=True, accept_difference="retry-max-three")
def test_an_accepted_refusal_in_strict_mode(scheduler0_mock):
    test_a_refusal(scheduler0_mock, {"retry_max": 5})
"""


@pytest.mark.parametrize("prefix", [[], EXEC], ids=["alone", "under exec"])
def test_code_that_handles_production_passes_and_the_summary_names_each_refusal_once(pytester, prefix):
    pytester.makepyfile(CORRECT)
    result = pytester.run(*prefix, sys.executable, "-m", "pytest", "-q")
    output = result.stdout.str() + result.stderr.str()
    assert result.ret == 0 and "differences from the real server" not in output, output
    for name in ["past-dates-refused", "executor-required", "first-run-at-once"]:
        assert output.count(f"  {name} (") == 1
    assert "new-jobs-are-unlisted" not in output and "deleted-jobs-readable" not in output


def test_a_refusal_fails_strict_mode(pytester):
    pytester.makepyfile(test_it=CORRECT)
    result = pytester.runpytest_subprocess("--scheduler0-mock-strict", "test_it.py::test_a_refusal")
    result.assert_outcomes(failed=4)


@pytest.mark.scheduler0_mock(accept_difference=["past-dates-refused", "retry-max-three"])
def test_serve_responds_as_the_documentation_says():
    with Server() as server:
        world = RawWorld(server.url)
        world.job("0 0 9 * * *", retryMax=5, startDate="2020-01-01T09:00:00Z")
        assert world.api("GET", "jobs")["total"] == 1


def test_five_fields_fail_under_the_servers_profile_although_no_response_differs(cli):
    job = '[{"projectId":123,"executorId":456,"timezone":"UTC","createdBy":"me","spec":"0 9 * * *"}]'
    login = "-H X-API-Key:api-key -H X-Secret-Key:api-secret -H X-Account-ID:123"
    script = f"curl -si {login} -d '{job}' $SCHEDULER0_BASE_URL/api/v1/jobs"
    result = cli("exec", "--profile=server", "--", "sh", "-c", script)
    assert result.returncode == 1 and "cron-seconds-first (1)" in result.stderr
    assert "X-Mock-Differs" not in result.stdout and "from the real server" not in result.stderr


def test_a_recording_of_a_missed_job_replays(pytester, cli):
    pytester.makepyfile(START + """
def test_it(scheduler0_mock):
    with pytest.raises(requests.HTTPError):
        create(scheduler0_mock, start_date=datetime.now(timezone.utc).isoformat())
    scheduler0_mock.deliver_to(lambda webhook: None)
    create(scheduler0_mock, start_date=None)
    scheduler0_mock.advance(seconds=0)
    create(scheduler0_mock)
    assert listed(scheduler0_mock) == 2
""")
    result = pytester.runpytest_subprocess("--scheduler0-mock-save=saved")
    result.stdout.fnmatch_lines(["the mock did as production does:", "  new-jobs-are-unlisted: *"], consecutive=True)
    (file,) = (pytester.path / "saved").iterdir()
    assert "every response matches" in cli("replay", file).stdout


def test_a_job_that_a_resumption_does_not_restart_is_named_first_and_also_in_a_passing_run(pytester):
    pytester.makepyfile(START + """
from scheduler0.types import JobUpdateRequestBody

@pytest.mark.parametrize("runs", [0, 1])
def test_it(scheduler0_mock, runs):
    create(scheduler0_mock, start_date="2026-01-01T09:00:00Z")
    for status in ["inactive", "active"]:
        start = "2026-01-01T09:00:00Z" if status == "inactive" else None
        fields = dict(project_id=123, modified_by="me", spec="0 0 9 * * *", status=status, start_date=start)
        scheduler0_mock.client().update_job("1", JobUpdateRequestBody(**fields))
        scheduler0_mock.advance(days=1)
    assert len(scheduler0_mock.deliveries()) == runs
""")
    passed = pytester.runpytest_subprocess("-k", "0]")
    assert passed.ret == 0 and "  idle-jobs-stay-idle (" in passed.stdout.str()
    failed = pytester.runpytest_subprocess("-k", "1]")
    failed.stdout.fnmatch_lines(["the mock did as production does:", "  idle-jobs-stay-idle: *"], consecutive=True)


@pytest.fixture
def world(scheduler0_mock):
    scheduler0_mock.settings(profile="default")
    return scheduler0_mock


def report(world, query=""):
    return world.call("GET", f"test/summary{query}")["text"].splitlines()


def test_a_report_shows_the_body_of_a_failed_webhook(world):
    world.call("PUT", "test", {"options": {"acceptDifferences": ["webhook-failed"]}})
    world.deliver_to(lambda body: body["data"])
    RawWorld(world.url).job("0 0 9 * * *", data='{"password": "hush-hush", "pad": "%s"}' % ("x" * 2000))
    world.advance(days=1)
    lines = report(world)
    [sent] = [line for line in lines if line.startswith('  the first was sent: {"job":{"id":1,')]
    assert len(sent) < 600 and "hush" not in sent


@pytest.mark.parametrize("reads, is_explained", [(1, True), (2, True), (3, False)])
def test_a_report_explains_a_task_that_was_last_read_without_output_and_only_names_other_quirks(
    world, reads, is_explained
):
    raw = RawWorld(world.url)
    task = raw.job("0 0 9 * * *")
    for _ in range(reads):
        raw.api("GET", f"async-tasks/{task}")
    raw.api("GET", "features")
    lines = report(world)
    assert lines[1].startswith("  first-run-at-once: ") and lines[3].startswith("  task-events-first: ") == is_explained
    assert lines[-1].startswith("other quirks, ") and len(lines) <= 14


def test_a_report_says_how_to_begin_without_the_sample_data(world):
    assert "sample data" not in str(report(world))
    assert RawWorld(world.url).api("GET", "projects")["total"] == 1
    assert '{"accounts": [{"id": 123}], "credentials": [{"apiKey": "api-key"}]}' in "".join(report(world))


@pytest.mark.scheduler0_mock(seed={"accounts": [{"id": 123}], "credentials": [{"apiKey": "api-key"}]})
def test_that_seed_has_a_login_and_no_sample_data(scheduler0_mock):
    world = scheduler0_mock
    assert world.client().list_projects()["data"]["total"] == 0


@pytest.mark.parametrize("days, is_advised", [(-20, False), (0.5, True), (20, True), (90, False)])
def test_a_report_advises_the_worlds_time_only_after_a_date_near_the_real_time(world, days, is_advised):
    now = datetime.now(timezone.utc)
    RawWorld(world.url).job("0 0 9 * * *", startDate=(now + timedelta(days=days)).isoformat())
    lines = report(world, f"?applicationTime={now:%FT%TZ}&clockAdvice=sync_time")
    assert ("sync_time" in str(lines)) == is_advised


@pytest.mark.parametrize("prefix, options, profile", [
    ([], [], "realistic"),
    ([], ["--scheduler0-mock-profile=lenient"], "lenient"),
    (["scheduler0-mock", "exec", "--api-level=1.0", "--"], [], "lenient"),
    (["scheduler0-mock", "exec", "--profile=server", "--"], [], "server"),
])
def test_the_header_names_the_profile_in_effect(pytester, prefix, options, profile):
    pytester.makepyfile(f"def test_it(scheduler0_mock): assert scheduler0_mock.client().list_jobs() and "
                        f"scheduler0_mock.settings()['profile'] == {profile!r}")
    result = pytester.run(*prefix, sys.executable, "-m", "pytest", *options)
    assert result.ret == 0 and f"scheduler0-mock: profile {profile}" in result.outlines


def test_serve_names_its_profile_and_gives_a_test_a_tests_default():
    with Server(log_level="notice") as server:
        world = server.world("test")
        world.call("PUT", "test", {"options": {}})
        assert "profile lenient" in server.log and world.settings()["profile"] == "realistic"
