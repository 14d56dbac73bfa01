// Prints the microseconds that a run takes with a request listener. The argument is the package's index.mjs.
import assert from "node:assert/strict";
import process from "node:process";

const { withWorld } = await import(process.argv[2]);
const runs = Number(process.env.RUNS);

await withWorld(async (world) => {
  await world.deliverTo((request, response) => request.resume().on("end", () => response.end()), "/due");
  const job = { spec: "@every 1m", startDate: "2026-01-01T00:01:00Z", executorId: 456, data: "tea" };
  await world.call("POST", "jobs", job);
  await world.advance(`${Math.ceil(runs / 10)}m`);
  const started = performance.now();
  assert.equal((await world.advance(`${runs}m`)).succeeded, runs);
  console.log(`microseconds Node ${(performance.now() - started) / runs * 1000}`);
}, { executionQuota: "unlimited" });
