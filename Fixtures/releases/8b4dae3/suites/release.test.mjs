// A user's tests, written for the Node package 0.10.1. Never edit this file.
import assert from "node:assert/strict";
import process from "node:process";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";

process.env.SCHEDULER0_MOCK_FAIL_ON_UNUSED = "1";

test("a sink gets the first webhooks of a week in the order of the jobs", async (t) => {
  const world = await newWorld(t);
  const ids = Array.from({ length: 40 }, (_, index) => index + 1);
  for (const _ of ids) await world.call("POST", "jobs", { spec: "0 0 9 * * *", startDate: "2026-01-01T09:00:00Z" });
  await world.advance("1d");
  const { received } = await world.call("GET", "sinks/quickstart");
  assert.deepEqual(received.map((row) => JSON.parse(row.body).job.id), ids);
});

test("a script that only succeeds is not unused", async (t) => {
  const world = await newWorld(t);
  await world.call("PUT", "executors/456/outcomes", { outcomes: [{ result: "success" }] });
});
