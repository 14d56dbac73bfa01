"use strict";
// Loading, living, keys. Everything the page shows comes from `load`; events say what to load anew.

const LOAD = {
  async clock() { takeClock(await call("GET", "clock")); await LOAD.history(); },
  async history() {
    const { undo, redo = null } = await call("GET", "clock/history");
    // The note is about the last move, and another tab or a terminal may have made a new one or taken it back.
    if ((undo !== state.undoTime || redo !== state.redoTime) && !state.moving) state.said = null;
    state.undoTime = undo; state.redoTime = redo; drawSay();
  },
  async jobs() {
    const { jobs, total, notices = [] } = await call("GET", `jobs?limit=${MOST_ROWS}`);
    $("notices").hidden = !notices.length;
    put($("notices"), notices.map(capital).join(". "));
    state.jobs = jobs.map(job => ({ ...job, id: String(job.id), last: heldRun(job) ?? job.last }));
    state.jobsTotal = total;
    chooseZone();
    if (!jobs.length && !state.loaded && !address.get("tab")) { state.tab = "new"; drawTabs(); drawList(); }
    drawJobs();
  },
  async timeline() {
    width = $("axis").clientWidth;
    state.origin ??= now();
    const around = state.zoom * 4, isHere = state.loaded && state.pan;
    const from = Math.min(now() - around, isHere ? instant(0) - around : Infinity), to = Math.max(now() + around, isHere ? instant(width) + around : 0);
    const asked = order.length > 60 ? inView(40).ids : order;          // thousands of lanes come as they are looked at
    const data = await call("GET", `timeline?from=${iso(Math.floor(from))}&to=${iso(Math.ceil(to))}&step=${Math.max(1000, Math.round(state.zoom / width * 8))}`
      + (order.length > 60 ? `&jobs=${encodeURIComponent(asked.join())}` : ""));
    const lanes = new Map(asked.map(id => [id, []]));
    for (const { jobId, marks } of data.lanes) {
      lanes.set(String(jobId), marks.map(mark => ({ ...mark, at: Date.parse(mark.at), until: Date.parse(mark.until) })).sort((a, b) => a.at - b.at));
    }
    const cut = Math.min(...data.lanes.map(lane => Date.parse(lane.truncatedAt) || Infinity));
    if (cut < Infinity && !state.said) { state.said = [`Some runs after ${fullText(cut)} are not drawn: zoom in`]; drawSay(); }
    addUnfinishedMarks(lanes);
    state.lanes = lanes;
    state.idle = data.idle.map(gap => ({ from: Date.parse(gap.from), to: Date.parse(gap.to) }));
    state.shifts = data.shifts.map(shift => ({ ...shift, at: Date.parse(shift.at) }));
    state.loaded = { from, to };
    document.body.classList.remove("loading");
    drawClock(); draw();
  },
  async journal() {
    const searched = searchText();
    const only = state.only === "failed" ? "&outcome=failed" : state.only.startsWith("job-") ? `&job=${encodeURIComponent(state.only.slice(4))}` : "";
    const [sent, asked, faults, tasks, catalog, all] = await Promise.all([
      call("GET", `deliveries?limit=${state.limit}${state.tab === "deliveries" ? only : ""}`), call("GET", `requests?limit=${state.limit}`),
      call("GET", "faults"), call("GET", "tasks"), state.catalog.length ? { faults: state.catalog } : call("GET", "faults/catalog"),
      only && state.tab === "deliveries" ? call("GET", "deliveries?limit=1") : null,
    ]);
    Object.assign(state, {
      deliveries: sent.deliveries.toReversed(), requests: asked.requests.toReversed(), faults: faults.faults, tasks, catalog: catalog.faults,
      totals: { requests: asked.total, deliveries: (all ?? sent).total, matching: sent.total },
    });
    await LOAD.search(only);
    drawTabs(); drawList(); drawDetails(); enterResults(searched);
  },
};
/** The zone of most jobs when the page opens. It stays until somebody chooses another. */
function chooseZone() {
  const { jobs } = state, count = Map.groupBy(jobs, job => job.timezone);
  if (!state.zone) {
    state.zone = [...count.keys()].sort((a, b) => count.get(b).length - count.get(a).length)[0] || Intl.DateTimeFormat().resolvedOptions().timeZone;
  }
  const zones = new Set([state.zone, ...count.keys(), "UTC"]), key = [...zones].join();
  if ($("zone").dataset.key === key) return;
  $("zone").dataset.key = key;
  $("zone").replaceChildren(...[...zones].map(zone => h("option", { value: zone, selected: zone === state.zone }, zone.replaceAll("_", " "))));
}

