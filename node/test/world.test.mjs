import assert from "node:assert/strict";
import childProcess from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { createServer } from "node:http";
import process from "node:process";
import { text } from "node:stream/consumers";
import { describe, test } from "node:test";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { MockError, newWorld, withWorld } from "../index.mjs";

// The program is in the variable, the checkout's debug build or the PATH. The shell's other options are cleared.
const built = fileURLToPath(new URL("../../.build/debug/scheduler0-mock", import.meta.url));
const program = process.env.SCHEDULER0_MOCK_BINARY || (existsSync(built) ? built : "scheduler0-mock");
for (const name of Object.keys(process.env)) if (name.startsWith("SCHEDULER0_")) delete process.env[name];
process.env.SCHEDULER0_MOCK_BINARY = program;
if (childProcess.spawnSync(program, ["--version"]).error) {
  console.error(`${program} is missing: run \`make debug\` in the repository, or check SCHEDULER0_MOCK_BINARY`);
  process.exit(2);
}

function dailyJob(world, spec = "0 0 9 * * *") {
  const job = { projectId: 123, executorId: 456, timezone: "UTC", createdBy: "test", data: "tea", spec };
  return world.api("POST", "/jobs", [{ ...job, startDate: "2026-01-01T09:00:00Z" }]);
}

test("the server starts although the test has stubbed spawn", async (t) => {
  t.mock.method(childProcess, "spawn", () => undefined);
  assert.deepEqual(await (await newWorld(t)).jobs(), []);
});

test("a handler waits for the test, but for two seconds at most", { timeout: 20_000 }, async (t) => {
  const world = await newWorld(t), job = { projectId: 123, executorId: 456, timezone: "UTC", createdBy: "test" };
  const create = () => world.api("POST", "/jobs", [{ ...job, spec: "@daily" }]);
  let calls = 0;
  await world.deliverTo((_, response) => response.end(`${++calls}`), "/hook");
  for (let count = 0; count < 3; count++) await create();
  await sleep(20);
  assert.equal(calls, 2);
  await world.advance(0);
  assert.equal(calls, 3);
  await create();
  while (calls < 4) await sleep(50, null, { signal: t.signal });
});

test("an advance waits for a worker", async (t) => {
  const executors = [{ id: 457, name: "laptop", command: "true" }];
  const jobs = [{ spec: "0 0 * * * *", startDate: "2026-01-01T01:00:00Z", executorId: 457 }];
  const world = await newWorld(t, { seed: { extends: "quickstart", executors, jobs }, leaseTtl: 90 * 60_000 });
  async function work() {
    for (let hour = 0; hour < 5;) {
      const now = await world.now();
      if (now.getUTCHours() === hour) continue;
      const [job] = await world.api("GET", "/local-executors/457/jobs");
      const row = { jobId: job.id, uniqueId: now, state: 1, lastExecutionTime: now };
      await world.api("POST", "/local-executors/457/executions", [row]);
      hour = now.getUTCHours();
    }
  }
  const worker = work();
  assert.equal((await world.advance("3h", { waitForWorkers: true })).succeeded, 3);
  assert.equal((await world.advanceTo("2026-01-01T05:00:00Z", { waitForWorkers: true })).succeeded, 2);
  await worker;
  assert.equal((await world.advance("2h")).failed, 1);
  await assert.rejects(world.advance("1h", { waitForWorker: true }), /did you mean waitForWorkers/);
});

test("a function is stubbed and its calls are listed", async (t) => {
  const flaskJobs = [{ id: "tea", func: "tasks:tea", trigger: "cron", hour: 12, kwargs: { cup_size: 2 } }];
  const options = { flaskPrefix: "/cron", flaskTimezone: "Asia/Tokyo", flaskJobDefaults: { maxInstances: 2 } };
  const world = await newWorld(t, { seed: { flaskJobs }, ...options });
  await world.function("tasks:tea", { result: "raises", message: "no water", delay: 36 * 3_600_000 });
  assert.equal((await world.advance("2d")).failed, 2);
  const [{ at, jobId, kwargs }] = await world.functionCalls("tasks:tea");
  assert.deepEqual([at, jobId, kwargs], ["2026-01-01T03:00:00Z", "flask:tea", { cup_size: 2 }]);
  assert.equal((await world.functionCalls()).length, 2);
  assert.equal((await fetch(`${world.url}/cron/jobs/tea`)).status, 200);
});

