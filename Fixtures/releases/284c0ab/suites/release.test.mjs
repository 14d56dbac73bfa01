// A user's tests, written for the Node package 0.5.0. Never edit this file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";

const listed = { id: "tea", func: null, trigger: "cron", hour: "12", next_run_time: "2026-01-02T12:00:00+00:00" };

test("a week", async (t) => {
  const world = await newWorld(t, { strict: true, seed: { flaskJobs: [listed] } });
  assert.equal((await world.advance("7d")).succeeded, 6);
  assert.equal((await world.functionCalls(":tea")).length, 6);
});

test("a manual run is the last run", async (t) => {
  const world = await newWorld(t, { seed: { flaskJobs: [listed] } });
  await world.run("flask:tea");
  assert.equal((await world.jobs())[0].last.at, "2026-01-01T00:00:00Z");
});

test("a rejected job does not fail strict mode", async (t) => {
  const world = await newWorld(t, { strict: true });
  const body = JSON.stringify({ id: "tea", func: "tasks:tea", trigger: "cron", hour: 25 });
  const headers = { "Content-Type": "application/json" };
  assert.equal((await fetch(`${world.url}/scheduler/jobs`, { method: "POST", headers, body })).status, 500);
});
