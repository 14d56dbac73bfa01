"use strict";
// The rows of the timetable: what a job is, and what it runs next or why nothing.

const REASONS = {
  inactive: "Inactive", ended: "Ended", completed: "Completed", quota: "Out of quota", impossible: "Never: no such date",
  no_lease: "No executor is pulling", awaits_report: "Awaits its report", "idle-jobs-stay-idle": "Quirk idle-jobs-stay-idle",
};
const MOST_ROWS = 2000;                                  // more than anybody reads; the filter finds the others' names
const rows = new Map();
let order = [];                                          // the ids of the rows, from above

const nameOf = job => job.label || job.words;
/** It ran at a time that is still to come, because the clock was set back since. */
const ranAhead = job => !!job.last && Date.parse(job.last.at) > now() + 1000;
const numberOf = job => job.id.startsWith("flask:") ? "" : job.id;   // jobs of Flask-APScheduler are known by name
const whyNoRun = job => job.blockedBy ? capital(job.blockedBy) : REASONS[job.reason] || job.reason;
const jobName = id => { const job = state.jobs.find(job => job.id === String(id)); return job ? nameOf(job) : `job ${id}`; };
/** "every 5 minutes between 08:00 and 17:59 on weekdays" is long for a column. */
const shortly = words => capital(evenly(words).replace(/ between (\S+) and (\S+)/g, " $1–$2").replace("0 minutes past the hour", "every hour")
  .replace(/^every (\d+) minutes/, "every $1 min").replace(/ every day$/, " daily").replace(" of every month", " monthly").replace("on weekdays", "Mon–Fri").replace(/^at /, ""));
/** "08:15, 10:15, 12:15 and 14:15" are times two hours apart. */
function evenly(words) {
  const list = /(\d\d:\d\d, )+\d\d:\d\d and \d\d:\d\d/.exec(words)?.[0], times = list?.match(/\d\d:\d\d/g) || [];
  const minutes = times.map(time => time.slice(0, 2) * 60 + +time.slice(3)), step = minutes[1] - minutes[0];
  if (times.length < 4 || !minutes.every((minute, i) => !i || minute - minutes[i - 1] === step)) return words;
  return words.replace(list, `every ${span(step * MINUTE)} ${times[0]}–${times.at(-1)}`);
}

