// A user's tests, written for the Node package 0.11.0. Never edit this file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";

const JOB = { spec: "0 0 9 * * *", startDate: "2026-01-01T09:00:00Z" };

test("a week begins with a scripted failure", async (t) => {
  const world = await newWorld(t);
  await world.call("POST", "jobs", JOB);
  await world.outcomes(456, ["failure"], "live");
  assert.equal((await world.advance("7d")).failed, 1);
  await world.endOutcomes(456);
  const sent = await world.delivery((await world.deliveries())[0]);
  assert.equal(sent.request.body.job.id, 1);
});

test("a fault has headers", async (t) => {
  const world = await newWorld(t);
  await world.fault("status", { headers: new Map([["Retry-After", new Date(0)]]) });
  await (await fetch(`${world.url}/api/v1/jobs`)).text();
  const { answer } = await world.request((await world.requests())[0]);
  assert.equal(answer.headers["retry-after"], "Thu, 01 Jan 1970 00:00:00 GMT");
});

test("a task is moved by hand", async (t) => {
  const world = await newWorld(t);
  await world.tasks("manual");
  const task = await world.api("POST", "jobs", [{ ...JOB, projectId: 123, timezone: "UTC", createdBy: "me" }]);
  await world.moveTask(task, 2);
  assert.equal((await world.jobs()).length, 1);
});
