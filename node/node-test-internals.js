// A context of `node:test` shows neither a suite's tests nor whether a test is a todo. The runner's own objects do.
"use strict";
const { createHook } = require("node:async_hooks");
const process = require("node:process");

/** @type {{ error?: Error, passed?: boolean, isTodo?: boolean, finished?: boolean, signal?: AbortSignal }[]} */
const tests = [];
const collector = createHook({
  init(_id, type, _trigger, resource) {
    if (type === "Test") tests.push(resource);
  },
});

/** The functions below know only the tests that are declared after this call. */
function collectTests() {
  collector.enable();
}

// A suite declares its tests before it creates its world. Jest would add a collector for each of its files.
if (process.env.SCHEDULER0_SWEEP && !process.env.JEST_WORKER_ID) collectTests();

/** @param {import("node:test").TestContext} t */
function isTodo(t) {
  return tests.some((test) => test.isTodo && test.signal === t.signal);
}

/** Whether the runner's objects have been found, and have the fields that this package reads. */
function canReadTests() {
  const fields = ["error", "passed", "isTodo", "finished", "signal"];
  return tests.some((test) => fields.every((name) => name in test) && test.root?.name === "<root>");
}

/**
 * Has a sweep told of the next test that fails, since any test may share the world.
 * @param {import("./sweep.js").SweepFacts} sweep
 */
function watchAllTests(sweep) {
  const failedTests = () => tests.filter((test) => test.error && !test.passed && !test.isTodo);
  const earlier = new Set(failedTests());
  sweep.watch(() => {
    const failed = failedTests().filter((test) => !earlier.has(test));
    // The error of a parent only counts its failed subtests.
    const test = failed.find(({ error }) => error.failureType !== "subtestsFailed");
    return { error: test?.error.cause ?? test?.error, isNoticedLate: test?.finished };
  });
}

module.exports = { canReadTests, collectTests, isTodo, watchAllTests };
