"""With no option, no login leaves for another server, and no other site reads a report."""

import json
import os
import subprocess

import pytest
import requests
from support.login import LOGIN
from support.receivers import receiver

from scheduler0_mock import Server

PROJECT = {"name": "shop", "description": "a shop", "createdBy": "me"}
TESTS = """
import os
import pytest

def url():
    return os.environ["SCHEDULER0_BASE_URL"]

@pytest.fixture
def own(monkeypatch):
    monkeypatch.setenv("SCHEDULER0_BASE_URL", "own")

def test_with_a_world(scheduler0_mock):
    assert (url(), os.environ["SCHEDULER0_API_SECRET"]) == (scheduler0_mock.url, "api-secret")
    assert os.environ["SCHEDULER0_ACCOUNT_ID"] == "of conftest" and "SCHEDULER0_PASSWORD" not in os.environ

def test_without_a_world():
    assert (url(), os.environ["SCHEDULER0_API_SECRET"]) == ("production", "hush")

def test_with_a_named_world(scheduler0_mock_worlds):
    assert scheduler0_mock_worlds("a").url == url()

def test_fixture_first(own, scheduler0_mock):
    assert url() == "own"

def test_fixture_last(scheduler0_mock, own):
    assert url() == "own"

@pytest.fixture
def app():
    return url()

def test_a_fixture_before_the_world(app, scheduler0_mock):
    assert app.startswith("http://127.0.0.1:1/")

@pytest.fixture(scope="class")
def shared():
    yield url(), os.environ["SCHEDULER0_API_SECRET"]
    assert url().startswith("http://127.0.0.1:1/")

class TestAWiderFixture:
    def test_it_leads_nowhere(self, shared, scheduler0_mock):
        assert shared[0].startswith("http://127.0.0.1:1/") and shared[1] == "api-secret"
        assert url() == scheduler0_mock.url

    @pytest.mark.skipif(True, reason="so it does not share the fixture")
    def test_skipped(self, shared):
        pass

def test_a_variable_that_the_test_sets(monkeypatch, scheduler0_mock):
    monkeypatch.setenv("SCHEDULER0_BASE_URL", "own")

test_afterwards = test_without_a_world

@pytest.fixture
def sample_login(monkeypatch):
    monkeypatch.setenv("SCHEDULER0_API_SECRET", "api-secret")

def test_a_fixture_sets_the_value_that_a_world_had(sample_login):
    assert os.environ["SCHEDULER0_API_SECRET"] == "api-secret"

@pytest.fixture(scope="module")
def of_both():
    yield url()
    assert url() == "production"

def test_a_fixture_of_both_kinds_of_test(of_both, scheduler0_mock):
    assert url() == scheduler0_mock.url

def test_it_has_the_shells_variables(of_both):
    assert of_both == "production"

test_last = test_with_a_world
"""


@pytest.mark.parametrize("arguments", [[], ["-n1"]], ids=["alone", "xdist"])
def test_the_shells_variables_lead_to_the_tests_world(pytester, monkeypatch, arguments):
    monkeypatch.setenv("SCHEDULER0_BASE_URL", "production")
    monkeypatch.setenv("SCHEDULER0_API_SECRET", "hush")
    pytester.makeconftest("import os\nos.environ['SCHEDULER0_ACCOUNT_ID'] = 'of conftest'")
    pytester.makepyfile(TESTS)
    pytester.runpytest_subprocess(*arguments).assert_outcomes(passed=13, skipped=1)


