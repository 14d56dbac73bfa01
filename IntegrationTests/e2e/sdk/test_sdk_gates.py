"""The options and messages that an SDK's own CI meets, and the guide that shows them."""

import json
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
import scheduler0
from support.client_packages import run, samples
from support.raw_world import RawWorld
from support.sdk_guide import pytest_commands

API = """api() { curl -s --noproxy '*' "$SCHEDULER0_BASE_URL/api/v1$1" -H X-API-Key:api-key -H X-Secret-Key:api-secret \
    -H "X-Account-ID:${2:-123}" -o /dev/null ${3:+-d "$3"}; }; """
HOURLY = """api /jobs 123 '[{"projectId":123,"executorId":456,"timezone":"UTC","createdBy":"me",
    "spec":"0 9 * * *"}]'"""


@pytest.fixture
def execute(cli):
    return lambda script, *options: cli("exec", "--api-level=1.2", *options, "--", "sh", "-c", API + script)


@pytest.mark.parametrize(
    "script, options, code, text",
    [
        ("api /prompt-requests", "--strict-requests --fail-on-differences --fail-on-ignored", 0, "old-path (1): "),
        ("api /prompt-requests", "--fail-on-hazards", 1, "to accept it: --accept-difference old-path"),
        ("api /prompt-requests", "--fail-on-hazards --accept-difference old-path", 0, "old-path (1, accepted)"),
        ("api /job/99", "--strict", 1, "--accept-difference unknown-route"),
        ("api /jobs?colour=red; api /prompt-requests", "--strict", 0, "old-path (1): "),
        ("api /jobs?limit=many", "--strict", 1, "RED"),
        (HOURLY, "--strict", 1, "to accept it: --accept-difference cron-seconds-first"),
        (HOURLY, "--strict --accept-difference cron-seconds-first,first-run-at-once", 0, "(1, accepted)"),
        ("api /job/99", "--fail-on-hazards", 1, "--accept-difference unknown-route"),
        ("api /jobs; api /projects", "--min-coverage 0.38", 1, "coverage 0.37 % is below 0.38 %"),
        ("api /jobs; api /projects", "--min-operations 2", 0, "2 of 79 operations"),
        (
            "api /jobs",
            "--min-operations 2 --skip-operation getHealth",
            1,
            "1.4 % is below 2 %; not called: listCredentials",
        ),
        ("true", "--skip-operation resetRaf", 2, "did you mean resetRaft?"),
        ("api /projects?limit=1", "--report text=-", 0, "Never sent:\n  listProjects: ?offset"),
        (
            "api /accounts/456 456",
            "",
            0,
            "for GET /accounts/{id}, because it accepts this key only with X-Account-ID: 123\n    Use",
        ),
        ("true", "--seed seed.yaml", 2, "Did you mean '--seed-file'?"),
    ],
)
def test_exec(execute, script, options, code, text):
    result = execute(script, *options.split())
    assert (result.returncode, text in result.stdout + result.stderr) == (code, True), result.stderr




@pytest.mark.parametrize("marker, options, code", [
    ("", "--strict", 1), ("strict=False", "--strict", 0), ("strict=False", "--strict --fail-on-differences", 1),
    ("accept_difference=['cron-seconds-first', 'first-run-at-once']", "--strict", 0),
])
def test_a_test_may_switch_off_the_strict_mode_of_exec(cli, tmp_path, marker, options, code):
    (tmp_path / "test_it.py").write_text(f"""
import pytest, requests

@pytest.mark.scheduler0_mock({marker})
def test_it(scheduler0_mock):
    login = {{"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}}
    job = {{"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "spec": "0 9 * * *"}}
    requests.post(scheduler0_mock.url + "/api/v1/jobs", json=[job], headers=login)
""")
    result = cli("exec", *options.split(), "--", sys.executable, "-m", "pytest")
    assert (result.returncode, "1 passed" in result.stdout) == (code, bool(marker)), result.stderr


def test_shards_combine_their_operations_and_name_their_failures(execute, cli, tmp_path):
    assert execute("api /jobs", "--min-operations=2", "--skip-operation=getJob", "--report=json=a.json").returncode == 1
    execute("api /prompt-requests", "--report=json=b.json")
    execute("api /jobs; exit 3", "--report=json=failed.json")
    assert [cli("report", "a.json", *more).returncode for more in ([], ["--min-operations=1"])] == [1, 0]
    assert cli("report", "a.json", "b.json", "--report=json=all.json").returncode == 0
    missing = json.loads((tmp_path / "all.json").read_text())["coverage"]["operations"]["notCalled"]
    assert {"listJobs", "getJob", "listPromptRequests", "classifyPromptIntent", "getProject"} & {*missing} == {
        "getProject"
    }
    assert "failed.json: command: exited with code 3" in cli("report", "b.json", "failed.json").stderr


def test_the_fault_status_can_have_the_documented_body(scheduler0_mock):
    def data(**parameters):
        scheduler0_mock.fault("status", **parameters)
        return RawWorld(scheduler0_mock.url).send("POST", "/api/v1/ai/prompt", {})()[1]["data"]

    assert data(status=422) == "status 422, injected by a fault"
    assert data(status=422, documented=True).keys() == {"message", "classification"}
    assert data(status=422, documented=True, body={"data": "mine"}) == "mine"
    assert data(status=418, documented=True) == "status 418, injected by a fault"
    assert "no example of 418" in scheduler0_mock.requests()[-1].hint


@pytest.mark.parametrize(("profile", "is_object"), [("documented", False), ("server", True)])
def test_the_documented_body_is_that_of_the_profile(scheduler0_mock, profile, is_object):
    scheduler0_mock.settings(profile=profile)
    scheduler0_mock.fault("status", status=400, documented=True)
    data = RawWorld(scheduler0_mock.url).send("GET", "/api/v1/projects/123")()[1]["data"]
    assert type(data) is (dict if is_object else str)


def test_an_sdk_without_metadata_is_imported_and_sets_the_level(scheduler0_mock, tmp_path):
    installed = Path(scheduler0.__file__).parent
    for name in ("requests", "urllib3", "idna", "certifi"):
        (tmp_path / name).symlink_to(installed.parent / name)
    module = shutil.copytree(installed, tmp_path / "scheduler0") / "__init__.py"
    module.write_text(module.read_text().replace('"1.2.0"', '"1.0.0"'))
    script = f"from scheduler0_mock import World; World({scheduler0_mock.url!r}).client().get_project('123')"
    subprocess.run([sys.executable, "-S", "-c", script], cwd=tmp_path, check=True)
    assert scheduler0_mock.settings()["apiLevel"] == "1.0"


def test_the_guide_runs_as_written(tmp_path):
    page = "docs/reference/sdk.md"
    _, client, *tests = samples("python", page)[:4]
    (tmp_path / "tinysdk.py").write_text(client)
    (tmp_path / "test_sdk.py").write_text("\n\n".join(tests))
    code, output = run(tmp_path, "pytest", "--scheduler0-mock-min-operations=100")
    assert code == 1
    for line in "".join(samples("text", page)).splitlines():
        assert line.strip(" …") in output, output
    (tmp_path / "tinysdk.py").write_text(client.replace("summary", "description"))
    (tmp_path / "pytest.ini").write_text(samples("ini", page)[0])
    for command in pytest_commands():
        code, output = run(tmp_path, "env", *shlex.split(command))
        assert code == 0, output
