"use strict";
// Sends an example to this world as a client would, and shows the response with what the request log says about it.

/** Tells this request from those that other clients send meanwhile. */
const MARKER = "X-Web-UI-Request";
const pendingExamples = new WeakSet();

function exampleURL({ path, parameters }) {
  const query = new URLSearchParams();
  for (const { name, in: place, input } of parameters) {
    if (place === "path" && !input.value) throw new Error(`Fill in ${name}, which is part of the path`);
    if (place === "path") path = path.replace(`{${name}}`, encodeURIComponent(input.value));
    else if (input.value) query.append(name, input.value);
  }
  return `${home}/api/v1${path}${query.size ? `?${query}` : ""}`;
}

function exampleRequest(example, marker, signal) {
  const { method, body } = example, lines = example.headers.split("\n").filter(text => text.trim());
  // Without credentials, the browser sends no cookies and does not ask for a password after a 401.
  const request = new Request(exampleURL(example), { method, body, signal, credentials: "omit", cache: "no-store", redirect: "manual" });
  if (body !== undefined) request.headers.set("Content-Type", "application/json");
  for (const text of lines) {
    const [, name, value] = /^\s*([\w-]+):([\x20-\xFF]*)$/.exec(text) ?? [];
    if (!name) throw new Error(`“${text}” is not a header. Write Name: value, in Latin-1`);
    request.headers.set(name, value);
    if (!request.headers.has(name)) throw new Error(`A browser cannot send the header ${name}`);
  }
  request.headers.set(MARKER, marker);
  request.headers.set("X-Mock-Viewer", "web UI");        // so that Undo never takes it for the application's
  return request;
}

/** Null if the log does not have it. */
async function loggedExample(marker, method, since) {
  const { requests } = await call("GET", `requests?since=${since}&limit=1000`);
  for (const { id } of requests.filter(row => row.method === method)) {
    const row = await call("GET", `requests/${id}`);
    if (Object.entries(row.request.headers).some(([name, value]) => name.toLowerCase() === MARKER.toLowerCase() && value === marker)) return row;
  }
  return null;
}

/** Numbers keep their digits. The text stays text if it is not JSON, or if the browser would have to round them. */
function parsedBody(text) {
  const exact = (_, value, context) => typeof value === "number" ? JSON.rawJSON(context.source) : value;
  try { return JSON.parse(text, exact); } catch { return text || null; }
}

/** As the browser got it, so a new credential's secret is not masked. Null if there was none, or a redirect. */
async function received(request) {
  try {
    const response = await fetch(request);
    if (response.type === "opaqueredirect") return null;
    return { status: response.status, headers: Object.fromEntries(response.headers), body: parsedBody(await response.text()) };
  } catch { return null; }
}

function responseParts(response, row) {
  const isRedirect = row?.status >= 300 && row.status < 400;
  const shown = response ?? (isRedirect ? { status: row.status, ...row.answer } : null);
  const result = h("strong", { class: !shown || shown.status >= 400 ? "bad" : "" }, shown?.status ?? "No complete response");
  if (!row) return [facts(["Result", result], ["Note", "The request log does not have this request, so it was not checked"]), ...message("Response", shown)];
  const isClean = !row.violations.length && !row.differences.length && !row.ignored.length;
  const showInLog = () => { searchIn("requests", ""); open(`request-${row.id}`); };
  return [facts(["Result", h("span", {}, result, ` after ${row.milliseconds} ms\u2003`, button("Show in the log", showInLog, "link"))],
    ["Checked", isClean ? "No violations or differences" : ""], ...findings(row)),
  ...message("Response", shown, row.violations.filter(note => note.in === "answer"))];
}

// deno-lint-ignore no-unused-vars -- for api.js
async function sendExample(example, box) {
  if (pendingExamples.has(box)) return;
  const cancel = new AbortController(), marker = Math.random().toString(36).slice(2);
  pendingExamples.add(box);
  try {
    const request = exampleRequest(example, marker, cancel.signal);
    box.replaceChildren(h("p", { class: "soft" }, "Waiting for the response ", button("Cancel", () => cancel.abort())));
    const since = (await call("GET", "requests?limit=1")).requests[0]?.id ?? 0;
    const response = await received(request);
    box.replaceChildren(...responseParts(response, await loggedExample(marker, example.method, since)));
  } catch (error) {
    box.replaceChildren(h("p", { class: "bad" }, error.message));
  }
  pendingExamples.delete(box);
  box.scrollIntoView({ block: "start" });
}