// What somebody does is loaded at once. Events wait: many are one load, and one that takes long is followed by a longer pause.
const waiting = new Set();
let timer = 0, isLoading = false, isUrgent = false, pause = 0;
let pressed = false;                                     // nothing is redrawn under a finger: the click or the selection would be lost
function load(...parts) { isUrgent = true; loadSoon(...parts); }
function loadSoon(...parts) {
  for (const part of parts) waiting.add(part);
  if (isLoading || timer && !isUrgent) return;
  clearTimeout(timer);
  timer = setTimeout(loadNow, isUrgent ? 0 : pause);
}
async function loadNow() {
  timer = 0;
  if (pressed || isNowhere) return;
  const parts = new Set(waiting), start = performance.now();
  waiting.clear();
  isLoading = true; isUrgent = false;
  try {
    const isNeeded = {
      quota: () => parts.has("jobs") || parts.has("journal"), operations: () => state.tab === "api",
      pending: () => parts.has("journal"),
      resources: () => isNeeded.quota() && (!state.jobs.length || ["new", "data"].includes(state.tab)),
    };
    for (const part of ["clock", "pending", "jobs", "quota", "resources", "operations", "timeline", "journal"]) {
      if (parts.has(part) || isNeeded[part]?.()) await LOAD[part]();
    }
    drawClock(); drawComing();
  } catch (error) { if (error.status) fail(error); else for (const part of parts) waiting.add(part); }
  pause = Math.min(1000, Math.max(50, 2 * (performance.now() - start)));
  isLoading = false;
  if (waiting.size && online) loadSoon();
}
addEventListener("pointerdown", event => { pressed = !!event.target.closest?.("button, #details pre, #details dl"); }, true);
for (const end of ["pointerup", "pointercancel", "contextmenu"]) {
  addEventListener(end, () => setTimeout(() => { pressed = false; if (waiting.size) loadSoon(); }), true);
}
const everything = () => load("clock", "jobs", "timeline", "journal");

// ---- live ---------------------------------------------------------------------------------------------------------------------
let online = false, lastEvent = "";
/** The countdown is for the eye: a screen reader hears the change only. */
function connection(isUp, words = "No connection", again = "") {
  online = isUp;
  $("link").className = isUp ? "up" : "down";
  put($("link"), isUp ? "Live" : words); put($("again"), again);
  drawClock(); drawSay();
}
// Browsers open six connections to a server, whatever the number of tabs: one that nobody sees gives its own back.
let stream = null, hiding = 0;
const seen = () => document.hidden && new Promise(done => document.addEventListener("visibilitychange", done, { once: true }));
document.addEventListener("visibilitychange", () => {
  clearTimeout(hiding);
  if (document.hidden) hiding = setTimeout(() => stream?.abort(), 20000);
});
async function listen() {
  for (let wait = 1; ; wait = Math.min(wait * 2, 15)) {
    let words = "No connection";
    await seen();
    stream = null;
    try {
      if (!await isThere()) { await new Promise(done => setTimeout(done, 1000)); wait = 1; continue; }
      stream = new AbortController();
      const answer = await ask("GET", "events", null, lastEvent ? { "Last-Event-ID": lastEvent } : {}, stream.signal);
      if (answer.status === 401) askForToken();
      if (!answer.ok) throw new Error(answer.statusText);
      if (!lastEvent) everything(); else loadSoon("journal");
      connection(true); wait = 1;
      $("sentence")?.dispatchEvent(new Event("input"));  // what could not be read without a connection
      await follow(answer.body.getReader());
    } catch (error) { if (error.status === 401) words = "Token needed"; }
    if (state.moving && !state.moving.isOurs) state.moving = null;
    if (stream?.signal.aborted) { wait = 1; continue; }
    for (let left = wait; left > 0; left--) {
      connection(false, words, `Trying again in ${left} s`);
      await new Promise(done => setTimeout(done, 1000));
    }
  }
}
async function follow(reader) {
  const decoder = new TextDecoder();
  for (let text = "", silence; ;) {
    // Something comes at least every 10 s: a connection that is silent for longer is none.
    const late = new Promise((_, fail) => { silence = setTimeout(() => fail(new Error("silence")), 25000); });
    const { done, value } = await Promise.race([reader.read(), late]).catch(error => { reader.cancel().catch(() => { }); throw error; })
      .finally(() => clearTimeout(silence));
    if (done) return;
    const blocks = (text + decoder.decode(value, { stream: true })).split("\n\n");
    text = blocks.pop();
    for (const block of blocks) {
      const event = Object.fromEntries(block.split("\n").map(row => [row.slice(0, row.indexOf(":")), row.slice(row.indexOf(":") + 2)]));
      if (event.id) lastEvent = event.id;
      if (event.data) hear(event.event, JSON.parse(event.data));
    }
  }
}
function hear(event, data) {
  if (event === "progress") {
    state.moving ??= { to: Date.parse(data.to), fired: 0 };
    state.moving.fired = data.fired;
    if (!pins.length) pins = [now(), state.moving.to];
    takeClock({ ...state.clock, now: data.now });
    drawSay();
  } else if (event === "clock") {
    if (state.moving && !state.moving.isOurs) state.moving = null;
    takeClock(data); drawSay(); loadSoon("clock", "jobs", "timeline", "journal");
  } else if (event === "missed") everything();
  else if (event === "job") loadSoon("clock", "jobs", "timeline");
  else if (event === "task") loadSoon("jobs", "journal");
  else loadSoon("journal");
}

