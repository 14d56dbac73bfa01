// The tests that skip leave the fault `cut` unused, and get no note.
"use strict";
const { after, afterEach, before, beforeEach, describe, test } = require("node:test");
const { setImmediate } = require("node:timers/promises");
const { newWorld, withWorld } = require("scheduler0-mock");

const skip = (t, world) => world.fault("cut").then(() => t.skip());

test("skips in withWorld", (t) => withWorld((world) => skip(t, world)));
test("skips in a later withWorld", (t) => setImmediate().then(() => withWorld((world) => skip(t, world))));
test("passes", () => setImmediate().then(() => withWorld((world) => world.fault("reset"))));

function describeShared(name, declare) {
  describe(name, () => {
    let world;
    before(async () => void (world = await newWorld()));
    beforeEach((t) => world.attach(t));
    after(() => world.close());
    declare(() => world);
  });
}

describeShared("an earlier test's fault", (world) => {
  test("passes", () => world().fault("stall"));
  test("skips", (t) => skip(t, world()));
});

describeShared("the suite's fault", (world) => {
  before(() => world().fault("status"));
  test("skips", (t) => skip(t, world()));
  test("passes", () => {});
});

describeShared("every test's fault", (world) => {
  beforeEach(() => world().fault("starting"));
  test("passes", () => {});
  test("skips", (t) => t.skip());
});

describeShared("no test runs", (world) => {
  before(() => world().fault("cut"));
  test("skips", (t) => t.skip());
});

describe("a world from a hook", () => {
  let world;
  beforeEach(async () => void (world = await newWorld()));
  afterEach(() => world.close());
  test("skips", (t) => skip(t, world));
  test("passes", () => {});
});

describe("a hook that closes the last test's world", () => {
  let world;
  beforeEach(async () => {
    await world?.close();
    world = await newWorld();
  });
  test("skips", (t) => skip(t, world));
  test("passes", () => {});
});
