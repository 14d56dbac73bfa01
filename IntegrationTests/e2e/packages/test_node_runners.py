"""The Node package under node:test, Jest, ts-jest and Mocha, and beside Express and nock."""

import json
import re
import shutil

import pytest
from support.checkout import ROOT
from support.client_packages import PACKAGES, assert_verdicts, newer_tool, run, samples, succeed, sweep, tap_results

from scheduler0_mock import Server

pytestmark = pytest.mark.extra
TOOLS = ROOT / ".venv/node-tools/usr"
JEST = ["node", TOOLS / "bin/jest", "--runInBand", "--testTimeout=60000"]
MOCHA = ["node", TOOLS / "bin/mocha", "--timeout=60000"]
# Loaded this early, the package cannot add its hooks, so it knows as little as under an unknown runner.
MOCHA_WITHOUT_HOOKS = [*MOCHA, "--require=./node_modules/scheduler0-mock/index.js"]


@pytest.fixture(scope="module")
def project(tmp_path_factory):
    """A CommonJS project."""
    succeed(ROOT, "node/test/debian-tools")
    folder = shutil.copytree(PACKAGES / "node", tmp_path_factory.mktemp("project"), dirs_exist_ok=True)
    (folder / "package.json").write_text("{}")
    shutil.copytree(ROOT / "node", folder / "node_modules/scheduler0-mock")
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("NODE_PATH", str(TOOLS / "share/nodejs"))
        yield folder


def reported(output):
    return sorted(re.findall(r"scheduler0-mock: \S+/worlds/\S+?-js-(\S+)-1$", output, re.MULTILINE))


@pytest.fixture(params=["installed", "newer"])
def node(request):
    return "node" if request.param == "installed" else newer_tool("nodejs=24", "node")


FAILING_HANDLERS = """
const assert = require("node:assert"), express = require("express");
const test = globalThis.test ?? require("node:test"), { withWorld } = require("scheduler0-mock");
const HANDLERS = {
  throws: () => () => assert.equal(1, 2),
  caught: (status) => express().use(() => assert.fail()).use((error, _, response, next) => response.sendStatus(status)),
  fetch: (status) => (request) => new Response(null, { status }),
  drops: () => (request, response) => request.socket.destroy(),
};
for (const name in HANDLERS) for (const status of [200, 400]) {
  test(`${name} ${status}`, () => withWorld(async (world) => {
    await world.deliverTo(HANDLERS[name](status), "/hook");
    await require("./job.js")(world);
    assert.equal((await world.advance("2d")).fired, 2);
  }));
}
"""


@pytest.mark.parametrize("runner", ["node:test", "jest"])
def test_the_response_alone_decides_whether_a_handler_fails_the_test(project, runner):
    (project / "handlers.test.js").write_text(FAILING_HANDLERS)
    command = [*JEST, "--verbose"] if runner == "jest" else ["node", "--test", "--test-reporter=tap"]
    _, output = run(project, *command, "handlers.test.js")
    assert re.findall(r"^ *(?:✓|ok \d+ -) (\w+ \d+)", output, re.MULTILINE) == ["caught 200", "fetch 200"], output
    assert "webhook-failed" in output and "| AssertionError" in output


def test_every_way_to_fail_prints_the_report_under_node_test(project, node):
    _, output = run(project, node, "--test", "--test-reporter=tap", "failures.js")
    failed = sorted(name for name, (has_passed, _) in tap_results(output).items() if not has_passed)
    assert (len(failed), reported(output)) == (9, failed), output
    for text in ["failed, 2 times", "| Error: <kaput>", "| Error: <served>", "in a callback", "still being handled"]:
        assert text in output
    assert "DOCTYPE" not in output


@pytest.mark.parametrize("runner", [JEST, MOCHA], ids=["jest", "mocha"])
def test_every_way_to_fail_prints_the_report(project, runner):
    _, output = run(project, *runner, "failures.spec.js")
    assert reported(output) == ["disposed", "hook-throws", "throws", "timeout"], output
    assert re.search("4 failed, 2 passed|4 failing", output), output
    assert "still being handled" in output and "did not exit" not in output


@pytest.mark.parametrize("runner", [JEST, MOCHA, ["node"]], ids=["jest", "mocha", "node"])
def test_only_a_passing_test_is_told_of_unused_set_up(project, runner):
    _, output = run(project, *runner, "unused.spec.js")
    assert re.findall(r"unused: the fault (\w+)", output) == ["stall"], output


