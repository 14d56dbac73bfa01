// The server of this process.
"use strict";
const childProcess = require("node:child_process");
const { basename, isAbsolute } = require("node:path");
const process = require("node:process");
const { clearTimeout, setTimeout } = require("node:timers");
const { send } = require("./transport.js");

// Tests stub `spawn` after this module has been loaded.
const { spawn } = childProcess;

const START_LIMIT_MS = 15_000;
// The program must have the minor version of this package.
const MINOR_VERSION = "0.15";
const HOSTS_VARIABLE = "SCHEDULER0_MOCK_WEBHOOK_HOSTS";

/** @typedef {{ url: string, headers: Record<string, string>, isOurs: boolean }} Server */

// Jest gives each test file its own modules and globals. Only Node's built-in modules are shared.
const ofProcess = childProcess[Symbol.for("scheduler0-mock.process")] ??= {
  ownServer: undefined,
  checkedServers: new Set(),
  worldNames: new Map(),
  warnings: new Set(),
};

/**
 * The server of `exec` or `sweep`, or that of SCHEDULER0_MOCK_URL, or else one that is started once for this process.
 * @returns {Promise<Server>}
 */
async function findServer() {
  const program = process.env.SCHEDULER0_MOCK_BINARY || "scheduler0-mock", token = process.env.SCHEDULER0_MOCK_TOKEN;
  const given = givenURL();
  const url = given ?? await (ofProcess.ownServer ??= startServer(program));
  const server = { url, headers: token ? { Authorization: `Bearer ${token}` } : {}, isOurs: !given };
  if (!ofProcess.checkedServers.has(url)) await checkVersion(server, given ?? program);
  ofProcess.checkedServers.add(url);
  return server;
}

/** @returns {string | undefined} */
function givenURL() {
  const { SCHEDULER0_EXEC: exec, SCHEDULER0_MOCK_URL: url } = process.env;
  if (exec) return JSON.parse(exec).url;
  if (!url) return undefined;
  return (url.includes("://") ? url : `http://${url}`).replace(/(\/api\/v1)?\/*$/, "");
}

/** @param {Server} server @param {string} source The server's URL or its program. */
async function checkVersion({ url, headers }, source) {
  const { version } = await send("GET", `${url}/__admin/`, "health", headers).then(JSON.parse).catch((error) => {
    throw new Error(`cannot use the server at ${url}: ${error.message}`, { cause: error });
  });
  if (`${version}`.startsWith(`${MINOR_VERSION}.`)) return;
  throw new Error(
    `this package is of scheduler0-mock ${MINOR_VERSION}, but ${source} has version ${version}; ` +
      "use the same release for both",
  );
}

/** @param {string} program @returns {Promise<string>} The URL of a server that ends when this process does. */
function startServer(program) {
  // The other variables set the options of servers that people start. A test's server is the same everywhere.
  const isKept = ([name]) => !name.startsWith("SCHEDULER0_MOCK_") || name === HOSTS_VARIABLE;
  const env = Object.fromEntries(Object.entries(process.env).filter(isKept));
  const child = spawn?.(program, ["serve", "--port", "0", "--parent", `${process.pid}`], {
    env,
    stdio: ["ignore", "pipe", "pipe"],
  });
  if (!child?.spawnargs) {
    throw new Error(
      "cannot start the server, because child_process.spawn is stubbed. " +
        "Run the tests under `scheduler0-mock exec --`, which starts it for them",
    );
  }
  const timeout = setTimeout(() => {
    child.kill("SIGKILL");
    // The child of a wrapper script would keep them open.
    for (const stream of [child.stdout, child.stderr]) stream.destroy();
  }, START_LIMIT_MS);
  let output = "", log = "";
  return new Promise((resolve, reject) => {
    child.on("error", (error) => reject(new Error(`cannot run ${program}: ${error.message}\n${adviceFor(program)}`)));
    child.on("close", (code, signal) => {
      reject(new Error(`${program} failed to start (${signal ?? `exit status ${code}`}): ${log}`));
    });
    child.stderr.on("data", (chunk) => log = (log + chunk).slice(-4096));
    child.stdout.on("data", (chunk) => {
      output += chunk;
      if (!output.includes("\n")) return;
      for (const handle of [child, child.stdout, child.stderr]) handle.unref();
      resolve(output.split("\n")[0].split(" ").at(-1));
    });
  }).finally(() => clearTimeout(timeout));
}

/** @param {string} program */
function adviceFor(program) {
  if (isAbsolute(program) || basename(program) === program) {
    return "Install it with `pip install scheduler0_mock-*.whl` (see docs/reference/installing.md), " +
      "or set SCHEDULER0_MOCK_BINARY to its path";
  }
  return `It was looked for from ${process.cwd()}. Set SCHEDULER0_MOCK_BINARY to an absolute path`;
}

module.exports = { findServer, ofProcess };
