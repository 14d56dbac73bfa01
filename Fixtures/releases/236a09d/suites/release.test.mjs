// A user's tests, written for the Node package 0.9.3. Never edit this file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";

test("a week", async (t) => {
  const world = await newWorld(t, { strict: true });
  await world.call("POST", "jobs", { spec: "0 0 9 * * *", startDate: "2026-01-01T09:00:00Z" });
  assert.equal((await world.advance("7d")).succeeded, 7);
  await world.fault("webhook-twice");
});