def test_a_skip_excuses_only_its_own_tests_set_up(project, node):
    _, output = run(project, node, "--test", "skips.js")
    assert re.findall(r"unused: the fault (\w+)", output) == ["reset", "stall", "status", "starting"], output


@pytest.mark.parametrize("style", ["attached", "closed", "left open", "file"])
def test_a_suites_world_has_its_options(project, node, style):
    command = [node, "--test", "--test-reporter=tap", "suites.js"]
    assert "clock: frozen" not in succeed(project, *command, STYLE=style)
    assert "clock: frozen" in run(project, *command, STYLE=style, LEVEL="wrong")[1]
    code, output = run(project, *command, STYLE=style, SPEC="0 9 * * *")
    assert code == 1 and "strict mode is on" in output and "Write six fields" in output, output
    results = tap_results(output)
    assert (results["schedules"][0], results["has the options"][0]) == (style != "attached", True), output


NAMES = ["::lists", "::same title", "::same title #2", "::two worlds", "::two worlds"]
PLACES = [":6", ":6 #2", ":6 #3", ":6 #4", ":6 #5"]


@pytest.mark.parametrize(
    ("runner", "concurrent", "names"),
    [(JEST, "", NAMES), (MOCHA, "", NAMES), (JEST, "1", PLACES), (MOCHA_WITHOUT_HOOKS, "", PLACES)],
    ids=["jest", "mocha", "jest-concurrent", "unknown-runner"],
)
def test_two_tests_never_share_a_name(project, runner, concurrent, names):
    command = ["scheduler0-mock", "exec", "--report", "json=names.json", "--", *runner, "names.spec.js"]
    succeed(project, *command, CONCURRENT=concurrent)
    findings = json.loads((project / "names.json").read_text())["findings"]
    assert sorted(each["source"].removeprefix("names.spec.js") for each in findings) == names


def test_the_sweep_finds_the_bug_of_a_test_without_a_name(project):
    code, output, findings = sweep(project, "--budget=1", "--", *MOCHA_WITHOUT_HOOKS, "swept.js")
    assert (code, list(findings)) == (1, ["transient-503:listJobs"]), output


def test_a_test_can_accept_its_own_finding(project):
    code, output = run(project, "scheduler0-mock", "sweep", "--budget=1", "--timeout=5m", "--", *MOCHA, "swept.js",
                       ACCEPT="transient-503")
    assert (code, "accepted" in output.lower()) == (0, True), output


def test_require_and_import_give_the_same_objects(project):
    script = 'import("scheduler0-mock").then((api) => assert.deepEqual({ ...api }, require("scheduler0-mock")))'
    assert succeed(project, "node", "--eval", script) == ""


def test_the_types_fit_both_kinds_of_module(project):
    files = [shutil.copy(project / "types.ts", project / name) for name in ["types.mts", "types.cts"]]
    shutil.copytree(TOOLS / "share/nodejs/@types/node", project / "node_modules/@types/node")
    options = ["--strict", "--noEmit", "--skipLibCheck", "--module", "node16", "--target", "es2022"]
    succeed(project, "node", TOOLS / "bin/tsc", *options, *files)


def test_the_manuals_sample_passes_under_ts_jest(project):
    (sample,) = [each for each in samples("js") if "expect(" in each]
    (project / "manual.test.ts").write_text(sample + """
declare const test: Function, expect: Function;
const scheduleReport = (url: string) =>
  fetch(`${url}/__admin/jobs`, { method: "POST", body: '{"spec":"0 0 9 * * *"}' });
""")
    transform = {r"\.ts$": ["ts-jest", {"tsconfig": {"strict": True, "esModuleInterop": True, "types": []}}]}
    assert "1 passed" in succeed(project, *JEST, f"--transform={json.dumps(transform)}", "manual.test.ts")


def test_nock_is_told_what_to_allow(project):
    script = 'const nock = require("nock"); nock.disableNetConnect(); %s; require("scheduler0-mock").newWorld()'
    advice = re.search(r'nock\.enableNetConnect\("[\d.]+"\)', run(project, "node", "--eval", script % "")[1])[0]
    succeed(project, "node", "--eval", script % advice)


def test_await_using_deletes_the_world(project):
    (project / "using.mjs").write_text("""
import { newWorld } from "scheduler0-mock";
let kept;
{
  await using world = kept = await newWorld();
}
await kept.now().catch((error) => console.log(error.status));
""")
    assert succeed(project, newer_tool("nodejs=24", "node"), "using.mjs") == "410\n"


@pytest.mark.parametrize("runner", [["node"], JEST, MOCHA], ids=["node", "jest", "mocha"])
@pytest.mark.slow
def test_the_sweep_checks_handlers_and_ignores_hooks_after_a_failure(project, runner):
    assert_verdicts(project, *runner, "handlers.spec.js")


