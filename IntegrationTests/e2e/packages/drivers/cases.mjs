import assert from "node:assert/strict";
import process from "node:process";
import { test } from "node:test";
import { newWorld } from "../../../../node/index.mjs";

for (const [name, options] of Object.entries(JSON.parse(process.env.CASES))) {
  test(name, async (t) => {
    const { url, apiKey } = await newWorld(t, options);
    const response = await fetch(`${process.env.CASE_RUNNER}?${new URLSearchParams({ case: name, url, apiKey })}`);
    assert.equal(response.status, 200);
  });
}
