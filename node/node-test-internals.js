// A context of `node:test` shows neither a suite's tests nor whether a test is a todo. The runner's own objects do.
"use strict";
const { createHook, executionAsyncResource } = require("node:async_hooks");
const process = require("node:process");

/**
 * @type {{
 *   error?: Error, passed?: boolean, isTodo?: boolean, skipped?: boolean, startTime?: bigint, finished?: boolean,
 *   parent?: object, signal?: AbortSignal,
 * }[]}
 */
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
if ((process.env.SCHEDULER0_SWEEP || process.env.NODE_TEST_CONTEXT) && !process.env.JEST_WORKER_ID) collectTests();

/** @param {import("node:test").TestContext} t */
function isTodo(t) {
  return tests.some((test) => test.isTodo && test.signal === t.signal);
}

/**
 * This also knows of a skip through another context of the same test, since a `beforeEach` may get its own.
 * @param {import("node:test").TestContext} t
 */
function wasSkipped(t) {
  return tests.some((test) => test.skipped && test.signal === t.signal);
}

/**
 * For a world that has no context, returns a function that says whether its test has been skipped. The caller's test
 * is known only before its first `await`. Later it is one of those that run when the world is created or judged.
 * @returns {() => boolean}
 */
function watchCallersSkip() {
  const caller = executionAsyncResource();
  // A world that outlasts its test is shared with others.
  if (isTest(caller)) return () => caller.skipped === true && !caller.finished;
  // The world of a `beforeEach` may be judged long after its test: Node 20 runs no `afterEach` for a skipped one.
  const owners = runningTests();
  return () => areSkipped(owners) || areSkipped(runningTests());
}

/** @param {typeof tests} owners */
function areSkipped(owners) {
  return owners.length > 0 && owners.every((test) => test.skipped);
}

/** The tests that are running, without those that only wait for a subtest. */
function runningTests() {
  const running = tests.filter((test) => isTest(test) && test.startTime && !test.finished);
  return running.filter((test) => !running.some(({ parent }) => parent === test));
}

/** @param {object} resource It may also be a suite, a hook, the file's root or any other asynchronous resource. */
function isTest(resource) {
  return resource.constructor?.name === "Test" && Boolean(resource.parent);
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

module.exports = { canReadTests, collectTests, isTodo, wasSkipped, watchAllTests, watchCallersSkip };
