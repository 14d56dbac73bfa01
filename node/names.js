// What the server is told about a test: its name, and how to run it alone.
import { randomBytes } from "node:crypto";
import { relative } from "node:path";
import process from "node:process";

// A test may leave the folder.
const START_FOLDER = process.cwd();

/**
 * @param {{ name: string, fullName?: string } | undefined} t The context of a `node:test` test.
 * @returns {{ name: string, command?: string[] }}
 */
export function describeTest(t) {
  if (t) {
    const file = relative(START_FOLDER, process.argv[1] ?? ""), name = t.fullName ?? t.name;
    // A subtest runs only if the tests around it do.
    const patterns = [...new Set([...name.split(" > "), t.name])].map((part) => `--test-name-pattern=${exactly(part)}`);
    return { name: `${file}::${name}`, command: ["node", ...nodeOptions(), "--test", ...patterns, file] };
  }
  // Jest names the running test here.
  const { testPath, currentTestName } = globalThis.expect?.getState?.() ?? {};
  const file = relative(START_FOLDER, testPath ?? process.argv[1] ?? "");
  return { name: currentTestName ? `${file}::${currentTestName}` : file };
}

/**
 * Never the same twice. A name seeds its world's IDs, so it is random only if other processes share the server.
 * @param {string} test
 * @param {import("./server.js").Server} server
 */
export function worldName(test, { uses }) {
  const name = test.replace(/\W+/g, "-").slice(-100);
  if (!uses) return `${name}-${randomBytes(6).toString("hex")}`;
  uses.set(name, (uses.get(name) ?? 0) + 1);
  return `${name}-${uses.get(name)}`;
}

/** @param {string} text */
function exactly(text) {
  const code = (character) => `\\x${character.charCodeAt(0).toString(16).padStart(2, "0")}`;
  return `^${text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&").replace(/\p{Cc}/gu, code)}$`;
}

/** Options such as `--import tsx`, without those of the test runner and their values. */
function nodeOptions() {
  const words = process.execArgv;
  return words.filter((word, index) => !(word.startsWith("-") ? word : words[index - 1] ?? "").startsWith("--test"));
}