AT_IMPORT = """
import asyncio, os, subprocess, urllib.request
from concurrent.futures import ThreadPoolExecutor
import httpx, pytest, requests, uvloop
from scheduler0_mock import Server

URL = os.environ["SCHEDULER0_BASE_URL"]
session = requests.Session()
CLIENTS = {
    "a kept connection": lambda url: session.get(url, timeout=10),
    "a kept connection of httpx": httpx.Client().get,
    "a proxy": lambda url: requests.get(url, proxies={"http": os.environ["A_PROXY"]}, timeout=10),
    "requests": lambda url: requests.get(url, timeout=10),
    "urllib": lambda url: urllib.request.urlopen(url).close(),
    "httpx": httpx.get,
    "async httpx": lambda url: asyncio.run(httpx.AsyncClient().get(url)),
    "httpx behind a proxy": lambda url: httpx.get(url, proxy=os.environ["A_PROXY"]),
    "httpx2, imported late": lambda url: __import__("httpx2").get(url, proxy=os.environ["A_PROXY"]),
    "httpx on uvloop": lambda url: uvloop.run(httpx.AsyncClient().get(url)),
    "aiohttp behind a proxy": lambda url: asyncio.run(with_aiohttp(url, proxy=os.environ["A_PROXY"])),
    "aiohttp on uvloop": lambda url: uvloop.run(with_aiohttp(url)),
    "a subprocess": lambda url: subprocess.run(["curl", "-s", url], check=True),
}
COPIED = os.environ.copy()
READS_THE_VARIABLE = ["sh", "-c", 'curl -s "$SCHEDULER0_BASE_URL/$0"']

async def with_aiohttp(url, **options):
    import aiohttp

    async with aiohttp.ClientSession() as session:
        (await session.get(url, **options)).close()

def test_an_environment_that_was_copied_at_import(scheduler0_mock):
    subprocess.run([*READS_THE_VARIABLE, "api/v1/healthcheck"], env=COPIED, check=True)
    subprocess.run(["sh", "-c", 'curl -s "$SHOP_URL"'], env={**os.environ, "SHOP_URL": URL + "/api/v1/healthcheck"})

    async def start():
        await (await asyncio.create_subprocess_exec(*READS_THE_VARIABLE, "api/v1/healthcheck", env=COPIED)).wait()

    uvloop.run(start())
    assert len(scheduler0_mock.requests()) == 3

def test_that_copy_without_a_world():
    subprocess.run([*READS_THE_VARIABLE, "allowed"], env=COPIED, check=True)

@pytest.fixture(scope="module")
def registers():
    subprocess.run([*READS_THE_VARIABLE, "leak"])
    with pytest.raises(pytest.fail.Exception):
        session.get(os.environ["SCHEDULER0_BASE_URL"] + "/leak")

def test_a_shared_fixture_without_a_world(registers):
    session.get(URL + "/allowed")

def test_a_shared_fixture_with_a_world(registers, scheduler0_mock):
    pass

@pytest.fixture(scope="module")
def of_production():
    yield
    session.get(URL + "/allowed")

def test_without_a_world(of_production):
    CLIENTS["a kept connection"](URL + "/allowed")
    CLIENTS["a kept connection of httpx"](URL + "/allowed")

@pytest.mark.parametrize("client", CLIENTS)
def test_wrong(scheduler0_mock, client):
    CLIENTS[client](scheduler0_mock.url + "/__admin/clock")
    try:
        CLIENTS[client](URL + "/leak")
    except Exception:
        pass

@pytest.fixture(scope="class")
def cleans_up():
    yield
    session.get(URL + "/leak")

class TestACleanUp:
    def test_with_a_world(self, cleans_up, scheduler0_mock):
        pass

    def test_without_one(self):
        session.get(URL + "/allowed")

def test_wrong_with_a_server_of_its_own():
    with Server() as server:
        server.world()
        session.get(URL + "/leak")

@pytest.fixture(scope="module", params=["mock", "real"])
def target(request, scheduler0_mock_server):
    return scheduler0_mock_server.world("shared").url if request.param == "mock" else URL

@pytest.mark.parametrize("time", [1, 2])
def test_a_shared_world_or_the_real_server(target, time):
    if target == URL:
        session.get(URL + "/allowed")
    else:
        with pytest.raises(pytest.fail.Exception):
            session.get(URL + "/leak")

background = ThreadPoolExecutor(1)
background.submit(print).result()

def test_an_older_thread_gets_an_ordinary_error(scheduler0_mock):
    assert isinstance(background.submit(session.get, URL + "/leak").exception(), requests.ConnectionError)
"""