test("checkDecoded reads a class as its users do", async (t) => {
  const world = await newWorld(t, { seed: { extends: "full" } });
  class Executor {
    #id;
    constructor({ id, tags, dateCreated, ...rest }) {
      this.#id = BigInt(id);
      Object.assign(this, rest, { tags: new Set(tags), dateCreated: new Date(dateCreated), client: world, all: [this] });
    }
    get id() {
      return this.#id;
    }
    get owner() {
      throw new Error("a lazy relation was loaded");
    }
  }
  const executor = new Executor(await world.api("GET", "/executors/5000000031"));
  await world.checkDecoded(executor);
  executor.region = undefined;
  await assert.rejects(world.checkDecoded(executor), /lost \/data\/region: the response has "eu-west-1"/);
  await assert.rejects(world.checkDecoded(undefined), /lost \/data\/id/);
  for (const deletedBy of [NaN, new Date("never")]) {
    await assert.rejects(world.checkDecoded({ deletedBy }), /changed \/data\/deletedBy/);
  }
  await world.checkDecoded(world.api("GET", "/jobs"));
  await world.checkDecoded(executor, { request: (await world.requests())[0], ignore: "region" });
  await assert.rejects(world.checkDecoded(executor, { ignored: [] }), /did you mean "?ignore/);
});

test("defaults", async (t) => {
  const world = await newWorld(t);
  const { apiLevel, profile } = await world.call("GET", "settings");
  assert.deepEqual([apiLevel, profile], ["1.2", "realistic"]);
  assert.deepEqual([world.apiKey, world.apiSecret, world.accountId], ["api-key", "api-secret", "123"]);
  assert.deepEqual(await world.now(), new Date("2026-01-01"));
});

test("options", async (t) => {
  const now = new Date("2030-05-06T07:00:00Z"), seed = { accounts: [{ id: 7, name: "Seven" }] };
  const world = await newWorld(t, { seed, now, profile: "server", apiLevel: "1.0" });
  const { apiLevel, profile } = await world.call("GET", "settings");
  assert.deepEqual([apiLevel, profile, world.apiKey, await world.now()], ["1.0", "server", "", now]);
});

describe("concurrent tests with any name have their own world", { concurrency: true }, () => {
  for (const name of ["a/b", "a/b", "a b", "..", "%2F?#", "日本", "中国", "\n", "long".repeat(99)]) {
    test(name, async (t) => {
      const [world, other] = [await newWorld(t), await newWorld(t)];
      await dailyJob(world);
      assert.equal((await world.advance("7d")).fired, 7);
      assert.deepEqual(await other.jobs(), []);
    });
  }
});

test("the world is deleted after the test's own hooks", async (t) => {
  let world, jobs;
  await t.test("inner", async (t) => {
    world = await newWorld(t);
    t.after(async () => jobs = await world.jobs());
  });
  assert.deepEqual(jobs, []);
  await assert.rejects(world.now(), { status: 410 });
});

test("clock, jobs and logs", async (t) => {
  const world = await newWorld(t), sink = world.sink("quickstart");
  await dailyJob(world);
  const [job] = await world.jobs();
  assert.equal(job.next, "2026-01-01T09:00:00Z");
  await sink.respond(500, 200);
  assert.equal((await world.advanceTo(new Date("2026-01-03"))).failed, 1);
  assert.equal((await world.run(job.id)).state, "success");
  assert.deepEqual((await world.deliveries({ outcome: "failed" })).map((each) => each.url), [sink.url]);
  await world.advance(150 * 86_400_000);
  assert.equal((await sink.received()).length, 153);
  await world.api("DELETE", `/jobs/${job.id}`, { deletedBy: "test" });
  assert.equal((await world.api("GET", "/jobs")).total, 0);
  assert.deepEqual((await world.requests({ method: "POST" })).map((each) => each.operation), ["createJobs"]);
  await world.freeze("2027-01-01");
  assert.deepEqual(await world.now(), new Date("2027-01-01"));
});

test("faults", async (t) => {
  const world = await newWorld(t), status = async () => (await fetch(`${world.url}/api/v1/healthcheck`)).status;
  await world.fault("status", { status: 503 });
  assert.equal(await status(), 503);
  await world.endFaults();
  assert.equal(await status(), 200);
});

test("delivery to a handler, under mocked timers and fetch", async (t) => {
  t.mock.timers.enable();
  t.mock.method(globalThis, "fetch", () => assert.fail());
  const world = await newWorld(t, { acceptDifferences: ["webhook-failed"] }), got = [];
  async function handler(request, response) {
    got.push([request.url, request.headers["x-webhook-secret"], JSON.parse(await text(request)).job.data]);
    if ((await world.now()).getUTCDate() === 2) throw new Error("no tea");
    response.end();
  }
  await world.deliverTo(handler, "/hooks/report", "s3");
  await dailyJob(world);
  await world.advance("2d");
  assert.deepEqual(got, Array(2).fill(["/hooks/report", "s3", "tea"]));
  assert.deepEqual((await world.deliveries()).map((each) => each.status), [200, 500]);
});

test("delivery to a URL", async (t) => {
  const server = createServer((_, response) => response.writeHead(202).end());
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close().closeAllConnections());
  const world = await newWorld(t);
  await world.deliverTo(`http://127.0.0.1:${server.address().port}`, "/hook");
  await dailyJob(world);
  await world.advance("1d");
  assert.equal((await world.deliveries())[0].status, 202);
});

