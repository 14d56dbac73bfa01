// Only the test that passes is told of its unused fault.
"use strict";
const { newWorld } = require("scheduler0-mock");

if (globalThis.describe) {
  describe("unused", () => {
    let world;
    beforeEach(async () => void (world = await newWorld()));
    afterEach(() => world.close());
    it("fails", () => world.fault("cut").then(() => Promise.reject(new Error("failed"))));
    it("passes", () => world.fault("stall"));
  });
} else {
  const { test } = require("node:test");
  test("is skipped", async (t) => {
    await (await newWorld(t)).fault("cut");
    t.skip();
  });
  test("passes", async (t) => await (await newWorld(t)).fault("stall"));
}
