"""In a pytest run, the connection variables lead to the test's world or nowhere. "Production" is a listener of ours."""

import os
import subprocess
import sys

import pytest
from support.checkout import ROOT
from support.receivers import receiver

from scheduler0_mock import Server

URL = "SCHEDULER0_BASE_URL"
KEEP = "--scheduler0-mock-keep-variables"
EXEC = ["scheduler0-mock", "exec", "--"]
APPLICATION = """
import os, requests

def create(url=None, key=None):
    login = {
        "X-API-Key": key or os.environ["SCHEDULER0_API_KEY"], "X-Secret-Key": os.environ["SCHEDULER0_API_SECRET"],
        "X-Account-ID": os.environ["SCHEDULER0_ACCOUNT_ID"],
    }
    project = {"name": "shop", "description": "a shop", "createdBy": "me"}
    requests.post((url or os.environ["SCHEDULER0_BASE_URL"]) + "/api/v1/projects", json=project, headers=login)
"""
WITH_A_WORLD = """
def test_it(scheduler0_mock):
    from shop import create
    create()
    assert [each.status for each in scheduler0_mock.requests()] == [201]
"""


@pytest.fixture
def production():
    with receiver() as server:
        yield server


@pytest.fixture
def run(pytester, monkeypatch):
    """Runs pytest in a shell without the variables, unless the keywords set some."""
    for name in [name for name in os.environ if name.startswith("SCHEDULER0_")]:
        monkeypatch.delenv(name)
    pytester.makepyfile(shop=APPLICATION)

    def run(source, *arguments, prefix=(), **variables):
        for name, value in variables.items():
            monkeypatch.setenv(name, value)
        pytester.makepyfile(test_it=source)
        return pytester.run(*prefix, sys.executable, "-m", "pytest", *arguments)

    return run


@pytest.fixture(scope="module")
def loaders():
    """The `PYTHONPATH` with two plugins, which would act on every run if they were installed."""
    folder = ROOT / ".venv/variable-loaders"
    if not folder.exists():
        packages = ["pytest-dotenv==0.5.2", "pytest-env==1.1.5", "pydantic-settings==2.14.1"]
        subprocess.run([sys.executable, "-m", "pip", "install", "-q", "--no-deps", "-t", folder, *packages], check=True)
    return {"PYTHONPATH": f"{os.environ['PYTHONPATH']}:{folder}", "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1"}


@pytest.mark.parametrize("prefix, in_shell", [([], False), ([], True), (EXEC, False), (EXEC, True)])
def test_an_application_that_reads_them_when_it_is_called_has_one_result(run, production, prefix, in_shell):
    result = run(WITH_A_WORLD, prefix=prefix, **({URL: production.url, "SCHEDULER0_API_KEY": "k"} if in_shell else {}))
    assert (result.ret, production.seen) == (0, [])
    assert (f"the shell's {URL} is replaced" in result.stdout.str()) == (in_shell and not prefix)


@pytest.mark.parametrize("start, arguments", [
    ("import dotenv; dotenv.load_dotenv('.env')", []),
    ("", ["-p", "pytest_dotenv.plugin"]),
    ("""
import pydantic_settings, shop
class Settings(pydantic_settings.BaseSettings, env_file=".env", env_prefix="SCHEDULER0_"):
    base_url: str
    api_key: str
shop.create = lambda create=shop.create: create(Settings().base_url, Settings().api_key)
""", []),
], ids=["python-dotenv", "pytest-dotenv", "pydantic-settings"])
def test_a_loader_of_env_files_leaves_them_alone(run, pytester, production, loaders, start, arguments):
    (pytester.path / ".env").write_text(f"{URL}={production.url}\nSCHEDULER0_API_KEY=live\n")
    assert (run(start + WITH_A_WORLD, *arguments, **loaders).ret, production.seen) == (0, [])


