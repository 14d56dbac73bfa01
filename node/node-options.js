// Finds the options with which the user started Node, for the command that reruns one test in a sweep.
"use strict";
const { spawnSync } = require("node:child_process");
const process = require("node:process");

/** @type {string[] | undefined} */
let defaults;

/** Options such as `--import tsx`, without Node's defaults, and without the test runner's options and their values. */
function nodeOptions() {
  const all = process.execArgv;
  const words = all.filter((word, index) => !(word.startsWith("-") ? word : all[index - 1] ?? "").startsWith("--test"));
  if (!process.env.SCHEDULER0_SWEEP || !process.env.NODE_TEST_CONTEXT) return words;
  return words.filter((word) => !(defaults ??= readDefaults()).includes(word));
}

/** From Node 24 on, `node --test` passes its defaults to each file. This file prints them when it is run that way. */
function readDefaults() {
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith("NODE_")));
  const options = { cwd: __dirname, env, encoding: "utf8", timeout: 10_000 };
  try {
    const { stdout } = spawnSync(process.execPath, ["--test", "--test-reporter=spec", "node-options.js"], options);
    return JSON.parse(stdout.match(/^\[.*\]$/m)[0]);
  } catch {
    return []; // The command works with the defaults too.
  }
}

if (require.main === module) console.log(JSON.stringify(process.execArgv));

module.exports = { nodeOptions };
