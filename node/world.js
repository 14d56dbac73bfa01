// The calls of a world. index.d.ts documents them.
import { Buffer } from "node:buffer";
import { once } from "node:events";
import http from "node:http";
import process from "node:process";
import { text } from "node:stream/consumers";

// The most rows that the server returns at once.
const ALL = 100_000;

/** An error response, with the server's hint. */
export class MockError extends Error {
  name = "MockError";

  /** @param {string} request @param {number} status @param {string} body */
  constructor(request, status, body) {
    let problem;
    try {
      problem = JSON.parse(body);
    } catch { /* The body is quoted instead. */ }
    super(`${request}: ${status}: ${problem?.error ? `${problem.error}\nhint: ${problem.hint}` : body.trim()}`);
    this.status = status;
  }
}

export class World {
  /** What a webhook handler has thrown last. */
  handlerError;
  #receivers = [];

  /** @param {string} url */
  constructor(url) {
    this.url = url;
  }

  call(method, path, body) {
    return send(method, `${this.url}/__admin/`, path, {}, body);
  }

  async api(method, path, body) {
    const headers = {
      "X-API-Key": this.apiKey,
      "X-Secret-Key": this.apiSecret,
      "X-Account-ID": this.accountId,
      "X-Mock-Caller": "test",
    };
    return (await send(method, `${this.url}/api/v1/`, path, headers, body))?.data;
  }

  async now() {
    return new Date((await this.call("GET", "clock")).now);
  }

  async freeze(now) {
    await this.call("PUT", "clock", { mode: "frozen", now: date(now) });
  }

  advance(by) {
    return this.call("POST", "clock/advance", { by: typeof by === "number" ? `${by}ms` : by });
  }

  advanceTo(to) {
    return this.call("POST", "clock/advance", { to: date(to) });
  }

  jobs() {
    return this.#list("jobs", "jobs");
  }

  run(job) {
    return this.call("POST", `jobs/${encodeURIComponent(job)}/run`);
  }

  requests(filters) {
    return this.#list("requests", "requests", filters);
  }

  deliveries(filters) {
    return this.#list("deliveries", "deliveries", filters);
  }

  sink(name) {
    const segment = encodeURIComponent(name);
    return {
      url: `${this.url}/__sink/${segment}`,
      received: () => this.#list(`sinks/${segment}`, "received"),
      respond: async (...statuses) => {
        await this.call("PUT", `sinks/${segment}`, { answers: statuses.map((status) => ({ status })) });
      },
    };
  }

  async fault(name, parameters = {}) {
    await this.call("PUT", `faults/${encodeURIComponent(name)}`, parameters);
  }

  async endFaults() {
    await this.call("DELETE", "faults");
  }

  async deliverTo(target, path, secret) {
    const inProcess = typeof target === "function";
    const to = inProcess ? await this.#serve(target) : target;
    await this.call("PUT", "forwarding", { to, path, webhookSecret: secret, inProcess });
  }

  closeReceivers() {
    for (const receiver of this.#receivers.splice(0)) receiver.close().closeAllConnections();
  }

  async #list(path, field, filters = {}) {
    const given = Object.entries({ limit: ALL, ...filters }).filter(([, value]) => value !== undefined);
    const page = await this.call("GET", `${path}?${new URLSearchParams(given).toString().replaceAll("+", "%20")}`);
    if (page.warning) process.emitWarning(page.warning);
    if (page.evicted > 0 || page.total > ALL) {
      throw new RangeError(`${path} has more rows than the server keeps or returns; call() reads the newest`);
    }
    return page[field];
  }

  /** @param {http.RequestListener} handler */
  async #serve(handler) {
    const receiver = http.createServer(async (request, response) => {
      try {
        await handler(request, response);
      } catch (error) {
        this.handlerError = error;
        if (response.headersSent) response.destroy();
        else response.writeHead(500).end(`${error}`);
      }
    });
    this.#receivers.push(receiver);
    await once(receiver.listen(0, "127.0.0.1").unref(), "listening");
    return `http://127.0.0.1:${receiver.address().port}`;
  }
}

/**
 * JSON would turn an invalid Date into null, which the server reads as "not given". This throws instead.
 * @param {Date | string} value
 */
export function date(value) {
  return value?.toISOString?.() ?? value;
}

/** Not with `fetch`, which tests replace, and which gives up on a long advance. */
async function send(method, base, path, headers, body) {
  const content = body === undefined || ArrayBuffer.isView(body) ? body : JSON.stringify(body);
  const request = http.request(base + path.replace(/^\//, ""), { method, agent: false });
  for (const [name, value] of Object.entries(headers)) request.setHeader(name, value);
  if (content !== undefined) {
    request.setHeader("Content-Type", "application/json");
    // Node frames no body of a DELETE by itself.
    request.setHeader("Content-Length", Buffer.byteLength(content));
  }
  const [response] = await once(request.end(content), "response");
  const received = await text(response);
  if (response.statusCode >= 400) throw new MockError(`${method} ${path.split("?")[0]}`, response.statusCode, received);
  return received ? JSON.parse(received) : undefined;
}
