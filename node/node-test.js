// Ties a world to a test or a suite of `node:test`.
"use strict";
const process = require("node:process");
const { closeAtExit, closeIfOpen, failProcess } = require("./exit.js");
const { relativePath, testName } = require("./names.js");
const { nodeOptions } = require("./node-options.js");
const { canReadTests, collectTests, isTodo, wasSkipped } = require("./node-test-internals.js");

/** @typedef {import("node:test").TestContext} TestContext */
/** @typedef {import("./ending.js").Ending} Ending */

/** @type {Ending[]} */
const ofSuites = [];

/**
 * The context that a suite's `before` gets has a name and a signal, but no hooks.
 * @param {unknown} value
 */
function isContext(value) {
  return typeof value?.after === "function" || typeof value?.signal?.aborted === "boolean";
}

/**
 * Whether this is the context of a `before` at the top of a file.
 * @param {TestContext} t
 */
function isRoot(t) {
  return t.name === "<root>";
}

/** @param {TestContext} t @returns {import("./names.js").Identity} */
function describeContext(t) {
  const file = relativePath(process.argv[1] ?? "");
  // `--test` starts a second process, so a file that was run without it is rerun without it.
  const node = ["node", ...nodeOptions(), ...process.env.NODE_TEST_CONTEXT ? ["--test"] : []];
  if (isRoot(t)) return { name: file, command: [...node, file] };
  const title = t.fullName ?? t.name;
  // A subtest runs only if the tests around it do.
  const patterns = [...new Set([...title.split(" > "), t.name])].map((part) => `--test-name-pattern=${exactly(part)}`);
  const command = [...node, ...patterns, file];
  // A test and its hooks may get different contexts, but they share the signal.
  return { name: testName(t.signal ?? t, file, title), command };
}

/** @param {TestContext} t @param {Ending} ending */
function closeWithTest(t, ending) {
  ending.isFollowed = true;
  if (!t.after || isRoot(t)) return closeWithSuite(t, ending);
  ending.print = printerOf(t);
  ending.wasCutShort = watchSkip(t);
  afterTest(t, async (failed) => {
    ending.isFollowed = false;
    await ending.close(failed);
    if (failed) await ending.reportFailure();
  });
}

/**
 * A context does not show that its test was skipped.
 * @param {TestContext} t @returns {() => boolean}
 */
function watchSkip(t) {
  const skip = t.skip;
  let isSkipped = false;
  t.skip = (...reason) => {
    isSkipped = true;
    return skip.apply(t, reason);
  };
  return () => isSkipped || wasSkipped(t);
}

/**
 * A suite or a file has no outcome, so the exit code has to tell whether a test has failed.
 * @param {TestContext} t @param {Ending} ending
 */
function closeWithSuite(t, ending) {
  if (ofSuites.length === 0) process.once("exit", reportSuites);
  ofSuites.push(ending);
  if (t.after) t.after(() => closeIfOpen(ending));
  else closeAtExit(ending);
}

function reportSuites() {
  if (process.exitCode) ofSuites.forEach((ending) => ending.showKeptReport());
}

/** @param {TestContext} t @param {Ending} ending */
function judgeWithTest(t, ending) {
  if (typeof t?.after !== "function") throw new TypeError("attach takes the context of a node:test test");
  const isSkipped = watchSkip(t);
  const judge = ending.beginTest();
  afterTest(t, (failed) => judge(failed, isSkipped(), printerOf(t)));
}

/**
 * Has a sweep told of the first failure of a test or of its subtests, before the next subtest begins.
 * @param {TestContext} t @param {import("./sweep.js").SweepFacts} sweep
 */
function watchTest(t, sweep) {
  sweep.watch(() => ({ error: !t.passed && !isTodo(t) && (t.error?.cause ?? t.error) }));
  t.afterEach?.(async () => {
    await sweep.checkRunner("node:test", canReadTests);
    await sweep.reportFirstFailure();
  });
}

/**
 * Calls `finish` once, however the test ends.
 *
 * `node:test` runs hooks in the order of their registration, and none after one that throws. Ours has to come last:
 * the test's own hooks may use the world, and strict mode must not keep them from running.
 * @param {TestContext} t @param {(failed: boolean) => Promise<void>} finish
 */
function afterTest(t, finish) {
  const after = t.after.bind(t);
  let hooks = 0, subtestFailed = false, finishing;
  const finishOnce = () => finishing ??= finish(subtestFailed || !t.passed);
  function finishLast() {
    const number = ++hooks;
    after(() => number === hooks ? finishOnce() : undefined);
  }
  collectTests();
  t.afterEach((subtest) => void (subtestFailed ||= !subtest.passed && !isTodo(subtest)));
  t.after = (...hook) => {
    after(...hook);
    finishLast();
  };
  finishLast();

  // The signal fires when a test is over, also if a timeout or another hook has kept ours from running.
  const finishLate = () => void (finishing ?? finishOnce().catch(failProcess));
  if (t.signal?.aborted) finishLate();
  else t.signal?.addEventListener("abort", finishLate);
}

/**
 * A test that is over drops its diagnostics.
 * @param {TestContext} t @returns {import("./ending.js").Print}
 */
function printerOf(t) {
  return (text) => t.signal?.aborted ? console.error(text) : text.split("\n").forEach((line) => t.diagnostic(line));
}

/** @param {string} text */
function exactly(text) {
  const code = (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, "0")}`;
  return `^${text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replace(/\p{Cc}/gu, code)}$`;
}

module.exports = { closeWithTest, describeContext, isContext, isRoot, judgeWithTest, watchTest };
