"""The plugin beside libraries that patch the process, and under unusual limits."""

import socket
import sys
from concurrent.futures import ThreadPoolExecutor
from xml.etree import ElementTree

import pytest

from scheduler0_mock import Server


def test_a_cassette_neither_blocks_nor_records_control_calls(fails):
    text = fails("""
import pytest, vcr

@pytest.fixture
def cassette(request, tmp_path):
    with vcr.use_cassette(str(tmp_path / "cassette.yaml"), record_mode=request.param) as cassette:
        yield cassette

@pytest.mark.parametrize("cassette", ["none"], indirect=True)
def test_blocked(cassette, scheduler0_mock):
    scheduler0_mock.advance(days=1)
    assert False

@pytest.mark.parametrize("cassette", ["all"], indirect=True)
def test_recorded(cassette, scheduler0_mock):
    scheduler0_mock.advance(days=1)
    assert cassette.requests == []

def test_patched(scheduler0_mock, monkeypatch):
    monkeypatch.setattr("scheduler0_mock.transport.send", lambda *_: 1 / 0)
    assert False
""", failed=2, passed=1)
    assert "clock: frozen, 2026-01-02" in text and "cannot be described: ZeroDivisionError" in text


@pytest.mark.parametrize("fixture", ["fs", "fs_session"])
def test_a_seed_loads_under_a_fake_file_system(pytester, passes, fixture):
    pytester.makefile(".json", seed='{"accounts": [{"id": 9, "name": "Mine"}]}')
    passes(f"""
import os, pytest

def test_client({fixture}, scheduler0_mock):
    assert scheduler0_mock.client().get_project("123")["success"]
    assert not os.path.exists(__file__)

@pytest.mark.scheduler0_mock(seed="seed.json")
def test_seed({fixture}, scheduler0_mock):
    assert scheduler0_mock.state()["accounts"][0]["name"] == "Mine"
""", count=2)


def test_a_world_works_with_more_than_1024_open_files(passes):
    passes("""
import os, resource

resource.setrlimit(resource.RLIMIT_NOFILE, (2048, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))
FILES = [os.open(os.devnull, os.O_RDONLY) for _ in range(1100)]

def test_world(scheduler0_mock):
    assert scheduler0_mock.now.year == 2026
""")


def test_tests_never_share_a_world(passes):
    passes("""
import pytest

SEEN = []

@pytest.fixture
def earlier():
    yield
    SEEN[-1].client()._post("/projects", {"name": "late", "description": "d", "createdBy": "me"})
    assert SEEN[-1].client().list_projects()["data"]["total"] == 2 and SEEN[-1].now.day == 2

@pytest.mark.parametrize("case", range(3))
def test_with_a_name_that_is_much_longer_than_45_characters(earlier, scheduler0_mock, scheduler0_mock_server, case):
    assert scheduler0_mock.url not in [world.url for world in SEEN]
    assert scheduler0_mock.client().list_projects()["data"]["total"] == 1
    assert len(scheduler0_mock_server.world().call("GET", "worlds")["worlds"]) == 2
    scheduler0_mock.advance(days=1)
    SEEN.append(scheduler0_mock)
""", count=3)


@pytest.mark.parametrize("workers", ["0", "1"])
def test_junitxml_has_the_failure_report(pytester, fails, workers):
    text = fails("def test_lost(scheduler0_mock): assert False", "--junitxml=out.xml", "-n", workers)
    assert "clock: frozen" in ElementTree.parse(pytester.path / "out.xml").find(".//failure").text
    assert text.count("clock: frozen") == 1


def test_control_calls_work_from_threads_and_across_a_restart(request):
    # The port stays bound between the two servers, so no other process gets it. macOS needs another address for that.
    reservation = socket.socket()
    request.addfinalizer(reservation.close)
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind(("" if sys.platform == "darwin" else "127.0.0.1", 0))
    port = reservation.getsockname()[1]
    for _ in range(2):
        with Server(port=port) as server, ThreadPoolExecutor(4) as pool:
            years = range(2030, 2050)
            clocks = pool.map(lambda year: server.world(str(year)).freeze(f"{year}-01-01"), years)
            assert [clock.now.year for clock in clocks] == list(years)
