"use strict";
// What all parts of the page share: the state, elements, calls of the control API, and time in words.
// The scripts are one to the browser, in the order that Sources/CScheduler0Document/document.c gives; start.js is the last.

const $ = id => document.getElementById(id);
const MINUTE = 6e4, HOUR = 36e5, DAY = 864e5;
const ZOOMS = { Hour: 1.75 * HOUR, Day: 1.75 * DAY, Week: 12.25 * DAY, Month: 52.5 * DAY };  // so that +1 day lands inside Day

// The address holds what is shown, so that a link shows the same to a colleague.
const address = new URLSearchParams(location.hash.slice(1));
const state = {
  clock: null, jobs: [], jobsTotal: 0, lanes: new Map(), idle: [], shifts: [],
  loaded: null,                                          // {from, to}: the stretch of time whose marks are here
  deliveries: [], pending: [], held: new Map(), requests: [], faults: [], catalog: [], tasks: null, totals: {},
  zone: address.get("zone") || "", tab: address.get("tab") || "deliveries", open: address.get("open") || "",
  filter: address.get("jobs") || "", only: address.get("only") || "",
  searches: { [address.get("tab") || "deliveries"]: address.get("search") || "" },   // by tab
  found: null,                                           // {log, text, rows, total, problem}: what the server found
  resources: null, login: null, quota: null, operations: null,
  zoom: +address.get("zoom") || ZOOMS.Day, pan: 0, panTo: null,
  aim: null,                                             // {at, held, runs, total}: the time being chosen
  moving: null,                                          // {to, fired}: an advance under way
  said: null, undoTime: null, redoTime: null, cursor: null, limit: innerWidth < 900 ? 20 : 100,
};

// ---- elements: text stays text, nothing here parses markup -----------------------------------------
function h(tag, attributes, ...children) {
  const node = document.createElement(tag);
  for (const [name, value] of Object.entries(attributes || {})) {
    if (name.startsWith("on")) node.addEventListener(name.slice(2), value);
    else if (value != null && value !== false) node.setAttribute(name, value === true ? "" : value);
  }
  node.append(...children.flat(2).filter(child => child != null && child !== false));
  return node;
}
function svg(tag, attributes = {}, ...children) {
  const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  node.append(...children);
  return node;
}
const put = (node, text) => { if (node.textContent !== text) node.textContent = text; };
const speak = text => put($("live"), text);              // for who hears the page
const many = (n, one, more = one + "s") => `${n.toLocaleString("en")} ${n === 1 ? one : more}`;
const capital = text => text.charAt(0).toUpperCase() + text.slice(1);
const narrow = () => innerWidth < 900;
const still = () => matchMedia("(prefers-reduced-motion: reduce)").matches;

