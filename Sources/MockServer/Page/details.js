"use strict";
// The details of a job, a webhook, a request or a fault: what happened first, bodies next, headers folded.

function open(key) {
  const inside = $("details").contains(document.activeElement), row = rowFor(key);
  state.open = state.open === key ? "" : key;
  if (state.open) reveal("details");
  remember(); drawDetails(true); markOpen(); drawFilters();
  if (!state.open && inside) (row?.isConnected ? row : $("list")).focus();
}
const rowFor = key => document.querySelector(`[data-key="${CSS.escape(key)}"]`) || rows.get(key.replace(/^job-/, ""))?.what;
function markOpen() {
  for (const node of document.querySelectorAll(".line")) node.classList.toggle("open", !!state.open && node.dataset.key === state.open);
  for (const [id, row] of rows) row.li.classList.toggle("open", state.open === `job-${id}`);
}
async function openRun(id, at, isPlanned) {
  if (isPlanned) return online && aim(snap(x(at)), true);
  try {
    const { deliveries } = await call("GET", `deliveries?job=${encodeURIComponent(id)}&near=${iso(Math.round(at))}`);
    const key = deliveries.length ? `delivery-${deliveries.at(-1).id}` : `job-${id}`;
    if (!deliveries.length && !state.jobs.find(job => job.id === id)?.details) { state.said = ["The delivery log has no webhook for this run"]; drawSay(); }
    if (state.open !== key) open(key);
  } catch (error) { fail(error); }
}

// ---- JSON with notes beside the values they are about -------------------------------------------------------------------------
/** The pointer itself, or that of the nearest value around it that is there. */
function present(value, pointer) {
  let found = "";
  for (const part of pointer.split("/").slice(1)) {
    const key = part.replaceAll("~1", "/").replaceAll("~0", "~");
    if (value === null || typeof value !== "object" || !(key in value)) return found;
    value = value[key];
    found += `/${part}`;
  }
  return found;
}
function json(value, notes = [], pointer = "", depth = 0, tail = "", label = "") {
  const mine = notes.filter(note => note.place === pointer), pad = "  ".repeat(depth);
  const print = text => h("span", { class: mine.length ? "noted" : "" }, pad + label + text, ...mine.map(note => h("em", {}, ` ${note.sentence}`)), "\n");
  if (value === null || typeof value !== "object" || JSON.isRawJSON?.(value)) return [print(JSON.stringify(value) + tail)];
  const isList = Array.isArray(value), entries = Object.entries(value), [first, last] = isList ? "[]" : "{}";
  if (!entries.length) return [print(first + last + tail)];
  const inner = entries.flatMap(([key, child], i) => json(child, notes, `${pointer}/${key.replaceAll("~", "~0").replaceAll("/", "~1")}`,
    depth + 1, i < entries.length - 1 ? "," : "", isList ? "" : `${JSON.stringify(key)}: `));
  return [print(first), ...inner, `${pad}${last}${tail}\n`];
}
function message(title, part, notes = []) {
  if (!part) return [];
  const { headers } = part, body = part.text ? parsedBody(part.text) : part.body, names = Object.keys(headers);
  const placed = notes.map(note => ({ ...note, place: present(body, note.pointer) }));
  const content = body === null ? placed.length ? h("p", { class: "odd" }, placed.map(note => note.sentence).join(". ")) : h("p", { class: "soft" }, "No body")
    : h("pre", { tabindex: 0, "aria-label": title }, typeof body === "string" && !placed.length ? body : json(body, placed));
  return [h("h3", {}, title), content, names.length ? h("details", {}, h("summary", {}, many(names.length, "header")),
    h("pre", { class: "soft" }, names.map(name => `${name}: ${headers[name]}\n`))) : ""];
}