@pytest.mark.parametrize("host, arguments", [("127.0.0.1", []), ("localhost", ["-n1"])])
def test_a_client_from_before_the_world_cannot_reach_the_shells_server(pytester, monkeypatch, host, arguments):
    paths = []
    production, proxy = (receiver(lambda request: (paths.append(request.path), request.reply())) for _ in range(2))
    with production as production, proxy as proxy:
        monkeypatch.setenv("A_PROXY", proxy.url)
        monkeypatch.setenv("SCHEDULER0_BASE_URL", production.url.replace("127.0.0.1", host))
        pytester.makepyfile(AT_IMPORT)
        result = pytester.runpytest_subprocess(*arguments)
    assert [path for path in paths if "/__admin/" not in path] == ["/allowed"] * 8
    result.assert_outcomes(passed=12, failed=14, errors=1)
    assert "scheduler0_mock_environment" in result.stdout.str()


POOL_TASKS = """
import os, httpx, requests

URL = os.environ["SCHEDULER0_BASE_URL"]
CLIENTS = [requests.Session(), httpx.Client()]

def variables():
    return os.environ["SCHEDULER0_BASE_URL"], os.environ["SCHEDULER0_API_SECRET"]

def get(client, url):
    CLIENTS[client].get(url)
"""
POOLS = """
import functools, multiprocessing, os
from concurrent.futures import ProcessPoolExecutor
import pytest
from tasks import URL, get, variables

def new_pool(method, name=""):
    return ProcessPoolExecutor(1, multiprocessing.get_context(method))

kept_pool = functools.cache(new_pool)
pytestmark = pytest.mark.parametrize("method", ["fork", "forkserver", "spawn"])

def without_a_world(method):
    with new_pool(method) as new:
        for pool in kept_pool(method, "of one kind"), new:
            assert pool.submit(variables).result() == (URL, "hush")
            for client in 0, 1:
                pool.submit(get, client, URL + "/allowed").result()

def with_a_world(method, scheduler0_mock):
    with new_pool(method) as new:
        for pool in kept_pool(method, "of both kinds"), new:
            for client in 0, 1:
                assert "SCHEDULER0_BASE_URL" in str(pool.submit(get, client, URL + "/leak").exception())
                pool.submit(get, client, scheduler0_mock.url + "/__admin/clock").result()
            assert pool.submit(variables).result() == (scheduler0_mock.url, "api-secret")

def test_a_pool_is_started(method):
    if os.environ["ORDER"] == "1":
        assert kept_pool(method, "of both kinds").submit(variables).result() == (URL, "hush")
        kept_pool(method, "of both kinds").submit(get, 0, URL + "/allowed").result()

def test_a_variable_of_the_tests_own(method, monkeypatch, scheduler0_mock):
    monkeypatch.setenv("SCHEDULER0_BASE_URL", "own")
    with new_pool(method) as pool:
        assert pool.submit(variables).result()[0] == "own"

test_1, test_2 = [without_a_world, with_a_world][::int(os.environ["ORDER"])]
test_3, test_4 = test_1, test_2

def test_a_task_may_be_left_from_a_world(method):
    assert "SCHEDULER0_BASE_URL" in str(kept_pool(method, "of both kinds").submit(get, 0, URL + "/leak").exception())
"""


@pytest.mark.parametrize("order, arguments, allowed", [("1", ["-k", "not own"], 27), ("-1", ["-n1"], 24)])
def test_a_process_pool_follows_the_tests_world(pytester, monkeypatch, order, arguments, allowed):
    paths = []
    with receiver(lambda request: (paths.append(request.path), request.reply())) as production:
        monkeypatch.setenv("SCHEDULER0_BASE_URL", production.url)
        monkeypatch.setenv("SCHEDULER0_API_SECRET", "hush")
        monkeypatch.setenv("ORDER", order)
        pytester.makepyfile(tasks=POOL_TASKS, test_pools=POOLS)
        result = pytester.runpytest_subprocess(*arguments)
    assert (paths, result.ret) == (["/allowed"] * allowed, 0)


