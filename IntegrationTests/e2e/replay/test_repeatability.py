"""The same run gives the same result, in whatever order receivers respond."""

import json
import random
import re
import threading
import time

import pytest
from support import receivers
from support.calls import JOB, api, executor, fill

from scheduler0_mock import Server

FAULTS = [
    ("status", {"status": 503, "chance": 0.3}),
    ("duplicate-run", {"every": 2}),
    ("missed-run", {"chance": 0.3}),
    ("late-run", {"by": "PT1H", "times": 2}),
    ("lost-result", {"times": 1}),
    ("task-repeated", {"times": 1}),
    ("webhook-status", {"status": 500, "chance": 0.4}),
    ("webhook-refused", {"every": 3}),
]


@pytest.fixture
def receiver():
    """`/STATUS` responds with that status after a delay that differs from run to run; `/held` when it is released."""

    def respond(request):
        if request.path == "/held":
            server.release.wait(30)
        time.sleep(random.random() / 100)
        request.reply(int(request.path[1:].replace("held", "200")))

    with receivers.receiver(respond) as server:
        server.release = threading.Event()
        yield server
        server.release.set()


def play(world, seed, receiver, extra_steps=()):
    """Runs a random scenario, and returns the delivery log after each step."""
    choose = random.Random(seed)
    targets = [456] + [executor(world, f"{receiver.url}/{status}") for status in (200, 204, 500)]
    world.snapshot()

    def create():
        jobs = [{**JOB, "executorId": choose.choice(targets), "retryMax": choose.randrange(2)} for _ in range(4)]
        api(world, "POST", "/api/v1/jobs", jobs)
        advance()

    def advance():
        world.advance(hours=choose.choice([1, 24, 30]))

    def resend():
        if rows := world.deliveries():
            world.call("POST", f"deliveries/{choose.choice(rows).id}/send")

    def fault():
        name, parameters = choose.choice(FAULTS)
        world.fault(name, **parameters)

    def reset():
        world.reset()
        world.end_faults()
        targets[1:] = [executor(world, f"{receiver.url}/{status}") for status in (200, 204, 500)]
        world.snapshot()

    others = [
        lambda: world.call("POST", f"jobs/{choose.randrange(1, 5)}/run", taken=(404, 409)),
        lambda: api(world, "POST", f"/api/v1/executors/{choose.choice(targets)}/test-invoke", {}),
        lambda: api(world, "GET", "/api/v1/executions?limit=100"),
        lambda: world.call("POST", "snapshots/snapshot/restore"),
    ]
    logs = []
    steps = choose.choices([create, advance, resend, resend, fault, fault, reset, *others], k=14)
    for step in extra_steps:
        steps.insert(choose.randrange(len(steps)), step)
    for step in [create, *steps, resend]:
        step()
        logs.append([(row.id, row.job_ids, row.attempt, row.status) for row in world.deliveries()])
    return logs


@pytest.mark.parametrize("profile", ["lenient", "documented", "server"])
@pytest.mark.parametrize("seed", range(4))
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_random_scenario_repeats_and_replays(seed, profile, receiver, cli, tmp_path):
    runs = []
    for _ in range(2):
        with Server(now="2026-01-01", profile=profile) as server:
            runs.append(play(server.world(), seed, receiver))
            (tmp_path / "recording.json").write_text(json.dumps(server.world().call("GET", "recording")))
    assert any(runs[0])
    assert runs[0] == runs[1]
    result = cli("replay", "recording.json")
    assert result.returncode == 0, result.stdout + result.stderr


@pytest.mark.parametrize("seed", [pytest.param(each, marks=[pytest.mark.slow] * (each in (1, 2))) for each in range(4)])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_long_day_replays_whenever_it_is_saved(seed, receiver, cli, tmp_path):
    def call(*arguments):
        return lambda: world.call(*arguments, taken=(404,))

    def pass_the_limit():
        fill(world, 17)

    def save():
        (tmp_path / "day.json").unlink(missing_ok=True)  # `save` does not replace a recording with a worse one.
        saved = cli("save", "day.json", "--url", world.url)
        replayed = cli("replay", "day.json")
        assert saved.returncode == 0
        # A checkpoint has no delivery log, so an older webhook cannot be sent again.
        file = json.loads((tmp_path / "day.json").read_text())
        resent = re.findall(r'"/deliveries/(\d+)/send"', json.dumps(file["steps"]))
        is_too_old = any(int(number) <= file["start"].get("lastDeliveryId", 0) for number in resent)
        assert replayed.returncode == is_too_old == ("does not replay" in saved.stderr), replayed.stdout

    steps = [
        call("POST", "seed/reload"),
        call("PUT", "forwarding", {"to": receiver.url, "path": "/204", "webhookSecret": "hush-1234"}),
        call("PUT", "snapshots/other"),
        call("POST", "snapshots/other/restore"),
        call("GET", "snapshots"),
        save,
    ]
    profile = ["lenient", "server"][seed % 2]
    for start in range(2):
        with Server(now="2026-01-01", profile=profile, database=tmp_path / "dev.db") as server:
            world = server.world()
            world.end_faults()
            play(world, f"{seed} {start}", receiver, [*steps, pass_the_limit] if start == seed // 2 % 2 else steps)
            save()


def test_a_recording_that_begins_at_a_reset_replays(receiver, cli, tmp_path):
    jobs = [{"spec": "0 0 9 * * *", "executorId": 1}] * 2
    seed = {"executors": [{"id": 1, "webhookUrl": f"{receiver.url}/200"}], "jobs": jobs}
    (tmp_path / "seed.json").write_text(json.dumps(seed))
    with Server(now="2026-01-01", seed_file=tmp_path / "seed.json") as server:
        world = server.world()
        for _ in range(2):
            world.call("POST", "seed/reload")
            world.advance(days=1)
            world.run(1)
            world.call("POST", f"deliveries/{world.deliveries()[1].id}/send")
        (tmp_path / "recording.json").write_text(json.dumps(world.call("GET", "recording")))
    result = cli("replay", "recording.json")
    assert result.returncode == 0, result.stdout + result.stderr


def test_a_slow_delivery_keeps_its_number_and_since_does_not_pass_it(scheduler0_mock, receiver):
    world = scheduler0_mock
    targets = [executor(world, f"{receiver.url}/{path}") for path in ("held", "200")]
    job = {**JOB, "startDate": "2026-01-01T09:00:00Z"}
    api(world, "POST", "/api/v1/jobs", [{**job, "executorId": target} for target in targets])
    advance = threading.Thread(target=world.advance, kwargs={"days": 1})
    advance.start()
    assert [row.id for row in world.deliveries(since=0, at_least=1, within=30)] == [2]
    assert world.deliveries(since=0) == []
    receiver.release.set()
    advance.join()
    assert [(row.id, row.job_ids) for row in world.deliveries(since=0)] == [(1, [1]), (2, [2])]
