"""The plugin sets up the next test's world early. Each test must still get exactly the world that it asks for."""

import pytest

CONFTEST = """
import pytest

def pytest_scheduler0_mock_configure(item, options):
    if "hook" in item.name:
        options["profile"] = "server"

@pytest.fixture
def later(request):
    request.applymarker(pytest.mark.scheduler0_mock(now="2031-01-01"))
"""
TESTS = """
import pytest

def check(world, server, year=2026, profile="realistic"):
    assert (world.now.year, world.settings()["profile"], world.jobs()) == (year, profile, [])
    names = [each["name"] for each in server.world().call("GET", "worlds")["worlds"]]
    assert names == ["default", world.url.rpartition("/")[2]]
    world.advance(days=400)

@pytest.mark.parametrize("number", range(3))
def test_plain(scheduler0_mock, scheduler0_mock_server, number):
    assert scheduler0_mock.url.endswith(f"/worlds/test_plain-{number}")
    check(scheduler0_mock, scheduler0_mock_server)

def test_hook(scheduler0_mock, scheduler0_mock_server):
    assert scheduler0_mock.url.endswith("/worlds/test_hook")
    check(scheduler0_mock, scheduler0_mock_server, profile="server")

def test_after_other_settings(scheduler0_mock, scheduler0_mock_server):
    check(scheduler0_mock, scheduler0_mock_server)

def test_marked_by_a_fixture(later, scheduler0_mock, scheduler0_mock_server):
    check(scheduler0_mock, scheduler0_mock_server, year=2031)

def test_before_a_skip(scheduler0_mock, scheduler0_mock_server):
    check(scheduler0_mock, scheduler0_mock_server)

@pytest.mark.skip
def test_skipped(scheduler0_mock):
    pass

def test_after_a_skip(scheduler0_mock, scheduler0_mock_server):
    check(scheduler0_mock, scheduler0_mock_server)

def test_reset(scheduler0_mock, scheduler0_mock_server):
    check(scheduler0_mock, scheduler0_mock_server)
    scheduler0_mock.reset()
    check(scheduler0_mock, scheduler0_mock_server)

@pytest.fixture
def crash(scheduler0_mock_server):
    scheduler0_mock_server.kill()

def test_after_a_crash(crash, scheduler0_mock, scheduler0_mock_server):
    check(scheduler0_mock, scheduler0_mock_server)
"""


@pytest.mark.parametrize("options", [[], ["-n2"], ["--scheduler0-mock-strict"]], ids=["alone", "xdist", "strict"])
def test_every_test_gets_the_world_it_asks_for(pytester, options):
    pytester.makeconftest(CONFTEST)
    pytester.makepyfile(TESTS)
    pytester.runpytest_subprocess("-Werror", *options).assert_outcomes(passed=10, skipped=1)


SLOW_DELETIONS = """
import time
from concurrent.futures import ThreadPoolExecutor
from scheduler0_mock import transport

def send(address, method, *rest, send=transport.send, pool=ThreadPoolExecutor()):
    def late():
        time.sleep(0.1)
        return send(address, method, *rest)()
    return pool.submit(late).result if method == "DELETE" else send(address, method, *rest)

transport.send = send
"""
WITHOUT_A_WORLD = """
def test_without_a_world(scheduler0_mock_server):
    assert [each["name"] for each in scheduler0_mock_server.world().call("GET", "worlds")["worlds"]] == ["default"]
"""


def test_a_world_is_gone_before_the_next_test_although_its_deletion_is_slow(pytester):
    pytester.makeconftest(CONFTEST + SLOW_DELETIONS)
    pytester.makepyfile(TESTS + WITHOUT_A_WORLD)
    pytester.runpytest_subprocess().assert_outcomes(passed=11, skipped=1)


def test_findings_name_the_test_that_used_the_world(pytester):
    pytester.makepyfile(test_app="""
        import requests

        def test_first(scheduler0_mock):
            pass

        def test_second(scheduler0_mock):
            requests.get(scheduler0_mock.url + "/api/v1/jobz")
    """)
    pytester.runpytest_subprocess().stdout.fnmatch_lines(["*first in test_app.py::test_second"])


@pytest.mark.parametrize("count", [0, 257])
def test_a_wrong_number_of_threads_is_rejected(cli, count):
    done = cli("serve", "--port", 0, "--threads", count)
    assert done.returncode == 2 and "from 1 to 256" in done.stderr
