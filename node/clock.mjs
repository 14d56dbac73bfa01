// `node --import scheduler0-mock/clock`: in local development, `Date` has the time of a running mock's world.
// Timers, `performance.now()` and `process.hrtime()` stay real.
import { randomUUID } from "node:crypto";
import { writeSync } from "node:fs";
import http from "node:http";
import https from "node:https";
import process from "node:process";

/** The mock responds within ten seconds even if its clock does not move. */
const RESPONSE_MS = 30_000;
/** How long the application's start waits for the mock. */
const START_MS = 2000;
/** The pause before the next attempt while the mock is not listening, and after any other failure. */
const RESTART_MS = 50, FAILURE_MS = 5000;

const RealDate = Date, realNow = Date.now;
let now = realNow, said = "";

function replaceDate() {
  RealDate.now = () => now();
  globalThis.Date = RealDate.prototype.constructor = new Proxy(RealDate, {
    apply: () => new RealDate(now()).toString(),
    construct: (target, values, subclass) => Reflect.construct(target, values.length ? values : [now()], subclass),
  });
}

/** The world's base URL. A login is neither sent nor printed. */
function baseURL() {
  const { SCHEDULER0_BASE_URL, SCHEDULER0_MOCK_URL, SCHEDULER0_MOCK_PORT } = process.env;
  const text = SCHEDULER0_BASE_URL || SCHEDULER0_MOCK_URL || `http://127.0.0.1:${SCHEDULER0_MOCK_PORT || 7070}`;
  if (!/^https?:/i.test(text) || !URL.canParse(text)) {
    throw new Error("scheduler0-mock/clock needs an http or https URL, such as http://127.0.0.1:7070");
  }
  const { origin, pathname } = new URL(text);
  return origin + pathname.replace(/(\/api\/v1)?\/*$/, "");
}

const url = baseURL();
const client = url.startsWith("https:") ? https : http;
// An agent of its own uses no proxy.
const agent = new client.Agent({ keepAlive: true });

function say(text) {
  if (text !== said) writeSync(2, `scheduler0-mock: ${(said = text).replace(/\p{C}/gu, "?")}\n`);
}

function useRealTime(reason) {
  now = realNow;
  say(`this process keeps the real time, because it cannot follow a mock at ${url}: ${reason}`);
}

function take(clock) {
  const time = RealDate.parse(clock.now), since = realNow();
  if (clock.mode === "real") now = realNow;
  else now = clock.mode === "frozen" ? () => time : () => time + (realNow() - since) * clock.rate;
  say(`this process follows the clock of ${url}`);
}

/** Resolves to the status and the JSON object of the response. The request does not keep the process alive. */
function put(target, headers, body) {
  return new Promise((resolve, reject) => {
    const request = client.request(target, { method: "PUT", agent, headers, timeout: RESPONSE_MS }, (response) => {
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
    request.on("timeout", () => request.destroy(new Error("no response")));
    request.end(JSON.stringify(body));
  });
}

/**
 * Each request acknowledges the last move, and waits for the next.
 * It returns why a server will not let this process follow it, and throws if another attempt may succeed.
 */
async function follow(settle) {
  const target = `${url}/__admin/clock/followers/${randomUUID()}`;
  const headers = { "Content-Type": "application/json" }, token = process.env.SCHEDULER0_MOCK_TOKEN;
  for (let move;;) {
    const [status, body] = await put(target, headers, { move });
    // The token goes only to a server that asks for it in the mock's words.
    if (token && body.error === "the control API needs a token" && !headers.Authorization) {
      headers.Authorization = `Bearer ${token}`;
    } else if (status !== 200 || !body.clock) {
      const reason = [body.error, body.hint].filter(Boolean).join("; ") || `status ${status}`;
      if (status < 500) return reason;
      throw Object.assign(new Error(reason), { code: body.error === "the server is stopping" ? "ECONNRESET" : "" });
    } else if (body.move !== move) {
      move = body.move;
      take(body.clock);
      settle();
    }
  }
}

async function run(settle) {
  try {
    useRealTime(await follow(settle));
  } catch (error) {
    const isRestart = ["ECONNREFUSED", "ECONNRESET", "EPIPE"].includes(error.code);
    useRealTime(isRestart ? "it is not running" : error.message);
    setTimeout(run, isRestart ? RESTART_MS : FAILURE_MS, settle).unref();
  }
  settle();
}

replaceDate();
// The application starts when it has the world's time, or has been told why not.
await new Promise((resolve) => {
  const timer = setTimeout(() => resolve(useRealTime("no response")), START_MS);
  run(() => resolve(clearTimeout(timer)));
});
