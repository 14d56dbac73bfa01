// Under Mocha. The second test's application reads a 503 as "no job".
const assert = require("node:assert/strict");
const { env } = require("node:process");
const { withWorld } = require("scheduler0-mock");
const job = require("./job.js");

function listJobs({ url, apiKey, apiSecret, accountId }) {
  const headers = { "X-API-Key": apiKey, "X-Secret-Key": apiSecret, "X-Account-ID": accountId };
  return fetch(`${url}/api/v1/jobs`, { headers });
}

const test = (name, body) => it(name, () => withWorld(body, { accept: env.ACCEPT?.split(",") }));

test("lists", async (world) => {
  if (!(await listJobs(world)).ok) throw new Error("the scheduler is down");
});
test("cancels", async (world) => {
  await job(world);
  await world.advance("1s"); // The task that creates the job has ended by then.
  const { data } = await (await listJobs(world)).json();
  for (const { id } of data.jobs ?? []) await world.api("DELETE", `/jobs/${id}`, { deletedBy: "me" });
  assert.equal((await world.advance("1d")).fired, 0);
});
