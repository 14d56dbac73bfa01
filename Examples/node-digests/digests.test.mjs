import assert from "node:assert/strict";
import { test } from "node:test";
import { Digests } from "./digests.mjs";

/** The service in a world named after the test. The clock is frozen where it stands, so a sweep can choose the date. */
async function setUp(t) {
  const baseUrl = `${process.env.SCHEDULER0_BASE_URL}/worlds/${encodeURIComponent(t.name)}`;
  async function control(method, path, body) {
    const response = await fetch(`${baseUrl}/__admin/${path}`, { method, body: JSON.stringify(body) });
    assert.ok(response.ok, `${method} ${path} returned ${response.status}`);
    return response.json();
  }
  await control("PUT", "clock", { mode: "frozen" });
  const outbox = [];
  const service = new Digests({
    baseUrl,
    now: async () => new Date((await control("GET", "clock")).now),
    sendEmail: (team) => outbox.push(team),
  });
  t.after(() => service.stop());
  await service.start();
  return { service, outbox, advance: (by) => control("POST", "clock/advance", { by }) };
}

test("twelve digests a year", async (t) => {
  const { service, outbox, advance } = await setUp(t);
  await service.subscribe("design");
  await advance("P365D");
  assert.equal(outbox.length, 12);
});
