"""What has differed between versions of pytest, pluggy and time-machine. `run.sh` runs it on the oldest and newest."""

import os

import pytest

SWEEP = "--scheduler0-mock-sweep"
SHOP = """
from scheduler0.types import JobRequestBody

def subscribe(client):
    job = JobRequestBody(123, "UTC", 456, spec="0 0 9 * * *", start_date="2030-01-01T09:00:00Z", created_by="shop")
    try:
        client.create_job(job)
    except OSError:
        client.create_job(job)
"""


@pytest.mark.parametrize("workers", ["0", "1"])
def test_each_rerun_of_a_sweep_gets_a_new_instance(pytester, workers):
    pytester.makepyfile(shop=SHOP, test_shop="""
import shop

class TestShop:
    def test_one(self, scheduler0_mock):
        self.runs = getattr(self, "runs", 0) + 1
        shop.subscribe(scheduler0_mock.client())
        assert len(scheduler0_mock.jobs()) == 1 == self.runs
""")
    result = pytester.runpytest_subprocess(SWEEP, "-n", workers)
    assert result.parseoutcomes()["passed"] == 1
    assert (result.ret, "[response-lost:createJobs]" in result.stdout.str()) == (1, True)


def test_an_interrupted_sweep_exits_with_2(passes):
    result = passes("""
RUNS = []

def test_interrupted(scheduler0_mock):
    RUNS.append(1)
    if len(RUNS) > 1:
        raise KeyboardInterrupt
""", SWEEP)
    assert result.ret == 2 and "INTERNALERROR" not in result.stdout.str()


def test_on_pytest_6_only_the_tests_with_a_world_fail(fails, monkeypatch):
    monkeypatch.setenv("PYTHONPATH", os.environ["PYTEST_6"])
    monkeypatch.setenv("PYTEST_DISABLE_PLUGIN_AUTOLOAD", "1")  # The neighbours need a newer pytest.
    text = fails("""
import pytest

def test_plain(): pass

@pytest.mark.scheduler0_mock(strict=True)
def test_world(scheduler0_mock): pass
""", "-p", "scheduler0_mock", "--strict-markers", passed=1, errors=1)
    assert "scheduler0-mock needs pytest 7 or later, and this is pytest 6.2.5" in text


@pytest.mark.parametrize("marker, ini", [("sync_time=True", ""), ("", "scheduler0_mock_sync_time = true")])
def test_sync_time_reaches_earlier_fixtures_and_spares_the_monotonic_clock(pytester, passes, marker, ini):
    pytester.makeini(f"[pytest]\n{ini}")
    passes(f"""
import asyncio, time, pytest
from datetime import datetime, timezone
from time import monotonic

@pytest.fixture(scope="module")
def started(): return time.time()

@pytest.fixture(autouse=True)
def signed_up(): return datetime.now(timezone.utc)

@pytest.mark.scheduler0_mock(now="2001-01-01", {marker})
@pytest.mark.parametrize("number", range(2))
def test_synced(signed_up, started, scheduler0_mock, number):
    assert signed_up == scheduler0_mock.now and started > time.time()
    before = monotonic()
    time.sleep(0.001)
    assert monotonic() > before
    asyncio.run(asyncio.sleep(0.001))

@pytest.mark.scheduler0_mock(now="2001-01-01", sync_time=False)
def test_exempt(signed_up, scheduler0_mock):
    assert signed_up > scheduler0_mock.now
""", count=3)


def test_a_run_without_worlds_has_no_hooks_around_its_tests(passes):
    passes("""
def test_hooks(pytestconfig):
    for name, hook in vars(pytestconfig.hook).items():
        if name.startswith(("pytest_runtest_", "pytest_fixture_")):
            assert not [each for each in hook.get_hookimpls() if "scheduler0_mock" in each.function.__module__]
""")


def test_the_first_world_of_a_run_may_be_requested_late(fails):
    text = fails("""
import pytest

@pytest.fixture
def earlier(request):
    worlds = []
    yield worlds
    assert worlds[0].jobs() == []

def test_late(earlier, request):
    earlier.append(request.getfixturevalue("scheduler0_mock"))
    earlier[0].client()._post("/projects", {"name": "n", "description": "d", "createdBy": "me", "colour": "red"})
""", "--scheduler0-mock-fail-on-ignored", passed=1, errors=1)
    assert "--scheduler0-mock-fail-on-ignored is on" in text
