"use strict";
// What happened, newest first, and beside it the details of what is open.

const TABS = { deliveries: "Deliveries", requests: "Requests", faults: "Faults", tasks: "Tasks", new: "New job", data: "Data", api: "API" };
const VIEWS = { deliveries: listDeliveries, requests: listRequests, faults: listFaults, tasks: listTasks };

function drawTabs() {
  const { totals, requests } = state, faults = state.faults.filter(canApply), focused = document.activeElement?.dataset?.tab;
  const count = { deliveries: totals.deliveries, requests: totals.requests, faults: faults.length && `${faults.length} on` };
  const tab = ([name, words]) => h("button", {
    role: "tab", "data-tab": name, "aria-selected": String(name === state.tab), "aria-controls": "list",
    tabindex: name === state.tab ? 0 : -1, onclick: () => show(name),
  }, words, count[name] ? h("span", { class: name === "faults" ? "odd" : "soft" }, ` ${count[name].toLocaleString("en")}`) : "");
  $("tabs").replaceChildren(...Object.entries(TABS).map(tab));
  if (focused) $("tabs").querySelector(`[data-tab=${state.tab}]`).focus();
  const odd = (n, one, tab, only) => n ? h("button", { class: "plain odd", onclick: () => { state.searches[tab] = ""; show(tab, only); } }, many(n, one)) : "";
  $("alerts").replaceChildren(odd(requests.filter(row => row.violations.length).length, "violation", "requests", "odd"),
    odd(requests.filter(row => row.ignored.length).length, "ignored input", "requests", "odd"),
    odd(requests.filter(row => row.differences.length).length, "difference", "requests", "odd"),
    faults.length ? h("button", { class: "plain odd", onclick: () => show("faults") }, `${many(faults.length, "fault")} on`) : "");
}
$("tabs").addEventListener("keydown", event => {
  const names = Object.keys(TABS), step = { ArrowRight: 1, ArrowLeft: names.length - 1 }[event.key];
  if (!step) return;
  event.preventDefault(); event.stopPropagation();
  show(names[(names.indexOf(state.tab) + step) % names.length]);
});
function show(tab, only = "") {
  if (tab !== state.tab) $("list").scrollTop = 0;
  state.tab = tab; state.only = only;
  reveal("list");
  remember(); drawTabs(); drawList(); load("journal");
  $("journal").scrollIntoView({ block: "nearest" });
}

// ---- lists --------------------------------------------------------------------------------------------------------------
const cell = (words, kind = "") => h("span", { class: `cut ${kind}` }, words ?? "");
const line = (key, ...cells) => h("button", {
  class: `line${state.open === key ? " open" : ""}`, "data-key": key, tabindex: -1, onclick: () => open(key),
}, ...cells);
const nothing = words => [h("p", { class: "nothing" }, words)];
const older = (rows, total) => total > rows.length
  ? [h("button", { class: "line soft older", onclick: () => { state.limit *= 4; load("journal"); } }, "Show older")] : [];
/** The day stands only where it changes. */
function stamp(row, above) {
  const t = Date.parse(row.at);
  return [cell(above && sameDay(t, Date.parse(above.at)) ? "" : dateText(t), "soft day"), cell(clockText(t))];
}

const newestDelivery = async () => (await call("GET", "deliveries?limit=1")).deliveries[0]?.id ?? 0;
const timeNote = row => row.undone ? "Undone"
  : state.clock && Date.parse(row.at) > now() + 1000 ? "Ran ahead" : "";
const jobWithID = id => state.jobs.some(job => job.id === String(id)) ? `#${id} ${jobName(id)}` : `#${id}`;

function drawList() {
  const list = $("list"), focused = document.activeElement?.dataset?.key;
  list.className = state.tab;
  list.setAttribute("aria-label", TABS[state.tab]);
  drawFilters(); drawSearch();
  if (state.tab === "new" && list.firstChild?.id === "sentenceForm") return;
  keepingSelection(list, () => list.replaceChildren(...VIEWS[state.tab]()));
  if (focused) list.querySelector(`[data-key="${CSS.escape(focused)}"]`)?.focus({ preventScroll: true });
  stop("line", list);
}
function drawFilters() {
  const choose = (words, value) => h("button", {
    "aria-pressed": String(state.only === value), onclick: () => { state.only = value; remember(); drawList(); load("journal"); },
  }, words);
  const job = /^job-(.+)/.exec(state.only)?.[1] ?? /^job-(.+)/.exec(state.open)?.[1], filters = {
    deliveries: () => [choose("All", ""), choose("Failed", "failed"), job ? choose(`Only ${jobName(job).slice(0, 24)}`, `job-${job}`) : ""],
    requests: () => [choose("All", ""), choose("Violations and differences", "odd")],
  }[state.tab]?.();
  const focused = document.activeElement?.closest?.("#filters") && document.activeElement.textContent;
  if (state.tab === "data") { if (!dataActions[0].isConnected) $("filters").replaceChildren(...dataActions); return; }
  $("filters").replaceChildren(filters ? h("div", { class: "segments" }, ...filters)
    : state.tab === "faults" && state.faults.length ? h("button", { class: "act", onclick: () => change("DELETE", "faults") }, "Switch all off") : "");
  if (focused) [...$("filters").querySelectorAll("button")].find(button => button.textContent === focused)?.focus();
}
/** A call that changes what the journal shows. */
const change = (method, path, body) => call(method, path, body).then(() => load("journal", "jobs"), fail);

