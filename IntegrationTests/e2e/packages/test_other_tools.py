"""Where our files and packages meet other tools."""

import json
import os
import shutil
import sqlite3
import subprocess
import sys
from contextlib import closing

import pytest
from support.checkout import ROOT
from support.client_packages import newer_tool, run
from support.cluster_stand_in import envelope, gateway
from support.crowded_sink import create_jobs

from scheduler0_mock import Server

SUITE = """
const { after, before, describe, test } = require("node:test");
const { newWorld } = require("scheduler0-mock");
describe("suite", () => {
  let world;
  before(async () => world = await newWorld());
  after(() => world.close());
  test("a wrong path", () => fetch(`${world.url}/api/v1/job/1`));
});
"""
# This stands in for Vitest, which neither Debian nor conda-forge has.
VITEST = """
const { newWorld } = require("scheduler0-mock");
async function test(name, body) {
  const hooks = [], task = { name, file: { filepath: __filename }, result: { state: "run" } };
  await body({ task, signal: new AbortController().signal, onTestFinished: (hook) => hooks.push(hook) });
  task.result.state = "pass";
  console.log(name, await hooks[0]().then(() => "passed", (error) => error.message));
}
(async () => {
  await test("right", async (context) => (await newWorld(context)).api("GET", "jobs"));
  await test("wrong", async (context) => fetch(`${(await newWorld(context)).url}/api/v1/job/1`));
  await test("asserts", async (context) => {
    const world = await newWorld(context);
    await world.deliverTo(() => require("node:assert").equal(1, 2), "/due");
    await world.api("POST", "jobs", [{ projectId: 123, executorId: 456, createdBy: "me", timezone: "UTC",
      spec: "@daily" }]);
    await world.advance("1h");
  });
})();
"""


@pytest.fixture
def node_project(tmp_path):
    shutil.copytree(ROOT / "node", tmp_path / "node_modules/scheduler0-mock")
    return tmp_path


@pytest.mark.extra
@pytest.mark.parametrize("options", [["--test"], []])
@pytest.mark.parametrize("version", [22, 24])
def test_a_suites_failed_close_fails_the_run(node_project, version, options):
    (node_project / "suite.js").write_text(SUITE)
    code, output = run(node_project, newer_tool(f"nodejs={version}", "node"), *options, "suite.js")
    assert code == 1 and "unknown-route" in output, output


@pytest.mark.extra
def test_a_context_of_vitest_is_judged(node_project):
    (node_project / "vitest.js").write_text(VITEST)
    _, output = run(node_project, "node", "vitest.js")
    assert "right passed" in output and "wrong the test passed, but" in output and "webhook-failed" in output, output


@pytest.mark.extra
def test_a_boolean_in_the_toml_of_pytest_9_0_1(pytester):
    folder = ROOT / ".venv/pytest-9.0.1"
    if not folder.exists():
        subprocess.run(
            [sys.executable, "-m", "pip", "install", "-q", "--no-deps", "-t", folder, "pytest==9.0.1"], check=True)
    pytester.makepyprojecttoml("[tool.pytest]\nscheduler0_mock_strict = true")
    pytester.makepyfile("def test_it(scheduler0_mock): pass")
    code, output = run(pytester.path, sys.executable, "-m", "pytest", PYTHONPATH=f"{folder}:{os.environ['PYTHONPATH']}")
    assert code == 0 and "pytest-9.0.1" in output, output


def test_a_har_has_a_page_and_a_browsers_own_entries_are_not_checked(scheduler0_mock, cli, tmp_path):
    scheduler0_mock.client().get_project("123")
    har = scheduler0_mock.call("GET", "requests.har")
    (entry,), (page,) = har["log"]["entries"], har["log"]["pages"]
    assert entry["pageref"] == page["id"]
    request, response = entry["request"], entry["response"]
    cut = {**response, "content": {**response["content"], "text": '{"data":"'.ljust(1 << 20, "x")}}
    own = {**response, "status": 307, "headers": [{"name": "Non-Authoritative-Reason", "value": "HSTS"}]}
    tunnel = {**request, "method": "CONNECT", "url": "shop.example:443"}
    har["log"]["entries"] += [{**entry, "response": cut}, {**entry, "response": own}, {**entry, "request": tunnel}]
    (tmp_path / "a.har").write_text(json.dumps(har))
    result = cli("contract", "--har", "a.har", "--report=json=-")
    assert (result.returncode, len(json.loads(result.stdout)["unchecked"])) == (0, 3), result.stdout


def test_a_document_of_openapi_3_2_is_read_and_its_new_fields_are_listed(cli, scheduler0_mock, tmp_path):
    document = {**json.loads(cli("openapi").stdout), "openapi": "3.2.0", "$self": "https://shop.example/api"}
    (tmp_path / "api.json").write_text(json.dumps(document))
    login = ["--username=username", "--password=password", "--base-url", scheduler0_mock.url]
    result = cli("contract", *login, "--only=health", "--openapi=api.json", "--report=json=-")
    assert result.returncode == 0 and "$self" in str(json.loads(result.stdout)["uncheckedParts"])


def test_the_title_of_the_verdicts_annotation_fits(cli, tmp_path):
    checks = [{"story": "command", "name": f"{number} " + "long " * 100, "outcome": "failed"} for number in range(3)]
    (tmp_path / "a.json").write_text(json.dumps({"kind": "tests", "findings": [], "checks": checks}))
    annotation = cli("report", "a.json", "--report=github").stdout.splitlines()[-1]
    assert 0 < len(annotation.split("::")[1].partition("title=")[2].replace("%3A", ":")) <= 255


def test_a_database_with_other_pages_can_be_reset(tmp_path):
    with Server(database=tmp_path / "a.db") as server:
        create_jobs(server.world(), 1, start="2099-01-01T00:00:00Z")
    with closing(sqlite3.connect(tmp_path / "a.db")) as database:
        database.executescript("PRAGMA journal_mode = DELETE; PRAGMA page_size = 4096; VACUUM")
    with Server(database=tmp_path / "a.db") as server:
        assert len(server.world().jobs()) == 1
        server.world().reset()
        assert server.world().jobs() == []


def test_export_backs_off_and_asks_for_smaller_pages(cli):
    refusals = [envelope(429, "slow down", {"Retry-After": "0"})]

    def respond(request):
        if "jobs?limit=100" in request.target:
            return envelope(200, "x" * (64 << 20))
        return refusals.pop() if refusals else request.send(server.url)

    with Server() as server, gateway(respond) as front:
        create_jobs(server.world(), 100, start="2099-01-01T00:00:00Z")
        result = cli(
            "export", "--base-url", front.url, "--api-key=api-key", "--api-secret=api-secret", "--account-id=123")
    assert len(json.loads(result.stdout)["jobs"]) == 100 and "retrying in 0.5 s" in result.stderr, result.stderr
