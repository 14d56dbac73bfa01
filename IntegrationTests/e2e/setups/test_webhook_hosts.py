"""The hosts that webhooks may reach. `WebhookHostTests` has the rule.

The other host has a name that never resolves, so a broken guard harms nothing.
"""

import json
import os
import sys

import pytest
from support.crowded_sink import create_jobs
from support.receivers import receiver
from support.record_release import call

from scheduler0_mock import MockError, Server

pytestmark = pytest.mark.any_pytest
HOST = "shop.invalid"
SHOP = f"http://{HOST}/due"
REASON = f"not sent to {HOST}, which is "
START = "2026-01-01T23:44:55Z"
TEST = """
import os
from support.crowded_sink import create_jobs

def test_first(scheduler0_mock):
    create_jobs(scheduler0_mock, 1, url=os.environ["SHOP"])
    assert scheduler0_mock.advance(hours=3).fired == 3

test_second = test_first
"""


@pytest.fixture(scope="module")
def guarded():
    with Server(webhook_hosts="localhost", now=START) as server:
        yield server


@pytest.fixture
def world(scheduler0_mock):
    scheduler0_mock.freeze(START)
    return scheduler0_mock


@pytest.fixture
def seed(tmp_path):
    """A seed whose job calls the other host at once."""
    executor = {"id": 9, "accountId": 123, "name": "shop", "type": "webhook_url", "webhookUrl": SHOP}
    job = {"id": 1, "accountId": 123, "projectId": 123, "executorId": 9, "timezone": "UTC", "startDate": START}
    (tmp_path / "seed.json").write_text(json.dumps({"extends": "quickstart", "executors": [executor], "jobs": [job]}))
    return tmp_path / "seed.json"


@pytest.fixture
def project(pytester, monkeypatch):
    pytester.makepyfile(TEST)
    monkeypatch.setenv("SHOP", SHOP)
    monkeypatch.syspath_prepend(os.path.dirname(os.path.dirname(__file__)))
    monkeypatch.setenv("PYTHONPATH", sys.path[0], prepend=os.pathsep)
    return pytester


@pytest.mark.parametrize("hosts", [None, "localhost"])
def test_no_way_of_sending_a_webhook_reaches_the_host(seed, cli, hosts):
    with Server(webhook_hosts=hosts, now=START, seed_file=seed) as server, receiver() as gateway:
        world = server.world()
        world.deliveries(at_least=1)
        world.run(1)
        world.call("POST", "deliveries/1/send")
        call(world.url, "POST", "/api/v1/executors/9/test-invoke", {})
        gateway.respond = lambda request: request.reply(307, headers={"Location": SHOP})
        # Without a list, the host of `deliver_to` is allowed.
        for target in [gateway.url] + ([SHOP, SHOP.replace("//", "//localhost@")] if hosts else []):
            world.deliver_to(target)
            world.run(1)
        reasons = [each.reason for each in world.deliveries()]
        assert len(reasons) >= 5 and len(gateway.seen) == 1
        assert all(each.startswith(REASON) and "to allow it" in each for each in reasons), reasons
        assert REASON in server.log
        cli("save", "bug.json", "--url", world.url, check=True)
    assert "every response matches" in cli("replay", "bug.json").stdout


def test_the_terminal_and_a_failure_report_say_how_to_allow_the_host(world, cli):
    create_jobs(world, 1, url=SHOP, start="2026-01-02T00:00:00Z")
    result = cli("advance", "30m", "--url", world.url)
    assert f"--webhook-hosts {HOST}" in result.stdout + result.stderr
    assert f"--webhook-hosts {HOST}" in world.call("GET", "test/summary")["text"]


def test_no_fault_makes_a_connection_to_the_host(guarded):
    world = guarded.world("faults")
    names = [each["name"] for each in world.call("GET", "faults/catalog")["faults"] if each["kind"] == "Webhooks"]
    assert {"webhook-early", "wrong-secret"} < set(names)
    for name in names:
        world.reset()
        world.fault(name)
        create_jobs(world, 1, url=SHOP, start="2026-01-01T23:45:00Z", spec="", retryMax=1)
        world.advance(minutes=30)
        assert world.faults()[0].applied > 0 and world.deliveries(), name
        rows = world.call("GET", "deliveries")["deliveries"]
        assert all(row.get("injected") or row["reason"].startswith(REASON) for row in rows), name


def test_this_machine_is_still_reached(world):
    with receiver() as application:
        aliases = [application.url.replace("127.0.0.1", host) for host in ("app.localhost", "2130706433")]
        for url in (None, "/__sink/a?x=1", application.url, *aliases):
            create_jobs(world, 1, url=url, start="2026-01-02T00:00:00Z")
        assert world.advance(minutes=30).succeeded == 5


def test_exec_names_the_host_of_a_seeds_job_and_no_option_fails_the_run(cli, seed, tmp_path):
    gates = ["--fail-on-hazards", "--strict-requests", "--report=json=report.json"]
    result = cli("exec", "--now", START, "--seed-file", seed, *gates, "--", "sh", "-c",
                 'scheduler0-mock advance 1s --url "$SCHEDULER0_BASE_URL" >/dev/null 2>&1; true')
    assert result.returncode == 0 and f"\n  {HOST}\n" in result.stderr, result.stderr
    report = json.loads((tmp_path / "report.json").read_text())
    assert (report["findings"], report["unlistedHosts"]) == ([], [{"host": HOST, "refused": True, "source": None}])
    merged = cli("report", "report.json", "report.json", "--fail-on-hazards", "--report=html=all.html")
    assert (merged.returncode, merged.stderr.count(HOST)) == (0, 1)
    assert HOST in (tmp_path / "all.html").read_text()