// ---- small parts ------------------------------------------------------------------------------------------------------------------
const quote = text => `'${String(text).replaceAll("'", "'\\''")}'`;
function curl(method, url, { headers = {}, body = null, text }) {
  const own = /^(host|content-length|connection|transfer-encoding|accept-encoding)$/i;
  return [`curl -X ${method} ${quote(url)} -g`, ...Object.entries(headers).filter(([name]) => !own.test(name)).map(([name, value]) => `-H ${quote(`${name}: ${value}`)}`),
    ...body === null ? [] : [`--data-raw ${quote(typeof body === "string" ? body : text ?? JSON.stringify(body))}`]].join(" \\\n  ");
}
const copy = (text, words = "Copy as curl") => h("button", { class: "act", onclick: async event => {
  const button = event.target, value = typeof text === "function" ? text() : text;
  const isMasked = value.includes("***");
  try {
    await navigator.clipboard.writeText(value);
    put(button, isMasked ? "Copied, with secrets masked" : "Copied");
    setTimeout(() => put(button, words), isMasked ? 4000 : 1500);
  } catch {
    // Browsers offer the clipboard only over https and on localhost.
    put($("copySays"), `The browser does not let this page copy it.${isMasked ? " Secrets are masked: replace each *** before you run it." : ""}`);
    $("copyText").value = value;
    $("copy").showModal();
    $("copyText").select();
  }
} }, words);
const facts = (...pairs) => h("dl", {}, ...pairs.filter(([, value]) => value != null && value !== "")
  .flatMap(([name, value]) => [h("dt", {}, name), h("dd", {}, value)]));
const button = (words, onclick, kind = "act") => h("button", { class: kind, onclick }, words);
/** What the request log says about a request, for `facts`. */
function findings(row) {
  const list = all => all.length ? h("ul", {}, ...all.map(text => h("li", { class: "odd" }, text))) : "";
  return [["Violation", list(row.violations.map(note => `${note.in}: ${note.pointer} ${note.sentence}`))],
    ["Ignored", list(row.ignored.map(note => capital(note.sentence)))],
    ["Difference", list(row.differences.map(note => `${note.name}: ${note.sentence}`))],
    ["As the real server", list((row.quirks ?? []).map(note => `${note.name}: ${note.sentence}`))],
    ["Hint", capital(row.hint ?? "")], ["Nearest", list(row.nearest)], ["Fault", row.fault && h("span", { class: "odd" }, row.fault)]];
}

