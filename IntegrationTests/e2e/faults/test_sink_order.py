"""Under a frozen clock, what a sink receives, and in which order, follows from the world's state alone."""

import json
import os
from random import Random
from urllib.parse import urljoin

import pytest
from support.crowded_sink import create_jobs
from support.receivers import receiver

from scheduler0_mock import Server

pytestmark = pytest.mark.any_pytest
SEED = os.environ.get("SINK_ORDER_SEED", "1")
RULES = [{}, {"times": 1}, {"every": 2}, {"chance": 0.5}]


def webhook_faults():
    with Server() as server:
        entries = server.world().call("GET", "faults/catalog")["faults"]
    names = [each["name"] for each in entries if each["kind"] == "Webhooks"]
    assert "wrong-secret" in names
    return names


def script(world, sink, random):
    world.sink(sink).answer(*random.choices([200, 200, 500], k=300))


def jobs_at_sink(world):
    received = world.call("GET", "sinks/quickstart?limit=1000")["received"]
    return [json.loads(each["body"])["job"]["id"] for each in received]


def assert_repeatable(world, run, times=2):
    """Restores the world before each call of `run`, which returns the result of its advance."""
    world.call("PUT", "snapshots/start")
    results = []
    for _ in range(times):
        world.call("POST", "snapshots/start/restore")
        advance = run()
        assert advance.fired > 0
        state = world.state()
        results.append((advance, state["sinkRequests"], state["executions"]))
    assert all(each == results[0] for each in results)


@pytest.mark.scheduler0_mock(now="2026-01-01T23:44:55Z", accept_difference="unused")
@pytest.mark.parametrize("count", [2, 33, pytest.param(80, marks=pytest.mark.slow)])
@pytest.mark.parametrize("name", webhook_faults())
def test_each_fault_gives_the_same_result_again(scheduler0_mock, name, count):
    def run():
        # `webhook-early` and `webhook-late` both apply to this time.
        create_jobs(world, count, start="2026-01-01T23:45:00Z", spec="", retryMax=1)
        return world.advance(minutes=30)

    world, random = scheduler0_mock, Random(f"{SEED} {name} {count}")
    for rule in RULES:
        world.reset()
        script(world, "quickstart", random)
        world.fault(name, **rule)
        assert_repeatable(world, run)
        assert rule or world.faults()[0].applied > 0


@pytest.mark.parametrize("urls", [
    ["/__sink/a/one", "/__sink/a/two"], ["/__sink/a", "/__sink/b"], ["/__sink/a?x=1", "/__sink/a"],
    ["{alias}/__sink/a", "/__sink/a"],
], ids=" ".join)
def test_several_urls_and_faults_give_the_same_result_and_replay(scheduler0_mock, cli, urls):
    world = scheduler0_mock
    world.call("PUT", "aliases/current")
    for url in urls:
        create_jobs(world, 36, url=url.format(alias=urljoin(world.url, "current")))
    script(world, "a", Random(SEED))
    world.fault("webhook-status", every=7)
    world.fault("webhook-twice", every=2)
    assert_repeatable(world, lambda: world.advance(hours=1), times=3)
    assert world.sink("a").received()
    cli("save", "bug.json", "--url", world.url, check=True)
    assert "every response matches" in cli("replay", "bug.json").stdout


def test_the_order_does_not_depend_on_other_receivers(scheduler0_mock):
    world = scheduler0_mock
    with receiver(lambda request: request.reply(200)) as application:
        for number in range(40):
            create_jobs(world, 1, url=f"{application.url}/{number}")
        create_jobs(world, 30)
        world.fault("webhook-twice")
        world.advance(hours=1)
    assert jobs_at_sink(world) == sorted([*range(41, 71)] * 2)


@pytest.mark.parametrize("url", ["/__sink/audit", "/__sink/audit?x=1"])
def test_a_handler_sees_all_webhooks_that_sinks_get_at_its_instant(scheduler0_mock, cli, url):
    world, counts = scheduler0_mock, []
    create_jobs(world, 1)
    create_jobs(world, 80, url=url)
    world.deliver_to(lambda _: counts.append(len(world.sink("audit").received())))
    world.advance(hours=3)
    assert counts == [80, 160, 240]
    cli("save", "bug.json", "--url", world.url, check=True)
    assert "every response matches" in cli("replay", "bug.json").stdout


@pytest.mark.parametrize("name, status, count", [
    ("webhook-twice", 200, 2), ("webhook-overlap", 200, 2), ("wrong-secret", 200, 2), ("wrong-secret", 401, 3),
])
def test_each_webhook_comes_together_with_its_copies(scheduler0_mock, name, status, count):
    world = scheduler0_mock
    create_jobs(world, 70)
    world.sink("quickstart").answer(status)
    world.fault(name, every=5)
    world.advance(hours=1)
    assert jobs_at_sink(world) == [job for job in range(1, 71) for _ in range(1 if job % 5 else count)]