function listDeliveries() {
  const { only, totals } = state, found = searchResult(), deliveries = found?.rows ?? state.deliveries;
  if (found && !found.total) return nothingFound();
  if (!deliveries.length && !only && state.pending.length) return nothing("A webhook is listed here once its receiver has responded.");
  if (!deliveries.length) return nothing(only === "failed" ? "No delivery failed." : only ? "No delivery is logged for this job."
    : state.jobs.some(job => job.last) ? "No webhook is logged. The log is kept in memory, so it is empty after a restart, and it lists only runs that sent a webhook."
    : "Nothing was sent yet. Move the clock to the next run, and its webhook shows up here.");
  return deliveries.map((row, i) => line(`delivery-${row.id}`, ...stamp(row, deliveries[i - 1]), dot(row.outcome),
    cell(row.jobIds.map(jobWithID).join(", ") || "A test"), cell(narrow() && timeNote(row) ? timeNote(row) : `${row.redirect ? "Redirect, " : ""}${row.reason ?? row.status}`, row.reason ? "bad" : row.redirect ? "odd" : ""),
    cell(durationText(row.milliseconds), "soft right"), cell(timeNote(row) || (row.attempt > 1 ? `Attempt ${row.attempt}` : ""), "soft"),
    h("span", { class: "cut soft" }, row.fault ? h("span", { class: "odd" }, `Fault ${row.fault}  `) : "", row.url)))
    .concat(older(deliveries, found?.total ?? (only ? totals.matching : totals.deliveries)));
}
function remark(row) {
  if (row.fault) return `Fault ${row.fault}`;
  const note = row.violations[0], difference = row.differences[0];
  if (!note && !difference && !row.ignored.length && !row.hint && row.quirks) {
    return `As the real server: ${row.quirks.map(quirk => quirk.name).join(", ")}`;
  }
  if (!note && row.ignored.length) return capital(row.ignored[0].sentence);
  return note ? `Violation: ${note.pointer} ${note.sentence}` : difference ? `Difference: ${difference.sentence}` : capital(row.hint ?? "");
}
function listRequests() {
  const { totals, only } = state, found = searchResult(), requests = found?.rows ?? state.requests;
  if (found && !found.total) return nothingFound();
  const more = older(requests, found?.total ?? totals.requests);
  const all = requests.filter(row => only !== "odd" || row.violations.length || row.ignored.length || row.differences.length);
  if (!all.length) return nothing(!requests.length ? `No client has called yet. Give yours the base URL ${home}`
    : `${more.length ? `Each of the last ${requests.length} requests` : "Every request"}${found ? " found" : ""} agrees with the contract and with the real server.`).concat(more);
  return all.map((row, i) => line(`request-${row.id}`, ...stamp(row, all[i - 1]), cell(row.method, "soft"), cell(row.query ? `${row.path}?${row.query}` : row.path),
    cell(row.status, row.status >= 400 ? "bad" : ""), cell(durationText(row.milliseconds), "soft right"),
    cell(row.operation ?? "unknown path", "soft"), cell(remark(row), "odd"))).concat(more);
}
function listTasks() {
  if (!state.tasks) return [];
  const STATES = ["Waiting", "Running", "Done", "Failed"], { mode, tasks } = state.tasks;
  const say = (task, body, words) => h("button", { class: "act", onclick: () => change("POST", `tasks/${task.requestId}`, body) }, words);
  const paces = { immediate: "immediately", after: "after 5 seconds", manual: "manually" };
  const pace = h("select", {
    "aria-label": "Async tasks finish", onchange: event => change("PUT", "tasks", { mode: event.target.value, ...event.target.value === "after" && { delay: "PT5S" } }),
  }, ...Object.entries(paces).map(([value, words]) => h("option", { value, selected: value === mode }, words)));
  return [h("p", { class: "kind" }, "Async tasks finish ", pace), ...tasks.toReversed().map(task => h("div", { class: "line" },
    cell(STATES[task.state], task.state === 3 ? "bad" : "soft"), cell(task.service.replaceAll("_", " ")), cell(task.requestId, "soft"),
    h("span", {}, ...mode === "manual" && task.state < 2
      ? [say(task, { state: task.state + 1 }, task.state ? "Finish" : "Start"), " ", say(task, { state: 3 }, "Fail")] : [])))];
}
