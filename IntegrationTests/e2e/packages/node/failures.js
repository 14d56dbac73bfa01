// Under node:test. Each test but the last fails in its own way.
const assert = require("node:assert/strict");
const { createServer } = require("node:http");
const { test } = require("node:test");
const express = require("express");
const { newWorld } = require("scheduler0-mock");
const job = require("./job.js");

function raise(message) {
  throw new Error(message);
}

async function deliver(t, handler) {
  const world = await newWorld(t);
  await job(world);
  await world.deliverTo(handler, "/hook");
  assert.equal((await world.advance("2d")).failed, 0);
}

test("plan", async (t) => {
  t.plan(1);
  await newWorld(t);
});
test("earlier_hook", async (t) => {
  t.after(() => raise("cleanup"));
  await newWorld(t);
});
test("later_hook", async (t) => {
  await newWorld(t);
  t.after(() => raise("cleanup"));
});
test("disposed", async (t) => {
  await (await newWorld(t))[Symbol.asyncDispose]();
  assert.fail();
});
test("express", (t) => deliver(t, express().post("/hook", () => raise("<kaput>"))));
test("express_in_server", (t) => deliver(t, createServer(express().post("/hook", () => raise("<served>")))));
test("express_rejects", (t) => deliver(t, express().post("/hook", () => Promise.reject(new Error("rejected")))));
test("callback", (t) => deliver(t, (request) => request.resume().on("end", () => raise("in a callback"))));
test("timeout", { timeout: 3000 }, (t) => deliver(t, () => {}));
test("passes", (t) => deliver(t, express().use(express.json()).post("/hook", ({ body }, out) => out.json(body.job))));