// ---- each kind of details: a title, its buttons, and what follows -------------------------------------------------------------------
const DETAILS = {
  async job(id) {
    const job = state.jobs.find(job => job.id === id);
    if (!job) throw new Error(`There is no job ${id}`);
    const path = `jobs/${encodeURIComponent(id)}`, { next } = await call("GET", `${path}/schedule?count=5`);
    const { failures } = await call("GET", `failures?job=${encodeURIComponent(id)}`);
    const isPaused = job.status === "inactive" && job.reason === "inactive" && !job.blockedBy, { last, details } = job;
    const action = details ? Object.entries(details).map(([name, text]) => [name, h("code", {}, text)]) : [["Spec", job.spec && h("code", {}, job.spec)]];
    const causes = failures.slice(-3).reverse().map(row => [capital(row.state),
      h("span", { class: row.state === "failed" ? "bad" : "odd" }, `${fullText(Date.parse(row.last))}: ${row.reason}${row.count > 1 ? ` (${many(row.count, "time")})` : ""}`)]);
    const wish = Object.fromEntries(["spec", "data", "timezone", "startDate", "endDate", "retryMax", "executorId"]
      .filter(name => job[name]).map(name => [name, job[name]]));
    const pause = () => call("PUT", path, { status: isPaused ? "active" : "inactive" }).then(() => load("jobs", "timeline", "journal"), fail);
    return [nameOf(job), [runButton(job), job.next || job.blockedBy || isPaused ? button(isPaused ? "Resume" : "Pause", pause) : "",
      button("Delete", () => askToDelete(job)),
      details ? "" : copy(curl("POST", `${home}/__admin/jobs`, { body: wish }))],
      facts(["Runs", capital(job.words)], ...action, ["Time zone", job.timezone],
        ["From", job.startDate && fullText(Date.parse(job.startDate))], ["Until", job.endDate && fullText(Date.parse(job.endDate))],
        ["Data", job.data !== job.label ? job.data : ""],
        ["Note", ranAhead(job) ? "The clock was set back after its last run. Runs are not repeated, so it continues from there." : ""],
        ["Executor", job.executor], ["Retries", job.retryMax ? `up to ${job.retryMax}` : ""],
        ["Logs", h("span", {}, [...details ? [] : ["deliveries"], "requests"].map(log => [button(TABS[log], () => searchIn(log, `job:${id}`), "link"), "\u2003"]))],
        ["Last run", last && button(`${fullText(Date.parse(last.at))} ${OUTCOMES[last.state]}`, () => openRun(id, Date.parse(last.at)), "link")],
        ...causes,
        ["Next runs", next.length ? h("ol", {}, ...next.map(t => h("li", {}, button(fullText(Date.parse(t)), () => online && aim(Date.parse(t), true), "link"))))
          : job.reason === "quota" ? "None: the execution quota stopped this job" : whyNoRun(job) || "None"])];
  },
  async delivery(id) {
    const row = await call("GET", `deliveries/${id}`), job = row.jobIds[0];
    const { deliveries } = job === undefined ? { deliveries: [] } : await call("GET", `deliveries?job=${encodeURIComponent(job)}&near=${row.at}`);
    const again = () => call("POST", `deliveries/${id}/send`).then(sent => { load("journal"); open(`delivery-${sent.id}`); }, fail);
    return [row.jobIds.map(jobName).join(", ") || "A test", [button("Send again", again), copy(curl("POST", row.url, row.request))],
      deliveries.length > 1 && deliveries.some(other => other.id === row.id) ? h("div", { class: "segments" }, ...deliveries.map((other, i) => h("button", {
        "aria-pressed": String(other.id === row.id), onclick: () => other.id !== row.id && open(`delivery-${other.id}`),
      }, i && other.attempt <= deliveries[i - 1].attempt ? `Sent again ${minuteText(Date.parse(other.at))}` : `Attempt ${other.attempt}`))) : "",
      facts(["Sent", `${fullText(Date.parse(row.at))} to ${row.url}`],
        ["Result", h("span", { class: row.reason ? "bad" : "" }, `${row.status ?? row.reason} after ${durationText(row.milliseconds)}`)],
        ["Redirect", row.redirect && h("span", { class: "odd" }, capital(row.redirect))],
        ["Hint", capital(row.hint ?? "")], ["Fault", row.fault && h("span", { class: "odd" }, row.fault)]),
      ...message("Request", row.request), ...message("Response", row.answer)];
  },
  async request(id) {
    const row = await call("GET", `requests/${id}`), notes = [...row.violations, ...row.differences];
    return [`${row.method} ${row.path}`, [copy(row.curl)],
      facts(["Received", fullText(Date.parse(row.at))], ["Result", `${row.status} after ${row.milliseconds} ms`], ["Operation", row.operation], ["Query", row.query],
        ...findings(row)),
      ...message("Request", row.request, notes.filter(note => note.in === "request")),
      ...message("Response", row.answer, notes.filter(note => note.in === "answer"))];
  },
};
/** `moved`: other details than before, not the same once more. */
async function drawDetails(moved) {
  const box = $("details"), [, kind, id] = /^(\w+?)-(.+)$/s.exec(state.open) || [], key = state.open;
  if (!DETAILS[kind]) { box.hidden = true; return; }
  if (!moved && ["operation", "connect"].includes(kind) && box.dataset.shows === key) return;   // what is edited or selected stays
  let content, shows = key;
  try {
    const [title, actions, ...parts] = await DETAILS[kind](id);
    const close = h("button", { class: "plain", "aria-label": "Close details", onclick: () => open(state.open) }, "Close");
    content = [h("div", { class: "title" }, h("h2", { class: "cut" }, title), ...actions, maximiser("details"), close), ...parts];
  } catch (error) {
    if (error.isOffline && !moved) return;
    shows = "";
    content = [h("div", { class: "title" }, h("h2", {}, error.isOffline ? "Not loaded yet" : "Not found"), button("Close", () => open(state.open), "plain")),
      h("p", { class: "soft" }, [error.message, error.hint].filter(Boolean).join(". "))];
  }
  const focused = box.contains(document.activeElement) && document.activeElement;
  if (key !== state.open || !moved && focused && focused.matches("input")) return;   // what somebody types is left alone
  if (!moved && holdDetails(content)) return;
  const selected = moved ? null : selectionIn(box);
  const wasAt = box.scrollTop, unfolded = [...box.querySelectorAll("details")].map(node => node.open);
  const stops = () => [...box.querySelectorAll("button, summary, pre")], place = stops().indexOf(focused);
  box.replaceChildren(...content.filter(part => part !== ""));
  box.hidden = false;
  box.dataset.shows = shows;
  if (!moved) {
    [...box.querySelectorAll("details")].forEach((node, i) => { node.open = !!unfolded[i]; });
    if (place >= 0) stops()[place]?.focus({ preventScroll: true });
  }
  reselect(box, selected);
  box.scrollTop = moved ? 0 : wasAt;
  const match = highlightMatches();
  if (moved) match?.scrollIntoView({ block: "nearest" });
  if (moved && (narrow() || panes.details)) box.focus();
}