test("errors reject", async (t) => {
  const world = await newWorld(t);
  await assert.rejects(world.fault("no-leeder"), MockError);
  await assert.rejects(world.fault("no-leeder"), /no-leader/);
  await assert.rejects(world.api("GET", "/jobs/9"), { status: 404 });
  t.mock.method(process, "emitWarning", () => {});
  assert.deepEqual(await world.requests({ path: "/job" }), []);
  assert.match(process.emitWarning.mock.calls[0].arguments[0], /\/job/);
  await assert.rejects(world.advance("a week"), { status: 400 });
  await assert.rejects(newWorld(t, { profile: "real" }), /documented/);
  await assert.rejects(newWorld(t, { seed: "missing.json" }), /missing\.json/);
  await assert.rejects(newWorld(t, { seed: new URL(import.meta.url) }), /PUT test\/seed: 400/);
  await assert.rejects(newWorld(t, { now: new Date("never") }), RangeError);
  await assert.rejects(newWorld(t, { date: "2026-02-01" }), /options seed, now.*; not date/);
});

test("strict mode", async (t) => {
  t.mock.method(console, "error", () => {});
  const fiveFields = (world) => dailyJob(world, "0 9 * * *");
  await withWorld(fiveFields, { strict: false });
  await withWorld(fiveFields, { strict: true, acceptDifferences: ["cron-seconds-first"] });
  assert.equal(console.error.mock.callCount(), 0);
  await assert.rejects(withWorld(fiveFields, { strict: true }), /strict mode is on:\ncron-seconds-first/);
  assert.match(console.error.mock.calls[0].arguments[0], /Write six fields/);
});

test("an incomplete list rejects", async (t) => {
  const world = await newWorld(t);
  for (let megabytes = 0; megabytes < 33; megabytes++) await world.api("GET", "/healthcheck", new Uint8Array(1 << 20));
  await assert.rejects(world.requests(), /more rows than the server keeps/);
});

describe("every kind of handler gets the webhook and sets the status", () => {
  const fetchHandler = async (request) => {
    const { pathname } = new URL(request.url), { job } = await request.json();
    return new Response(`${pathname} ${request.headers.get("x-webhook-secret")} ${job.data}`, { status: 202 });
  };
  const server = createServer(async (request, response) => {
    const { job } = JSON.parse(await text(request));
    response.writeHead(202).end(`${request.url} ${request.headers["x-webhook-secret"]} ${job.data}`);
  });
  for (const [kind, target] of Object.entries({ fetchHandler, server, object: { fetch: fetchHandler } })) {
    test(kind, async (t) => {
      const world = await newWorld(t);
      await world.deliverTo(target, "/hook", "s3");
      await dailyJob(world);
      await world.advance("1d");
      const { status, answer } = await world.call("GET", "deliveries/1");
      assert.deepEqual([status, answer.body], [202, "/hook s3 tea"]);
    });
  }
});

