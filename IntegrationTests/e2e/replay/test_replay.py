"""Recordings, and `replay`."""

import base64
import json
import subprocess

import pytest
from support import receivers
from support.calls import JOB, api, executor
from support.checkout import ROOT
from support.login import LOGIN

from scheduler0_mock import Server, World

DAILY = {**JOB, "startDate": "2026-01-01T09:00:00Z"}


@pytest.fixture
def replay(cli, tmp_path):
    def run(recording, *arguments):
        (tmp_path / "recording.json").write_text(json.dumps(recording))
        result = cli("replay", "recording.json", *arguments)
        return result.returncode, result.stdout + result.stderr

    return run


@pytest.fixture
def assert_replays(replay):
    def check(world):
        recording = world.call("GET", "recording")
        count = len(recording["steps"])
        assert replay(recording) == (0, f"Replayed {count} of {count} steps: every response matches.\n")
        return recording

    return check


@pytest.fixture
def receiver(scheduler0_mock):
    """Calls the API from its handler, and fails every third webhook."""

    def respond(request):
        server.calls.append(request.body)
        status = 500 if len(server.calls) % 3 == 0 else 204
        api(scheduler0_mock, "GET", "/api/v1/jobs")
        request.reply(status)

    with receivers.receiver(respond) as server:
        server.calls = []
        server.executor = executor(scheduler0_mock, f"{server.url}/")
        yield server


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_busy_world_replays_without_its_receiver(scheduler0_mock, receiver, assert_replays):
    world = scheduler0_mock
    world.fault("status", chance=0.5, where={"path": "/projects"})
    api(world, "POST", "/api/v1/jobs", [JOB] + [{**JOB, "executorId": receiver.executor, "retryMax": 2}] * 3)
    api(world, "POST", "/scheduler/jobs", {"id": "a b", "func": "app:tick", "trigger": "interval", "hours": 9})
    snapshot = world.snapshot()
    world.advance(days=3)
    for job in (1, 2):
        world.run(job)
    api(world, "POST", f"/api/v1/executors/{receiver.executor}/test-invoke", {})
    api(world, "POST", "/api/v1/projects", data=b"\xff{")
    for path in ["executions?limit=100", "healthcheck", *["projects"] * 6]:
        api(world, "GET", f"/api/v1/{path}")
    with pytest.raises(TimeoutError):
        world.sink("quickstart").wait(99, timeout=0.05)
    snapshot.restore()
    world.load(world.state())
    world.advance(days=1)
    world.reset()
    world.jobs()
    calls = len(receiver.calls)
    assert_replays(world)
    assert len(receiver.calls) == calls > 12


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_running_clock_replays(scheduler0_mock, receiver, assert_replays):
    scheduler0_mock.tick(rate=600)
    jobs = [{**JOB, "spec": "0 * * * * *", "executorId": each} for each in (456, receiver.executor)]
    api(scheduler0_mock, "POST", "/api/v1/jobs", jobs)
    assert len(scheduler0_mock.deliveries(at_least=8, within=30)) >= 8
    api(scheduler0_mock, "GET", "/api/v1/executions?limit=100")
    scheduler0_mock.sink("quickstart").received()
    assert_replays(scheduler0_mock)


def test_a_resumed_database_and_its_backups_replay(tmp_path, assert_replays):
    for _ in range(2):
        with Server(database=tmp_path / "data.db", backup_dir=tmp_path / "backups", profile="server") as server:
            world = server.world()
            assert api(world, "POST", "/api/v1/jobs", [JOB]).status_code == 202
            operator = {"headers": {"X-Peer": "cmd"}, "auth": ("username", "password")}
            assert api(world, "POST", "/api/v1/cluster/backup", **operator).ok
            world.jobs()
            assert_replays(world)


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_server_options_replay(receiver, assert_replays):
    options = {"flask_auth": "me:hunter", "flask_timezone": "Asia/Shanghai", "flask_prefix": "/api/cron"}
    with Server(now="2026-01-01", forward_to=f"http://127.0.0.1:{receiver.server_port}", **options) as server:
        world = server.world()
        job = {"id": "a", "func": "app:tick", "trigger": "cron", "hour": 9}
        assert api(world, "POST", "/api/cron/jobs", job, auth=("me", "hunter")).ok
        api(world, "POST", "/api/v1/jobs", [JOB, {**JOB, "executorId": executor(world, f"{server.url}/hook")}])
        world.advance(days=2)
        assert receiver.calls
        assert "hunter" not in json.dumps(assert_replays(world))


