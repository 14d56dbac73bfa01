// A user's tests, written for the Node package 0.2.0. Never edit this file.
import assert from "node:assert/strict";
import { createServer } from "node:http";
import process from "node:process";
import { test } from "node:test";
import { MockError, newWorld, withWorld } from "scheduler0-mock";

const job = { projectId: 123, executorId: 456, timezone: "UTC", createdBy: "me", startDate: "2026-01-01T09:00:00Z" };
const schedule = (world, spec = "0 0 9 * * *") => world.api("POST", "jobs", [{ ...job, spec, data: "tea" }]);

test("a week", async (t) => {
  const world = await newWorld(t, { strict: true });
  assert.deepEqual([world.apiKey, world.apiSecret, world.accountId], ["api-key", "api-secret", "123"]);
  await schedule(world);
  await world.sink("quickstart").respond(500, 200);
  const { fired, succeeded, failed } = await world.advance("7d");
  assert.deepEqual([fired, succeeded, failed], [7, 6, 1]);
  assert.equal(JSON.parse((await world.sink("quickstart").wait(7))[6].body).job.data, "tea");
  const [{ id, status, next }] = await world.jobs();
  assert.deepEqual([id, status, next], [1, "active", "2026-01-08T09:00:00Z"]);
  assert.deepEqual([(await world.advanceTo(next)).fired, (await world.run(id)).state], [1, "success"]);
});

for (const [name, target, status] of [
  ["listener", (request, response) => response.writeHead(request.url === "/due" ? 202 : 404).end(), 202],
  ["server", createServer((_request, response) => response.end()), 200],
  ["fetch handler", (request) => new Response("", { status: Number(request.headers.get("x-webhook-secret")) }), 418],
  ["fetch method", { fetch: () => new Response("no", { status: 401 }) }, 401],
  ["rejection", (_request) => Promise.reject(new Error("no tea")), 500],
]) {
  test(`a ${name} decides the status`, () => withWorld(async (world) => {
    await world.deliverTo(target, "/due", "418");
    await schedule(world);
    await world.advance(86_400_000);
    assert.deepEqual((await world.deliveries({ job: 1 })).map((each) => each.status), [status]);
  }));
}

test("a reset restores the options", async (t) => {
  const world = await newWorld(t, { now: "2026-06-01", faults: { status: { status: 503, times: 1 } } });
  for (let round = 0; round < 2; round++) {
    assert.deepEqual([await world.now(), await world.jobs()], [new Date("2026-06-01"), []]);
    await assert.rejects(schedule(world), (error) => error instanceof MockError && error.status === 503);
    await schedule(world);
    await world.advance("1d");
    await world.reset();
  }
});

test("faults and differences", async (t) => {
  const world = await newWorld(t);
  await schedule(world, "0 9 * * *");
  assert.equal((await world.requests({ operation: "createJobs" }))[0].differences[0].name, "cron-seconds-first");
  await world.fault("missed-run", { where: { job: 1 } });
  assert.equal((await world.advance("1d")).fired, 0);
  await world.endFaults();
  assert.equal((await world.advance("1d")).fired, 1);
});

test("a variable chooses the profile", async (t) => {
  process.env.SCHEDULER0_MOCK_PROFILE = "server";
  t.after(() => delete process.env.SCHEDULER0_MOCK_PROFILE);
  assert.equal((await (await newWorld(t)).call("GET", "settings")).profile, "server");
});
