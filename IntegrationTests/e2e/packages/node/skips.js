// The tests that skip leave the fault `cut` unused, and get no note.
"use strict";
const { after, afterEach, before, beforeEach, describe, test } = require("node:test");
const { setImmediate } = require("node:timers/promises");
const { newWorld, withWorld } = require("scheduler0-mock");

const skip = (t, world) => world.fault("cut").then(() => t.skip());

test("skips in withWorld", (t) => withWorld((world) => skip(t, world)));
test("skips in a later withWorld", (t) => setImmediate().then(() => withWorld((world) => skip(t, world))));
test("passes", () => setImmediate().then(() => withWorld((world) => world.fault("reset"))));

describe("a shared world", () => {
  let world;
  before(async () => void (world = await newWorld()));
  beforeEach((t) => world.attach(t));
  after(() => world.close());
  test("passes", () => world.fault("stall"));
  test("skips", (t) => skip(t, world));
});

describe("a world from a hook", () => {
  let world;
  beforeEach(async () => void (world = await newWorld()));
  afterEach(() => world.close());
  test("skips", (t) => skip(t, world));
});