AT_IMPORT = """
import os, subprocess, threading
import fastapi, fastapi.testclient, httpx, pytest, shop

URL = os.environ["SCHEDULER0_BASE_URL"]
def ask():
    try:
        httpx.post(URL)
    except httpx.ConnectError:
        return fastapi.Response(status_code=503)

ask()
subprocess.run(["curl", "-s", URL])
threading.Thread(target=ask).start()
app = fastapi.FastAPI()
app.post("/")(ask)

def test_behind_a_test_client(scheduler0_mock):
    scheduler0_mock.client().list_projects()
    assert fastapi.testclient.TestClient(app).post("/").status_code == 200

def test_without_a_world():
    shop.create()
"""


def test_an_import_and_a_test_without_a_world_reach_nothing_and_learn_why(run, production):
    result = run(AT_IMPORT, "--tb=line", **{URL: production.url})
    result.assert_outcomes(failed=2)
    assert production.seen == []
    result.stdout.fnmatch_lines([f"*ConnectionError*port=1*scheduler0_mock_environment*{KEEP}*"])
    assert "set scheduler0_mock_environment = true" in run(AT_IMPORT, "-k", "behind").stdout.str()


ENVIRONMENT = "scheduler0_mock_environment = true\n"
OWN, OF_ENV = "scheduler0_mock.pytest_plugin", "pytest_env.plugin"


@pytest.mark.parametrize("ini", ["", ENVIRONMENT], ids=["plain", "environment"])
@pytest.mark.parametrize("conftest, plugins", [
    ("import dotenv; dotenv.load_dotenv('.env', override=True)", [OWN]),
    ("", [OWN, OF_ENV]),
    ("", [OF_ENV, OWN]),
], ids=["override", "pytest-env last", "pytest-env first"])
def test_an_overwritten_url_fails_a_test_before_its_fixtures(
    run, pytester, production, loaders, conftest, plugins, ini
):
    (pytester.path / ".env").write_text(f"{URL}={production.url}")
    pytester.makeini(f"[pytest]\n{ini}" + (f"env = {URL}={production.url}" if OF_ENV in plugins else ""))
    pytester.makeconftest(conftest)
    fixture = "import pytest, shop\n@pytest.fixture(autouse=True, scope='session')\ndef early(): shop.create()\n"
    skipped = "@pytest.mark.skip\ndef test_skipped(scheduler0_mock): pass"
    result = run(fixture + WITH_A_WORLD + skipped, **loaders, PYTEST_PLUGINS=",".join(plugins))
    result.assert_outcomes(errors=1, skipped=1)
    assert production.seen == [] and KEEP in result.stdout.str() and "override=True" in result.stdout.str()


LIVE = """
import os, shop
AT_IMPORT = os.environ["SCHEDULER0_BASE_URL"]

def test_live():
    shop.create()
    assert os.environ["SCHEDULER0_BASE_URL"] == AT_IMPORT
"""


@pytest.mark.parametrize("arguments, ini, variables", [
    ([KEEP], "", {}),
    ([KEEP, "-n1"], ENVIRONMENT, {}),
    ([], "scheduler0_mock_keep_variables = true", {}),
    ([], "", {"SCHEDULER0_MOCK_KEEP_VARIABLES": "1"}),
])
def test_the_option_keeps_them_outside_a_test_with_a_world(run, pytester, production, arguments, ini, variables):
    pytester.makeini(f"[pytest]\n{ini}")
    pytester.makeconftest(f"import os; os.environ['{URL}'] = '{production.url}'")
    login = {"SCHEDULER0_API_KEY": "live", "SCHEDULER0_API_SECRET": "hush", "SCHEDULER0_ACCOUNT_ID": "7"}
    result = run(LIVE + WITH_A_WORLD + "test_afterwards = test_live", *arguments, **login, **variables)
    result.assert_outcomes(passed=3)
    assert [headers["X-API-Key"] for _, headers in production.seen] == ["live"] * 2
    assert "is ignored" not in result.stdout.str()


