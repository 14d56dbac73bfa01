// Finds the assertions that fail during a webhook, whichever framework or `catch` then takes them.
"use strict";
const { AssertionError } = require("node:assert");
const { AsyncLocalStorage, AsyncResource } = require("node:async_hooks");
const { stripVTControlCharacters } = require("node:util");

/** @type {AsyncLocalStorage<{ errors?: unknown[] }>} */
const webhooks = new AsyncLocalStorage();
let isWatching = false, openWebhooks = 0;

/**
 * The errors of node:assert, Chai and Vitest have this name. Jest's have a `matcherResult` if the matcher has run.
 * Otherwise, as for a value of the wrong type, only the message shows the call.
 * @param {unknown} error
 */
function isAssertion(error) {
  if (error?.name === "AssertionError" || error?.matcherResult !== undefined) return true;
  return typeof error?.message === "string" && stripVTControlCharacters(error.message).startsWith("expect(");
}

/**
 * Calls `handle`, and adds to `errors` those that it creates until the response is closed. Not all are assertions.
 * @template T
 * @param {import("node:http").IncomingMessage} request @param {import("node:http").ServerResponse} response
 * @param {unknown[]} errors @param {() => T} handle
 */
function collectingErrors(request, response, errors, handle) {
  if (!isWatching) watchNewErrors();
  const webhook = { errors };
  openWebhooks += 1;
  response.once("close", () => {
    webhook.errors = undefined;
    // Before Node 24, a storage that is in use slows every promise.
    if (--openWebhooks === 0) webhooks.disable();
  });
  return webhooks.run(webhook, () => {
    // Listeners for the request's body would otherwise run outside this context.
    const context = new AsyncResource("scheduler0-mock"), { emit } = request;
    request.emit = (...event) => context.runInAsyncScope(emit, request, ...event);
    return handle();
  });
}

function watchNewErrors() {
  isWatching = true;
  // Jest and Chai, on which Vitest builds, call this for each failure.
  const capture = Error.captureStackTrace;
  Reflect.set(Error, "captureStackTrace", function captureStackTrace(error, above) {
    webhooks.getStore()?.errors?.push(error);
    capture(error, typeof above === "function" ? above : captureStackTrace);
  });
  // node:assert has its own copy of that function, but its constructor sets this documented field.
  Reflect.defineProperty(AssertionError.prototype, "generatedMessage", {
    configurable: true,
    set(value) {
      webhooks.getStore()?.errors?.push(this);
      Object.defineProperty(this, "generatedMessage", { value, configurable: true, enumerable: true, writable: true });
    },
  });
}

module.exports = { collectingErrors, isAssertion };
