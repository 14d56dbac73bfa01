// The end of a world's test: the server's verdict, the failure report and the recording.
"use strict";
const { mkdirSync, writeFileSync } = require("node:fs");
const { basename, dirname, resolve } = require("node:path");
const { warn } = require("./begin.js");
const { syncedTime } = require("./following.js");
const { World } = require("./world.js");

const CLOCK_ADVICE = "If the application calls Date.now() or new Date(), pass { syncTime: true } to newWorld.";

/** @typedef {(text: string) => void} Print */
/** @typedef {{ text: string, file?: string, recording?: string | Error }} Report */

class Ending {
  /** @type {Print} */
  print = (text) => console.error(text);
  /** Whether the world belongs to a `withWorld`, which has failed if its test ends first. */
  endsWithTest = false;
  /** Whether we would hear of a failure after the world is closed, so that its report has to be kept. */
  isFollowed = false;
  /** Whether the runner knows that the test has failed or was skipped, so that it need not have used its set-up. */
  wasCutShort = () => false;
  #hasFinalVerdict = false;
  /** @type {boolean | undefined} It is undefined until an attached test has ended. */
  #haveAllTestsSkipped;
  #world;
  #handlers;
  #restoreTime;
  #hasChecks;
  /** @type {Promise<void> | undefined} */
  #closing;
  /** @type {Report | undefined} */
  #keptReport;
  /** @type {string | undefined} */
  #lastPrinted;

  /**
   * `hasChecks` says whether an option asks for a verdict, so that the test fails without one.
   * @param {World} world
   * @param {{ handlers: import("./handlers.js").Handlers, restoreTime: () => void, hasChecks: boolean }} parts
   */
  constructor(world, { handlers, restoreTime, hasChecks }) {
    this.#world = world;
    this.#handlers = handlers;
    this.#restoreTime = restoreTime;
    this.#hasChecks = hasChecks;
  }

  get isClosed() {
    return this.#closing !== undefined;
  }

  /**
   * Judges the test and deletes the world. Rejects if the server fails a test that has passed.
   * @param {boolean} [failed] Undefined if that is not known, as at the end of `await using`.
   */
  close(failed) {
    return this.#closing ??= this.#close(failed);
  }

  /**
   * Begins one of several tests that share the world, and returns the function that judges it.
   * @returns {(failed: boolean, skipped: boolean, print: Print) => Promise<void>}
   */
  beginTest() {
    const takePaths = World.watchSetUp(this.#world);
    return async (failed, skipped, print) => {
      const paths = takePaths();
      this.#haveAllTestsSkipped = skipped && this.#haveAllTestsSkipped !== false;
      if (!this.isClosed) await this.judge(failed, print, skipped ? paths : []);
    };
  }

  /**
   * Judges one of several tests that share the world.
   * @param {boolean} failed @param {Print} print
   * @param {string[]} [excused] The control paths at which its set-up need not take effect.
   */
  async judge(failed, print, excused) {
    await this.#obey(await this.#verdict(failed ? "failed" : "passed", true, excused), print);
  }

  /** Judges a world that nobody has closed. It stays open, because a global teardown or a later file may use it. */
  async judgeIfOpen() {
    if (this.isClosed || this.#hasFinalVerdict) return;
    const verdict = await this.#verdict("passed", false).catch((error) => {
      // The suite may have stopped its server.
      if (this.#hasChecks) throw error;
    });
    if (verdict) await this.#obey(verdict, this.print);
  }

  /** Prints the report, also of a world that was closed before the test was known to have failed. */
  async reportFailure() {
    if (!this.isClosed) return this.judge(true, this.print);
    await this.#closing.catch(() => {}); // Whoever closed the world has got this error.
    this.showKeptReport();
  }

  /** This is synchronous, so that it works while the process exits. */
  showKeptReport() {
    if (this.#keptReport) this.#show(this.#keptReport, this.print);
  }

  /** @param {boolean} [failed] */
  async #close(failed) {
    let verdict;
    try {
      verdict = await this.#verdict(failed ? "failed" : "passed", false);
      await this.#obey(verdict, this.print);
      if (!verdict.failed && this.isFollowed) {
        this.#keptReport = await this.#collect(await this.#verdict("unfinished", true));
      }
    } finally {
      this.#restoreTime();
      if (verdict?.failed || this.#lastPrinted) failed = true;
      const outcome = failed === undefined ? "" : `&failed=${Boolean(failed)}`;
      const path = `test?keep=${verdict?.keep ?? false}${outcome}`;
      await this.#handlers.closeAfter(() => this.#world.call("DELETE", path));
    }
  }

  /** @param {"passed" | "failed" | "unfinished"} outcome @param {boolean} continues @param {string[]} [excused] */
  async #verdict(outcome, continues, excused = []) {
    // The final verdict ends the world's variant, so a second one would warn that it never occurred.
    if (this.#hasFinalVerdict) continues = true;
    this.#hasFinalVerdict ||= !continues;
    continues ||= this.wasCutShort() || this.#haveAllTestsSkipped === true;
    if (outcome === "passed") await this.#handlers.awaitResponded();
    const handlerErrors = this.#handlers.errors();
    const facts = { outcome, continues, handlerErrors, applicationTime: syncedTime(), clockAdvice: CLOCK_ADVICE };
    // The outcome "skipped" would also excuse the set-up of the earlier tests in a shared world.
    const paths = excused.map((path) => path.replace(/[^!-~]+/g, encodeURIComponent)).join(" ");
    const headers = paths ? { "X-Mock-Excused": paths } : {};
    return JSON.parse(await this.#world.callForText("POST", "test/verdict", facts, headers));
  }

  /** @param {object} verdict @param {Print} print */
  async #obey(verdict, print) {
    for (const warning of verdict.warnings) warn(`${basename(this.#world.url)}: ${warning}`);
    for (const { text, cause } of verdict.notices) warn(`${basename(this.#world.url)}: ${text}`, cause);
    if (verdict.failed) this.#show(await this.#collect(verdict), print);
    if (verdict.failure) throw new Error(verdict.failure);
  }

  /** @param {{ report: string, saveTo: string }} verdict @returns {Promise<Report>} */
  async #collect({ report, saveTo }) {
    const text = `scheduler0-mock: ${this.#world.url}\n${report}`;
    if (!saveTo) return { text };
    // Parsing it would round large numbers.
    const recording = await this.#world.callForText("GET", "recording").catch((error) => error);
    return { text, recording, file: resolve(saveTo, `${basename(this.#world.url)}.json`) };
  }

  /** @param {Report} report @param {Print} print */
  #show({ text, file, recording }, print) {
    // Both the runner and the test's own hook may tell of one failure.
    if (text === this.#lastPrinted && print === this.print) return;
    this.#lastPrinted = text;
    print(file ? `${text}\n${save(file, recording)}` : text);
  }
}

/**
 * Returns a line for the report.
 * @param {string} file @param {string | Error} recording
 */
function save(file, recording) {
  try {
    if (typeof recording !== "string") throw recording;
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, recording);
    return `recording: scheduler0-mock replay '${file.replaceAll("'", "'\\''")}' --serve`;
  } catch (error) {
    return `cannot save the recording: ${error.message}`;
  }
}

module.exports = { Ending };