def test_a_stored_report_keeps_a_host_that_was_called(cli, tmp_path):
    called = {"kind": "tests", "findings": [], "unlistedHosts": [{"host": HOST, "refused": False, "source": "a test"}]}
    (tmp_path / "old.json").write_text(json.dumps(called))
    cli("report", "old.json", "--report=json=new.json")
    assert f"sent to another machine: {HOST}, first in a test" in (tmp_path / "new.json").read_text()


def test_the_ini_key_holds_for_every_server_of_a_pytest_run(project):
    project.makeini("[pytest]\nscheduler0_mock_webhook_hosts =\n  app\n  db\nscheduler0_mock_environment = true")
    project.makepyfile(test_own=TEST + """
def test_own_server():
    from scheduler0_mock import Server
    with Server(now="2026-01-01") as server:
        test_first(server.world())
""")
    result = project.runpytest_subprocess("test_own.py")
    result.assert_outcomes(passed=3)
    result.stdout.fnmatch_lines(["*not in --scheduler0-mock-webhook-hosts:", f"  {HOST}, first in *::test_first"])


OWN_SERVER = """
import pytest
from scheduler0_mock import Server
from shared import test_first as use

@pytest.mark.parametrize("end", [Server.stop, Server.kill, id])
def test_own_server(end):
    server = Server(now="2026-01-01").start()
    use(server.world())
    end(server)
"""


@pytest.mark.parametrize("arguments", [
    ["test_own.py"], [], ["test_own.py", "--scheduler0-mock-webhook-hosts=localhost"],
], ids=["alone", "beside the fixture", "with a list"])
def test_the_host_of_a_tests_own_server_is_named_once(project, arguments):
    project.makepyfile(test_own=OWN_SERVER, shared=TEST)
    result = project.run( sys.executable, "-m", "pytest", *arguments)
    output = result.stdout.str() + result.stderr.str()
    assert (result.ret, output.count(HOST)) == (0, 1), output
    assert "--scheduler0-mock-webhook-hosts" in output


OVERRIDDEN = """
import pytest
from scheduler0_mock import Server
from shared import test_first

@pytest.fixture(scope="session")
def scheduler0_mock_server():
    with Server() as server:
        yield server
"""
UNUSED = """
from scheduler0_mock import Server

def test_unused_server():
    Server().start().stop()
"""


@pytest.mark.parametrize("tests, summaries", [(OWN_SERVER, 1), (OVERRIDDEN, 1), (UNUSED, 0)],
                         ids=["in a test", "of the fixture", "nothing to say"])
def test_under_exec_pytest_sums_up_the_servers_that_exec_does_not_see(project, cli, tests, summaries):
    project.makepyfile(test_own=tests, shared=TEST)
    result = cli("exec", "--min-operations=0", "--", sys.executable, "-m", "pytest", "test_own.py", cwd=project.path)
    output = result.stdout + result.stderr
    assert result.returncode == 0 and output.count(HOST) == output.count("= scheduler0-mock =") == summaries, output


def test_status_shows_the_list(cli, guarded, scheduler0_mock):
    with Server(webhook_hosts="app,10.0.0.0/8") as server:
        assert "only this machine and app, 10.0.0.0/8" in cli("status", "--url", server.url).stdout
    assert json.loads(cli("status", "--json", "--url", guarded.url).stdout)["webhookHosts"] == ["localhost"]
    assert "this machine" not in cli("status", "--url", scheduler0_mock.url).stdout


def test_pytest_stops_under_an_exec_without_its_list(project, cli):
    command = ["--", sys.executable, "-m", "pytest", "--scheduler0-mock-webhook-hosts=localhost"]
    result = cli("exec", *command, cwd=project.path)
    assert result.returncode == 1 and "give --webhook-hosts 'localhost' to `scheduler0-mock exec`" in result.stdout
    assert cli("exec", "--webhook-hosts=localhost", *command, cwd=project.path).returncode == 0


def test_a_server_by_its_url_must_have_the_list(guarded):
    Server(url=guarded.url, webhook_hosts=["app"]).start()
    with Server(webhook_hosts="app") as wider, pytest.raises(MockError, match="their server allows app"):
        Server(url=wider.url, webhook_hosts="localhost").start()


@pytest.mark.parametrize("command", [["serve", "--port=0"], ["exec", "--", "true"], ["sweep", "--", "true"]])
def test_a_wrong_entry_exits_2(cli, command):
    result = cli(command[0], "--webhook-hosts", "app,10.0.0.0/99", *command[1:])
    assert result.returncode == 2 and '--webhook-hosts: "10.0.0.0/99" is not a host; give a name' in result.stderr


@pytest.mark.parametrize("given, expected", [
    ("3000", "http://localhost:3000"), ("3000/app", "http://localhost:3000/app"), ("app:8000", "http://app:8000"),
    ("localhost:3000", "http://localhost:3000"), ("10.0.0.1", "http://10.0.0.1"),
])
def test_forward_to_takes_a_number_for_a_local_port(given, expected):
    with Server(forward_to=given) as server:
        assert server.world().call("GET", "forwarding")["to"] == expected
