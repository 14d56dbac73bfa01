// Under Jest and Mocha. Each test but the first and the last fails in its own way.
const assert = require("node:assert/strict");
const { newWorld, withWorld } = require("scheduler0-mock");
const job = require("./job.js");

it("passes", () => withWorld(job));
it("throws", () => withWorld(() => assert.fail()));
it("disposed", async () => {
  await (await newWorld()).close();
  assert.fail();
});

function neverAnswers() {
  return withWorld(async (world) => {
    await job(world);
    await world.deliverTo(() => {}, "/hook");
    await world.advance("1d");
  });
}
it("timeout", neverAnswers, 3000)?.timeout(3000);

describe("hook", () => {
  let world;
  beforeEach(async () => void (world = await newWorld()));
  afterEach(async () => {
    await world.close();
    throw new Error("cleanup");
  });
  it("throws", () => {});
});

describe("later", () => void it("passes", () => withWorld(job)));
