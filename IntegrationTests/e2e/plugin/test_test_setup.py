"""`PUT /__admin/test` loads the seed once, with the test's settings and at the test's time."""

import json

import pytest
from support.raw_world import NOW, RawWorld

from scheduler0_mock import Server

CLOCK = {"mode": "frozen", "now": NOW}
DAILY = {"spec": "0 0 9 * * *", "executorId": 456}
AT_ONCE = {"startDate": "+0s", "executorId": 456}


@pytest.fixture
def seeded(tmp_path):
    def start(seed, **options):
        (tmp_path / "seed.json").write_text(json.dumps(seed))
        return Server(seed_file=tmp_path / "seed.json", **options)

    return start


@pytest.fixture
def replays(cli, tmp_path):
    def check(world):
        (tmp_path / "recording.json").write_text(json.dumps(world.admin("GET", "recording")))
        replayed = cli("replay", "recording.json")
        assert replayed.returncode == 0, replayed.stdout + replayed.stderr

    return check


@pytest.mark.parametrize("options", [{}, {"empty": True}, {"profile": "server", "clock": "frozen", "now": NOW}])
@pytest.mark.parametrize("settings", [{}, {"profile": "server", "deliveries": "simulated"}])
def test_one_setup_call_equals_separate_calls(options, settings, replays):
    with Server(**options) as server:
        one, other = (RawWorld(server.world(name).url) for name in ["one", "other"])
        begun = one.admin("PUT", "test", {"clock": CLOCK, "settings": [settings]})
        other.admin("PUT", "settings", settings)
        other.admin("PUT", "clock", CLOCK)
        assert begun["login"] == other.admin("GET", "login")
        assert one.admin("GET", "state") == other.admin("GET", "state")
        replays(one)


@pytest.mark.parametrize("jobs", [1, 60], ids=["small", "large"])
@pytest.mark.parametrize("chosen_by", ["server", "test"])
def test_seed_jobs_that_run_at_once_run_at_the_time_of_the_test(seeded, replays, chosen_by, jobs):
    profile = {"profile": "server"}
    seed = {"settings": {"apiLevel": "1.2"}, "jobs": [DAILY, AT_ONCE] * jobs}
    with seeded(seed, **profile if chosen_by == "server" else {}) as server:
        world = RawWorld(server.world("one").url)
        world.admin("PUT", "test", {"clock": CLOCK, "settings": [profile if chosen_by == "test" else {}]})
        assert world.advance("P2D")["fired"] == 2 * jobs
        times = {row["dateCreated"] for row in world.admin("GET", "state")["sinkRequests"]}
        assert times == {NOW, "2026-01-01T09:00:00Z", "2026-01-02T09:00:00Z"}
        replays(world)


def test_a_world_that_begins_with_its_clock_runs_nothing_before(seeded, replays):
    with seeded({"jobs": [DAILY, AT_ONCE]}, profile="server") as server:
        world = RawWorld(server.world("one").url)
        world.admin("PUT", "clock", CLOCK)
        assert [row["dateCreated"] for row in world.admin("GET", "state")["sinkRequests"]] == [NOW]
        replays(world)


@pytest.mark.parametrize("seed", [{}, {"clock": {"mode": "frozen", "now": "2031-01-01T00:00:00Z"}}])
def test_without_a_clock_the_world_keeps_its_own(seeded, replays, seed):
    with seeded({**seed, "jobs": [DAILY]}) as server:
        world = RawWorld(server.world("one").url)
        world.admin("PUT", "test", {"settings": [{"deliveries": "simulated"}]})
        assert world.admin("GET", "clock")["mode"] == ("frozen" if seed else "real")
        assert world.api("GET", "jobs")["total"] == 1
        replays(world)


@pytest.mark.parametrize("clock", [CLOCK, None])
def test_a_seed_that_the_settings_forbid_is_named(seeded, clock):
    with seeded({"jobs": [{"spec": "0 0 25 * *"}]}) as server:
        body = {"clock": clock, "settings": [{"quirks": {"cron-seconds-first": True}}]}
        world = RawWorld(server.world("one").url)
        status, error = world.send("PUT", "/__admin/test", body)()
        assert status == 409
        assert "seed.json: at /jobs/0/spec: " in error["error"]
        world.admin("POST", "reset")
        assert world.api("GET", "executors/456")["id"] == 456


def test_a_world_has_its_seed_after_a_failed_setup():
    with Server() as server:
        world = RawWorld(server.world("one").url)
        status, _ = world.send("PUT", "/__admin/test", {"clock": CLOCK, "settings": [{"quirks": {"none": True}}]})()
        assert status == 400
        assert world.api("GET", "projects/123")["id"] == 123


def test_a_test_can_be_ended_through_an_alias():
    with Server() as server:
        world, alias = (server.world(name) for name in ["one", "current"])
        world.call("PUT", "test")
        world.call("PUT", "aliases/current")
        alias.call("DELETE", "test")
        assert RawWorld(world.url).send("GET", "/__admin/clock")()[0] == 410
        assert alias.call("GET", "clock")["mode"] == "real"


def test_a_test_with_a_seed_faults_and_a_variant_replays(replays):
    with Server() as server:
        world = RawWorld(server.world("one").url)
        options = {"faults": {"slow": {"delay": "1ms"}}, "variant": "delivery-fails"}
        world.admin("PUT", "test", {"options": options, "seedFollows": True})
        world.admin("PUT", "test/seed", {"jobs": [DAILY]})
        assert world.advance("P2D")["fired"] == 2
        assert "slow: applied" in world.admin("POST", "test/verdict", {"outcome": "failed"})["report"]
        replays(world)
