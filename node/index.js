// A world for each test, from set-up to deletion. index.d.ts documents what is exported.
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { basename, resolve } from "node:path";
import process from "node:process";
import { describeTest, worldName } from "./names.js";
import { sharedServer } from "./server.js";
import { date, World } from "./world.js";

export { MockError } from "./world.js";

const OPTIONS = ["seed", "now", "profile", "apiLevel", "strict", "acceptDifferences", "name"];
const CLOCK_ADVICE = encodeURIComponent("Let the application read world.now() in place of new Date().");

/** @type {typeof import("./index.d.ts").newWorld} */
export async function newWorld(first, second) {
  const [t, options = {}] = typeof first?.after === "function" ? [first, second] : [undefined, first ?? second];
  const unknown = Object.keys(options).find((name) => !OPTIONS.includes(name));
  if (unknown) {
    throw new TypeError(`newWorld takes a node:test context and the options ${OPTIONS.join(", ")}; not ${unknown}`);
  }
  const test = options.name ? { name: options.name } : describeTest(t);
  const strict = options.strict ?? isStrictByDefault();
  const server = await sharedServer();
  const world = new World(`${server.url}/worlds/${worldName(test.name, server)}`);
  try {
    await setUp(world, server, test, { ...options, strict });
  } catch (error) {
    await world.call("DELETE", "test?failed=true").catch(() => {});
    throw error;
  }
  const print = t ? (text) => text.split("\n").forEach((line) => t.diagnostic(line)) : console.error;
  let closing;
  world.close = ({ failed = false } = {}) => closing ??= finish(world, server, { failed, strict, print });
  if (t) closeAfter(t, world);
  return world;
}

/** @type {typeof import("./index.d.ts").withWorld} */
export async function withWorld(body, options) {
  const world = await newWorld(options);
  let result;
  try {
    result = await body(world);
  } catch (error) {
    await world.close({ failed: true }).catch(console.error);
    throw error;
  }
  await world.close();
  return result;
}

function isStrictByDefault() {
  const value = process.env.SCHEDULER0_MOCK_STRICT ?? "";
  if (/^(1|true|yes|on)$/i.test(value)) return true;
  if (/^(|0|false|no|off)$/i.test(value)) return false;
  throw new TypeError(`SCHEDULER0_MOCK_STRICT must be 1 or 0, not "${value}"`);
}

async function setUp(world, server, test, { seed, now, profile, apiLevel, strict, acceptDifferences = [] }) {
  const clockIsDefault = now === undefined && !server.clock;
  const start = clockIsDefault ? "2026-01-01T00:00:00Z" : date(now);
  let { login, settings } = await world.call("PUT", "test", {
    ...test,
    defaults: { apiLevel: server.apiLevel ?? "1.2" },
    settings: [server.settings ?? {}, { profile, apiLevel }],
    clock: start === undefined ? undefined : { mode: "frozen", now: start },
    clockIsDefault,
    report: strict,
    acceptDifferences: [server.acceptDifferences ?? [], acceptDifferences].flat(),
  });
  if (seed !== undefined) {
    const isFile = typeof seed === "string" || typeof seed.href === "string";
    const path = `state?settings=${encodeURIComponent(JSON.stringify(settings))}`;
    await world.call("PUT", path, isFile ? await readFile(seed) : seed);
    login = await world.call("GET", "login");
  }
  for (const [name, value] of Object.entries(login)) world[name] = `${value ?? ""}`;
}

/**
 * `node:test` runs hooks in the order of their registration, and none after one that throws. The world has to close
 * last: the test's own hooks may use it, and strict mode must not keep them from running.
 */
function closeAfter(t, world) {
  const after = t.after.bind(t);
  let hooks = 0, subtestFailed = false;
  function closeLast() {
    const number = ++hooks;
    after(() => number === hooks ? world.close({ failed: !t.passed || subtestFailed }) : undefined);
  }
  t.afterEach((subtest) => void (subtestFailed ||= !subtest.passed));
  t.after = (...hook) => {
    after(...hook);
    closeLast();
  };
  closeLast();
}

/** Reports on the world and deletes it. */
async function finish(world, server, { failed, strict, print }) {
  try {
    if (!failed && !strict) return;
    const { text, strictFailures } = await world.call("GET", `test/summary?clockAdvice=${CLOCK_ADVICE}`);
    if (!failed && strictFailures.length === 0) return;
    const hasPassed = !failed;
    failed = true;
    const recording = await saveRecording(world, server);
    print([`scheduler0-mock: ${world.url}`, text, ...lastHandlerError(world), ...recording].join("\n"));
    if (hasPassed) throw new Error(`the test passed, but strict mode is on:\n${strictFailures.join("\n")}`);
  } finally {
    world.closeReceivers();
    await world.call("DELETE", `test?failed=${failed}`);
  }
}

/** Returns lines for the report. The message may quote a job's data, which must not control the terminal. */
function lastHandlerError({ handlerError }) {
  if (handlerError === undefined) return [];
  const lines = `${handlerError?.stack ?? handlerError}`.split("\n");
  return ["the webhook handler's last error:", ...lines.map((line) => `  | ${line.replace(/\p{Cc}/gu, " ")}`)];
}

/** Returns lines for the report. `exec` and `sweep` read the same variable, and save their own. */
async function saveRecording(world, server) {
  const folder = process.env.SCHEDULER0_MOCK_SAVE;
  if (!folder || !server.uses) return [];
  const file = resolve(folder, `${basename(world.url)}.json`);
  try {
    await mkdir(folder, { recursive: true });
    await writeFile(file, JSON.stringify(await world.call("GET", "recording")));
    return [`recording: scheduler0-mock replay '${file.replaceAll("'", "'\\''")}' --serve`];
  } catch (error) {
    return [`cannot save the recording: ${error.message}`];
  }
}