// ---- worlds: one is never made by looking at it ----------------------------------------------------------------------------------
let isNowhere = true;                                    // nothing may be asked of a world that is not there: that would make it
async function isThere() {
  const { worlds } = await call("GET", "worlds"), select = $("world"), is = worlds.some(({ name }) => name === here);
  const names = [...worlds, ...is ? [] : [{ name: here, basePath: root.slice(0, -1) }]];
  if (select.options.length !== names.length) {
    select.replaceChildren(...names.map(({ name, basePath }) => h("option", { value: `${basePath}/`, selected: name === here }, name)));
  }
  isNowhere = !is;
  document.body.classList.toggle("nowhere", !is);
  if (!is) {
    online = false; put($("link"), "No such world yet"); drawClock();
    $("jobs").replaceChildren(h("li", { class: "nothing" }, `There is no world “${here}” yet. The first request to ${home} creates it, and it shows up here.`));
  }
  return is;
}
for (const look of ["pointerdown", "focus"]) $("world").addEventListener(look, () => isThere().catch(() => { }));
$("world").addEventListener("change", event => location.assign(event.target.value));

// ---- address, keys, start -----------------------------------------------------------------------------------------------------------
function remember() {
  const parts = {
    tab: state.tab === "deliveries" ? "" : state.tab, open: state.open, jobs: state.filter, only: state.only, search: searchText(),
    zone: state.zoneChosen || address.get("zone") ? state.zone : "", zoom: state.zoom === ZOOMS.Day ? "" : Math.round(state.zoom),
  };
  const text = new URLSearchParams(Object.entries(parts).filter(([, value]) => value)).toString();
  history.replaceState(null, "", text ? `#${text}` : location.pathname + location.search);
}
addEventListener("hashchange", () => location.reload());   // a link to another view of this page
$("zone").addEventListener("change", event => {
  state.zone = event.target.value; state.zoneChosen = true;
  remember(); drawClock(); drawJobs(); drawList(); draw();
});
$("filter").value = state.filter;
$("filter").addEventListener("input", event => { state.filter = event.target.value; remember(); drawJobs(); draw(); reach(); });

