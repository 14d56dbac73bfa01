// Ties a world to a test of Vitest.
"use strict";
const { testName } = require("./names.js");

/** @typedef {import("./index.d.ts").VitestContext} VitestContext */

/** @param {unknown} value */
function isVitestContext(value) {
  return typeof value?.onTestFinished === "function";
}

/** @param {VitestContext} context @returns {import("./names.js").Identity} */
function describeVitestTest({ task }) {
  const titles = [task.name];
  for (let suite = task.suite; suite; suite = suite.suite) if (suite.name) titles.unshift(suite.name);
  return { name: testName(task, task.file.filepath, titles.join(" > ")) };
}

/**
 * Vitest calls the hook after the test's `afterEach`, and fails the test if it throws.
 * @param {VitestContext} context @param {import("./ending.js").Ending} ending
 */
function closeWithVitestTest(context, ending) {
  const { task } = context;
  ending.wasCutShort = () => task.result?.state === "skip" || Boolean(task.result?.pending);
  context.onTestFinished(() => ending.close(task.result?.state === "fail"));
}

module.exports = { closeWithVitestTest, describeVitestTest, isVitestContext };
