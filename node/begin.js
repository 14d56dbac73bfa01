// The set-up of a test's world. The server decides what the options and variables mean.
"use strict";
const { readFile } = require("node:fs/promises");
const process = require("node:process");
const { syncTime } = require("./following.js");
const { Handlers } = require("./handlers.js");
const { worldName } = require("./names.js");
const { findServer, ofProcess } = require("./server.js");
const { SweepFacts } = require("./sweep.js");
const { date, duration, withHTTPHeaders, World } = require("./world.js");

const OPTIONS = [
  "seed", "now", "clock", "profile", "quirks", "apiLevel", "deliveries", "executionQuota", "webhookTimeout", "faults",
  "strict", "acceptDifferences", "variant", "accept", "name", "leaseTtl", "syncTime",
  "flaskPrefix", "flaskTimezone", "flaskAuth", "flaskJobDefaults", "flaskJobStores", "flaskExecutors",
];

/**
 * @param {import("./names.js").Identity} test
 * @param {import("./index.d.ts").Options} options
 * @returns {Promise<{
 *   world: World, handlers: Handlers, sweep: SweepFacts, restoreTime: () => void, hasChecks: boolean,
 * }>}
 */
async function begin(test, options) {
  const unknown = Object.keys(options).find((name) => !OPTIONS.includes(name));
  if (unknown) {
    throw new TypeError(`newWorld takes a node:test context and the options ${OPTIONS.join(", ")}; not ${unknown}`);
  }
  const server = await findServer();
  const url = `${server.url}/worlds/${worldName(test.name ?? test.place, server)}`;
  const sweep = new SweepFacts(url, server.headers, Boolean(options.variant || process.env.SCHEDULER0_SWEEP));
  const handlers = new Handlers(sweep, (message) => world.call("POST", "test/handler-error", { message }));
  const world = new World(url, server.headers, handlers, sweep);
  world.reset = async () => {
    await world.call("POST", "reset");
    await setUp(world, test, options);
    sweep.beginNewTrace();
  };
  try {
    const { login, warnings, rules } = await setUp(world, test, options);
    for (const [name, value] of Object.entries(login)) world[name] = `${value ?? ""}`;
    for (const warning of warnings) warn(warning);
    const restoreTime = options.syncTime ? await syncTime(url) : () => {};
    return { world, handlers, sweep, restoreTime, hasChecks: rules.length > 0 || Boolean(options.variant) };
  } catch (error) {
    await world.call("DELETE", "test?failed=true").catch(() => {}); // The world may not exist.
    throw error;
  }
}

/**
 * @param {World} world
 * @param {import("./names.js").Identity} test
 * @param {import("./index.d.ts").Options} options
 */
async function setUp(world, test, { seed, now, webhookTimeout, leaseTtl, acceptDifferences, ...options }) {
  const variables = Object.entries(process.env).filter(([name]) => /^SCHEDULER0_(MOCK_|EXEC$|BASE_URL$)/.test(name));
  const profilePath = process.env.SCHEDULER0_MOCK_PROFILE_FILE;
  const begun = await world.call("PUT", "test", {
    ...test,
    options: {
      ...options,
      faults: eachFault(options.faults),
      now: date(now),
      webhookTimeout: duration(webhookTimeout),
      leaseTtl: duration(leaseTtl),
      acceptDifferences: [acceptDifferences ?? []].flat(),
    },
    environment: Object.fromEntries(variables),
    // The server knows whether it needs this file, and says so if it is missing.
    profileFile: profilePath ? await readFile(profilePath, "base64").catch(() => null) : null,
    seedFollows: seed !== undefined,
    report: true,
  });
  if (seed === undefined) return begun;
  const isFile = typeof seed === "string" || typeof seed.href === "string";
  const body = isFile ? await readFile(seed) : seed.faults ? { ...seed, faults: eachFault(seed.faults) } : seed;
  return world.call("PUT", "test/seed", body).catch((error) => {
    if (isFile) error.message = `${seed}: ${error.message}`;
    throw error;
  });
}

/**
 * Applies `withHTTPHeaders` to a list of faults, or to faults by name. The server rejects anything else.
 * @param {unknown} faults
 */
function eachFault(faults) {
  if (Array.isArray(faults)) return faults.map(withHTTPHeaders);
  if (typeof faults !== "object" || !faults) return faults;
  return Object.fromEntries(Object.entries(faults).map(([name, fault]) => [name, withHTTPHeaders(fault)]));
}

/**
 * Prints each warning once in a process.
 * @param {string} warning @param {string} [cause] Warnings with the same cause count as one.
 */
function warn(warning, cause = warning) {
  if (!ofProcess.warnings.has(cause)) process.stderr.write(`scheduler0-mock: warning: ${warning}\n`);
  ofProcess.warnings.add(cause);
}

module.exports = { begin, warn };