@pytest.mark.parametrize(
    "runner", [["node", "--test"], JEST, MOCHA, MOCHA_WITHOUT_HOOKS], ids=["node", "jest", "mocha", "unknown-runner"]
)
def test_strict_mode_judges_worlds_that_are_left_open(project, runner):
    assert "clock: frozen" not in succeed(project, *runner, "unclosed.spec.js")
    code, output = run(project, *runner, "unclosed.spec.js", SPEC="0 9 * * *")
    assert (code, len(reported(output))) == (1, 2), output
    assert "strict mode is on" in output and "cleaned up" in output, output


LEFT_OPEN = """
const test = globalThis.it ?? require("node:test"), { newWorld } = require("scheduler0-mock");
test("schedules", async () => void await require("./job.js")(await newWorld(), process.env.SPEC));
"""


@pytest.mark.parametrize(
    "runner", [["node", "--test"], JEST, MOCHA, MOCHA_WITHOUT_HOOKS], ids=["node", "jest", "mocha", "unknown-runner"]
)
def test_a_world_that_is_left_open_is_judged_with_no_option(project, runner):
    (project / "open.spec.js").write_text(LEFT_OPEN)
    succeed(project, *runner, "open.spec.js")
    code, output = run(project, *runner, "open.spec.js", SPEC="0 9 * * *")
    assert code == 1 and "does not show that the code works in production" in output, output


def sweep_shared_world(project, style, node="node", **variables):
    runner = {"jest": JEST, "mocha": MOCHA}.get(style, [node])
    options = ["--budget=1", "--skip=response-lost", "--timeout=5m", "--report=json=shared.json"]
    (project / "shared.json").unlink(missing_ok=True)
    run(project, "scheduler0-mock", "sweep", *options, "--", *runner, "shared.spec.js", STYLE=style, **variables)
    return [row["outcome"] for row in json.loads((project / "shared.json").read_text())["sweep"]]


@pytest.mark.parametrize("style", ["subtests", "attached", "unattached", "jest", "mocha"])
def test_the_sweep_stops_at_the_first_failure_in_a_shared_world(project, style):
    assert sweep_shared_world(project, style) == ["reported"]


def test_the_sweep_sees_the_tests_of_a_suite_in_a_newer_node(project):
    assert sweep_shared_world(project, "unattached", newer_tool("nodejs=24", "node")) == ["reported"]


@pytest.mark.parametrize("style", ["subtests", "mocha"])
def test_the_sweep_finds_a_hidden_error_in_a_shared_world(project, style):
    assert sweep_shared_world(project, style, HIDES="1") == ["finding"]


def test_a_failed_todo_does_not_switch_strict_mode_off(project, node):
    (project / "todo.js").write_text("""
require("node:test")("parent", async (t) => {
  await require("./job.js")(await require("scheduler0-mock").newWorld(t, { strict: true }), "0 9 * * *");
  await t.test("later", { todo: true }, () => Promise.reject(new Error("not yet")));
});
""")
    code, output = run(project, node, "--test", "todo.js")
    assert (code, "strict mode is on" in output) == (1, True), output


def test_a_missing_token_names_its_variable(project):
    script = 'require("scheduler0-mock").newWorld()'
    with Server(admin_token="t0ken") as server:
        _, output = run(project, "node", "--eval", script, SCHEDULER0_MOCK_URL=server.url)
    assert "SCHEDULER0_MOCK_TOKEN" in output


ENDS_WITH_WEBHOOKS_UNDER_WAY = """
const test = require("node:test"), { withWorld } = require("scheduler0-mock");
const job = { projectId: 123, executorId: 456, createdBy: "me", timezone: "UTC", spec: "@every 1h" };
for (let turn = 0; turn < 10; turn++) {
  test(`turn ${turn}`, () => withWorld(async (world) => {
    await world.deliverTo((request, response) => setTimeout(() => response.end(), 50), "/hook");
    await world.api("POST", "/jobs", Array(10).fill(job));
    await world.deliveries({ atLeast: 1, within: "10s" });
  }));
}
"""


def test_a_webhook_that_the_end_of_its_test_cuts_off_has_not_failed(project):
    (project / "cut-off.test.js").write_text(ENDS_WITH_WEBHOOKS_UNDER_WAY)
    output = succeed(project, "scheduler0-mock", "exec", "--", "node", "--test", "cut-off.test.js")
    assert "first-run-at-once" in output and "webhook-failed" not in output, output
