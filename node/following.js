// Gives `Date` the time of a world. Timers, `performance.now()` and `process.hrtime()` stay real.
"use strict";
const { randomUUID } = require("node:crypto");
const http = require("node:http");
const https = require("node:https");
const process = require("node:process");
const { clearTimeout, setTimeout } = require("node:timers");

/** The mock responds within ten seconds even if its clock does not move. */
const RESPONSE_MS = 30_000;
/** The pause before the next attempt while the mock is not listening, and after any other failure. */
const RESTART_MS = 50, FAILURE_MS = 5000;

class Follower {
  #url;
  #agent;
  #onChange;
  #realDate = Date;
  #realNow = Date.now;
  #now = Date.now;
  #isStopped = false;

  /**
   * @param {string} url The world's base URL.
   * @param {(problem?: string) => void} onChange Is told of each move, or why the time is real.
   */
  constructor(url, onChange) {
    this.#url = url;
    this.#onChange = onChange;
    // An agent of its own uses no proxy.
    this.#agent = new (url.startsWith("https:") ? https : http).Agent({ keepAlive: true });
    const RealDate = this.#realDate, now = () => this.#now();
    RealDate.now = now;
    globalThis.Date = RealDate.prototype.constructor = new Proxy(RealDate, {
      apply: () => new RealDate(now()).toString(),
      construct: (target, values, subclass) => Reflect.construct(target, values.length ? values : [now()], subclass),
    });
    this.#run();
  }

  stop() {
    this.#isStopped = true;
    this.#agent.destroy();
    this.#now = this.#realDate.now = this.#realNow;
    globalThis.Date = this.#realDate.prototype.constructor = this.#realDate;
  }

  /** A connection also ends while a debugger has paused this process, so only a new one can show that no mock runs. */
  async #run() {
    const attempt = { hasFollowed: false };
    let problem, pause = RESTART_MS;
    try {
      problem = await this.#follow(attempt);
      pause = undefined;
    } catch (error) {
      const isRestart = ["ECONNREFUSED", "ECONNRESET", "EPIPE"].includes(error.code);
      if (!attempt.hasFollowed && error.code !== "ETIMEDOUT") {
        [problem, pause] = isRestart ? ["it is not running", RESTART_MS] : [error.message, FAILURE_MS];
      }
    }
    if (this.#isStopped) return;
    if (problem) {
      this.#now = this.#realNow;
      this.#onChange(problem);
    }
    if (pause) setTimeout(() => this.#isStopped || this.#run(), pause).unref();
  }

  /**
   * Each request acknowledges the last move, and waits for the next.
   * It returns why a server will not let this process follow it, and throws if another attempt may succeed.
   * @param {{ hasFollowed: boolean }} attempt
   */
  async #follow(attempt) {
    const target = `${this.#url}/__admin/clock/followers/${randomUUID()}`;
    const headers = { "Content-Type": "application/json" }, token = process.env.SCHEDULER0_MOCK_TOKEN;
    for (let move; !this.#isStopped;) {
      const [status, body] = await this.#put(target, headers, { move });
      // The token goes only to a server that asks for it in the mock's words.
      if (token && body.error === "the control API needs a token" && !headers.Authorization) {
        headers.Authorization = `Bearer ${token}`;
      } else if (status !== 200 || !body.clock) {
        const reason = [body.error, body.hint].filter(Boolean).join("; ") || `status ${status}`;
        if (status < 500) return reason;
        throw Object.assign(new Error(reason), { code: body.error === "the server is stopping" ? "ECONNRESET" : "" });
      } else if (body.move !== move && !this.#isStopped) {
        [move, attempt.hasFollowed] = [body.move, true];
        this.#take(body.clock);
      }
    }
  }

  /** @param {{ mode: string, now: string, rate: number }} clock */
  #take(clock) {
    const realNow = this.#realNow, time = this.#realDate.parse(clock.now), since = realNow();
    if (clock.mode === "real") this.#now = realNow;
    else this.#now = clock.mode === "frozen" ? () => time : () => time + (realNow() - since) * clock.rate;
    this.#onChange();
  }

  /** Resolves to the status and the JSON object of the response. The request does not keep the process alive. */
  #put(target, headers, body) {
    return new Promise((resolve, reject) => {
      const options = { method: "PUT", agent: this.#agent, headers, timeout: RESPONSE_MS };
      const request = (target.startsWith("https:") ? https : http).request(target, options, (response) => {
        let text = "";
        response.setEncoding("utf8").on("data", (chunk) => text += chunk).on("error", reject).on("end", () => {
          try {
            resolve([response.statusCode, JSON.parse(text) ?? {}]);
          } catch {
            resolve([response.statusCode, {}]);
          }
        });
      });
      request.on("socket", (socket) => socket.unref()).on("error", reject);
      request.on("timeout", () => request.destroy(Object.assign(new Error("no response"), { code: "ETIMEDOUT" })));
      request.end(JSON.stringify(body));
    });
  }
}

/** @type {Follower | undefined} */
let ofTest;

/**
 * The option `syncTime`. Resolves to the function that gives `Date` the real time again.
 * @param {string} url
 */
async function syncTime(url) {
  if (ofTest) throw new Error("syncTime: another open world has this process's Date; close it first");
  const stop = () => {
    ofTest?.stop();
    ofTest = undefined;
  };
  let timer;
  const problem = await new Promise((resolve) => {
    timer = setTimeout(resolve, RESPONSE_MS, "no response");
    ofTest = new Follower(url, resolve);
  });
  clearTimeout(timer);
  if (!problem) return stop;
  stop();
  throw new Error(`syncTime cannot follow the world's clock: ${problem}`);
}

/** What `Date` shows, if it has the time of a test's world. */
function syncedTime() {
  return ofTest && new Date().toISOString();
}

module.exports = { Follower, syncedTime, syncTime };
