// Under node:test, Jest or Mocha. Nobody closes these worlds, and the file's last hook still uses one.
const { env } = require("node:process");
const { newWorld } = require("scheduler0-mock");
const job = require("./job.js");

const { it, afterAll, after = afterAll } = globalThis.it ? globalThis : require("node:test");
let world;

it("first", async () => job(await newWorld({ strict: true }), env.SPEC));
it("second", async () => void (world = await newWorld({ strict: true })));
after(async () => {
  await job(world, env.SPEC);
  console.log("cleaned", "up");
});
