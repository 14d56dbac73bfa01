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
const MOST_FRAMES = 30;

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
  /** @type {Set<string>} */
  #testFiles = new Set();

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

  /**
   * Begins with a check of what the package reads from the engine.
   * @param {() => string[]} testFiles Lists the files that are known to have tests in them.
   */
  async begin(testFiles) {
    if (!this.#isSwept) return;
    this.#testFiles = new Set(testFiles().map(relativePath));
    await this.#check(canReadErrors, "Telling a crash from a deliberate throw: the errors' stacks cannot be read.");
  }

  /** @param {string} runner @param {() => boolean} isReadable Whether the runner's internal state is as we know it. */
  checkRunner(runner, isReadable) {
    return this.#check(isReadable, `Noticing when a test fails: the tests of ${runner} cannot be read.`, "firstFailure");
  }

  /** @param {() => boolean} passes @param {string} message @param {string} [lost] */
  async #check(passes, message, lost) {
    if (this.#isSwept && !passes()) await send("POST", this.#admin, "sweep/self-check", this.#headers, { message, lost });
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
    const facts = { ...this.#describe(error), isNoticedLate };
    await (this.#reporting ??= send("POST", this.#admin, "sweep/failure", this.#headers, facts));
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
    response.setHeader("X-Mock-Handler", encodeURIComponent(JSON.stringify({ errors: [this.#describe(error)] })));
  }

  /** @param {string} name @param {unknown} error */
  mustSucceed(name, error) {
    if (typeof name !== "string") throw new TypeError('mustSucceed takes the name of a call, such as "mailer.send"');
    if (!this.#isSwept) return;
    const isForWebhook = this.#responses.getStore()?.writableEnded === false;
    const lines = ownFrames(new Error()).slice(-MOST_LINES).map(({ file, line }) => `${file}:${line}`);
    const caller = isForWebhook ? lines.join(" via ") : undefined;
    const { fails } = JSON.parse(sendAndWait("POST", this.#admin, "sweep/dependency", this.#headers, { name, caller }));
    if (fails) throw error ?? new Error(`${name}: injected by the sweep`);
  }

  /** @param {unknown} error */
  #describe(error) {
    const origin = ENGINE_MESSAGE.test(error?.message) ? "operation" : "raise";
    return {
      message: [...`${error}`.split("\n")[0]].slice(0, 200).join(""),
      types: [`${error?.name}`],
      frames: ownFrames(error).map((frame) => ({ ...frame, isCollected: this.#testFiles.has(frame.file) })),
      origin: canReadErrors() ? origin : undefined,
    };
  }
}

/** Whether the engine's errors have the wording and the stack that we know. */
function canReadErrors() {
  try {
    return undefined.property;
  } catch (error) {
    return ENGINE_MESSAGE.test(error.message) && framesOf(error).length > 0;
  }
}

/**
 * The frames of an error's stack, outermost first.
 * @param {unknown} error
 */
function framesOf(error) {
  const found = [...`${error?.stack}`.matchAll(/^ +at (?:.*? \(|async )?((?:file:|\/).*):(\d+):\d+\)?$/gm)].reverse();
  return found.map(([, file, line]) => ({ file: file.startsWith("file:") ? fileURLToPath(file) : file, line: +line }));
}

/**
 * The same without libraries, and with relative paths.
 * @param {unknown} error
 */
function ownFrames(error) {
  return framesOf(error)
    .filter(({ file }) => !file.startsWith(`${__dirname}/`) && !file.includes("/node_modules/"))
    .map(({ file, line }) => ({ file: relativePath(file), line }))
    .slice(-MOST_FRAMES);
}

module.exports = { ownFrames, SweepFacts };
