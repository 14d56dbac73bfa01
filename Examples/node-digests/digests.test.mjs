import assert from "node:assert/strict";
import { test } from "node:test";
import { newWorld } from "scheduler0-mock";
import { Digests } from "./digests.mjs";

test("twelve digests a year", async (t) => {
  const world = await newWorld(t), outbox = [];
  const service = new Digests(world, { now: () => world.now(), sendEmail: (team) => outbox.push(team) });
  await world.deliverTo(service.handleWebhook, "/due");
  await service.subscribe("design");
  await world.advance("365d");
  assert.equal(outbox.length, 12);
});
