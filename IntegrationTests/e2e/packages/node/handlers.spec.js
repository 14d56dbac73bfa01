// For a sweep, under node:test, Jest or Mocha. A test's name says what its application does.
const assert = require("node:assert/strict");
const { newWorld } = require("scheduler0-mock");
const job = require("./job.js");

const { it, afterEach } = globalThis.it ? globalThis : require("node:test");
let world;

function test(name, body, options) {
  it(name, async (...context) => {
    world = await newWorld(context[0], { now: "2026-01-01T00:00:00Z", ...options });
    await job(world);
    await body();
  });
}

// This must not pass for the test going on.
afterEach(async () => {
  await world?.jobs();
  await world?.close();
  world = undefined;
});

function cancel({ url, apiKey, apiSecret, accountId }) {
  const headers = { "X-API-Key": apiKey, "X-Secret-Key": apiSecret, "X-Account-ID": accountId };
  return fetch(`${url}/api/v1/jobs/1`, { method: "DELETE", headers, body: '{"deletedBy":"me"}' });
}

async function cancelSilently(handler) {
  await world.deliverTo(handler, "/hook");
  await cancel(world);
  await world.advance("1d");
}

async function sendMail(statusAfterFailure) {
  let sent = 0;
  await world.deliverTo((_request, response) => {
    try {
      world.mustSucceed("mailer.send", new Error("busy"));
      sent += 1;
      response.end();
    } catch {
      response.writeHead(statusAfterFailure).end();
    }
  }, "/hook");
  await world.advance("1d");
  assert.equal(sent, 1);
}

function refuse(_request) {
  throw new TypeError("unknown record");
}

test("Reports", async () => assert.ok((await cancel(world)).ok));
test("Crashes", () => cancelSilently((request) => new Map().get(request.url).name));
test("Refuses", () => cancelSilently(refuse));
test("Acknowledges", () => sendMail(200), { accept: ["dependency-fails"] });
test("Fails", () => sendMail(500));
