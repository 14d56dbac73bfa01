"""Up to 0.10.0, the order of many webhooks at a sink could vary. Such a recording replays, unless a webhook differs."""

import json

import pytest
from support.crowded_sink import create_jobs
from support.record_release import call
from support.released_files import RELEASES, read_recording

pytestmark = pytest.mark.any_pytest
WRONG_SECRET = "236a09d/recordings/crowded-wrong-secret.json.gz"
TWICE = "cceba55/recordings/crowded-webhook-twice.json.gz"


@pytest.fixture
def replay(cli, tmp_path):
    def run(recording, change=lambda _: None, step=-1):
        """Replays a copy in which `change` has edited one step's response."""
        recording = json.loads(json.dumps(recording))
        response = recording["steps"][step]["response"]
        body = json.loads(response["body"])
        change(body)
        response["body"] = json.dumps(body)
        (tmp_path / "bug.json").write_text(json.dumps(recording))
        result = cli("replay", "bug.json")
        return result.stdout if result.returncode == 0 else result.returncode

    return run


def swap(page):
    first, second = page["received"][-2:]
    first["body"], second["body"] = second["body"], first["body"]


def repeat(page):
    page["received"][-1]["body"] = page["received"][-2]["body"]


def change_spec(page):
    page["received"][-1]["body"] = page["received"][-1]["body"].replace("0 0 *", "0 1 *")


def change_time(page):
    page["received"][-1]["at"] = "2026-01-01T01:00:05Z"


def change_last_run(page):
    page["received"][-1]["body"] = page["received"][-1]["body"].replace('DateTime":"2026', 'DateTime":"2025')


def raise_total(page):
    page["total"] += 1


def lose_a_job(page):
    page["received"] = [each for each in page["received"] if '"id":40,' not in each["body"]]
    page["total"] = len(page["received"])


def lose_a_copy(page):
    bodies = [each["body"] for each in page["received"]]
    del page["received"][next(index for index, body in enumerate(bodies) if body in bodies[:index])]
    page["total"] -= 1


def begin_with_an_earlier_copy(page):
    page["received"][0]["body"] = page["received"][0]["body"].replace('"id":29,', '"id":28,')


@pytest.mark.parametrize("file", [WRONG_SECRET, TWICE])
def test_a_releases_usual_order_is_repeated(replay, file):
    assert "every response matches" in replay(read_recording(RELEASES / file))


@pytest.mark.parametrize("change", [swap, begin_with_an_earlier_copy])
def test_another_order_is_named_as_not_compared(replay, change):
    output = replay(read_recording(RELEASES / WRONG_SECRET), change)
    assert "Not compared: the order of a sink's webhooks in step 4," in output and "every response" not in output


@pytest.mark.parametrize("file, change", [(WRONG_SECRET, change_spec), (WRONG_SECRET, repeat), (TWICE, swap)])
def test_a_changed_webhook_fails_and_so_does_an_order_that_never_varied(replay, file, change):
    assert replay(read_recording(RELEASES / file), change) == 1


@pytest.mark.parametrize("revision, count, statuses, has_varied", [
    (12, 40, [200, 500], True), (13, 40, [200, 500], False), (12, 32, [200, 500], False), (12, 40, [200], False),
])
def test_results_are_excused_only_if_the_order_decided_them(
    scheduler0_mock, replay, revision, count, statuses, has_varied
):
    world = scheduler0_mock
    create_jobs(world, count)
    world.sink("quickstart").answer(*statuses * 40)
    world.fault("webhook-twice", every=3)
    world.advance(hours=1)
    world.call("GET", "sinks/quickstart")
    recording = world.call("GET", "recording") | {"revision": revision}
    output = replay(recording, lambda advance: advance.update(failed=advance["failed"] + 1), step=-2)
    assert "Not compared: the results of runs" in output if has_varied else output == 1
    assert replay(recording, change_spec) == 1


@pytest.mark.parametrize("retries", [0, 1])
def test_only_retries_let_the_results_change_a_webhooks_time(scheduler0_mock, replay, retries):
    world = scheduler0_mock
    create_jobs(world, 40, retryMax=retries)
    world.sink("quickstart").answer(*[200, 500] * 40)
    world.fault("webhook-twice", every=3)
    world.advance(hours=2)
    world.call("GET", "sinks/quickstart?limit=1000")
    recording = world.call("GET", "recording") | {"revision": 12}
    for change in (change_time, change_last_run):
        output = replay(recording, change)
        assert "Not compared: the results of runs" in output if retries else output == 1
    assert replay(recording, raise_total) == replay(recording, lose_a_job) == 1
    # With one copy fewer, a request that waited for them all would have timed out.
    recording["steps"][-1]["response"]["status"] = 408
    assert "Not compared: the results of runs" in replay(recording, lose_a_copy)


@pytest.mark.parametrize("revision, count, has_raced", [(12, 40, True), (12, 32, False), (13, 40, False)])
def test_a_handler_may_have_read_a_sink_while_its_webhooks_arrived(scheduler0_mock, replay, revision, count, has_raced):
    def read_early(page):
        page.update(total=page["total"] - 1, received=page["received"][:-1])

    world = scheduler0_mock
    create_jobs(world, 1)
    create_jobs(world, count, url="/__sink/audit")
    world.deliver_to(lambda _: world.call("GET", "sinks/audit") and None)
    world.advance(hours=1)
    recording = world.call("GET", "recording") | {"revision": revision}
    output = replay(recording, read_early)
    assert "Not compared: the order of a sink's webhooks" in output if has_raced else output == 1
    assert replay(recording, change_spec) == 1


def test_copies_that_raced_with_requests_over_http_replay_the_same_each_time(replay):
    recording = read_recording(RELEASES / "cceba55/crowded-overlap.json.gz")
    (output,) = {replay(recording, step=0) for _ in range(3)}
    assert "other runs were retried" in output


@pytest.mark.parametrize("retries", [0, 1])
@pytest.mark.parametrize("path, old, new, is_excused", [
    ("/api/v1/jobs/1", '"0 0 *', '"0 1 *', False),
    ("/api/v1/jobs/1", '\\"state\\":1', '\\"state\\":2', False),
    ("/api/v1/accounts/123", "Quickstart", "Other", False),
    ("/api/v1/executions/totals", '"success":true', '"success":false', False),
    ("/api/v1/executions/totals", '"failed":', '"failed":1', True),
    ("/__admin/jobs", '"timezone":"UTC"', '"timezone":"CET"', False),
    ("/__admin/jobs", '"state":"success"', '"state":"failed"', True),
    ("/__admin/schedule", '"0 0 *', '"0 1 *', False),
    ("/__admin/schedule", '"jobId":1,', '"jobId":99,', None),
    ("/__admin/faults", '"matched":', '"matched":1', None),
])
def test_only_the_fields_that_results_decide_are_excused(scheduler0_mock, replay, retries, path, old, new, is_excused):
    """None stands for a field that results decide only through retries."""

    def change(body):
        text = json.dumps(body, separators=(",", ":"))
        assert old in text
        body.update(json.loads(text.replace(old, new, 1)))

    world = scheduler0_mock
    create_jobs(world, 40, retryMax=retries, data='{"state":1}')
    world.sink("quickstart").answer(*[200, 500] * 40)
    world.fault("webhook-twice", every=3)
    world.advance(hours=1)
    call(world.url, "GET", path)
    output = replay(world.call("GET", "recording") | {"revision": 12}, change)
    is_excused = retries if is_excused is None else is_excused
    assert "Not compared: the results of runs" in output if is_excused else output == 1
