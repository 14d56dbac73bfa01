// A user's tests, written for the Node package 0.3.0. Never edit this file.
import assert from "node:assert/strict";
import { test } from "node:test";
import { setTimeout } from "node:timers/promises";
import { newWorld } from "scheduler0-mock";

const job = { projectId: 123, timezone: "UTC", createdBy: "me", startDate: "2026-01-01T01:00:00Z" };
const schedule = (world, executorId, spec) => world.api("POST", "jobs", [{ ...job, executorId, spec }]);

test("a week", async (t) => {
  const world = await newWorld(t, { strict: true });
  await schedule(world, 456, "0 0 1 * * *");
  assert.equal((await world.advance("7d")).succeeded, 7);
});

test("a decoded job", async (t) => {
  const world = await newWorld(t, { seed: { extends: "full" } });
  const { timezone, ...rest } = await world.api("GET", "jobs/5000000041");
  await world.checkDecoded({ timezone, ...rest, dateCreated: new Date(rest.dateCreated) });
  await assert.rejects(world.checkDecoded(rest), /lost \/data\/timezone/);
  await world.api("GET", "projects");
  await world.checkDecoded(rest, { request: (await world.requests())[0], ignore: ["timezone"] });
});

test("a worker", async (t) => {
  const world = await newWorld(t, { leaseTtl: "90m" });
  await world.api("POST", "local-executors", { name: "laptop", command: "true", createdBy: "me" });
  await schedule(world, 457, "0 0 * * * *");
  const worker = (async () => {
    for (const hour of [1, 2, 3]) {
      const due = new Date(`2026-01-01T0${hour}:00:00Z`);
      while (await world.now() < due) await setTimeout(5);
      await world.api("GET", "local-executors/457/jobs");
      const row = { jobId: 1, uniqueId: `run-${hour}`, state: 1, lastExecutionTime: due };
      await world.api("POST", "local-executors/457/executions", [row]);
    }
  })();
  assert.equal((await world.advance("2h", { waitForWorkers: true })).succeeded, 2);
  assert.equal((await world.advanceTo("2026-01-01T03:00:00Z", { waitForWorkers: true })).succeeded, 1);
  await worker;
});

test("a documented error", async (t) => {
  const world = await newWorld(t);
  await world.fault("status", { status: 404, documented: true });
  await assert.rejects(world.api("GET", "projects/123"), (error) => error.status === 404);
});
