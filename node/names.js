// What tests and their worlds are called.
"use strict";
const { randomBytes } = require("node:crypto");
const { dirname, relative, resolve } = require("node:path");
const process = require("node:process");
const { fileURLToPath } = require("node:url");
const { ofProcess } = require("./server.js");

/**
 * What the server is told about a test: its name and how to run it alone, or else its place in the source.
 * @typedef {{ name: string, command?: string[] } | { place: string }} Identity
 */

// A test may leave the folder.
const START_FOLDER = process.cwd();

/** @type {WeakMap<object, string>} */
const testNames = new WeakMap();
/** @type {Map<string, number>} */
const titleUses = new Map();

/** @param {string} file */
function relativePath(file) {
  return relative(START_FOLDER, resolve(START_FOLDER, file));
}

/**
 * All worlds of one test get one name. Two tests with the same title get different names.
 * @param {object} test @param {string} file @param {string} title
 */
function testName(test, file, title) {
  if (!testNames.has(test)) {
    const name = `${relativePath(file)}::${title}`, number = countUse(titleUses, name);
    testNames.set(test, number === 1 ? name : `${name} #${number}`);
  }
  return testNames.get(test);
}

/**
 * The line that has called the package.
 * @returns {Identity}
 */
function describePlace() {
  for (const [, source, line] of `${new Error().stack}`.matchAll(/[ (]((?:file:\/\/)?\/.*):(\d+):\d+\)?$/gm)) {
    const file = source.startsWith("file:") ? fileURLToPath(source) : source;
    if (dirname(file) !== __dirname) return { place: `${relativePath(file)}:${line}` };
  }
  return { place: relativePath(process.argv[1] ?? "") };
}

/**
 * Never the same twice. A name seeds its world's IDs, so it is random only if other processes share the server.
 * @param {string} test @param {import("./server.js").Server} server
 */
function worldName(test, { isOurs }) {
  const name = test.replace(/\W+/g, "-").slice(-100);
  return `${name}-${isOurs ? countUse(ofProcess.worldNames, name) : randomBytes(6).toString("hex")}`;
}

/** @param {Map<string, number>} uses @param {string} name */
function countUse(uses, name) {
  uses.set(name, (uses.get(name) ?? 0) + 1);
  return uses.get(name);
}

module.exports = { describePlace, relativePath, testName, worldName };