def test_secrets_are_masked_and_logins_still_replay(assert_replays):
    with Server(password="hunter-operator", admin_token="hunter-admin", now="2026-01-01T00:00:00Z") as server:
        world = server.world("secrets")
        state = world.state()
        state["credentials"].append({**state["credentials"][0], "id": 2, "apiKey": "hunter-key", "apiSecret": "hunter"})
        world.call("PUT", "state", b"credentials:\n  - apiKey: hunter6\n    apiSecret: 'hunter7'\n", taken=(400,))
        world.load(state)
        api(world, "POST", "/api/v1/executors", data='{"webhookSecret": "hunter8", ')
        for secret, status in (("hunter", 200), ("hunter2", 401)):
            keys = {**LOGIN, "X-API-Key": "hunter-key", "X-Secret-Key": secret}
            assert api(world, "GET", "/api/v1/projects", headers=keys).status_code == status
        assert api(world, "GET", "/api/v1/accounts/1", None, {"X-Peer": "cmd"}, auth=("username", "hunter-operator")).ok
        executor(world, world.sink("b").url.replace("//", "//me:hunter3@") + "?token=hunter4")
        sink = executor(world, world.sink("a").url, webhookSecret='hunter&"é')
        api(world, "POST", "/api/v1/jobs", [{**DAILY, "executorId": sink, "data": '{"password": "hunter5"}'}])
        world.advance(days=1)
        assert len(world.sink("a").received()) == 1
        text = json.dumps(assert_replays(world))
    assert "hunter" not in text
    assert base64.b64encode(b"username:hunter-operator").decode() not in text


@pytest.fixture
def recording():
    """Written by version 1 of the format: the Python example under `webhook-twice`."""
    return json.loads((ROOT / "Fixtures/recordings/version-1.json").read_text())


def test_the_first_difference_is_named(recording, replay):
    assert replay(recording)[0] == 0
    step = next(step for step in recording["steps"] if step.get("request", {}).get("path") == "/clock/advance")
    step["response"]["body"] = step["response"]["body"].replace('"fired":3', '"fired":4')
    code, output = replay(recording)
    assert code == 1
    assert f"step {step['step']} (POST /__admin/clock/advance" in output
    assert "/fired is 3, but 4 was recorded" in output
    assert replay(recording, "--until", step["step"])[0] == 0


def test_an_older_release_may_differ_as_intended(scheduler0_mock, assert_replays, replay):
    for _ in range(2):
        api(scheduler0_mock, "GET", "/api/v1/projects/123")
    scheduler0_mock.call("GET", "jobs/7/schedule", taken=(404,))
    recording = assert_replays(scheduler0_mock)
    for step in recording["steps"][-3:]:
        body = json.loads(step["response"]["body"])
        if step["kind"] == "api":
            del body["data"]["description"]
        else:
            body["error"] = "there is no such job"
        step["response"]["body"] = json.dumps(body)
    assert replay(recording)[0] == 1
    del recording["revision"]
    code, output = replay(recording)
    profile, added, reworded, result = output.splitlines()
    assert "/profile is" in profile and profile.endswith("the field is new")
    assert code == 0
    assert "/data/description is" in added
    assert added.endswith("the field is new (and 1 more like it)")
    assert reworded.endswith("the wording has changed")
    assert result.endswith("The recording differs only as noted.")


def test_every_step_runs_and_each_difference_is_listed(scheduler0_mock, assert_replays, replay):
    for _ in range(3):
        api(scheduler0_mock, "GET", "/api/v1/projects/123")
    recording = assert_replays(scheduler0_mock)
    first, _, last = recording["steps"][-3:]
    first["response"]["status"] = 400
    last["response"]["body"] = last["response"]["body"].replace('"id":123', '"id":5')
    code, output = replay({**recording, "revision": 3, "server": "0.3.0"})
    profile, status, field, result = output.splitlines()
    assert "/profile is" in profile and profile.endswith("the field is new")
    assert code == 1
    assert f"step {first['step']} (" in status and status.endswith("the status is 200, but 400 was recorded")
    assert f"step {last['step']} (" in field and field.endswith("/data/id is 123, but 5 was recorded")
    assert result.startswith(
        f"Replayed {last['step']} of {last['step']} steps: 2 differences. It was recorded by 0.3.0")


