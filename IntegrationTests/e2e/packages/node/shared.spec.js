// For a sweep. Two tests share a world, and the second fails if the application has not cancelled the job.
const assert = require("node:assert/strict");
const { env } = require("node:process");
const { newWorld } = require("scheduler0-mock");
const job = require("./job.js");

const runner = globalThis.it ? globalThis : require("node:test");
const { describe, it, beforeAll, before = beforeAll, beforeEach, afterEach } = runner;
let world;

async function open(...context) {
  world = await newWorld(context[0], { now: "2026-01-01T00:00:00Z" });
  await job(world);
}

async function cancel() {
  const headers = { "X-API-Key": world.apiKey, "X-Secret-Key": world.apiSecret, "X-Account-ID": world.accountId };
  const { ok } = await fetch(`${world.url}/api/v1/jobs/1`, { method: "DELETE", headers, body: '{"deletedBy":"me"}' });
  if (!ok && !env.HIDES) throw new Error("the scheduler is down");
}

const staysQuiet = async () => assert.equal((await world.advance("1d")).fired, 0);

if (env.STYLE === "subtests") {
  it("parent", async (t) => {
    t.afterEach(() => world.jobs());
    await open(t);
    await t.test("fails nothing", { todo: true }, () => assert.fail());
    await t.test("outer", (t) => t.test("cancels", cancel));
    await t.test("stays quiet", staysQuiet);
  });
} else {
  describe("suite", () => {
    before(open);
    if (env.STYLE === "attached") beforeEach((t) => world.attach(t));
    afterEach(() => world.jobs());
    it("cancels", cancel);
    it("stays quiet", staysQuiet);
  });
}
