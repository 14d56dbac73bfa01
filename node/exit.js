// A world whose runner offers no hook is judged when the process ends.
"use strict";
const { AsyncResource } = require("node:async_hooks");
const process = require("node:process");

/** @typedef {import("./ending.js").Ending} Ending */

/** @type {Map<Ending, () => Promise<void>>} */
const lastSteps = new Map();

/** @param {Ending} ending */
function closeAtExit(ending) {
  atExit(ending, () => closeIfOpen(ending));
}

/** @param {Ending} ending */
function judgeAtExit(ending) {
  atExit(ending, () => ending.judgeIfOpen().catch(failProcess));
}

/** @param {Ending} ending @param {() => Promise<void>} step It replaces the world's earlier one. */
function atExit(ending, step) {
  if (lastSteps.size === 0) process.once("beforeExit", runLastSteps);
  for (const each of lastSteps.keys()) if (each.isClosed) lastSteps.delete(each);
  lastSteps.set(ending, step);
}

function runLastSteps() {
  lastSteps.forEach((step) => step());
  lastSteps.clear();
}

/**
 * It sets the exit code itself, because Node 20 ignores an error in the `after` hook of a file.
 * @param {Ending} ending
 */
async function closeIfOpen(ending) {
  if (!ending.isClosed) await ending.close(ending.endsWithTest || undefined).catch(failProcess);
}

/** @param {Error} error */
function failProcess(error) {
  console.error(`scheduler0-mock: ${error.message}`);
  setExitCode();
  // Mocha overwrites the code while the process exits.
  process.off("exit", setExitCode).on("exit", setExitCode);
}

const addFailedTest = AsyncResource.bind((/** @type {Error} */ error) =>
  require("node:test").test("the world of a suite closes", () => Promise.reject(error))
);

/**
 * Node 22 reports an error in a suite's `after`, and exits 0 all the same. Its `--test` also ignores the exit code of
 * such a file, and counts only failed tests.
 * @param {Error} error
 */
function failSuite(error) {
  setExitCode();
  if (process.env.NODE_TEST_CONTEXT && process.versions.node.startsWith("22.")) addFailedTest(error);
}

function setExitCode() {
  process.exitCode ||= 1;
}

module.exports = { closeAtExit, closeIfOpen, failProcess, failSuite, judgeAtExit };
