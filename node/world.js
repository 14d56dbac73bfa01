// The calls of a world. index.d.ts documents them.
"use strict";
const process = require("node:process");
const { checkDecoded } = require("./decoded.js");
const { send } = require("./transport.js");

// The most rows that the server returns at once.
const ALL = 100_000;

class World {
  #adminHeaders;
  #handlers;
  #sweep;
  /** @type {Set<string>[]} */
  #watchers = [];

  /**
   * @param {string} url @param {Record<string, string>} adminHeaders
   * @param {import("./handlers.js").Handlers} handlers @param {import("./sweep.js").SweepFacts} sweep
   */
  constructor(url, adminHeaders, handlers, sweep) {
    this.url = url;
    this.#adminHeaders = adminHeaders;
    this.#handlers = handlers;
    this.#sweep = sweep;
  }

  /**
   * Returns a function that ends the watch, and returns the paths at which something was set up meanwhile. While
   * several tests watch, a call cannot be told to be one test's, and counts for none.
   * @param {World} world @returns {() => string[]}
   */
  static watchSetUp(world) {
    const paths = new Set();
    world.#watchers.push(paths);
    return () => {
      world.#watchers = world.#watchers.filter((each) => each !== paths);
      return [...paths];
    };
  }

  async call(method, path, body) {
    return parse(await this.callForText(method, path, body));
  }

  /**
   * Every control call of a world passes through here.
   * @param {string} method @param {string} path @param {unknown} [body] @param {Record<string, string>} [headers]
   */
  async callForText(method, path, body, headers) {
    if (method === "PUT" && this.#watchers.length === 1) this.#watchers[0].add(path.replace(/^\//, ""));
    await this.#sweep.reportFirstFailure();
    return send(method, `${this.url}/__admin/`, path, { ...this.#adminHeaders, ...headers }, body);
  }

  async api(method, path, body) {
    await this.#sweep.reportFirstFailure();
    const headers = {
      "X-API-Key": this.apiKey,
      "X-Secret-Key": this.apiSecret,
      "X-Account-ID": this.accountId,
      "X-Mock-Caller": "test",
    };
    return parse(await send(method, `${this.url}/api/v1/`, path, headers, body))?.data;
  }

  checkDecoded(value, options = {}) {
    return checkDecoded((body) => this.call("POST", "decoded", body), value, options);
  }

  async now() {
    return new Date((await this.call("GET", "clock")).now);
  }

  async freeze(now) {
    await this.call("PUT", "clock", { mode: "frozen", now: date(now) });
  }

  advance(by, options) {
    return this.call("POST", "clock/advance", { ...options, by: duration(by) });
  }

  advanceTo(to, options) {
    return this.call("POST", "clock/advance", { ...options, to: date(to) });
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

  request(row) {
    return this.call("GET", `requests/${encodeURIComponent(row?.id ?? row)}`);
  }

  delivery(row) {
    return this.call("GET", `deliveries/${encodeURIComponent(row?.id ?? row)}`);
  }

  async tasks(mode, delay) {
    await this.call("PUT", "tasks", { mode, delay: duration(delay) });
  }

  async moveTask(requestId, state, output) {
    await this.call("POST", `tasks/${encodeURIComponent(requestId)}`, { state, output });
  }

  async outcomes(executor, results, then, ...more) {
    if (more.length) throw new TypeError('outcomes takes its results as one list: outcomes(456, ["failure", "success"])');
    const outcome = (each) => typeof each === "string" ? { result: each } : { ...each, delay: duration(each.delay) };
    await this.call("PUT", `executors/${encodeURIComponent(executor)}/outcomes`, {
      outcomes: [results].flat().map(outcome),
      then,
    });
  }

  async endOutcomes(executor) {
    await this.call("DELETE", `executors/${encodeURIComponent(executor)}/outcomes`);
  }

  async prompts(...stubs) {
    await this.call("PUT", "prompts", { answers: stubs.flat() });
  }

  sink(name) {
    const segment = encodeURIComponent(name);
    const received = (filters) => this.#list(`sinks/${segment}`, "received", filters);
    return {
      url: `${this.url}/__sink/${segment}`,
      received: () => received(),
      wait: async (count = 1, timeout = "5s") => {
        try {
          return await received({ atLeast: count, within: duration(timeout) });
        } catch (error) {
          if (error.status !== 408) throw error;
          throw new Error(`the sink ${name} got ${(await received()).length} of ${count} requests in time`);
        }
      },
      respond: async (...statuses) => {
        await this.call("PUT", `sinks/${segment}`, { answers: statuses.map((status) => ({ status })) });
      },
    };
  }

  async function(name, behaviour = {}) {
    await this.call("PUT", `functions/${encodeURIComponent(name)}`, { ...behaviour, delay: duration(behaviour.delay) });
  }

  functionCalls(name) {
    return this.#list(name === undefined ? "functions" : `functions/${encodeURIComponent(name)}`, "calls");
  }

  async fault(name, parameters = {}) {
    await this.call("PUT", `faults/${encodeURIComponent(name)}`, withHTTPHeaders(parameters));
  }

  async endFaults() {
    await this.call("DELETE", "faults");
  }

  async deliverTo(target, path, secret) {
    if (target === null && !path) return this.call("DELETE", "forwarding");
    const inProcess = typeof (target?.href ?? target) !== "string";
    const to = inProcess ? await this.#handlers.serve(target) : target;
    await this.call("PUT", "forwarding", { to, path, webhookSecret: secret, inProcess });
  }

  mustSucceed(name, error) {
    this.#sweep.mustSucceed(name, error);
  }

  async #list(path, field, filters = {}) {
    const parameters = { ...filters, limit: filters.limit ?? ALL };
    const given = Object.entries(parameters).filter(([, value]) => value !== undefined);
    const page = await this.call("GET", `${path}?${new URLSearchParams(given).toString().replaceAll("+", "%20")}`);
    if (page.warning) process.emitWarning(page.warning);
    const hasAllAskedFor = page[field].length === filters.limit;
    if (!hasAllAskedFor && (page.evicted > 0 || page.total > ALL)) {
      throw new RangeError(`${path} has more rows than the server keeps or returns; call() reads the newest`);
    }
    return page[field];
  }
}

/**
 * JSON would turn an invalid Date into null, which the server reads as "not given". This throws instead.
 * @param {Date | string} value
 */
function date(value) {
  return value?.toISOString?.() ?? value;
}

/** @param {string | number | undefined} value A number is milliseconds. */
function duration(value) {
  return typeof value === "number" ? `${value}ms` : value;
}

/**
 * JSON would drop the entries of a Headers or a Map, and write a date in a form that HTTP does not have.
 * @param {import("./index.d.ts").Fault} [fault]
 */
function withHTTPHeaders(fault) {
  if (typeof fault?.headers !== "object" || !fault.headers) return fault;
  const entries = fault.headers.entries?.() ?? Object.entries(fault.headers);
  const written = [...entries].map(([key, value]) => [key, value?.toUTCString?.() ?? value]);
  return { ...fault, headers: Object.fromEntries(written) };
}

/** @param {string} text */
function parse(text) {
  return text ? JSON.parse(text) : undefined;
}

module.exports = { date, duration, withHTTPHeaders, World };
