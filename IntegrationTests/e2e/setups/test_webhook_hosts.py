"""`--webhook-hosts`, and the warning without it. `WebhookHostTests` has the rule.

The other host is 127.1. The server takes that for a name, but it resolves to loopback, so a broken guard harms nothing.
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
HOST = "127.1"
REASON = f"not sent to {HOST}, which is not in --webhook-hosts"
START = "2026-01-01T23:44:55Z"
TEST = """
import os
from support.crowded_sink import create_jobs

def test_first(scheduler0_mock):
    create_jobs(scheduler0_mock, 1, url=os.environ["SHOP"])
    assert scheduler0_mock.advance(hours=3).fired == 3

test_second = test_first
"""


@pytest.fixture
def shop():
    with receiver() as server:
        server.url = server.url.replace("127.0.0.1", HOST)
        yield server


@pytest.fixture(scope="module")
def guarded():
    with Server(webhook_hosts="localhost", now=START) as server:
        yield server


@pytest.fixture
def world(guarded, request):
    return guarded.world(request.node.name)


@pytest.fixture
def seed(shop, tmp_path):
    """A seed whose job calls the other host at once."""
    executor = {"id": 9, "accountId": 123, "name": "shop", "type": "webhook_url", "webhookUrl": shop.url}
    job = {"id": 1, "accountId": 123, "projectId": 123, "executorId": 9, "timezone": "UTC", "startDate": START}
    (tmp_path / "seed.json").write_text(json.dumps({"extends": "quickstart", "executors": [executor], "jobs": [job]}))
    return tmp_path / "seed.json"


@pytest.fixture
def project(pytester, shop, monkeypatch):
    pytester.makepyfile(TEST)
    monkeypatch.setenv("SHOP", shop.url)
    monkeypatch.syspath_prepend(os.path.dirname(os.path.dirname(__file__)))
    monkeypatch.setenv("PYTHONPATH", sys.path[0], prepend=os.pathsep)
    return pytester


def test_no_way_of_sending_a_webhook_reaches_the_host(seed, shop, cli):
    with Server(webhook_hosts="localhost", now=START, seed_file=seed) as server, receiver() as gateway:
        world = server.world()
        world.deliveries(at_least=1)
        world.run(1)
        world.call("POST", "deliveries/1/send")
        call(world.url, "POST", "/api/v1/executors/9/test-invoke", {})
        gateway.respond = lambda request: request.reply(307, headers={"Location": shop.url})
        for target in (shop.url, gateway.url, shop.url.replace("//", "//localhost@")):
            world.deliver_to(target)
            world.run(1)
        assert [each.reason for each in world.deliveries()] == [REASON] * 7
        assert (len(gateway.seen), shop.seen) == (1, [])
        cli("save", "bug.json", "--url", world.url, check=True)
    assert "every response matches" in cli("replay", "bug.json").stdout


def test_no_fault_makes_a_connection_to_the_host(world, shop):
    names = [each["name"] for each in world.call("GET", "faults/catalog")["faults"] if each["kind"] == "Webhooks"]
    assert {"webhook-early", "wrong-secret"} < set(names)
    for name in names:
        world.reset()
        world.fault(name)
        create_jobs(world, 1, url=shop.url, start="2026-01-01T23:45:00Z", spec="", retryMax=1)
        world.advance(minutes=30)
        assert world.faults()[0].applied > 0 and world.deliveries(), name
        assert shop.seen == [], name


def test_this_machine_is_still_reached(world):
    with receiver() as application:
        for url in (None, "/__sink/a?x=1", application.url, application.url.replace("127.0.0.1", "app.localhost")):
            create_jobs(world, 1, url=url, start="2026-01-02T00:00:00Z")
        assert world.advance(minutes=30).succeeded == 4


@pytest.mark.parametrize("options", [{}, {"webhook_hosts": "app"}])
def test_a_host_that_the_user_forwards_to_is_called_without_a_warning(shop, options):
    with Server(forward_to=shop.url, now=START, **options) as server:
        create_jobs(server.world(), 1, start=START)
        assert server.world().advance(minutes=30).succeeded == 1
        assert "webhook-hosts" not in server.log


def test_the_log_names_a_host_once_even_if_a_redirect_leads_there(shop):
    with Server(now=START) as server, receiver() as gateway:
        gateway.respond = lambda request: request.reply(307, headers={"Location": shop.url})
        for name in "ab":
            create_jobs(server.world(name), 2, url=gateway.url, start=START)
            server.world(name).advance(minutes=30)
        (line,) = [each for each in server.log.splitlines() if HOST in each]
    assert len(shop.seen) == 4 and "--webhook-hosts localhost" in line


def test_exec_names_the_host_of_a_seeds_job_and_no_option_fails_the_run(cli, seed, shop, tmp_path):
    gates = ["--fail-on-hazards", "--strict-requests", "--report=json=report.json"]
    result = cli("exec", "--now", START, "--seed-file", seed, *gates, "--", "sh", "-c",
                 'scheduler0-mock advance 1s --url "$SCHEDULER0_BASE_URL" >/dev/null')
    assert (result.returncode, result.stderr.count(HOST), len(shop.seen)) == (0, 1, 1), result.stderr
    # An older program would fail on a finding that it does not know.
    report = json.loads((tmp_path / "report.json").read_text())
    assert (report["findings"], report["unlistedHosts"]) == ([], [{"host": HOST, "refused": False, "source": None}])
    merged = cli("report", "report.json", "report.json", "--fail-on-hazards", "--report=html=all.html")
    assert (merged.returncode, merged.stderr.count(HOST)) == (0, 1)
    assert HOST in (tmp_path / "all.html").read_text()


def test_the_ini_key_holds_for_every_server_of_a_pytest_run(project, shop):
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
    assert shop.seen == []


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


@pytest.mark.parametrize("prefix, arguments", [
    ([], ["test_own.py"]), ([], []), ([], ["test_own.py", "--scheduler0-mock-webhook-hosts=localhost"]),
    (["scheduler0-mock", "exec", "--"], ["test_own.py"]),
], ids=["alone", "beside the fixture", "refused", "under exec"])
def test_the_host_of_a_tests_own_server_is_named_once(project, prefix, arguments):
    project.makepyfile(test_own=OWN_SERVER, shared=TEST)
    result = project.run(*prefix, sys.executable, "-m", "pytest", *arguments)
    output = result.stdout.str() + result.stderr.str()
    assert (result.ret, output.count(HOST)) == (0, 1), output
    assert "--scheduler0-mock-webhook-hosts" in output


def test_status_shows_the_list(cli, guarded, scheduler0_mock):
    with Server(webhook_hosts="app,10.0.0.0/8") as server:
        assert "only this machine and app, 10.0.0.0/8" in cli("status", "--url", server.url).stdout
    assert json.loads(cli("status", "--json", "--url", guarded.url).stdout)["webhookHosts"] == ["localhost"]
    assert "this machine" not in cli("status", "--url", scheduler0_mock.url).stdout


def test_pytest_stops_under_an_exec_without_its_list(project, shop, cli, monkeypatch):
    command = ["--", sys.executable, "-m", "pytest", "--scheduler0-mock-webhook-hosts=localhost"]
    result = cli("exec", *command, cwd=project.path)
    assert result.returncode == 1 and "give --webhook-hosts 'localhost' to `scheduler0-mock exec`" in result.stdout
    assert cli("exec", "--webhook-hosts=localhost", *command, cwd=project.path).returncode == 0
    assert shop.seen == []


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
