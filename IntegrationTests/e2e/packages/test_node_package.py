"""The Node package, as a project outside the checkout uses it."""

import json
import re
import shutil

import pytest
from support.checkout import ROOT
from support.client_packages import assert_stops, run, samples, servers, succeed, sweep

pytestmark = pytest.mark.extra
IMPORTS = """
import assert from "node:assert/strict";
import { describe, test } from "node:test";
import { newWorld } from "scheduler0-mock";
"""
FAILING = """
test("fails", async (t) => {
  const world = await newWorld(t);
  await world.deliverTo(function brokenHandler() { throw new Error("no tea"); }, "/hook");
  await world.call("POST", "jobs", { spec: "0 0 9 * * *" });
  assert.equal((await world.advance("1d")).failed, 0);
});
test("parent", async (t) => {
  await newWorld(t);
  await t.test("child", () => assert.fail());
});
test("hangs", { timeout: 3000 }, async (t) => {
  const timer = setInterval(() => {}, 100);
  t.after(() => clearInterval(timer));
  await newWorld(t);
  await new Promise(() => {});
});
test("strict", async (t) => {
  const world = await newWorld(t, { strict: true });
  t.after(() => console.log("cleaned up"));
  await world.call("POST", "jobs", { spec: "0 9 * * *" });
});
test("passes", (t) => newWorld(t));
"""
SWEPT = """
test("own calls", async (t) => { await (await newWorld(t)).api("GET", "/projects"); });
describe("projects", () => {
  test("it's (a/b)", async (t) => {
    const world = await newWorld(t);
    const headers = { "X-API-Key": world.apiKey, "X-Secret-Key": world.apiSecret, "X-Account-ID": world.accountId };
    const body = `[{"projectId":123,"executorId":456,"createdBy":"me","timezone":"UTC",
      "spec":"0 0 9 * * *","startDate":"2026-01-01T09:00:00Z"}]`;
    await fetch(`${world.url}/api/v1/jobs`, { method: "POST", headers, body }).catch(() => {});
    assert.equal((await world.jobs()).length, 1);
  });
});
"""
SCHEDULE_REPORT = """
function scheduleReport(url) {
  return fetch(`${url}/__admin/jobs`, { method: "POST", body: '{"spec":"0 0 9 * * *"}' });
}
"""


@pytest.fixture(scope="module")
def installed(tmp_path_factory):
    """A project with the package from a tarball."""
    folder = tmp_path_factory.mktemp("installed")
    (folder / "package.json").write_text('{"type": "module"}')
    succeed(folder, "npm", "pack", ROOT / "node")
    succeed(folder, "npm", "install", "--save-dev", "--no-audit", next(folder.glob("*.tgz")))
    return folder


@pytest.fixture
def project(installed, tmp_path):
    return shutil.copytree(installed, tmp_path, dirs_exist_ok=True)


@pytest.fixture
def example(project):
    ignore = shutil.ignore_patterns("node_modules")
    return shutil.copytree(ROOT / "Examples/node-digests", project, dirs_exist_ok=True, ignore=ignore)


@pytest.fixture(scope="module")
def tools():
    return succeed(ROOT, "node/test/debian-tools").splitlines()[-1]


def test_the_packages_own_tests_pass(program):
    output = succeed(ROOT / "node", "node", "--test", "--test-reporter=tap", SCHEDULER0_MOCK_BINARY=str(program))
    assert re.search(r"# pass [1-9]\d\n# fail 0", output)


def test_the_package_has_the_servers_version(cli):
    assert json.loads((ROOT / "node/package.json").read_text())["version"] in cli("--version").stdout


def test_the_manuals_sample_passes_with_the_package_from_a_folder(tmp_path):
    (tmp_path / "package.json").write_text("{}")
    (install,) = [sample for sample in samples("sh") if "npm install" in sample]
    succeed(tmp_path, "sh", "-ec", install.replace("../scheduler0-mock", str(ROOT)))
    (tmp_path / "a.test.mjs").write_text(samples("js")[0])
    assert "# pass 1" in succeed(tmp_path, "node", "--test", "--test-reporter=tap")


def test_the_manuals_suite_passes(project):
    hooks = 'import { after, before, beforeEach, it } from "node:test";'
    (project / "a.test.js").write_text(IMPORTS + hooks + samples("js")[2])
    assert "# pass 1" in succeed(project, "node", "--test", "--test-reporter=tap")


def test_a_failed_test_prints_its_world_and_saves_a_recording(project):
    (project / "a.test.js").write_text(IMPORTS + FAILING)
    code, output = run(project, "node", "--test", "--test-reporter=spec", SCHEDULER0_MOCK_SAVE="it's saved")
    reported = re.findall(r"scheduler0-mock: \S+/worlds/a-test-js-(\w+)-1", output)
    assert (code, reported) == (1, ["fails", "parent", "hangs", "strict"]), output
    for text in ["webhooks that failed:", "at brokenHandler", "strict mode is on", "cleaned up", "pass 1"]:
        assert text in output
    succeed(project, "sh", "-c", re.search(r"recording: (.*) --serve", output)[1])
    (server,) = servers(output)
    assert_stops(server)


