// A world for each test. index.d.ts documents what is exported.
"use strict";
const process = require("node:process");
const { begin } = require("./begin.js");
const { Ending } = require("./ending.js");
const { closeAtExit, failSuite, judgeAtExit } = require("./exit.js");
const { canReadRunner, followRunner, runningTest, testFiles } = require("./jest-and-mocha.js");
const { describePlace } = require("./names.js");
const { closeWithTest, describeContext, isContext, isRoot, judgeWithTest, watchTest } = require("./node-test.js");
const { canReadTests, watchAllTests, watchCallersSkip } = require("./node-test-internals.js");
const { ownFrames } = require("./sweep.js");
const { MockError } = require("./transport.js");
const { closeWithVitestTest, describeVitestTest, isVitestContext } = require("./vitest.js");

/** @type {typeof import("./index.d.ts").newWorld} */
async function newWorld(first, second) {
  if (isVitestContext(first)) {
    const { world, ending } = await open(undefined, { name: describeVitestTest(first).name, ...second });
    closeWithVitestTest(first, ending);
    return world;
  }
  const context = isContext(first) ? first : undefined;
  if (!context && first && second) {
    throw new TypeError("the first of newWorld's two arguments must be a context of node:test or Vitest");
  }
  const { world, sweep } = await open(context, context ? second : first ?? second);
  // Only a test's own context tells of a failure without the runner's internals.
  if (context ? !context.after : process.env.NODE_TEST_CONTEXT) await sweep.checkRunner("node:test", canReadTests);
  else if (!context) await sweep.checkRunner("Jest or Mocha", canReadRunner);
  return world;
}

/** @type {typeof import("./index.d.ts").withWorld} */
async function withWorld(body, options) {
  const { world, ending, sweep } = await open(undefined, options);
  ending.endsWithTest = true;
  closeAtExit(ending);
  let result;
  try {
    result = await body(world);
  } catch (error) {
    sweep.watch(() => ({ error }));
    await world.close({ failed: true }).catch(console.error);
    throw error;
  }
  await world.close({ failed: false });
  return result;
}

/**
 * @param {import("node:test").TestContext | import("node:test").SuiteContext | undefined} context
 * @param {import("./index.d.ts").Options} [options]
 */
async function open(context, { name, ...options } = {}) {
  const opening = new Error();
  const isSkipped = watchCallersSkip();
  const running = context ? undefined : runningTest();
  const known = context ? describeContext(context) : running?.identity;
  const { world, sweep, ...parts } = await begin(name ? { name } : known ?? describePlace(), options);
  const ending = new Ending(world, parts);
  world.close = ({ failed } = {}) =>
    ending.close(failed).catch((error) => {
      if (isOfSuite()) failSuite(error);
      throw error;
    });
  function isOfSuite() {
    return !ending.endsWithTest && (context ? !context.after || isRoot(context) : !running?.test);
  }
  world.attach = (t) => {
    judgeWithTest(t, ending);
    watchTest(t, sweep);
  };
  // Node 20 has this symbol outside Jest's sandbox only.
  world[Symbol.asyncDispose ?? Symbol.for("nodejs.asyncDispose")] = () => world.close();
  if (context) {
    watchTest(context, sweep);
    closeWithTest(context, ending);
  } else {
    ending.wasCutShort = isSkipped;
    followRunner(ending, sweep, running?.test);
    judgeAtExit(ending);
  }
  watchAllTests(sweep);
  await sweep.begin(() => [...testFiles(), ...ownFrames(opening).map(({ file }) => file)]);
  return { world, ending, sweep };
}

module.exports = { MockError, newWorld, withWorld };
