// A world for each test. index.d.ts documents what is exported.
"use strict";
const { begin } = require("./begin.js");
const { Ending } = require("./ending.js");
const { followRunner, runningTest } = require("./jest-and-mocha.js");
const { describePlace } = require("./names.js");
const { closeAtExit, closeWithTest, describeContext, isContext, judgeWithTest } = require("./node-test.js");
const { MockError } = require("./transport.js");

/** @type {typeof import("./index.d.ts").newWorld} */
async function newWorld(first, second) {
  if (isContext(first)) return (await open(first, second)).world;
  if (first && second) throw new TypeError("the first of newWorld's two arguments must be a context of node:test");
  return (await open(undefined, first ?? second)).world;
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
    sweep.errorOfTest = () => error;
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
  const running = context ? undefined : runningTest();
  const known = context ? describeContext(context) : running?.identity;
  const { world, handlers, sweep } = await begin(name ? { name } : known ?? describePlace(), options);
  // node:test wraps the error, Mocha keeps it in `err`, and Jest pairs it with the test's place.
  sweep.errorOfTest = () => context?.error?.cause ?? running?.test.err ?? running?.test.errors?.flat()[0];
  const ending = new Ending(world, handlers);
  world.close = ({ failed } = {}) => ending.close(failed);
  world.attach = (t) => judgeWithTest(t, ending);
  // Node 20 has this symbol outside Jest's sandbox only.
  world[Symbol.asyncDispose ?? Symbol.for("nodejs.asyncDispose")] = () => world.close();
  if (context) closeWithTest(context, ending);
  else followRunner(ending, running?.test);
  return { world, ending, sweep };
}

module.exports = { MockError, newWorld, withWorld };
