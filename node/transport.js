// Requests to the server.
"use strict";
const { Buffer } = require("node:buffer");
const { once } = require("node:events");
const http = require("node:http");
const https = require("node:https");
const { text } = require("node:stream/consumers");

/** An error response, with the server's hint. */
class MockError extends Error {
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

/**
 * Returns the response's text. It does not use `fetch`, which tests replace, and which gives up on a long advance.
 * @param {string} method @param {string} base @param {string} path
 * @param {Record<string, string>} headers @param {unknown} [body]
 */
async function send(method, base, path, headers, body) {
  const content = body === undefined || ArrayBuffer.isView(body) ? body : JSON.stringify(body);
  const client = base.startsWith("https:") ? https : http;
  // Node frames no body of a DELETE by itself.
  const framing = content && { "Content-Type": "application/json", "Content-Length": Buffer.byteLength(content) };
  let response;
  try {
    const options = { method, headers: { ...headers, ...framing }, agent: false };
    const request = client.request(base + path.replace(/^\//, ""), options), responded = once(request, "response");
    request.end(content);
    [response] = await responded;
  } catch (error) {
    throw explained(error, base);
  }
  const received = await text(response);
  if (response.statusCode >= 400) throw new MockError(`${method} ${path.split("?")[0]}`, response.statusCode, received);
  return received;
}

/** @param {Error} error @param {string} url */
function explained(error, url) {
  if (error.name !== "NetConnectNotAllowedError") return error;
  const advice = `Allow the mock server with nock.enableNetConnect("${new URL(url).hostname}")`;
  return new Error(`${error.message}\n${advice}`, { cause: error });
}

module.exports = { MockError, send };
