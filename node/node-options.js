// Finds the options with which the user started Node, for the command that reruns one test in a sweep.
"use strict";
const { spawnSync } = require("node:child_process");
const process = require("node:process");

/** @type {string[] | undefined} */
let defaults;

const LONG_NAMES = new Map([["-r", "--require"], ["-C", "--conditions"], ["--loader", "--experimental-loader"]]);
/** The options of the test runner that can decide a test's result. The others select tests and report on them. */
const RESULT_OPTIONS = /^--test-(timeout|force-exit|global-setup)\b/;

/** Options such as `--import tsx`, each once, without Node's defaults and most options of the test runner. */
function nodeOptions() {
  const isSwept = process.env.SCHEDULER0_SWEEP && process.env.NODE_TEST_CONTEXT;
  // From Node 24 on, `node --test` passes an option both as `--name=value` and as it was typed.
  const options = new Map(withValues(process.execArgv).map((words) => {
    const [name, ...value] = words;
    return [[LONG_NAMES.get(name) ?? name, ...value].join("="), words];
  }));
  return [...options]
    .filter(([option]) => !option.startsWith("--test") || RESULT_OPTIONS.test(option))
    .filter(([option]) => !isSwept || !(defaults ??= readDefaults()).includes(option))
    .flatMap(([, words]) => words);
}

/** Groups each option with the value that follows it. @param {string[]} words @returns {string[][]} */
function withValues(words) {
  const options = [];
  for (const word of words) {
    if (word.startsWith("-") || !options.length) options.push([word]);
    else options.at(-1).push(word);
  }
  return options;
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
