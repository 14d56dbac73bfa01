// A user's tests, written for the Node package 0.4.0. Never edit this file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";

const tea = { id: "tea", func: "tasks:tea", trigger: "cron", hour: 12, args: ["green"], kwargs: { cup_size: 2 } };

test("a week", async (t) => {
  const world = await newWorld(t, { strict: true, seed: { flaskJobs: [tea] } });
  assert.equal((await world.advance("7d")).succeeded, 7);
  assert.equal((await world.functionCalls()).length, 7);
});

test("a configured scheduler", async (t) => {
  const world = await newWorld(t, {
    seed: { flaskJobs: [{ ...tea, jobstore: "durable", executor: "slow" }] },
    flaskPrefix: "/cron",
    flaskTimezone: "Asia/Tokyo",
    flaskAuth: "ada:tea",
    flaskJobDefaults: { maxInstances: 2 },
    flaskJobStores: ["durable"],
    flaskExecutors: ["slow"],
  });
  assert.equal((await fetch(`${world.url}/cron/jobs`)).status, 401);
  await world.function("tasks:tea", { result: "raises", message: "no water", delay: "36h" });
  assert.equal((await world.advance("2d")).failed, 2);
  const [{ at, jobId, args, kwargs }] = await world.functionCalls("tasks:tea");
  assert.deepEqual([at, jobId, args, kwargs], ["2026-01-01T03:00:00Z", "flask:tea", tea.args, tea.kwargs]);
});

test("a newer server", async (t) => {
  const world = await newWorld(t, { faults: { "precise-dates": {}, "new-field": {} } });
  assert.match((await world.api("GET", "projects/123")).dateCreated, /\.\d+/);
});