LEFT_RUNNING = """
import asyncio, os, queue, threading
from concurrent.futures import ThreadPoolExecutor
import anyio.from_thread, anyio.to_thread, pytest, requests

is_over, errors = threading.Event(), queue.Queue()
older, newer, loop = ThreadPoolExecutor(1), ThreadPoolExecutor(1), asyncio.new_event_loop()
older.submit(print).result()

def get(path):
    requests.get(os.environ["SCHEDULER0_BASE_URL"] + path, timeout=10)

def leak():
    is_over.wait(10)
    try:
        get("/leak")
    except requests.ConnectionError as error:
        errors.put(error)

def later(start):
    threading.Thread(target=lambda: (is_over.wait(10), start())).start()

@pytest.fixture(scope="module")
def portal():
    with anyio.from_thread.start_blocking_portal() as started:
        yield started

@pytest.fixture(scope="module")
def worker():
    paths = queue.Queue()
    thread = threading.Thread(target=lambda: get(paths.get(timeout=10)))
    thread.start()
    return lambda path: (paths.put(path), thread.join())

def test_with_a_world(scheduler0_mock, portal, worker):
    loop.run_until_complete(loop.run_in_executor(None, print))
    portal.call(anyio.to_thread.run_sync, print)
    portal.start_task_soon(asyncio.to_thread, leak)
    older.submit(leak), newer.submit(leak)
    later(leak), later(threading.Timer(0, leak).start), later(lambda: older.submit(leak))

def test_without_a_world(portal, worker):
    is_over.set()
    for _ in range(6):
        assert "SCHEDULER0_BASE_URL" in str(errors.get(timeout=5))
    worker("/allowed")
    portal.call(anyio.to_thread.run_sync, get, "/allowed")
    for pool in older, newer, None:
        loop.run_until_complete(loop.run_in_executor(pool, get, "/allowed"))
    loop.close()
"""


def test_work_that_outlives_its_world_cannot_reach_the_shells_server(pytester, monkeypatch):
    paths = []
    with receiver(lambda request: (paths.append(request.path), request.reply())) as production:
        monkeypatch.setenv("SCHEDULER0_BASE_URL", production.url)
        pytester.makepyfile(LEFT_RUNNING)
        result = pytester.runpytest_subprocess()
    assert (paths, result.ret) == (["/allowed"] * 5, 0)


BEHIND_A_PROXY = """
import os
import httpx, pytest, requests

@pytest.mark.parametrize("client", [requests, httpx, httpx.Client()])
def test_with_a_world(scheduler0_mock, client):
    assert client.get(os.environ["SCHEDULER0_BASE_URL"] + "/api/v1/healthcheck").json()["success"]
    assert os.environ["no_proxy"] == os.environ["NO_PROXY"] == "intranet,127.0.0.1"

def test_without_a_world():
    assert os.environ["SCHEDULER0_BASE_URL"] == "production"
"""


@pytest.mark.parametrize("variable", ["http_proxy", "ALL_PROXY"])
def test_the_shells_proxy_gets_no_request_for_a_world(pytester, monkeypatch, variable):
    paths = []
    with receiver(lambda request: (paths.append(request.path), request.reply())) as proxy:
        for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
            monkeypatch.delenv(name)
        for name, value in {"SCHEDULER0_BASE_URL": "production", "NO_PROXY": "intranet", variable: proxy.url}.items():
            monkeypatch.setenv(name, value)
        pytester.makepyfile(BEHIND_A_PROXY)
        result = pytester.runpytest_subprocess()
    assert paths == []
    result.assert_outcomes(passed=4)


def test_the_shells_server_may_be_the_mock_of_the_run(pytester, monkeypatch):
    with Server() as server:
        monkeypatch.setenv("SCHEDULER0_BASE_URL", server.url)
        monkeypatch.setenv("SCHEDULER0_MOCK_URL", server.url.replace("127.0.0.1", "localhost"))
        pytester.makepyfile("def test_it(scheduler0_mock):\n    scheduler0_mock.client().list_projects()")
        pytester.runpytest_subprocess().assert_outcomes(passed=1)