def test_exec_provides_the_server_and_the_defaults(project):
    (project / "a.test.js").write_text(IMPORTS + """
for (const options of [{}, { apiLevel: "1.2", profile: "documented" }]) {
  const world = await newWorld(options), { apiLevel, profile } = await world.call("GET", "settings");
  console.log(apiLevel, profile, (await world.now()).getUTCFullYear());
}""")
    options = ["--api-level", "1.0", "--profile", "server", "--now", "2031-01-01"]
    command = ["--", "node", "a.test.js"]
    output = succeed(project, "scheduler0-mock", "exec", *options, *command, SCHEDULER0_MOCK_BINARY="/missing")
    assert "1.0 server 2031\n1.2 documented 2031" in output
    assert "1.2 realistic 2026\n1.2 documented 2026" in succeed(project, "scheduler0-mock", "exec", *command)


def test_exec_makes_node_trust_its_certificate_and_logs_a_rejection(project):
    (project / "a.test.js").write_text(IMPORTS + """
const world = await newWorld();
console.log(world.url, (await fetch(`${world.url}/api/v1/healthcheck`)).status);""")
    exec_tls = ["scheduler0-mock", "exec", "--tls", "--"]
    output = succeed(project, *exec_tls, "node", "a.test.js")
    assert re.search(r"^https://\S+ 200$", output, re.MULTILINE)
    assert "handshake" not in output
    code, output = run(project, *exec_tls, "env", "-u", "NODE_EXTRA_CA_CERTS", "node", "a.test.js")
    assert (code, output.count("probably because it rejects the certificate")) == (1, 1), output


@pytest.mark.parametrize(("program", "message"), [("/missing", "Install it with"), ("false", "failed to start")])
def test_a_server_that_cannot_start_is_reported(project, program, message):
    (project / "a.test.js").write_text(IMPORTS + "await newWorld();")
    code, output = run(project, "node", "a.test.js", SCHEDULER0_MOCK_BINARY=program)
    assert (code, message in output) == (1, True), output


def test_jest_runs_the_sample_and_reports_a_failed_tests_world(project, tools):
    (project / "a.test.js").write_text(samples("js")[1] + SCHEDULE_REPORT + """
import { jest } from "@jest/globals";
import { newWorld } from "scheduler0-mock";
test("closed by the test", async () => {
  jest.useFakeTimers();
  const world = await newWorld({ now: new Date("2030-01-01") });
  console.log(world.url);
  expect(await world.now()).toEqual(new Date("2030-01-01"));
  await world.close();
  await expect(world.now()).rejects.toThrow("410");
}, 60_000);
""")
    (project / "b.test.js").write_text("""
import { withWorld } from "scheduler0-mock";
test("fails", () => withWorld(async (world) => expect(await world.jobs()).toHaveLength(1)), 60_000);
""")
    jest = ["node", "--experimental-vm-modules", f"{tools}/usr/bin/jest", "--runInBand", "--testTimeout=60000"]
    _, output = run(project, *jest, "--transform={}", "--no-cache", NODE_PATH=f"{tools}/usr/share/nodejs")
    assert "1 failed, 2 passed" in output, output
    assert re.search(r"/worlds/b-test-js-fails-1\n +clock: frozen", output), output
    assert len(servers(output)) == 1
    assert "did not exit" not in output


def test_the_type_declarations_compile(project, tools):
    # Debian has Node's own types only in its package of Node.
    (project / "node.d.ts").write_text(
        'declare module "node:http" { export type RequestListener = (request: { url: string }, response: {}) => void }')
    (project / "a.ts").write_text("""
import { MockError, newWorld, withWorld } from "scheduler0-mock";
const world = await newWorld({ name: "t", after() {}, diagnostic() {} }, { now: new Date(), profile: "server" });
const fired: number = await withWorld(async (world) => (await world.advance("7d")).fired, { strict: true });
await world.deliverTo((request) => request.url.length + fired, "/hook");
const status: number = new MockError().status;
await world.fault("status", { status, where: { job: (await world.jobs())[0].id } });
// @ts-expect-error
await newWorld({ apiLevel: "2" });
""")
    options = ["--strict", "--noEmit", "--module", "node16", "--target", "es2022", "--lib", "es2022"]
    succeed(project, "node", f"{tools}/usr/bin/tsc", *options, "a.ts", "node.d.ts")


def test_the_sweep_finds_the_bugs_of_the_example(example):
    code, output, findings = sweep(example, "--", "node", "digests.test.mjs")
    assert (code, sorted(findings)) == (1, ["month-end", "response-lost:createJobs", "webhook-twice"]), output
    assert "digests.test.mjs::twelve digests a year" in output
    for reproduction in findings.values():
        assert run(example, "sh", "-c", reproduction)[0] == 1


def test_the_fixed_example_has_no_findings(example):
    succeed(example, "patch", "-p1", "-i", "fix.patch")
    code, output, findings = sweep(example, "--", "node", "digests.test.mjs")
    assert (code, findings) == (0, {}), output


def test_a_reproduction_runs_one_test(project):
    (project / "a.test.js").write_text(IMPORTS + SWEPT)
    _, output, findings = sweep(project, "--budget=2", "--", "node", "a.test.js")
    assert re.findall(r"(?:Test|Also in): +(.*)", output) == ["a.test.js::projects > it's (a/b)"], output
    code, output = run(project, "sh", "-c", findings["transient-503:createJobs"])
    assert (code, "# pass 0\n# fail 1" in output) == (1, True), output


def test_a_forgotten_path_fails_the_test(project):
    sample = samples("js")[0].replace(', "/hooks/report"', "").replace("reports, 7", "reports, 0")
    (project / "path.test.js").write_text(sample)
    code, output = run(project, "node", "path.test.js", SCHEDULER0_MOCK_STRICT="")
    assert code == 1 and "missing-handler: executor 456's webhooks went to a sink" in output, output
