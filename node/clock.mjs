// `node --import scheduler0-mock/clock`: in local development, `Date` has the time of a running mock's world.
import { subscribe } from "node:diagnostics_channel";
import { writeSync } from "node:fs";
import process from "node:process";
import { Follower } from "./following.js";

/** How long the application's start waits for the mock. */
const START_MS = 2000;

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
let said = "";

/** @param {string} [problem] Why the time is real. */
function say(problem) {
  const text = problem
    ? `this process keeps the real time, because it cannot follow a mock at ${url}: ${problem}`
    : `this process follows the clock of ${url}`;
  if (text !== said) writeSync(2, `scheduler0-mock: ${(said = text).replace(/\p{C}/gu, "?")}\n`);
}

// Node writes this header by the real clock, and a browser judges a cookie's expiry by it.
subscribe("http.server.request.start", ({ response }) => response.setHeader("Date", new Date().toUTCString()));

// The application starts when it has the world's time, or has been told why not.
await new Promise((resolve) => {
  const timer = setTimeout(() => resolve(say("no response")), START_MS);
  new Follower(url, (problem) => {
    say(problem);
    resolve(clearTimeout(timer));
  });
});
