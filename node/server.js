// The server of this process.
import childProcess from "node:child_process";
import process from "node:process";
import { clearTimeout, setTimeout } from "node:timers";

const START_LIMIT_MS = 15_000;
const SHARED = Symbol.for("scheduler0-mock.server");

/**
 * The fields of SCHEDULER0_EXEC, in which `exec` and `sweep` describe their server.
 * @typedef {object} Server
 * @property {string} url
 * @property {object} [settings]
 * @property {string} [apiLevel]
 * @property {boolean} [clock] Whether `exec` has set the clock.
 * @property {string[]} [acceptDifferences]
 * @property {Map<string, number>} [uses] Only of a server started here: how often each world name was used.
 */

/**
 * The server of `exec` or `sweep`, or else one that is started once for this process.
 * @returns {Server | Promise<Server>}
 */
export function sharedServer() {
  if (process.env.SCHEDULER0_EXEC) return JSON.parse(process.env.SCHEDULER0_EXEC);
  // Jest gives each test file its own modules and globals. Only Node's built-in modules are shared.
  return childProcess[SHARED] ??= startServer();
}

/** @returns {Promise<Server>} A server that ends when this process does. */
function startServer() {
  const program = process.env.SCHEDULER0_MOCK_BINARY || "scheduler0-mock";
  // These variables set the options of servers that people start. A test's server is the same everywhere.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("SCHEDULER0_MOCK_")));
  const child = childProcess.spawn(program, ["serve", "--port", "0", "--parent", `${process.pid}`], {
    env,
    stdio: ["ignore", "pipe", "pipe"],
  });
  const timeout = setTimeout(() => child.kill("SIGKILL"), START_LIMIT_MS);
  let output = "", log = "";
  return new Promise((resolve, reject) => {
    child.on("error", (error) => {
      const advice = "Install it with `pip install scheduler0_mock-*.whl` (see docs/installing.md), " +
        "or set SCHEDULER0_MOCK_BINARY to its path";
      reject(new Error(`cannot run ${program}: ${error.message}\n${advice}`));
    });
    child.on("close", (code, signal) => {
      reject(new Error(`${program} failed to start (${signal ?? `exit status ${code}`}): ${log}`));
    });
    child.stderr.on("data", (chunk) => log = (log + chunk).slice(-4096));
    child.stdout.on("data", (chunk) => {
      output += chunk;
      if (!output.includes("\n")) return;
      for (const handle of [child, child.stdout, child.stderr]) handle.unref();
      resolve({ url: output.split("\n")[0].split(" ").at(-1), uses: new Map() });
    });
  }).finally(() => clearTimeout(timeout));
}
