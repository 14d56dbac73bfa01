// One test for each row of the checklist in docs/reference/sdk.md.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";
import { Client, TaskError } from "./client.mjs";

const JOB = {
  projectId: 123,
  executorId: 456,
  createdBy: "me",
  timezone: "UTC",
  spec: "0 0 9 * * *",
  startDate: "2026-01-01T09:00:00Z",
};

async function setUp(t, options, clientOptions) {
  const world = await newWorld(t, { seed: { extends: "quickstart" }, ...options });
  return { world, client: new Client(world, clientOptions) };
}

test("every page has the filter", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("other-jobs", { count: 211 });
  const jobs = await client.listJobs({ projectId: 123 });
  assert.deepEqual([jobs.length, new Set(jobs.map((job) => job.id)).size], [211, 211]);
  for (const request of await world.requests()) assert.match(request.query, /projectId=123/);
});

test("a read is repeated after Retry-After", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("status", { status: 503, retryAfter: 1, times: 1 });
  const start = performance.now();
  assert.deepEqual(await client.listJobs(), []);
  assert.ok(performance.now() - start > 950);
});

test("a write is not repeated after a lost response", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("reset", { times: 1, where: { method: "POST" } });
  await assert.rejects(client.createJobs([JOB]), TypeError);
  assert.equal((await world.requests({ method: "POST" })).length, 1);
});

test("an unfinished task is read again", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("task-unfinished", { times: 2 });
  assert.deepEqual(await client.createJobs([JOB]), [1]);
});

test("a failed task is an error", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("task-fails");
  await assert.rejects(client.createJobs([JOB]), TaskError);
});

test("a repeated task's output is understood", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("task-repeated");
  assert.deepEqual(await client.createJobs([JOB]), [2]);
});

test("a redirected write reaches the leader", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("follower");
  await client.createJobs([JOB]);
  assert.equal((await world.jobs()).length, 1);
});

test("a gateway's page is an error with its status", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("gateway-page");
  await assert.rejects(client.listJobs(), { status: 502 });
});

test("the timeout covers a slow body", async (t) => {
  const { world, client } = await setUp(t, {}, { timeoutMs: 500 });
  await world.fault("drip", { bytes: 16, delay: "200ms" });
  await assert.rejects(client.listJobs(), { name: /TimeoutError|AbortError/ });
});

test("a read survives a closed idle connection", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("closed-keep-alive");
  for (let read = 0; read < 4; read++) assert.deepEqual(await client.listJobs(), []);
});

test("an expired key is an error at once", async (t) => {
  const { world, client } = await setUp(t);
  await world.fault("key-revoked");
  await assert.rejects(client.listJobs(), { status: 401 });
  assert.equal((await world.requests()).length, 1);
});

test("the year 1 is no date", async (t) => {
  const { client } = await setUp(t, { quirks: { "zero-dates": true } });
  const [id] = await client.createJobs([JOB]);
  assert.equal((await client.getJob(id)).endDate, null);
});

test("a precise date keeps its instant", async (t) => {
  const { world, client } = await setUp(t, { seed: { extends: "full" } });
  await world.fault("precise-dates");
  await world.checkDecoded(await client.getJob(5000000041));
});

test("a new field is accepted", async (t) => {
  const { world, client } = await setUp(t, { seed: { extends: "full" } });
  await world.fault("new-field");
  await world.checkDecoded(await client.listJobs());
});

test("a date is sent with its offset", async (t) => {
  const { world, client } = await setUp(t);
  const startDate = new Date("2026-01-02T00:00:00Z");
  await client.createJobs([{ ...JOB, timezone: "Asia/Tokyo", startDate }]);
  const { requests: [{ id }] } = await world.call("GET", "requests?method=POST");
  const [sent] = (await world.call("GET", `requests/${id}`)).request.body;
  assert.deepEqual(new Date(sent.startDate), startDate);
});

test("another account applies to one call", async (t) => {
  const credentials = [{ apiKey: "api-key", scopes: ["read"] }];
  const { client } = await setUp(t, { seed: { extends: "quickstart", credentials } });
  await assert.rejects(client.getJob(1, { accountId: "456" }), { status: 401 });
  assert.deepEqual(await client.listJobs(), []);
});