/** Only what failed gets a mark: the ordinary stays quiet. */
function dot(kind, words = OUTCOMES[kind]) {
  if (kind !== "failed") return h("span");
  return svg("svg", { class: "dot", viewBox: "0 0 12 12", role: "img", "aria-label": words }, svg("path", { class: kind, d: cross(6, 6, 6) }));
}
function rowOf(job) {
  if (rows.has(job.id)) return rows.get(job.id);
  const marks = {};
  for (const kind of ["planned", "would", "success", "retried", "running", "halo", "failed", "cursor"]) marks[kind] = svg("path", { class: kind });
  const row = {
    paths: marks, lane: svg("svg", { class: "lane", "aria-hidden": "true", "data-job": job.id }, ...Object.values(marks)),
    what: h("button", { class: "what", tabindex: -1, onclick: () => open(`job-${job.id}`) }), next: h("div", { class: "next" }),
  };
  row.li = h("li", { class: "job", "data-job": job.id }, row.what, row.lane, row.next);
  rows.set(job.id, row);
  return row;
}
function drawJobs() { keepingSelection($("jobs"), drawJobRows); }
function drawJobRows() {
  if (!state.jobs.length) { order = []; rows.clear(); drawWelcome(); return; }
  const asked = state.filter.toLowerCase(), text = job => `${job.id} ${job.data} ${job.words} ${job.spec} ${job.timezone} ${job.executor}`;
  const list = state.jobs.filter(job => !asked || text(job).toLowerCase().includes(asked))
    .sort((a, b) => (Date.parse(a.next) || Infinity) - (Date.parse(b.next) || Infinity)).slice(0, MOST_ROWS);
  for (const job of list) {
    const row = rowOf(job), key = JSON.stringify([job, state.zone, ranAhead(job)]);
    row.job = job;
    if (row.key === key) continue;
    row.key = key;
    row.li.classList.toggle("rest", !job.next);
    const words = (ranAhead(job) ? `Already ran until ${dateText(Date.parse(job.last.at))} · ` : "") + shortly(job.words) + (job.timezone === state.zone ? "" : `, ${city(job.timezone)}`);
    row.what.replaceChildren(dot(job.last?.state === "failed" ? "failed" : "", "last run failed"),
      h("span", { class: "soft right cut" }, numberOf(job)), h("b", { class: "cut" }, nameOf(job)),
      h("span", { class: "soft cut words" }, words));
    row.what.title = `${nameOf(job)}: ${job.words}, ${job.timezone}`;
  }
  const widest = Math.max(2, ...state.jobs.map(job => numberOf(job).length));
  $("timetable").style.setProperty("--id", `${widest + 0.5}ch`);
  arrange(list);
  if (!list.length) $("jobs").replaceChildren(h("li", { class: "nothing" }, "No job matches this filter."));
  drawComing();
}
/** Puts the rows into their order; they keep their place while the pointer or the focus is among them. */
function arrange(list) {
  const focus = document.activeElement, box = $("jobs"), was = [...box.children], before = new Map(was.map(li => [li, li.offsetTop]));
  const all = list.map(job => rows.get(job.id).li);
  if (box.matches(":hover, :focus-within") && all.every(li => before.has(li))) all.sort((a, b) => was.indexOf(a) - was.indexOf(b));
  order = all.map(li => li.dataset.job);
  if (all.length !== was.length || all.some((li, i) => li !== was[i])) {
    box.replaceChildren(...all);
    if (all.length < 99 && !still()) for (const li of all) {
      const way = before.get(li) - li.offsetTop;
      if (way) li.animate([{ transform: `translateY(${way}px)` }, { transform: "none" }], { duration: 240, easing: "cubic-bezier(.2,0,0,1)" });
    }
  }
  const there = new Set(state.jobs.map(job => job.id));
  for (const id of rows.keys()) if (!there.has(id)) rows.delete(id);
  if (focus?.isConnected && focus !== document.activeElement) focus.focus({ preventScroll: true });
  stop("what", box);
}
function drawComing() {
  const chosen = state.aim || state.moving;
  put($("coming"), state.aim ? "Would run" : state.moving ? "Runs" : "Next run");
  for (const { job, next, li } of rows.values()) {
    if (!li.isConnected) continue;
    const count = chosen?.runs?.get(job.id) || 0, at = job.next && Date.parse(job.next);
    const isHandled = state.pending.some(row => row.jobIds.some(id => String(id) === job.id));
    const key = isHandled ? "handled" : chosen ? `${count} runs` : `${job.next} ${whyNoRun(job)} ${at && span(at - now())} ${state.zone}`;
    if (next.dataset.key === key) continue;
    next.dataset.key = key;
    next.classList.toggle("would", !!chosen && !isHandled);
    next.replaceChildren(...isHandled ? [h("span", { class: "reason odd" }, "Being handled")] : chosen ? [h("span", { class: "count" }, count ? many(count, "run") : "")]
      : at ? [h("span", {}, sameDay(at, now()) ? "" : dateText(at)), h("span", {}, minuteText(at)),
        h("span", { class: "soft" }, at > now() ? `in ${span(at - now())}` : "now"), runButton(job, -1)]
        : [h("span", { class: job.reason === "quota" ? "reason bad" : "reason" }, whyNoRun(job)), runButton(job, -1)]);
  }
}
const runButton = (job, tabindex) =>
  h("button", { class: "act", tabindex, "aria-label": `Run ${nameOf(job)} now`, onclick: () => run(job) }, "Run now");
async function run(job) {
  try {
    const ran = await call("POST", `jobs/${encodeURIComponent(job.id)}/run`);
    const name = nameOf(job).replace(/^(.{29}).{2,}$/su, "$1…");   // leaves room for the result
    state.said = [ran.state === "success" ? `${name} ran` : h("span", { class: "bad" }, `${name} failed: ${ran.reason}`)];
    drawSay();
    if (ran.deliveries.length) open(`delivery-${ran.deliveries.at(-1)}`);
    load("jobs", "timeline", "journal");
  } catch (error) { fail(error); }
}
