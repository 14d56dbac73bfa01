// A user's tests, written for the Node package 0.10.0. Never edit this file.
import assert from "node:assert/strict";
import process from "node:process";
import { test } from "node:test";
import { newWorld, withWorld } from "scheduler0-mock";

process.env.SCHEDULER0_MOCK_FAIL_ON_UNUSED = "1";

test("a week", async (t) => {
  const world = await newWorld(t);
  await world.fault("webhook-twice");
  await world.call("POST", "jobs", { spec: "0 0 9 * * *", startDate: "2026-01-01T09:00:00Z" });
  assert.equal((await world.advance("7d")).succeeded, 7);
});

test("an unused fault fails unless it is accepted", async () => {
  await assert.rejects(withWorld((world) => world.fault("status")), /never took effect/);
  await withWorld((world) => world.fault("status"), { acceptDifferences: ["unused"] });
});
