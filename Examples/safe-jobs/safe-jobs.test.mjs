// A test's world starts on Thursday, 1 January 2026, at midnight in UTC.
import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";
import { Keys, onFirstDelivery, SafeJobs } from "./safe-jobs.mjs";

const january = (day, hour) => new Date(Date.UTC(2026, 0, day, hour + 5));
const AT_NINE = { spec: "0 0 9 * * *", zone: "America/New_York", start: january(1, 9) };

/** `runs` has the data and the time in New York of each run that the handler has carried out. */
async function setUp(t, options = {}) {
  const world = await newWorld(t, { syncTime: true, ...options }), keys = new Keys(), runs = [];
  const handle = async (request) => {
    const webhook = await request.json(), local = new Date(Date.now() - 5 * 3600_000);
    const run = `${webhook.job.data} ${local.getUTCDate()} ${local.getUTCHours()}`;
    await onFirstDelivery(webhook, keys, () => runs.push(run));
    return new Response();
  };
  await world.deliverTo({ fetch: handle }, "/due");
  const { url: baseUrl, apiKey, apiSecret, accountId } = world;
  const jobs = new SafeJobs({ baseUrl, apiKey, apiSecret, accountId, projectId: 123, executorId: 456, author: "shop" });
  return { world, jobs, runs };
}

test("a job runs by its spec in its zone", async (t) => {
  const { world, jobs, runs } = await setUp(t);
  assert.equal((await jobs.create("a", AT_NINE)).startDate, "2026-01-01T09:00:00-05:00");
  await world.advance("2d");
  assert.deepEqual(runs, ["a 1 9", "a 2 9"]);
});

test("a one-time job runs at its start or at once, and then no update is made", async (t) => {
  const { world, jobs, runs } = await setUp(t);
  await jobs.create("later", { start: january(1, 5), zone: "Asia/Kolkata" });
  const { id } = await jobs.create("now", { start: new Date() });
  await world.advance("2d");
  assert.deepEqual(runs, ["now 31 19", "later 1 5"]);
  await assert.rejects(jobs.changeData(id, "b"), RangeError);
});

test("the data changes before and after the first run", async (t) => {
  const { world, jobs, runs } = await setUp(t);
  const { id } = await jobs.create("a", AT_NINE);
  for (const data of "bcd") {
    await jobs.changeData(id, data);
    await world.advance("1d");
  }
  assert.deepEqual([runs, (await jobs.get(id)).retryMax], [["b 1 9", "c 2 9", "d 3 9"], 2]);
});

test("a new schedule replaces the planned run", async (t) => {
  const { world, jobs, runs } = await setUp(t);
  await jobs.changeSchedule((await jobs.create("a", AT_NINE)).id, { spec: "0 0 17 * * FRI", start: january(2, 17) });
  await world.advance("9d");
  assert.deepEqual(runs, ["a 2 17", "a 9 17"]);
});

test("a paused job misses its runs and resumes", async (t) => {
  const { world, jobs, runs } = await setUp(t);
  const paused = await jobs.pause((await jobs.create("a", AT_NINE)).id);
  await world.advance("3d");
  await jobs.resume(paused, january(4, 9));
  await world.advance("2d");
  assert.deepEqual(runs, ["a 4 9", "a 5 9"]);
});

test("cancelling can be repeated", async (t) => {
  const { world, jobs } = await setUp(t);
  const { id } = await jobs.create("a", AT_NINE);
  await jobs.cancel(id);
  await jobs.cancel(id);
  assert.equal((await world.advance("2d")).fired, 0);
});

test("all pages are listed", async (t) => {
  const { jobs } = await setUp(t, { seed: { extends: "quickstart", jobs: Array(205).fill({ spec: "@yearly" }) } });
  assert.equal(new Set((await jobs.listAll()).map((job) => job.id)).size, 205);
});

for (const fault of ["reset", "task-repeated", "webhook-twice", "webhook-overlap", "lost-result"]) {
  test(`each run happens once under ${fault}`, async (t) => {
    const { world, jobs, runs } = await setUp(t);
    await world.fault(fault, { times: 1 });
    await jobs.create("a", AT_NINE);
    await world.advance("3d");
    assert.deepEqual(runs, ["a 1 9", "a 2 9", "a 3 9"]);
  });
}

test("the retry of a failed webhook is no repeat", async () => {
  const keys = new Keys(), webhook = { job: { id: 1 } };
  for (const attempt of ["first", "second"]) {
    await assert.rejects(onFirstDelivery(webhook, keys, () => Promise.reject(new Error(attempt))), { message: attempt });
  }
});
