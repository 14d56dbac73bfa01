const assert = require("node:assert/strict");
const { env } = require("node:process");
const { after, before, beforeEach, describe, it } = require("node:test");
const { newWorld } = require("scheduler0-mock");
const job = require("./job.js");

function suite() {
  let world;
  before(async (t) => world = await newWorld(t, { strict: true, apiLevel: "1.0" }));
  if (env.STYLE === "attached") beforeEach((t) => world.attach(t));
  if (env.STYLE === "closed") after(() => world.close());
  it("schedules", () => job(world, env.SPEC));
  it("has the options", async () => {
    assert.equal((await world.call("GET", "settings")).apiLevel, env.LEVEL ?? "1.0");
  });
}

if (env.STYLE === "file") suite();
else describe("suite", suite);