def with_steps(recording, steps):
    responses = [step["response"] for step in steps if "response" in step]
    events = sorted([*steps, *responses], key=lambda each: each["order"])
    for order, event in enumerate(events):
        event["order"] = order
    return {**recording, "steps": steps, "stepCount": len(steps)}


@pytest.mark.parametrize("change, message", [("lacks", "was not recorded"), ("has more", "the webhook was not sent")])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_unmatched_webhooks_are_listed_without_waiting(
    scheduler0_mock, receiver, assert_replays, replay, change, message
):
    scheduler0_mock.deliver_to(receiver.url, path="/hook")
    job = {"projectId": 123, "executorId": 456, "timezone": "UTC", "createdBy": "me", "spec": "0 0 * * * *"}
    api(scheduler0_mock, "POST", "/api/v1/jobs", [{**job, "startDate": "2026-01-01T01:00:00Z"}])
    scheduler0_mock.advance(hours=30)
    scheduler0_mock.run(1)
    recording = assert_replays(scheduler0_mock)
    if change == "lacks":
        steps = [step for step in recording["steps"] if step["kind"] != "webhook"]
    else:
        steps = [step for step in recording["steps"] if step.get("request", {}).get("path") != "/api/v1/jobs"]
    # A wait of five seconds for each of the 31 would exceed the command's time limit.
    code, output = replay(with_steps(recording, steps))
    assert code == 1
    assert output.count(message) == (21 if change == "lacks" else 31)
    assert f"Replayed {len(steps)} of {len(steps)} steps" in output


@pytest.mark.parametrize(
    ("damage", "message"),
    [
        (lambda file: file["steps"].pop(), "steps are missing"),
        (lambda file: file["steps"][1].pop("wall"), "/steps/1/wall is missing"),
        (lambda file: file.update(version=2), "format version 2"),
        (lambda file: file.clear(), "not a recording"),
    ],
)
def test_a_damaged_recording_exits_2(recording, replay, damage, message):
    damage(recording)
    code, output = replay(recording)
    assert (code, message in output) == (2, True), output


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_serve_shows_the_logs_and_still_calls_nobody(scheduler0_mock, receiver, assert_replays, program, tmp_path):
    api(scheduler0_mock, "POST", "/api/v1/jobs", [{**DAILY, "executorId": receiver.executor}])
    scheduler0_mock.advance(days=5)
    webhooks = [step["step"] for step in assert_replays(scheduler0_mock)["steps"] if step["kind"] == "webhook"]
    command = [program, "replay", tmp_path / "recording.json", "--serve", "--until", str(webhooks[3])]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as process:
        try:
            world = World([process.stdout.readline() for _ in range(2)][1].split()[-1])
            assert world.now.day == 4
            assert [each.status for each in world.deliveries()][:3] == [204, 204, 500]
            assert len(world.requests(path="/jobs")) == 4
            assert world.advance(days=2).succeeded == 0
        finally:
            process.terminate()
    assert (process.returncode, len(receiver.calls)) == (0, 5)


def test_exec_saves_each_world_only_after_a_failure(cli, tmp_path):
    script = "W=$SCHEDULER0_BASE_URL; curl $W/api/v1/jobs $W/worlds/a/api/v1/jobs; curl -X DELETE $W/__admin/worlds/a"
    assert cli("exec", "--save", "out", "--", "sh", "-c", script).returncode == 0
    assert not list((tmp_path / "out").iterdir())
    assert cli("exec", "--save", "out", "--", "sh", "-c", script + "; exit 3").returncode == 3
    replays = {file.name: cli("replay", file).returncode for file in (tmp_path / "out").iterdir()}
    assert replays == {"a.json": 0, "default.json": 0}


def test_pytest_saves_each_failed_test(pytester, cli):
    pytester.makepyfile("""
        import pytest

        @pytest.mark.parametrize("name", ["a/b", "a?b", "passes"])
        def test_it(scheduler0_mock, name):
            scheduler0_mock.client().list_jobs()
            assert name == "passes"
        """)
    result = pytester.runpytest_subprocess("--scheduler0-mock-save", "out", "-n2")
    assert [cli("replay", file).returncode for file in (pytester.path / "out").iterdir()] == [0, 0]
    result.stdout.fnmatch_lines(["scheduler0-mock replay out/test_it-a-b-*.json --serve"])
