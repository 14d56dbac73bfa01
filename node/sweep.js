// Tells a sweep what only this process can see: when the test failed, what a handler threw, and which calls it made.
"use strict";
const { AsyncLocalStorage, AsyncResource } = require("node:async_hooks");
const { fileURLToPath } = require("node:url");
const { sendAndWait } = require("./blocking.js");
const { relativePath } = require("./names.js");
const { send } = require("./transport.js");

const MOST_LINES = 6;
// Applications throw TypeErrors too, so the class alone does not show that the engine has thrown one.
const ENGINE_MESSAGE = /^Cannot (read|set|destructure|convert) |is not (a function|a constructor|defined|iterable)/;
const TEST_FILE = /(^|\/)(tests?|__tests__|__mocks__)\/|[._-](test|spec)\.\w+:/;

/** @typedef {() => { error: unknown, isNoticedLate?: boolean }} ErrorSource */

class SweepFacts {
  /** @type {ErrorSource[]} */
  #errorSources = [];
  #admin;
  #headers;
  #isSwept;
  /** @type {AsyncLocalStorage<import("node:http").ServerResponse>} */
  #responses = new AsyncLocalStorage();
  /** @type {Promise<unknown> | undefined} */
  #reporting;

  /** @param {string} url @param {Record<string, string>} adminHeaders @param {boolean} isSwept */
  constructor(url, adminHeaders, isSwept) {
    this.#admin = `${url}/__admin/`;
    this.#headers = adminHeaders;
    this.#isSwept = isSwept;
  }

  /** @param {ErrorSource} source Returns the error of a test that uses the world, once one has failed. */
  watch(source) {
    if (this.#isSwept) this.#errorSources.push(source);
  }

  /** After a reset, the server knows of no failure. */
  beginNewTrace() {
    this.#reporting = undefined;
  }

  /** The world is about to be deleted. */
  close() {
    this.#isSwept = false;
  }

  /** Called before each of the test's calls, so that those of its hooks do not pass for the test going on. */
  async reportFirstFailure() {
    if (!this.#isSwept) return;
    const { error, isNoticedLate } = this.#errorSources.map((source) => source()).find((each) => each.error) ?? {};
    if (!error) return;
    const failure = describe(error), isApplication = failure.isCrash && !TEST_FILE.test(failure.location);
    const facts = isApplication ? failure : { kind: "test", message: failure.message };
    await (this.#reporting ??= send("POST", this.#admin, "sweep/failure", this.#headers, { ...facts, isNoticedLate }));
  }

  /**
   * @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response
   * @param {() => unknown} handle
   */
  whileHandling(request, response, handle) {
    if (!this.#isSwept) return handle();
    return this.#responses.run(response, () => {
      // Listeners for the request's body would otherwise run outside this context.
      request.emit = AsyncResource.bind(request.emit.bind(request));
      return handle();
    });
  }

  /** @param {import("node:http").ServerResponse} response @param {unknown} error */
  noteHandlerError(response, error) {
    if (!this.#isSwept || response.headersSent) return;
    response.setHeader("X-Mock-Handler", encodeURIComponent(JSON.stringify({ error: describe(error) })));
  }

  /** @param {string} name @param {unknown} error */
  mustSucceed(name, error) {
    if (typeof name !== "string") throw new TypeError('mustSucceed takes the name of a call, such as "mailer.send"');
    if (!this.#isSwept) return;
    const isForWebhook = this.#responses.getStore()?.writableEnded === false;
    const caller = isForWebhook ? linesOf(new Error()).slice(0, MOST_LINES).reverse().join(" via ") : undefined;
    const { fails } = JSON.parse(sendAndWait("POST", this.#admin, "sweep/dependency", this.#headers, { name, caller }));
    if (fails) throw error ?? new Error(`${name}: injected by the sweep`);
  }
}

/** @param {unknown} error */
function describe(error) {
  const lines = linesOf(error);
  const isInFake = lines.length > 1 && TEST_FILE.test(lines[0]) && !TEST_FILE.test(lines[1]);
  const isAccident = ["TypeError", "ReferenceError"].includes(error?.name) && ENGINE_MESSAGE.test(error.message);
  const message = [...`${error}`.split("\n")[0]].slice(0, 200).join("");
  return { kind: "application", message, location: lines[0], isCrash: isAccident && lines.length > 0 && !isInFake };
}

/**
 * The lines of the user's code in an error's stack, innermost first.
 * @param {unknown} error
 */
function linesOf(error) {
  const frames = [...`${error?.stack}`.matchAll(/^ +at (?:.*? \(|async )?((?:file:|\/).*):(\d+):\d+\)?$/gm)];
  return frames
    .map(([, file, line]) => ({ file: file.startsWith("file:") ? fileURLToPath(file) : file, line }))
    .filter(({ file }) => !file.startsWith(`${__dirname}/`) && !file.includes("/node_modules/"))
    .map(({ file, line }) => `${relativePath(file)}:${line}`);
}

module.exports = { SweepFacts };