// ---- the control API of this page's world -------------------------------------------------------------
const root = location.pathname.replace(/[^/]*$/, "");     // "/" or "/worlds/<name>/"
const base = `${root}__admin/`;
const home = location.origin + root.slice(0, -1);         // what a client takes for its base URL
const here = decodeURIComponent(/^\/worlds\/([^/]+)\//.exec(root)?.[1] || "default");

function ask(method, path, body, headers = {}, signal = null) {
  const token = sessionStorage.getItem("token");
  if (token) headers.Authorization = `Bearer ${token}`;
  headers["X-Mock-Viewer"] = "web UI";
  if (body) headers["Content-Type"] = "application/json";
  return fetch(base + path, { method, headers, body: body && JSON.stringify(body), cache: "no-store", signal, keepalive: method === "DELETE" });
}
async function call(method, path, body) {
  const answer = await ask(method, path, body).catch(() => { throw Object.assign(new Error("No connection"), { isOffline: true }); });
  if (answer.status === 401) askForToken();
  const data = answer.status === 204 ? {} : await answer.json();
  if (!answer.ok) throw Object.assign(new Error(data.error), { hint: data.hint, status: answer.status });
  return data;
}
function askForToken() {
  if ($("token").open) return;
  put($("tokenSays"), sessionStorage.getItem("token") ? "Incorrect token." : "");
  $("token").showModal();
}

// ---- time in words --------------------------------------------------------------------------------------
function durationText(milliseconds) {
  if (milliseconds < 999.5) return `${Math.round(milliseconds)} ms`;
  if (milliseconds < 100_000) return `${+(milliseconds / 1000).toPrecision(2)} s`;
  return milliseconds < 100 * MINUTE ? `${Math.floor(milliseconds / MINUTE)} min` : `${Math.floor(milliseconds / HOUR)} h`;
}
const WEEKDAYS = ["Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday"];
const MONTHS = ["January", "February", "March", "April", "May", "June", "July", "August", "September", "October",
  "November", "December"];
const offsets = new Map(), formats = new Map();

/** A Date whose UTC fields are those that clocks in the zone show at `t`. */
function local(t, zone = state.zone) {
  const hour = Math.floor(t / (HOUR / 4)) * (HOUR / 4), key = zone + hour;
  if (!offsets.has(key)) {
    if (!formats.has(zone)) formats.set(zone, new Intl.DateTimeFormat("en-GB", {
      timeZone: zone, hourCycle: "h23", year: "numeric", month: "numeric", day: "numeric", hour: "numeric", minute: "numeric",
    }));
    const part = {};
    for (const { type, value } of formats.get(zone).formatToParts(hour)) part[type] = +value;
    offsets.set(key, Date.UTC(part.year, part.month - 1, part.day, part.hour, part.minute) - hour);
  }
  return new Date(t + offsets.get(key));
}
/** The way back. */
const fromLocal = t => { const guess = t - (local(t) - t); return guess + (t - local(guess)); };

const iso = t => new Date(t).toISOString().replace(".000Z", "Z");
const two = n => String(n).padStart(2, "0");
function clockText(t, zone) {
  const d = local(t, zone);
  return `${two(d.getUTCHours())}:${two(d.getUTCMinutes())}:${two(d.getUTCSeconds())}`;
}
const minuteText = t => clockText(t).replace(/:00$/, "");
function dateText(t, long) {
  const d = local(t), letters = long ? 9 : 3;
  return `${WEEKDAYS[d.getUTCDay()].slice(0, letters)} ${d.getUTCDate()} ${MONTHS[d.getUTCMonth()].slice(0, letters)}`;
}
const fullText = t => `${dateText(t)} ${minuteText(t)}`;
const sameDay = (a, b) => Math.floor(local(a) / DAY) === Math.floor(local(b) / DAY);
const when = t => sameDay(t, now()) ? minuteText(t) : fullText(t);
const city = zone => zone.split("/").pop().replaceAll("_", " ");

/** A length of time: "5 min", "2 days 3 h". */
function span(ms) {
  const minutes = Math.round(Math.abs(ms) / MINUTE);
  if (minutes < 1) return `${Math.round(Math.abs(ms) / 1000)} s`;
  if (minutes < 60) return `${minutes} min`;
  if (minutes < 1440) return `${Math.floor(minutes / 60)} h${minutes % 60 ? ` ${minutes % 60} min` : ""}`;
  const days = Math.floor(minutes / 1440), hours = Math.floor(minutes % 1440 / 60);
  return many(days, "day") + (days < 7 && hours ? ` ${hours} h` : "");
}

/** What somebody types: "Monday 9am", "tomorrow 18:30", "1 April", "in 2 hours", "31d", "2026-04-01T09:00Z". The next such time, or NaN when
    there is none, or a single word is not understood. */
function readTime(text) {
  text = text.trim().toLowerCase();
  if (/^\d{4}-\d\d-\d\dt.*(z|[+-]\d\d:?\d\d)$/.test(text)) return Date.parse(text.toUpperCase());
  const start = +local(now()), today = Math.floor(start / DAY) * DAY;
  const [, count, unit] = /^(?:in |\+)?(\d{1,4}) ?(min|minutes?|h|hours?|d|days?|w|weeks?|mo|months?)$/.exec(text) || [];
  if (unit?.startsWith("mo")) {                          // a month that is too short ends at its last day
    const date = new Date(today), year = date.getUTCFullYear(), month = date.getUTCMonth() + +count;
    return fromLocal(Math.min(Date.UTC(year, month, date.getUTCDate()), Date.UTC(year, month + 1, 0)) + start - today);
  }
  if (count) return "mh".includes(unit[0]) ? now() + count * (unit[0] === "m" ? MINUTE : HOUR) : fromLocal(start + count * (unit[0] === "d" ? 1 : 7) * DAY);

  const words = text.replace(/ (?=[ap]m\b)/, "").replace(/^([\d-]{10})t/, "$1 ").split(/[\s,]+/).filter(word => !/^(at|on|of)$/.test(word));
  const named = (names, word) => word.length < 3 ? -1 : names.findIndex(name => name.toLowerCase().startsWith(word));
  const hasMonth = words.some(word => named(MONTHS, word) >= 0), said = {};
  function read(word) {
    const weekday = named(WEEKDAYS, word), month = named(MONTHS, word), date = /^(\d{4})-(\d\d)-(\d\d)$/.exec(word);
    const [, hour, minute = 0, second = 0, half] = /^(\d\d?)(?::(\d\d))?(?::(\d\d))?([ap]m)?$/.exec(word) || [];
    if (date) return { year: +date[1], month: date[2] - 1, day: +date[3] };
    if (weekday >= 0) return { weekday };
    if (month >= 0) return { month };
    if (word === "today" || word === "tomorrow") return { date: today + (word === "today" ? 0 : DAY) };
    if (word === "noon" || word === "midnight") return { time: word === "noon" ? 12 * HOUR : 0 };
    if (hasMonth && /^\d{4}$/.test(word)) return { year: +word };
    if (hasMonth && !said.day && /^\d\d?(st|nd|rd|th)?$/.test(word)) return { day: parseInt(word, 10) };
    if (!hour || words.length === 1 && word === hour || minute > 59 || second > 59 || (half ? hour < 1 || hour > 12 : hour > 23)) return null;
    return { time: (half ? hour % 12 + (half === "pm" ? 12 : 0) : +hour) * HOUR + minute * MINUTE + second * 1000 };
  }
  for (const word of words) {
    const facts = read(word);
    if (!facts || Object.keys(facts).some(what => what in said)) return NaN;   // not understood, or said twice
    Object.assign(said, facts);
  }
  if (hasMonth && !said.day) return NaN;
  for (let date = today; date < today + 3660 * DAY; date += DAY) {
    const day = new Date(date), at = date + (said.time ?? 0);
    const is = { date, year: day.getUTCFullYear(), month: day.getUTCMonth(), day: day.getUTCDate(), weekday: day.getUTCDay(), time: said.time };
    if (at > start && Object.entries(said).every(([what, value]) => is[what] === value)) return fromLocal(at);
  }
  return NaN;
}