const KEYS = {
  N: "next run", "H D W": "add an hour, a day, a week", T: "type a time", "↵": "move the clock there", Esc: "cancel, close",
  "/": "filter jobs", "J K ↓ ↑": "next, previous row", "← →": "in a job's row: its runs", "+ −": "zoom",
  "1 – 7": "deliveries, requests, faults, tasks, new job, data, API", S: "search", M: "maximise, restore", "Ctrl ↵": "send the API example", "?": "this list",
};
function drawHelp() {
  const mark = kind => svg("svg", { class: "dot", viewBox: "0 0 12 12", "aria-hidden": "true" },
    svg("path", { class: kind, d: kind === "failed" ? cross(6, 6, 6) : pill(6, 6, kind === "retried" ? 3 : 4, 6) }));
  const letters = h("input", { type: "checkbox", checked: localStorage.getItem("letters") !== "off" });
  letters.addEventListener("change", () => localStorage.setItem("letters", letters.checked ? "on" : "off"));
  $("keys").append(h("h2", { id: "keysTitle" }, "Marks"),
    h("dl", {}, ...Object.entries(OUTCOMES).flatMap(([kind, words]) => [h("dt", {}, mark(kind)), h("dd", {}, words)]),
      h("dt", {}, h("span", { class: "band" })), h("dd", {}, "idle time, collapsed")),
    h("h2", {}, "Keys"),
    h("dl", {}, ...Object.entries(KEYS).flatMap(([keys, words]) => [h("dt", {}, ...keys.split(" ").map(key => h("kbd", {}, key))), h("dd", {}, words)])),
    h("form", { method: "dialog" }, h("label", {}, letters, "Single-letter shortcuts"), h("button", { class: "act" }, "Close")));
}
$("save").addEventListener("click", async () => {
  try {
    // Kept as text: parsing would round large integers.
    const response = await ask("GET", "recording"), text = await response.text();
    if (!response.ok) throw new Error(JSON.parse(text).error);
    const href = URL.createObjectURL(new Blob([text], { type: "application/json" }));
    h("a", { href, download: `${here}.json` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60_000);
    put($("save"), JSON.parse(text).incomplete ? "Saved, but incomplete" : "Save recording");
  } catch (error) { put($("save"), `Not saved: ${error.message}`); }
});
$("help").addEventListener("click", () => $("keys").showModal());
$("token").addEventListener("cancel", event => event.preventDefault());
$("tokenForm").addEventListener("submit", event => {
  event.preventDefault();
  sessionStorage.setItem("token", $("tokenText").value);
  location.reload();
});

addEventListener("keydown", event => {
  const typing = event.target.matches("input, select, textarea"), onButton = event.target.matches("button, summary");
  if (document.querySelector("dialog[open]")) return;
  if (event.key === "Escape") {
    if (state.aim) letGo(); else if (state.open) open(state.open);
    if (typing) event.target.blur();
    return;
  }
  if (event.key === "Enter" && state.aim?.held && (!onButton || event.target.closest("#buttons") || event.target === aimedFrom)) { event.preventDefault(); move(); return; }
  if (typing || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key.length === 1 && event.key !== "?" && localStorage.getItem("letters") === "off") return;
  press(event);
});
let aimedFrom = null;                                    // a button clicked before keeps the focus: Enter is not for it
function press(event) {
  const step = { n: "next", h: "PT1H", d: "P1D", w: "P7D" }[event.key], tab = Object.keys(TABS)[event.key - 1];
  const keys = {
    t: () => $("until").focus(), "/": () => $("filter").focus(), "?": () => $("keys").showModal(),
    s: () => { if ($("search").hidden) show("requests"); reveal("list"); $("search").select(); },
    m: () => toggleMaximised(state.open ? "details" : event.target.closest("#timetable") || panes.largest === "timetable" ? "timetable" : "journal"),
    "+": () => zoom(state.zoom / 2), "-": () => zoom(state.zoom * 2),
  };
  if (step) {
    if (!online || state.moving || !state.clock) return;
    aimedFrom = event.target;
    if (step === "next") aimNext(); else aim(onward($("buttons").querySelector(`[data-move=${step}]`)), true);
  } else if (keys[event.key]) { event.preventDefault(); keys[event.key](); } else if (tab) { show(tab); $("list").focus({ preventScroll: true }); }
  else if ("jk".includes(event.key) || event.key.startsWith("Arrow")) walk(event);
}

const stops = {};                                        // a list is one stop for Tab; arrows, J and K move inside
function rove(row) {
  const kind = row.matches(".line") ? "line" : "what";
  if (stops[kind]) stops[kind].tabIndex = -1;
  stops[kind] = row;
  row.tabIndex = 0;
}
function stop(kind, list) {
  const row = stops[kind]?.isConnected ? null : list.querySelector(`button.${kind}`);
  if (row) rove(row);
}
addEventListener("focusin", event => { const row = event.target.closest("button.what, button.line"); if (row) rove(row); });
function walk(event) {
  const row = event.target.closest(".what, .line"), down = { j: 1, ArrowDown: 1, k: -1, ArrowUp: -1 }[event.key];
  if (down) {
    const all = [...document.querySelectorAll(event.target.closest("#journal") ? "#list button.line" : "button.what")], next = all[row ? all.indexOf(row) + down : 0];
    if (next) { event.preventDefault(); next.focus(); next.scrollIntoView({ block: "nearest" }); }
  } else if (row?.matches(".what")) {
    const { job: id } = row.parentNode.dataset, marks = state.lanes.get(id) || [], from = state.cursor?.id === id ? state.cursor.at : shown;
    const mark = event.key === "ArrowRight" ? marks.find(mark => mark.at > from) : marks.findLast(mark => mark.at < from);
    if (mark) { event.preventDefault(); point(id, mark); speak($("tip").textContent); }
  }
}

new ResizeObserver(() => draw()).observe($("axis"));
// Where the page itself scrolls, the browser then keeps a focused row clear of the banners.
new ResizeObserver(() => { document.documentElement.style.scrollPaddingBottom = `${$("banners").offsetHeight}px`; }).observe($("banners"));
for (const leave of ["pointerleave", "focusout"]) {
  lanes.addEventListener(leave, () => setTimeout(() => state.loaded && !lanes.matches(":hover, :focus-within") && drawJobs()));
}
lanes.addEventListener("scroll", () => { draw(); reach(); }, { passive: true });
