"""Under a frozen clock, a sink is inside its world: no request finds it half served, and every way to it is alike."""

import json
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urljoin

import pytest
from support.crowded_sink import create_jobs
from support.receivers import receiver
from support.record_release import call

from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest
NOW = "2026-01-01T00:00:00Z"
URLS = ["/__sink/a", "/__sink/a/orders/due", "/__sink/a?x=1", "{alias}/__sink/a", "{login}/__sink/a"]


def create(world, count, url, **fields):
    world.call("PUT", "aliases/current")
    url = url.format(alias=urljoin(world.url, "current"), login=world.url.replace("//", "//me:hush@"))
    create_jobs(world, count, url=url, **fields)


def assert_replays(world, cli):
    cli("save", "bug.json", "--url", world.url, check=True)
    assert "every response matches" in cli("replay", "bug.json").stdout


@pytest.mark.parametrize("url", URLS)
def test_the_next_request_finds_every_webhook_that_was_due(scheduler0_mock, cli, url):
    world = scheduler0_mock
    world.fault("webhook-status", every=10)
    world.fault("webhook-twice")
    for rounds in range(1, 4):
        create(world, 100, url, start=None)
        assert world.call("GET", "sinks/a?limit=1")["total"] == 180 * rounds
    create(world, 100, url, start=None)
    assert world.call("GET", "deliveries?limit=1")["total"] == 190 * 4
    assert_replays(world, cli)


def test_a_long_poll_gets_the_whole_instant_and_replays(scheduler0_mock, cli):
    world = scheduler0_mock
    with ThreadPoolExecutor() as pool:
        waiting = pool.submit(world.sink("a").wait, 1, 60)
        create(world, 100, "/__sink/a", start=None)
        assert len(waiting.result()) == 100
    assert_replays(world, cli)


def test_the_due_webhooks_of_a_seed_are_in_the_log_after_a_reset(tmp_path):
    job = {"accountId": 123, "projectId": 123, "executorId": 456, "timezone": "UTC", "startDate": NOW}
    seed = {"extends": "quickstart", "jobs": [{**job, "id": number} for number in range(1, 41)]}
    (tmp_path / "seed.json").write_text(json.dumps(seed))
    with Server(seed_file=tmp_path / "seed.json", now=NOW) as server:
        assert len(server.world().deliveries()) == 40
        server.world().reset()
        assert len(server.world().deliveries()) == 40


@pytest.mark.parametrize("delay, outcome", [(29, "success"), (40, "failed")])
@pytest.mark.parametrize("url", URLS)
def test_a_scripted_delay_has_one_result_by_every_way(scheduler0_mock, cli, url, delay, outcome):
    world = scheduler0_mock
    world.sink("a").answer({"status": 200, "delay": delay})
    create(world, 1, url)
    world.advance(hours=1)
    world.run(1)
    world.call("POST", "deliveries/1/send")
    call(world.url, "POST", f"/api/v1/executors/{world.jobs()[0].executor_id}/test-invoke", {})
    assert [each.outcome for each in world.deliveries()] == [outcome] * 4
    logins = [each.headers.get("authorization") for each in world.sink("a").received()]
    assert logins == ["Basic bWU6aHVzaA==" if "login" in url else None] * 4
    assert_replays(world, cli)


@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_scripted_timeout_also_holds_after_a_redirect_and_in_another_world(scheduler0_mock_worlds, cli):
    world, other = scheduler0_mock_worlds("a"), scheduler0_mock_worlds("b")
    with receiver(lambda request: request.reply(307, headers={"Location": world.sink("a").url})) as gateway:
        for each in (world, other):
            each.sink("a").answer({"status": 200, "delay": 40})
        create_jobs(world, 1, url=gateway.url)
        create_jobs(world, 1, url=other.sink("a").url)
        world.advance(hours=1)
    assert [each.reason for each in world.deliveries()] == ["no answer in time"] * 2
    assert len(world.sink("a").received()) == len(other.sink("a").received()) == 1
    assert_replays(world, cli)


def test_an_alias_leads_to_the_world_that_has_it_now(scheduler0_mock_worlds, cli):
    world, other = scheduler0_mock_worlds("a"), scheduler0_mock_worlds("b")
    create(world, 1, "{alias}/__sink/a")
    world.advance(hours=1)
    other.call("PUT", "aliases/current")
    world.advance(hours=2)
    assert (len(world.sink("a").received()), len(other.sink("a").received())) == (1, 2)
    assert_replays(world, cli)


def executor_with_secret(world, url, secret):
    fields = {"type": "webhook_url", "webhookUrl": url, "webhookMethod": "POST", "webhookSecret": secret}
    return call(world.url, "POST", "/api/v1/executors", {"name": "hook", "createdBy": "me", **fields})["data"]["id"]


@pytest.mark.parametrize("secret, sent", [
    ("hush-hush\n", None), ("hush\r\nhush-hush", None), (" hush-hush\t", "hush-hush"),
])
@pytest.mark.parametrize("url", ["/__sink/a", "/__sink/a?x=1"])
def test_a_secret_with_a_line_break_fails_by_every_way(scheduler0_mock, cli, url, secret, sent):
    world = scheduler0_mock
    executor = executor_with_secret(world, url, secret)
    create_jobs(world, 1, executorId=executor)
    world.advance(hours=1)
    world.run(1)
    world.call("POST", "deliveries/1/send")
    call(world.url, "POST", f"/api/v1/executors/{executor}/test-invoke", {})
    reason = "the request was not sent, because the header X-Webhook-Secret has a line break or a NUL character"
    assert [each.reason for each in world.deliveries()] == [None if sent else reason] * 4
    assert [each.headers["x-webhook-secret"] for each in world.sink("a").received()] == [sent] * (4 if sent else 0)
    assert_replays(world, cli)


def test_such_a_secret_also_fails_while_the_clock_runs():
    with Server() as server:
        world = server.world()
        create_jobs(world, 1, executorId=executor_with_secret(world, "/__sink/a", "hush\n"), start=None)
        assert "has a line break" in world.deliveries(at_least=1)[0].reason


@pytest.mark.parametrize("url", ["/__sink/a", "/__sink/a?x=1"])
def test_forged_copies_come_before_a_scheduled_and_a_resent_webhook(scheduler0_mock, cli, url):
    secrets = ["not-the-secret", None, "hush"]
    world = scheduler0_mock
    create_jobs(world, 1, executorId=executor_with_secret(world, url, "hush"))
    world.sink("a").answer(401)
    world.fault("wrong-secret")
    world.advance(hours=1)
    world.call("POST", "deliveries/1/send")
    assert [each.headers.get("x-webhook-secret") for each in world.sink("a").received()] == secrets * 2
    assert_replays(world, cli)
