// Jest and Mocha give a test no context. Hooks that are added when the package is loaded tell its name and its end.
"use strict";
const process = require("node:process");
const { testName } = require("./names.js");

/**
 * @typedef {object} Runner
 * @property {() => { test: object, identity: import("./names.js").Identity } | undefined} runningTest
 * @property {() => Map<object, unknown>} failures The error of each test and hook that has failed so far.
 * @property {() => string[]} files The test files that the runner has loaded.
 * @property {() => boolean} isReadable Whether the runner's internal state is as we know it.
 */

const HOOK_LIMIT_MS = 30_000;

/** @type {Map<import("./ending.js").Ending, { test?: object, failuresBefore: number }>} */
const followed = new Map();
/** @type {Map<import("./ending.js").Ending, import("./sweep.js").SweepFacts>} */
const openWorlds = new Map();
const runner = jestRunner() ?? mochaRunner();

/** The test that calls this, if the runner can tell. */
function runningTest() {
  return runner?.runningTest();
}

/** Any other runner is taken to start the test file itself, as `node:test` does. */
function testFiles() {
  return (runner?.files() ?? [process.argv[1]]).filter(Boolean);
}

function canReadRunner() {
  return runner ? runner.isReadable() : !process.env.JEST_WORKER_ID;
}

/**
 * Has the world's report printed when its test fails. A world without a test answers for all tests while it is open.
 * @param {import("./ending.js").Ending} ending @param {import("./sweep.js").SweepFacts} sweep @param {object} [test]
 */
function followRunner(ending, sweep, test) {
  if (!runner) return;
  ending.isFollowed = true;
  const earlier = runner.failures();
  ending.wasCutShort = () => runner.failures().size > earlier.size || test?.pending === true;
  followed.set(ending, { test, failuresBefore: earlier.size });
  openWorlds.set(ending, sweep);
  sweep.watch(() => ({ error: [...runner.failures()].find(([failed]) => !earlier.has(failed))?.[1] }));
}

/**
 * Runs in each of our hooks, since a hook of the user's can fail between any two.
 * @param {"beforeEach" | "afterEach" | "afterAll"} hook
 */
async function reportFailures(hook) {
  for (const [ending, sweep] of openWorlds) {
    if (ending.isClosed) openWorlds.delete(ending);
    else await sweep.reportFirstFailure().catch(console.error);
  }
  if (followed.size === 0) return;
  const failures = runner.failures().size;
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

/** Runs after all of the user's hooks, which may still use a world or close it. */
async function judgeOpenWorlds() {
  const messages = [];
  for (const ending of openWorlds.keys()) await ending.judgeIfOpen().catch((error) => messages.push(error.message));
  if (messages.length > 0) throw new Error(`in a world that was left open, ${messages.join("\n")}`);
}

/** @returns {Runner | undefined} */
function jestRunner() {
  // Jest has no public way for a library to learn that a test has failed.
  const key = Object.getOwnPropertySymbols(globalThis).find((symbol) => symbol.description === "JEST_STATE_SYMBOL");
  const state = key && globalThis[key];
  if (!state?.rootDescribeBlock?.hooks || !state.rootDescribeBlock.children) return undefined;
  // A hook that is added while tests run is an error.
  if (!state.hasStarted && globalThis.afterAll) {
    for (const hook of ["beforeEach", "afterEach", "afterAll"]) {
      globalThis[hook]?.(() => reportFailures(hook), HOOK_LIMIT_MS);
    }
    globalThis.afterAll(judgeOpenWorlds, HOOK_LIMIT_MS);
    // Jest runs hooks in the order of this list, so later ones are put in before ours.
    const { hooks } = state.rootDescribeBlock;
    hooks.push(state.currentDescribeBlock.hooks.pop());
    hooks.push = (hook) => hooks.splice(-1, 0, hook);
  }
  const testsIn = (block) => block.children?.flatMap(testsIn) ?? [block];
  return {
    runningTest() {
      const { testPath, currentTestName } = globalThis.expect?.getState?.() ?? {}, test = state.currentlyRunningTest;
      // Concurrent tests run while Jest names another one.
      if (!test || !testPath || testsIn(state.rootDescribeBlock).some((each) => each.concurrent)) return undefined;
      return { test, identity: { name: testName(test, testPath, currentTestName) } };
    },
    files: () => [globalThis.expect?.getState?.().testPath],
    isReadable: () => "currentlyRunningTest" in state && testsIn(state.rootDescribeBlock).every((test) => test.errors),
    failures() {
      const failed = testsIn(state.rootDescribeBlock).filter((test) => test.errors?.length > 0);
      // Jest pairs an error with the test's place.
      return new Map(failed.map((test) => [test, test.errors.flat().find(Boolean)]));
    },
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
  after("scheduler0-mock", function () {
    let outermost = this.test?.parent;
    while (outermost?.parent) outermost = outermost.parent;
    // A hook that is added this late runs last.
    outermost?.afterAll("scheduler0-mock", function () {
      this.timeout(HOOK_LIMIT_MS);
      return judgeOpenWorlds();
    });
  });
  function failuresIn(suite) {
    const hooks = ["beforeAll", "beforeEach", "afterEach", "afterAll"].flatMap((name) => suite.getHooks?.(name) ?? []);
    const own = [...suite.tests, ...hooks].filter((each) => each.state === "failed");
    return [...own.map((each) => [each, each.err ?? "failed"]), ...suite.suites.flatMap(failuresIn)];
  }
  const filesIn = (suite) => [...suite.tests.map((each) => each.file), ...suite.suites.flatMap(filesIn)];
  return {
    files: () => root ? filesIn(root) : [],
    isReadable: () => !root || typeof root.getHooks === "function",
    runningTest: () => test && { test, identity: { name: testName(test, test.file ?? "", test.fullTitle()) } },
    failures: () => new Map(root ? failuresIn(root) : []),
  };
}

module.exports = { canReadRunner, followRunner, runningTest, testFiles };
