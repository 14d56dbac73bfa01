// Sends an SDK's result to the server, which compares it with the response that it came from.
"use strict";
const { AssertionError } = require("node:assert");
const { Buffer } = require("node:buffer");
const { isDate, isMap, isSet } = require("node:util/types");

/**
 * The first call fixes the response, because reading a getter may send a request.
 * @param {(body: object) => Promise<{ request: number, fields: string[], failure: string }>} post Calls `POST decoded`.
 * @param {unknown} value @param {import("./index.d.ts").DecodedOptions} options
 */
async function checkDecoded(post, value, { request, ignore = [], ...unknown }) {
  const result = await value;
  const response = await post({ ...unknown, request: request?.id ?? request }); // The server names a wrong option.
  const converted = convert(result, new Set(response.fields.map(normalised)), []);
  const { failure } = await post({ request: response.request, ignore: [ignore].flat(), value: converted });
  if (failure) throw new AssertionError({ message: failure });
}

/** @param {string} name */
function normalised(name) {
  return name.replaceAll("_", "").toLowerCase();
}

/**
 * Converts a value to JSON. It reads only the properties that the response has, and so not a model's client.
 * @param {unknown} value @param {Set<string>} fields @param {object[]} parents
 */
function convert(value, fields, parents) {
  // JSON would turn NaN and an invalid date into null, which may be just what the response has.
  const isInvalid = (typeof value === "number" || isDate(value)) && !Number.isFinite(Number(value));
  if (isInvalid || typeof value === "bigint" || Buffer.isBuffer(value)) return `${value}`;
  if (typeof value !== "object" || value === null) return value;
  if (parents.includes(value)) return null;
  const inner = (each) => convert(each, fields, [...parents, value]);
  if (Array.isArray(value) || isSet(value)) return Array.from(value, inner);
  if (isMap(value)) return inner(Object.fromEntries(value));
  // Dates and URLs turn themselves into strings. A model's own toJSON may hide fields, such as its secrets.
  const json = typeof value.toJSON === "function" ? value.toJSON() : value;
  if (typeof json !== "object" || json === null || Array.isArray(json)) return inner(json);
  // The rows of a generic page have a name of the SDK's own, such as `items`.
  const entries = [json, value].flatMap((source) =>
    properties(source)
      .filter(([name, { value }]) => fields.has(normalised(name)) || Array.isArray(value))
      .map(([name]) => [name, source[name]])
  );
  const found = Object.fromEntries(entries.filter(([, each]) => typeof each !== "function"));
  return Object.fromEntries(Object.entries(found).map(([name, each]) => [name, inner(each)]));
}

/** @param {object | null} value @returns {[string, PropertyDescriptor][]} Those of its classes come first. */
function properties(value) {
  if (!value) return [];
  return [...properties(Object.getPrototypeOf(value)), ...Object.entries(Object.getOwnPropertyDescriptors(value))];
}

module.exports = { checkDecoded };
