// A user's tests, written for the Node package 0.9.0. Never edit this file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";

test("a week", async (t) => {
  const world = await newWorld(t);
  const { jobs } = await world.call("POST", "sentence", { text: "every 4 hours starting at 6pm" });
  for (const job of jobs) await world.call("POST", "jobs", job);
  assert.equal((await world.advance("7d")).succeeded, 38);
});