def test_a_follower_redirects_to_its_own_world(scheduler0_mock, cli):
    world = scheduler0_mock
    world.fault("follower")
    for name in "ab":
        write = {"json": {**PROJECT, "name": name}, "headers": LOGIN, "allow_redirects": False, "timeout": 10}
        location = requests.post(f"{world.url}/api/v1/projects", **write).headers["Location"]
        assert location == f"{world.url}/__leader/api/v1/projects"
        assert requests.post(location, **write).status_code == 201
    health = [requests.get(f"{world.url}{node}/api/v1/healthcheck", timeout=10).json() for node in ("", "/__leader")]
    assert [each["data"]["raftStats"]["state"] for each in health] == ["Follower", "Leader"]
    assert health[0]["data"]["leaderAddress"] == health[1]["data"]["leaderAddress"]
    cli("save", "bug.json", "--url", world.url, check=True)
    assert "every response matches" in cli("replay", "bug.json").stdout


def test_the_proxys_report_refuses_a_foreign_host(program, scheduler0_mock):
    command = [program, "proxy", "--target", scheduler0_mock.url, "--listen", "127.0.0.1:0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as proxy:
        url = proxy.stdout.readline().split()[2] + "/__proxy/report"
        responses = [requests.get(url, headers={"Host": host}, timeout=10) for host in ("shop.example", "localhost")]
        proxy.terminate()
    assert [each.status_code for each in responses] == [403, 200]


@pytest.mark.parametrize("path", ["file:dev.db", ":memory:"])
def test_a_database_that_sqlite_would_not_take_as_a_path_is_refused(cli, tmp_path, path):
    result = cli("serve", "--port=0", "--database", path)
    assert (result.returncode, list(tmp_path.iterdir())) == (2, []) and "is not a path" in result.stderr


TOKEN = "k3Jd8Zq1Lm0Xv7Rt5Yb2Nc9W"
SECRETS = [
    TOKEN, "1A530637289A03B07199A44E8D531427", "eyJhbGciOiJub25lIn0.eyJzdWIiOiIxIn0.c2ln", "open-sesame", "hush-hush",
]


def test_everyday_secrets_reach_no_shared_file(scheduler0_mock, cli, tmp_path):
    world = scheduler0_mock
    path = f"/hooks/scheduler0/oauth2callback/{TOKEN};jsessionid={SECRETS[1]}"
    data = {"note": SECRETS[2], "headers": [{"name": "X-Token", "value": SECRETS[3]}]}
    data["run"] = f"sync --token {SECRETS[4]}"

    def post(route, body):
        return requests.post(f"{world.url}/api/v1/{route}", json=body, headers=LOGIN, timeout=10).json()["data"]

    executor = {"name": "chat", "type": "webhook_url", "webhookMethod": "POST", "createdBy": "me"}
    executor = post("executors", {**executor, "webhookUrl": f"https://chat.invalid{path}"})["id"]
    job = {"projectId": 123, "executorId": executor, "timezone": "UTC", "createdBy": "me", "data": json.dumps(data)}
    task = post("jobs", [{**job, "startDate": "2026-01-01T09:00:00Z"}])
    assert requests.get(f"{world.url}/api/v1/async-tasks/{task}", headers=LOGIN, timeout=10).ok
    world.advance(days=1)
    export = ["export", "--base-url", world.url, "--api-key=api-key", "--api-secret=api-secret", "--account-id=123"]
    texts = {"export": cli(*export, check=True).stdout, "jobs": cli("jobs", "1", "--url", world.url).stdout}
    routes = ["deliveries", "deliveries/1", "requests/1", "requests/2", "requests.har", "test/summary", "recording"]
    for route in routes:
        texts[route] = requests.get(f"{world.url}/__admin/{route}", timeout=10).text
    assert [(name, secret) for name, text in texts.items() for secret in SECRETS if secret in text] == []
    assert "/hooks/scheduler0/oauth2callback/REMOVED" in texts["export"] and task in texts["requests.har"]
    assert path in cli(*export, "--keep-data").stdout
    (tmp_path / "bug.json").write_text(texts["recording"])
    assert "every response matches" in cli("replay", "bug.json").stdout
