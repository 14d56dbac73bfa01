// Four tests that a sweep or a report must tell apart. One has two worlds.
const { env } = require("node:process");
const { withWorld } = require("scheduler0-mock");

const declare = env.CONCURRENT ? it.concurrent : it;
const inWorld = (path) => withWorld((world) => world.api("GET", path));

declare("lists", () => inWorld("/jobs?a=1"));
declare("same title", () => inWorld("/jobs?b=1"));
declare("same title", () => inWorld("/jobs?c=1"));
declare("two worlds", () => Promise.all([inWorld("/jobs?d=1"), inWorld("/jobs?e=1")]));
