// A user's tests, written for the Node package 0.6.0. Never edit this file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";

const daily = { executorId: 456, spec: "0 0 9 * * *", startDate: "2026-01-01T09:00", endDate: "2026-01-02T23:00" };
const seed = { extends: "quickstart", jobs: [daily] };

test("a week", async (t) => {
  const world = await newWorld(t, { seed });
  assert.equal((await world.advance("7d")).succeeded, 2);
  assert.equal((await world.jobs())[0].reason, "ended");
});

test("the real server runs once more after the end", async (t) => {
  const world = await newWorld(t, { seed: { ...seed, settings: { profile: "server" } } });
  assert.equal((await world.advance("7d")).succeeded, 3);
});