test("a target that cannot respond is an error", async (t) => {
  const world = await newWorld(t, { acceptDifferences: ["webhook-failed"] });
  await assert.rejects(world.deliverTo(createServer()), /deliverTo takes/);
  await world.deliverTo({ fetch() {} }, "/hook");
  await dailyJob(world);
  await world.advance("1d");
  assert.match((await world.call("GET", "deliveries/1")).answer.body, /did not return a Response/);
});

test("waiting for a sink", async (t) => {
  const world = await newWorld(t), sink = world.sink("quickstart");
  await dailyJob(world);
  await assert.rejects(sink.wait(1, 1), /got 0 of 1 requests/);
  await world.call("PUT", "clock", { mode: "ticking", now: "2026-01-01T08:59:59.900Z" });
  assert.equal((await sink.wait(1, "1m")).length, 1);
});

test("a logged request has its differences", async (t) => {
  const world = await newWorld(t, { acceptDifferences: ["cron-seconds-first"] });
  await dailyJob(world);
  await dailyJob(world, "0 9 * * *");
  assert.equal((await world.requests({ limit: 1 }))[0].differences[0].name, "cron-seconds-first");
});

test("reset returns to the options and keeps the handler", async (t) => {
  const job = { spec: "0 0 9 * * *", executorId: 456, startDate: "2030-05-06T09:00:00Z" };
  const now = new Date("2030-05-06"), seed = { extends: "quickstart", jobs: [job] };
  const world = await newWorld(t, { now, seed, apiLevel: "1.0", faults: { status: { status: 503, times: 1 } } });
  await world.deliverTo((_, response) => response.writeHead(202).end(), "/hook");
  for (let round = 0; round < 2; round++) {
    assert.deepEqual([await world.now(), (await world.call("GET", "settings")).apiLevel], [now, "1.0"]);
    await assert.rejects(world.api("GET", "/jobs"), { status: 503 });
    await world.advance("1d");
    assert.deepEqual((await world.deliveries()).map((each) => each.status), [202]);
    await world.reset();
  }
});

test("strict mode remembers what happened before a reset", async (t) => {
  t.mock.method(console, "error", () => {});
  const differAndReset = (world) => dailyJob(world, "0 9 * * *").then(() => world.reset());
  await assert.rejects(withWorld(differAndReset, { strict: true }), /cron-seconds-first/);
});

test("null ends the delivery to a handler", async (t) => {
  const world = await newWorld(t);
  await world.deliverTo((_, response) => response.end(), "/hook");
  await world.deliverTo(null);
  await dailyJob(world);
  await world.advance("1d");
  assert.equal((await world.sink("quickstart").received()).length, 1);
});

test("the type Fault has every parameter of the catalogue", async (t) => {
  const { properties } = (await (await newWorld(t)).call("GET", "openapi.json")).components.schemas.FaultSetting;
  const [, type] = /interface Fault {(.*?)\n}/s.exec(readFileSync(new URL("../index.d.ts", import.meta.url), "utf8"));
  const names = [...Object.keys(properties), ...Object.keys(properties.where.properties)];
  assert.deepEqual([...type.matchAll(/(\w+)\?:/g)].map(([, name]) => name).sort(), names.sort());
});

test("a request and a delivery have headers and bodies", async (t) => {
  const world = await newWorld(t);
  await dailyJob(world);
  await world.advance("1d");
  const { request } = await world.request((await world.requests())[0]);
  assert.deepEqual([request.headers["x-account-id"], request.body[0].data], ["123", "tea"]);
  assert.deepEqual((await world.delivery(1)).answer.body, { received: true });
});

test("a fault's headers may be a Map or a Headers, and may hold a date", async (t) => {
  const world = await newWorld(t), date = "Thu, 01 Jan 2026 00:00:00 GMT";
  for (const headers of [{ Expires: new Date(date) }, new Map([["Expires", date]]), new Headers({ Expires: date })]) {
    await world.fault("status", { headers });
    const ofOption = await newWorld(t, { faults: { status: { headers } } });
    const ofSeed = await newWorld(t, { seed: { faults: [{ name: "status", headers }] } });
    for (const { url } of [world, ofOption, ofSeed]) {
      assert.equal((await fetch(`${url}/api/v1/jobs`)).headers.get("expires"), date);
    }
  }
  await assert.rejects(world.outcomes(456, "failure", "success", "failure"), /one list/);
});

