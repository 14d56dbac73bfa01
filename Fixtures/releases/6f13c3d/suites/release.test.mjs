// A user's tests, written for the Node package 0.7.0. Never edit this file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";

const monthly = { executorId: 456, spec: "0 0 9 1 * *", startDate: "2026-01-01T09:00", endDate: "2026-01-31T23:00" };

test("a week", async (t) => {
  const world = await newWorld(t, { seed: { extends: "quickstart", jobs: [monthly] } });
  assert.equal((await world.advance("7d")).succeeded, 1);
  assert.equal((await world.call("GET", "state")).jobs[0].status, "active");
  assert.equal((await world.advance("30d")).succeeded, 0);
  assert.equal((await world.call("GET", "state")).jobs[0].status, "inactive");
});
