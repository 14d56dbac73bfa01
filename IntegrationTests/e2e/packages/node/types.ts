// This is only compiled, once as an ES module and once as CommonJS.
import { createServer } from "node:http";
import { MockError, newWorld, type World } from "scheduler0-mock";

declare global {
  interface SymbolConstructor {
    readonly asyncDispose: unique symbol;
  }
}

export async function use(): Promise<[string, number]> {
  const world: World = await newWorld({ quirks: { "zero-dates": true }, webhookTimeout: "none", accept: [] });
  await world.deliverTo((request, response) => response.end(request.url));
  await world.deliverTo(createServer());
  await world.deliverTo(null);
  await world.reset();
  await world.outcomes(456, ["failure", { result: "success", delay: 1000 }], "live");
  await world.fault("status", { headers: (await world.request(1)).answer.headers });
  await world.deliverTo({ fetch: async (request) => new Response(await request.text()) });
  await world.deliverTo((request: Request) => new Response(request.url));
  // @ts-expect-error: A fetch handler returns a Response.
  await world.deliverTo({ fetch: () => 200 });
  await world[Symbol.asyncDispose]();
  return [(await world.requests({ limit: 1 }))[0].differences[0].name, new MockError().status];
}