test("tasks move by hand, outcomes replace webhooks, and prompts are stubbed", async (t) => {
  const world = await newWorld(t);
  await world.tasks("after", 1000);
  await world.tasks("manual");
  await world.moveTask(await dailyJob(world), 3, "full");
  await world.moveTask(await dailyJob(world), 2);
  assert.equal((await world.jobs()).length, 1);

  await world.outcomes(456, [{ result: "failure", times: 2, delay: 1000 }, "success"], "timeout");
  assert.equal((await world.advance("4d")).failed, 3);
  await world.endOutcomes(456);
  await world.advance("1d");
  assert.equal((await world.deliveries()).length, 1);

  await world.prompts({ prompt: "Envía*", jobs: [{ cronExpression: "0 9 * * 1" }] });
  assert.match(JSON.stringify(await world.api("POST", "ai/prompt", { prompt: "Envía el informe" })), /0 9 \* \* 1/);
});

for (
  const [what, finish, isKept] of [
    ["ends its response", (response) => response.end(), true],
    ["closes the socket after its response", (response) => response.end().req.socket.destroy(), false],
    ["ends the socket after its response", (response) => response.end().req.socket.end(), false],
    ["never ends a complete response", (response) => response.writeHead(204).flushHeaders(), false],
  ]
) {
  test(`each webhook is handled once if the handler ${what}`, async (t) => {
    const world = await newWorld(t), sockets = [];
    await world.deliverTo((request, response) => {
      sockets.push(request.socket);
      assert.equal(request.headers.connection, "close");
      finish(response);
    }, "/due");
    await dailyJob(world);
    assert.equal((await world.advance("20d")).succeeded, 20);
    // The server may open a second connection, because each of its threads keeps its own.
    assert.deepEqual([sockets.length, new Set(sockets).size < 10], [20, isKept]);
  });
}

test("a webhook whose handler closes the kept connection is not sent again", async (t) => {
  const world = await newWorld(t, { acceptDifferences: ["webhook-failed"] });
  let calls = 0;
  await world.deliverTo((request, response) => ++calls === 2 ? request.socket.destroy() : response.end(), "/due");
  await dailyJob(world);
  const { succeeded, failed } = await world.advance("3d");
  assert.deepEqual([calls, succeeded, failed], [3, 2, 1]);
});

test("syncTime gives Date the world's time until the world closes", async (t) => {
  const realDate = Date, days = [];
  const world = await newWorld(t, { syncTime: true });
  await world.deliverTo((_, response) => response.end(`${days.push(new Date().toISOString())}`), "/hook");
  await dailyJob(world);
  await world.advance("2d");
  await sleep(5);
  assert.deepEqual(days, ["2026-01-01T09:00:00.000Z", "2026-01-02T09:00:00.000Z"]);
  assert.equal(Date.now(), Date.parse("2026-01-03T00:00:00Z"));
  await assert.rejects(newWorld({ syncTime: true }), /another open world/);
  await world.reset();
  assert.equal(new Date().toISOString(), "2026-01-01T00:00:00.000Z");
  await world.close();
  assert.ok(Date === realDate && Date.now() > Date.parse("2027-01-01"));
});

test("a job on the real clock fails a test that could not reach it", async () => {
  await assert.rejects(withWorld(async (world) => {
    await world.call("POST", "jobs", { startDate: new Date(Date.now() + 86_400_000) });
    await world.advance("14d");
  }), /clocks-differ.*syncTime: true/s);
});

test("a handler that throws after its response fails the test, and not its runs", async () => {
  await assert.rejects(withWorld(async (world) => {
    await world.deliverTo(async (_, response) => {
      response.end();
      await sleep(50);
      throw new Error("no tea");
    }, "/hook");
    await dailyJob(world);
    assert.equal((await world.advance("7d")).succeeded, 7);
  }), /webhook-failed.*no tea/);
});
