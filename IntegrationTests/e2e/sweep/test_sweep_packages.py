"""The facts that the Go and Node packages send, and those that the packages of 0.2.0 sent."""

import json
import shutil

import pytest
from support.checkout import ROOT
from support.client_packages import newer_tool, run, succeed, write_go_module

NODE_FILES = {
    "cron-spec.js": "exports.find = (plan) => plan.spec;",
    "app.js": """
exports.handler = (find) => (_request) => find();
exports.cancel = ({ url }) => fetch(`${url}/api/v1/jobs/1`, { method: "DELETE", body: '{"deletedBy":"me"}',
  headers: { "X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123" } });
""",
    "plans-spec.js": """
const { before, describe, test } = require("node:test"), { newWorld } = require("scheduler0-mock");
const app = require("./app.js"), helper = (plan) => plan.spec;
async function cancel(world, find) {
  await world.deliverTo(app.handler(find), "/due");
  await world.call("POST", "jobs", { spec: "0 0 9 * * *", startDate: "2026-01-01T09:00:00Z" });
  await app.cancel(world);
  return world.advance("1d");
}
test("application", async (t) => cancel(await newWorld(t), require("./cron-spec.js").find));
test("fake", async (t) => cancel(await newWorld(t), () => helper()));
describe("shared", () => {
  let world;
  before(async (t) => void (world = await newWorld(t)));
  test("hides", async () => require("node:assert").equal((await cancel(world, () => new Response())).fired, 0));
});
""",
    "changed.js": """
Error.prepareStackTrace = (error) => `${error}`;
require("node:test");
require("node:async_hooks").createHook = () => ({ enable() {} });
""",
}
GO_FILES = {
    "app.go": """package cases
import ("net/http"; "strings")
func Handler(find func(*int) int) http.HandlerFunc { return func(http.ResponseWriter, *http.Request) { find(nil) } }
func Find(plan *int) int { return *plan }
func Cancel(url string) {
    request, _ := http.NewRequest("DELETE", url+"/api/v1/jobs/1", strings.NewReader(`{"deletedBy":"me"}`))
    request.Header = http.Header{"X-Api-Key": {"api-key"}, "X-Secret-Key": {"api-secret"}, "X-Account-Id": {"123"}}
    http.DefaultClient.Do(request)
}
""",
    "app_test.go": """package cases
import ("testing"; "time"; "scheduler0mock")
func cancel(t *testing.T, find func(*int) int) {
    world := scheduler0mock.New(t)
    world.DeliverTo(Handler(find), "/due")
    world.Call("POST", "jobs", map[string]any{"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}, nil)
    Cancel(world.URL)
    world.Advance(24 * time.Hour)
}
func helper(plan *int) int { return *plan }
func TestApplication(t *testing.T) { cancel(t, Find) }
func TestFake(t *testing.T) { cancel(t, func(plan *int) int { return helper(plan) }) }
""",
}


def write(folder, files):
    for name, text in files.items():
        (folder / name).write_text(text)


def sweep(folder, *command):
    """Returns the rules that did not pass, in the order of their tests' names, and the output."""
    options = ["--budget=1", "--skip=response-lost", "--timeout=5m", "--report=json=report.json"]
    _, output = run(folder, "scheduler0-mock", "sweep", *options, "--", *command)
    rows = json.loads((folder / "report.json").read_text())["sweep"]
    return [row["rule"] for row in rows if row["outcome"] != "passed"], output


@pytest.fixture
def node_project(tmp_path):
    write(tmp_path, NODE_FILES)
    shutil.copytree(ROOT / "node", tmp_path / "node_modules/scheduler0-mock")
    return tmp_path


@pytest.mark.extra
def test_in_node_the_runner_and_not_a_suffix_makes_a_file_a_test(node_project):
    rules, output = sweep(node_project, "node", "plans-spec.js")
    assert rules == ["handler-accident", "handler-raised", "error-hidden"], output
    assert "Handler:   app.js:2 via cron-spec.js:1" in output and "self-check" not in output


@pytest.mark.extra
@pytest.mark.slow
def test_the_command_of_a_finding_has_the_users_options_and_not_nodes_defaults(node_project, monkeypatch):
    monkeypatch.setenv("PATH", str(newer_tool("nodejs=24", "node").parent), prepend=":")
    options = ["--stack-trace-limit=30", "--import", "node:os", "-r", "node:fs", "--test-timeout=60000"]
    _, output = sweep(node_project, "node", *options, "--test", "plans-spec.js")
    printed = output.partition(" -- node ")[2].partition(" --test '--test-name-pattern=")[0]
    assert sorted(printed.split()) == sorted(options), output


@pytest.mark.extra
def test_in_node_changed_internals_are_named_and_leave_only_risks(node_project):
    rules, output = sweep(node_project, "node", "--require=./changed.js", "plans-spec.js")
    assert rules == ["handler-raised", "handler-raised", "self-check-failed"], output
    assert "stacks cannot be read" in output and "tests of node:test cannot be read" in output


@pytest.mark.extra
def test_in_go_a_crash_in_a_fakes_helper_is_the_fakes(tmp_path):
    write(tmp_path, GO_FILES)
    write_go_module(tmp_path, "1.19")
    succeed(tmp_path, "go", "test", "-c")
    rules, output = sweep(tmp_path, "./cases.test")
    assert rules == ["handler-accident", "handler-raised"], output
    assert "Handler:   app.go:3 via app.go:4" in output and "self-check" not in output
