"""With `sync_time`, the fixtures before `scheduler0_mock` see the world's time and still come first."""

import time
from datetime import datetime, timezone
from pathlib import Path

import pytest
import time_machine

pytestmark = pytest.mark.scheduler0_mock(sync_time=True)


def today():
    return datetime.now(timezone.utc).date().isoformat()


@pytest.fixture(scope="module", autouse=True)
def no_travel_is_left():
    yield
    assert not time_machine.escape_hatch.is_travelling()


@pytest.fixture
def usual_date():
    with time_machine.travel(datetime(2024, 5, 5, tzinfo=timezone.utc), tick=False):
        yield


@pytest.fixture
def signed_up():
    return today()


@pytest.fixture
def in_june(request):
    request.applymarker(pytest.mark.scheduler0_mock(now="2027-06-01", profile="server"))


@pytest.fixture
def not_synced(request):
    request.applymarker(pytest.mark.scheduler0_mock(sync_time=False))


def test_the_clock_of_an_earlier_fixture_gives_way(signed_up, usual_date, scheduler0_mock):
    scheduler0_mock.advance(days=2)
    assert (signed_up, today()) == ("2026-01-01", "2026-01-03")


def test_the_clock_of_an_earlier_fixture_stays_if_no_world_is_asked_for(usual_date):
    assert today() == "2024-05-05"


def test_the_clock_of_a_later_fixture_stays(scheduler0_mock, usual_date):
    assert today() == "2024-05-05"


def test_the_marker_of_an_earlier_fixture_counts(usual_date, in_june, signed_up, scheduler0_mock):
    assert (signed_up, today(), scheduler0_mock.settings()["profile"]) == ("2027-06-01", "2027-06-01", "server")


def test_the_marker_of_a_later_fixture_does_not_replace_the_world(scheduler0_mock, in_june, signed_up):
    assert (signed_up, scheduler0_mock.now.year) == ("2026-01-01", 2026)


@pytest.mark.scheduler0_mock(now="2001-01-01")
def test_an_earlier_fixture_can_switch_sync_time_off(not_synced, scheduler0_mock):
    assert time.time() > scheduler0_mock.now.timestamp()


def test_an_earlier_fixture_can_write_the_seed(fails):
    text = fails("""
import pathlib, time, pytest

@pytest.fixture(autouse=True)
def seed():
    pathlib.Path("seed.json").write_text('{"clock": {"mode": "frozen", "now": "2030-01-01T00:00:00Z"}}')

@pytest.mark.scheduler0_mock(sync_time=True, seed="seed.json")
def test_written(scheduler0_mock): assert time.gmtime().tm_year == 2030

@pytest.mark.scheduler0_mock(sync_time=True, seed="missing.json")
def test_missing(scheduler0_mock): pass
""", passed=1, errors=1)
    assert "No such file" in text


def test_the_environment_option_keeps_this_order(passes):
    arguments = ["-o", "scheduler0_mock_environment=true", "-k", "(earlier or later) and not seed"]
    text = passes(Path(__file__).read_text(), *arguments, count=6).stdout.str()
    assert text.count("came too late") == text.count("the marker's now, profile came too late") == 1
