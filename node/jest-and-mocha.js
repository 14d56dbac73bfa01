// Jest and Mocha give a test no context. Hooks that are added when the package is loaded tell its name and its end.
"use strict";
const { testName } = require("./names.js");

/**
 * @typedef {object} Runner
 * @property {() => { test: object, identity: import("./names.js").Identity } | undefined} runningTest
 * @property {() => number} countFailures How many tests and hooks have failed so far.
 */

const HOOK_LIMIT_MS = 30_000;

/** @type {Map<import("./ending.js").Ending, { test?: object, failuresBefore: number }>} */
const followed = new Map();
const runner = jestRunner() ?? mochaRunner();

/** The test that calls this, if the runner can tell. */
function runningTest() {
  return runner?.runningTest();
}

/**
 * Has the world's report printed when its test fails. A world without a test answers for all tests while it is open.
 * @param {import("./ending.js").Ending} ending @param {object} [test]
 */
function followRunner(ending, test) {
  if (!runner) return;
  ending.isFollowed = true;
  followed.set(ending, { test, failuresBefore: runner.countFailures() });
}

/**
 * Runs in each of our hooks, since a hook of the user's can fail between any two.
 * @param {"beforeEach" | "afterEach" | "afterAll"} hook
 */
async function reportFailures(hook) {
  if (followed.size === 0) return;
  const failures = runner.countFailures();
  for (const [ending, world] of followed) {
    // A `withWorld` without a test may belong to a concurrent one. It has timed out if it outlasts them all.
    if (ending.endsWithTest && !world.test && (ending.isClosed || hook !== "afterAll")) continue;
    if (failures > world.failuresBefore) {
      world.failuresBefore = failures;
      const isAbandoned = ending.endsWithTest && !ending.isClosed;
      await (isAbandoned ? ending.close(true) : ending.reportFailure()).catch(console.error);
    }
    if (hook !== "afterEach" && (ending.isClosed || world.test)) followed.delete(ending);
  }
}

/** @returns {Runner | undefined} */
function jestRunner() {
  // Jest has no public way for a library to learn that a test has failed.
  const key = Object.getOwnPropertySymbols(globalThis).find((symbol) => symbol.description === "JEST_STATE_SYMBOL");
  const state = key && globalThis[key];
  if (!state?.rootDescribeBlock) return undefined;
  // A hook that is added while tests run is an error.
  if (!state.hasStarted) {
    for (const hook of ["beforeEach", "afterEach", "afterAll"]) {
      globalThis[hook]?.(() => reportFailures(hook), HOOK_LIMIT_MS);
    }
  }
  const testsIn = (block) => block.children?.flatMap(testsIn) ?? [block];
  return {
    runningTest() {
      const { testPath, currentTestName } = globalThis.expect?.getState?.() ?? {}, test = state.currentlyRunningTest;
      // Concurrent tests run while Jest names another one.
      if (!test || !testPath || testsIn(state.rootDescribeBlock).some((each) => each.concurrent)) return undefined;
      return { test, identity: { name: testName(test, testPath, currentTestName) } };
    },
    countFailures: () => testsIn(state.rootDescribeBlock).filter((test) => test.errors.length > 0).length,
  };
}

/** @returns {Runner | undefined} */
function mochaRunner() {
  const { specify, beforeEach, afterEach, after } = globalThis;
  if (![specify, beforeEach, afterEach, after].every((each) => typeof each === "function")) return undefined;
  let root, test;
  for (const [hook, add] of Object.entries({ beforeEach, afterEach, afterAll: after })) {
    add("scheduler0-mock", function () {
      this.timeout?.(HOOK_LIMIT_MS);
      root = this.test?.parent;
      test = hook === "beforeEach" ? this.currentTest : undefined;
      return reportFailures(hook);
    });
  }
  function failuresIn(suite) {
    const hooks = ["beforeAll", "beforeEach", "afterEach", "afterAll"].flatMap((name) => suite.getHooks?.(name) ?? []);
    const own = [...suite.tests, ...hooks].filter((each) => each.state === "failed").length;
    return suite.suites.reduce((sum, inner) => sum + failuresIn(inner), own);
  }
  return {
    runningTest: () => test && { test, identity: { name: testName(test, test.file ?? "", test.fullTitle()) } },
    countFailures: () => root ? failuresIn(root) : 0,
  };
}

module.exports = { followRunner, runningTest };