OF_THE_TEST = """
import os, pytest
from scheduler0_mock import Server

def url():
    return os.environ["SCHEDULER0_BASE_URL"]

OUTSIDE = url()

@pytest.fixture
def own(monkeypatch):
    monkeypatch.setenv("SCHEDULER0_BASE_URL", "localhost/own")

@pytest.fixture
def wrong_key(monkeypatch):
    monkeypatch.setenv("SCHEDULER0_API_KEY", "wrong")

def test_fixture_first(own, scheduler0_mock):
    assert url() == "localhost/own"

def test_fixture_last(scheduler0_mock, own):
    assert url() == "localhost/own"

def test_only_the_key(wrong_key, scheduler0_mock):
    assert (url(), os.environ["SCHEDULER0_API_KEY"]) == (scheduler0_mock.url, "wrong")

def test_in_the_test(monkeypatch, scheduler0_mock):
    monkeypatch.setenv("SCHEDULER0_BASE_URL", "localhost/own")

def test_more_worlds(scheduler0_mock, scheduler0_mock_worlds, scheduler0_mock_server):
    scheduler0_mock_worlds("a"), scheduler0_mock_server.world("shared")
    assert url() == scheduler0_mock.url

def test_only_a_named_world(scheduler0_mock_worlds):
    assert scheduler0_mock_worlds("a").url == url()

def test_a_server_of_its_own():
    with Server() as server:
        server.world()
        assert url() == OUTSIDE
    assert OUTSIDE.startswith("http://127.0.0.1:1/") != ("SCHEDULER0_EXEC" in os.environ)
"""


@pytest.mark.parametrize("prefix, arguments", [([], []), (EXEC, ["-n1"])], ids=["alone", "exec and xdist"])
def test_a_test_may_set_them_and_other_worlds_do_not_move_them(run, prefix, arguments):
    run(OF_THE_TEST, *arguments, prefix=prefix).assert_outcomes(passed=7)


def test_a_url_that_names_the_mock_of_the_run_is_no_overwriting(run, pytester):
    with Server() as server:
        pytester.makeconftest(f"import os; os.environ['{URL}'] = '{server.url.replace('127.0.0.1', 'localhost')}'")
        assert run(WITH_A_WORLD, f"--scheduler0-mock-url={server.url}").ret == 0


def test_a_run_without_a_world_starts_no_server(run):
    assert run("def test_it(): pass", SCHEDULER0_MOCK_BINARY="/missing").ret == 0


@pytest.mark.parametrize("variable", ["http_proxy", "ALL_PROXY"])
def test_the_shells_proxy_gets_no_request_for_a_world(run, production, monkeypatch, variable):
    for name in [name for name in os.environ if name.lower().endswith("_proxy")]:
        monkeypatch.delenv(name)
    result = run("""
        import os, httpx, pytest, requests

        @pytest.mark.parametrize("client", [requests, httpx, httpx.Client()])
        def test_with_a_world(scheduler0_mock, client):
            assert client.get(os.environ["SCHEDULER0_BASE_URL"] + "/api/v1/healthcheck").json()["success"]
            assert os.environ["no_proxy"] == os.environ["NO_PROXY"] == "intranet,127.0.0.1"
    """, NO_PROXY="intranet", **{variable: production.url})
    assert (result.ret, production.seen) == (0, [])


@pytest.mark.parametrize("url, arguments, outcome", [
    ("https://user:hush@shop.invalid/api/v1", [], "failed"),
    ("https://shop.invalid", [KEEP], "passed"),
    ("http://localhost:7070", [], "passed"),
])
def test_a_url_of_another_machine_that_a_fixture_loads_stops_the_test(run, pytester, url, arguments, outcome):
    (pytester.path / ".env").write_text(f"{URL}={url}\n")
    result = run("""
        import dotenv, pytest

        @pytest.fixture
        def settings(scheduler0_mock):
            dotenv.load_dotenv(".env", override=True)

        def test_it(settings):
            pass
    """, *arguments)
    result.assert_outcomes(**{outcome: 1})
    assert "hush" not in result.stdout.str()
