// Serves the webhook handlers of one world, and keeps what they throw.
"use strict";
const { Buffer } = require("node:buffer");
const { once } = require("node:events");
const http = require("node:http");
const { clearTimeout, setTimeout } = require("node:timers");

// The server limits the size of a verdict's request.
const LONGEST_ERROR = 8_000;
const GRACE_MS = 2000;

class Handlers {
  /** @type {http.Server[]} */
  #servers = [];
  /** @type {Map<string, { text: string, count: number }>} */
  #errorsByPlace = new Map();
  /** @type {Map<Promise<void>, http.ServerResponse>} The calls and reports that have not ended. */
  #running = new Map();
  #sweep;
  #report;

  /**
   * @param {import("./sweep.js").SweepFacts} sweep
   * @param {(message: string) => Promise<unknown>} report Gets an error that the webhook's response does not show.
   */
  constructor(sweep, report) {
    this.#sweep = sweep;
    this.#report = report;
  }

  /** Waits briefly for the handlers that work on after their response, because they may still throw. */
  async awaitResponded() {
    const calls = [...this.#running].filter(([, response]) => response.writableEnded).map(([call]) => call);
    if (calls.length === 0) return;
    let timer;
    await Promise.race([Promise.all(calls), new Promise((resolve) => timer = setTimeout(resolve, GRACE_MS))]);
    clearTimeout(timer);
  }

  /** The first error from each place in the source, with their number. */
  errors() {
    return [...this.#errorsByPlace.values()];
  }

  /**
   * Returns the base URL at which the target is served.
   * @param {import("./index.d.ts").Handler} target
   */
  async serve(target) {
    const listener = listenerFor(target, (response, error) => this.#track(response, this.#fail(response, error)));
    const server = http.createServer((request, response) => {
      this.#track(response, this.#call(listener, request, response));
    });
    // Node would respond 408 to a webhook that stays unread while a debugger has paused the process.
    server.headersTimeout = server.requestTimeout = server.keepAliveTimeout = 0;
    this.#servers.push(server);
    await once(server.listen(0, "127.0.0.1").unref(), "listening");
    return `http://127.0.0.1:${server.address().port}`;
  }

  /**
   * If the handlers closed first, the webhooks that are still under way would be reported as failed.
   * @param {() => Promise<unknown>} endWorld
   */
  async closeAfter(endWorld) {
    this.#sweep.close();
    try {
      await endWorld();
    } finally {
      for (const server of this.#servers.splice(0)) server.close().closeAllConnections();
    }
  }

  /**
   * Every webhook passes through here.
   * @param {http.RequestListener} listener @param {http.IncomingMessage} request @param {http.ServerResponse} response
   */
  async #call(listener, request, response) {
    if (!accept(request, response)) return;
    try {
      const result = await this.#sweep.whileHandling(request, response, () => listener(request, response));
      if (isResponse(result) && !response.headersSent) await respond(response, result);
    } catch (error) {
      await this.#fail(response, error);
    }
  }

  /** @param {http.ServerResponse} response @param {unknown} error */
  async #fail(response, error) {
    this.#sweep.noteHandlerError(response, error);
    this.#note(error);
    if (!response.headersSent) {
      response.writeHead(response.statusCode >= 400 ? response.statusCode : 500).end(`${error}`);
      return;
    }
    if (!response.writableEnded) response.destroy();
    if (response.statusCode < 400) await this.#report(shortened(`${error}`)).catch(() => {}); // The world may have ended.
  }

  /** @param {http.ServerResponse} response @param {Promise<void>} work */
  #track(response, work) {
    this.#running.set(work, response);
    work.then(() => this.#running.delete(work));
  }

  /** @param {unknown} error */
  #note(error) {
    const whole = `${error?.stack ?? error}`, place = whole.match(/^ +at .*/gm)?.join() ?? "";
    if (!this.#errorsByPlace.has(place)) this.#errorsByPlace.set(place, { text: shortened(whole), count: 0 });
    this.#errorsByPlace.get(place).count += 1;
  }
}

/** @param {string} text */
function shortened(text) {
  return (text.length > LONGEST_ERROR ? `${text.slice(0, LONGEST_ERROR)}…` : text).toWellFormed();
}

/**
 * The server keeps its connection, which an earlier handler may have closed, or blocked by never ending its response.
 * If the connection closes before the 102, the server knows that no handler has run, and sends the webhook again.
 * @param {http.IncomingMessage} request @param {http.ServerResponse} response
 */
function accept(request, response) {
  if (!response.socket?.writable) {
    request.socket.destroy();
    return false;
  }
  response.writeProcessing();
  // The handler sees the headers that a server at a URL gets.
  request.headers.connection = "close";
  request.rawHeaders.push("Connection", "close");
  return true;
}

/** @typedef {(response: http.ServerResponse, error: unknown) => void} Fail */

/** @param {import("./index.d.ts").Handler} target @param {Fail} fail @returns {http.RequestListener} */
function listenerFor(target, fail) {
  if (typeof target?.fetch === "function") return fetchListener((request) => target.fetch(request));
  if (typeof target === "function") {
    if (target.handle && target.use) return expressListener(target, fail);
    // A request listener cannot respond without its second parameter.
    return target.length === 1 ? fetchListener(target) : target;
  }
  if (typeof target?.listeners === "function" && target.listeners("request").length > 0) {
    return serverListener(target, fail);
  }
  throw new TypeError(
    "deliverTo takes a base URL, a request listener, an http.Server that has one, a fetch handler, or { fetch }",
  );
}

/**
 * The server need not listen. Its listeners are called directly, because `emit` would lose their errors.
 * @param {http.Server} server @param {Fail} fail @returns {http.RequestListener}
 */
function serverListener(server, fail) {
  return (request, response) => {
    const listeners = server.rawListeners("request").map((each) => each.handle ? expressListener(each, fail) : each);
    return Promise.all(listeners.map((each) => each.call(server, request, response)));
  };
}

/**
 * Express would turn an unhandled error into an HTML page. This gets the error, and keeps the status of that page.
 * @param {Function} application @param {Fail} fail @returns {http.RequestListener}
 */
function expressListener(application, fail) {
  return (request, response) => {
    application(request, response, (error) => {
      const status = [error?.status, error?.statusCode].find((each) => each >= 400 && each < 600);
      if (status && !response.headersSent) response.statusCode = status;
      if (error) fail(response, error);
      else if (!response.headersSent) response.writeHead(404).end(`Cannot ${request.method} ${request.url}`);
    });
  };
}

/** @param {import("./index.d.ts").FetchHandler} handler @returns {http.RequestListener} */
function fetchListener(handler) {
  return async (incoming) => {
    const { method, headers, url } = incoming;
    const body = ["GET", "HEAD"].includes(method) ? undefined : incoming;
    const request = new Request(`http://${headers.host}${url}`, { method, headers, body, duplex: "half" });
    // A request listener that only reads, and never responds, has one parameter too. It keeps its stream.
    let isListener = false;
    for (const name of ["on", "once", "resume", "pipe", "destroy", Symbol.asyncIterator]) {
      request[name] = (...parameters) => {
        isListener = true;
        return incoming[name](...parameters);
      };
    }
    Object.defineProperty(request, "socket", { value: incoming.socket });
    const result = await handler(request);
    if (!isResponse(result) && !isListener) throw new TypeError("the fetch handler did not return a Response");
    return result;
  };
}

/**
 * Frameworks have classes of their own for it.
 * @param {unknown} value
 */
function isResponse(value) {
  return typeof value?.arrayBuffer === "function";
}

/** @param {http.ServerResponse} response @param {Response} result */
async function respond(response, result) {
  const body = Buffer.from(await result.arrayBuffer());
  response.writeHead(result.status, [...result.headers].flat()).end(body);
}

module.exports = { Handlers };
