"use strict";
// A lane for each job: what ran, what comes. The clock stands still on the page, and the paper moves under it.

const STAND = 0.42;                                      // where on the axis the clock stands
const FOLD = 32, ROOM = 20;                              // pixels: of a folded stretch, and left open beside what it parts
const OUTCOMES = {
  success: "succeeded", retried: "succeeded after a retry", failed: "failed", running: "is running", planned: "will run",
  would: "would run if the clock moved there",
};
let width = 0, folds = [], pins = [];

// ---- the scale: instants to pixels, idle time folded ------------------------------------------------------------
/** Folds idle time, but never around the clock or a change of summer time. `pins`: where a move begins and ends. */
function fold() {
  const perPixel = state.zoom / width, room = ROOM * perPixel, result = [];
  for (const gap of state.idle) {
    const inside = (t, room) => t > gap.from && t < gap.to ? [{ t, room }] : [];
    const stops = [
      { t: gap.from, room }, { t: gap.to, room }, ...(pins.length ? pins : [now()]).flatMap(t => inside(t, room)),
      ...state.shifts.flatMap(shift => inside(shift.at, 2 * room)),
    ].sort((a, b) => a.t - b.t);
    for (let i = 1; i < stops.length; i++) {
      const from = stops[i - 1].t + stops[i - 1].room, to = stops[i].t - stops[i].room;
      if (to - from > 2 * FOLD * perPixel) result.push({ from, to });
    }
  }
  folds = result.sort((a, b) => a.from - b.from);
}
function raw(t) {                                        // pixels from where the scale began
  const perPixel = state.zoom / width;
  let px = (t - state.origin) / perPixel;
  for (const { from, to } of folds) {
    if (t <= from) break;
    px -= Math.min(1, (t - from) / (to - from)) * ((to - from) / perPixel - FOLD);
  }
  return px;
}
const stand = () => width * STAND + state.pan;
let zero = {};                                           // raw(shown), for as long as neither it nor the folds change
function x(t) {
  if (zero.t !== shown || zero.folds !== folds) zero = { t: shown, folds, px: raw(shown) };
  return raw(t) - zero.px + stand();
}
function instant(px) {                                   // the way back, by halving
  let low = shown - 400 * DAY, high = shown + 400 * DAY;
  for (let i = 0; i < 40; i++) { const middle = (low + high) / 2; if (x(middle) < px) low = middle; else high = middle; }
  return (low + high) / 2;
}
const STEPS = [5, 15, 30, 60, 180, 360, 720, 1440, 10080].map(minutes => minutes * MINUTE);
const stepFor = pixels => STEPS.find(step => step / (state.zoom / width) >= pixels) ?? STEPS.at(-1);
/** The time that somebody means who points there: that of a run, else a round one. */
function snap(px) {
  let best = null;
  for (const marks of state.lanes.values()) for (const mark of marks) {
    if (mark.state !== "planned" || mark.runs !== 1) continue;
    const far = Math.abs(x(mark.at) - px);
    if (far < 7 && !(far >= best?.far)) best = { far, at: mark.at };
  }
  if (best) return best.at;
  const step = Math.min(stepFor(12), HOUR), t = instant(px), shift = local(t) - t;
  return Math.round((t + shift) / step) * step - shift;
}

// ---- marks --------------------------------------------------------------------------------------------------------------
const pill = (a, b, r, y) =>
  `M${a.toFixed(1)} ${y - r}H${b.toFixed(1)}a${r} ${r} 0 0 1 0 ${2 * r}H${a.toFixed(1)}a${r} ${r} 0 0 1 0 ${-2 * r}`;
function cross(a, b, y) {
  const one = px => `M${(px - 4).toFixed(1)} ${y - 4}l8 8m0 -8l-8 8`;
  return one(a) + (b - a > 8 ? `M${a + 4} ${y}H${b - 4}${one(b)}` : "");
}
/** One path a lane for each kind of mark. What the line has passed stays hollow until the server says how it went. */
function paths(marks, y) {
  const d = { success: "", planned: "", would: "", retried: "", running: "", failed: "" }, limit = state.aim ? state.aim.at : shown;
  const pieces = [["planned", -Infinity, shown], ["would", shown, limit], ["planned", limit, Infinity]];
  let open = null;                                       // marks closer than 9 px grow together
  const close = () => { if (open) d[open.kind] += pill(open.a, open.b, open.b - open.a > 1 ? 2.5 : 4, y); open = null; };
  const add = (kind, a, b) => {
    if (open?.kind === kind && a - open.b < 9) open.b = Math.max(open.b, b);
    else { close(); open = { kind, a, b }; }
  };
  for (const { state: outcome, at, until } of marks) {
    const a = x(at), b = x(until);
    if (b < -20 || a > width + 20) continue;
    if (outcome === "failed") { d.failed += cross(a, b, y); continue; }
    if (outcome === "running") { d.running += pill(a, b, 4, y); continue; }
    if (outcome === "retried") { d.retried += pill(a, b, 3, y); continue; }
    for (const [kind, from, to] of outcome === "success" ? [["success", -Infinity, Infinity]] : pieces) {
      const start = Math.max(at, from), end = Math.min(until, to);
      if (at === until ? at > from && at <= to : start < end) add(kind, x(start), x(end));
    }
  }
  close();
  return d;
}

/** The rows in view, and some more. */
function inView(more = 2) {
  const list = $("jobs"), size = list.firstElementChild?.offsetHeight || 32;
  const first = Math.floor(list.scrollTop / size) - more;
  return { size, ids: order.slice(Math.max(0, first), first + Math.ceil(list.clientHeight / size) + 2 * more + 1) };
}
function draw() {
  if (!state.clock || !state.loaded) return;
  width = $("axis").clientWidth;
  fold();
  drawAxis();
  const { size, ids } = inView(), middle = narrow() ? size - 12 : size / 2;
  for (const id of ids) {
    const row = rows.get(id), d = paths(state.lanes.get(id) || [], middle), { cursor } = state;
    d.halo = d.failed;
    d.cursor = cursor?.id === id ? pill(x(cursor.at), x(cursor.at), 7, middle) : "";
    for (const kind in d) row.paths[kind].setAttribute("d", d[kind]);
  }
}

// ---- the axis, and what lies over all lanes --------------------------------------------------------------------------
function drawAxis() {
  const labels = [], lines = { days: "", shift: "" }, line = $("line"), ghost = $("ghost");
  const stands = x(shown), aims = state.aim && x(state.aim.at);
  ghost.hidden = !state.aim;
  const flags = [place(line, stands, minuteText(shown))];
  if (state.aim) flags.push(place(ghost, aims, when(state.aim.at) + (aims > width ? " →" : ""), flags[0].right + 2));
  const clear = (px, half = 20) => flags.every(flag => px + half < flag.left || px - half > flag.right);
  const text = (px, y, words, attributes) => labels.push(svg("text", { x: px.toFixed(1), y, ...attributes }, words));
  const rule = px => `M${px.toFixed(1)} 0V9999`, middle = { "text-anchor": "middle" };

  const bands = folds.map(gap => ({ ...gap, a: x(gap.from), b: x(gap.to) })).filter(({ a, b }) => b > 0 && a < width);
  for (const { from, to, a, b } of bands) {
    const idle = to - from + 2 * ROOM * state.zoom / width;
    if (clear((a + b) / 2)) text((a + b) / 2, 36, span(idle).split(" ").slice(0, 2).join(" "), middle);
  }
  drawHours(clear, bands, (px, t) => text(px, 36, minuteText(t), middle));
  drawDays(lines, rule, (px, words) => text(px, 14, words, { class: "day" }));
  for (const [at, all] of Map.groupBy(state.shifts, shift => shift.at)) {
    const px = x(at), { timezone, minutes } = all.find(shift => shift.timezone === state.zone) || all[0];
    if (px < 0 || px > width) continue;
    lines.shift += rule(px);
    const words = `${minutes > 0 ? "+" : "−"}${span(minutes * MINUTE)} ${city(timezone)}`;
    if (clear(px, 36) && px > 36 && px < width - 36) text(px, 36, words, { class: "odd", ...middle });
  }
  $("ruler").replaceChildren(...labels);

  const over = $("over"), axis = $("axis"), top = `${axis.offsetTop + axis.offsetHeight + 1}px`;
  Object.assign(over.style, { left: `${axis.offsetLeft}px`, top, width: `${width}px` });
  over.toggleAttribute("hidden", !order.length);
  const box = (kind, a, b) => svg("rect", { class: kind, x: a.toFixed(1), y: 0, width: Math.max(0, b - a).toFixed(1), height: 9999 });
  over.replaceChildren(...bands.map(({ a, b }) => box("fold", a, b)),
    svg("path", { class: "days", d: lines.days }), svg("path", { class: "shift", d: lines.shift }),
    ...state.aim ? [box("span", stands, aims), svg("path", { class: "aim", d: rule(aims) })] : [],
    svg("path", { class: "stand", d: rule(stands) }));

  const at = state.aim?.at ?? shown, seconds = t => Math.round(t / 1000);
  line.setAttribute("aria-valuenow", seconds(at));
  line.setAttribute("aria-valuemin", seconds(shown));
  line.setAttribute("aria-valuemax", seconds(shown) + 400 * 86400);
  line.setAttribute("aria-valuetext", `${dateText(at, true)} ${minuteText(at)}`);
}
function drawHours(clear, bands, text) {
  const step = stepFor(46), end = instant(width) + 14 * HOUR;
  if (step >= DAY) return;
  for (let t = Math.ceil(local(instant(0)) / step) * step; t < end; t += step) {
    const at = fromLocal(t), px = x(at);
    if (px > width) break;
    const isTaken = bands.some(({ a, b }) => px > a - 16 && px < b + 16) || state.shifts.some(shift => Math.abs(x(shift.at) - px) < 56);
    if (px > 14 && px < width - 14 && !isTaken && clear(px)) text(px, at);
  }
}
function drawDays(lines, rule, text) {
  const days = [], isWeekly = DAY / (state.zoom / width) < 30, end = instant(width);
  for (let t = Math.floor(local(instant(0)) / DAY) * DAY; t - 14 * HOUR < end; t += DAY) {
    if (isWeekly && new Date(t).getUTCDay() !== 1) continue;
    const at = fromLocal(t), band = folds.find(gap => at > gap.from && at < gap.to), px = band ? x(band.to) : x(at);
    if (px <= width) days.push({ at, px });
    if (!band && px > 0 && px < width) lines.days += rule(px);
  }
  let edge = -Infinity;
  days.forEach(({ at, px }, i) => {
    const left = Math.max(px, 0), room = Math.min((days[i + 1]?.px ?? width + 99) - left, width + 8 - left);
    const words = [dateText(at), dateText(at).slice(0, 6), dateText(at).slice(0, 3)].find(words => words.length * 6.6 + 8 < room);
    if (!words || left < edge) return;
    text(left, words);
    edge = left + words.length * 6.6 + 8;
  });
}
/** Puts a flag above its line, inside the axis and beside the flag before it. */
function place(flag, px, words, from = 0) {
  put(flag, words);
  const size = flag.offsetWidth, left = Math.round(Math.max(from, Math.min(px - size / 2, width - size)));
  flag.style.transform = `translateX(${left}px)`;
  return { left, right: left + size };
}

// ---- a drag on the axis chooses a time; one on the lanes looks around ----------------------------------------------
let drag = null, look = null;
const pull = event => {
  drag.px = event.clientX - drag.left;
  const at = snap(drag.px);
  if (at > now()) aim(at, true); else letGo();
};
$("axis").addEventListener("pointerdown", event => {
  if (event.button || state.moving || !state.clock || !online) return;
  event.preventDefault();
  $("line").focus({ preventScroll: true });
  $("axis").setPointerCapture(event.pointerId);
  drag = { left: $("axis").getBoundingClientRect().left, px: 0 };
  pull(event);
  requestAnimationFrame(function edge() {                // at the edge the paper moves on
    if (!drag) return;
    if (drag.px > width - 24) { state.pan -= 8; state.panTo = null; aim(snap(Math.min(drag.px, width)), true); reach(); }
    requestAnimationFrame(edge);
  });
});
$("axis").addEventListener("pointermove", event => drag && pull(event));
for (const end of ["pointerup", "pointercancel"]) $("axis").addEventListener(end, () => { drag = null; });
$("line").addEventListener("keydown", event => {
  const sign = { ArrowRight: 1, ArrowLeft: -1, PageDown: 24, PageUp: -24 }[event.key];
  if (!sign || !state.clock) return;
  event.preventDefault(); event.stopPropagation();
  const from = state.aim?.at ?? now();
  const coming = [...state.lanes.values()].flat().filter(mark => mark.state === "planned").map(mark => mark.at);
  const near = sign === 1 ? Math.min(...coming.filter(t => t > from)) : sign === -1 ? Math.max(...coming.filter(t => t < from)) : NaN;
  const at = event.shiftKey || !Number.isFinite(near) ? from + sign * HOUR : near;
  if (at > now()) aim(at, true); else letGo();
});

const lanes = $("jobs");
lanes.addEventListener("pointerdown", event => {
  if (event.target.closest(".lane") && !event.button) look = { px: event.clientX, pan: state.pan, far: false };
});
addEventListener("pointermove", event => {
  if (!look) return;
  if (Math.abs(event.clientX - look.px) > 3) look.far = true;
  if (look.far) { state.pan = look.pan + event.clientX - look.px; draw(); reach(); }
});
for (const end of ["pointerup", "pointercancel"]) addEventListener(end, () => setTimeout(() => { look = null; }));
$("timetable").addEventListener("wheel", event => {
  if (!event.ctrlKey && !event.shiftKey && Math.abs(event.deltaX) <= Math.abs(event.deltaY)) return;
  event.preventDefault();
  if (event.ctrlKey) zoom(state.zoom * Math.exp(event.deltaY / 200));
  else { state.pan -= event.deltaX || event.deltaY; draw(); reach(); }
}, { passive: false });

// ---- a mark under the pointer, or reached by keys ---------------------------------------------------------------------
function markAt(event) {
  const lane = event.target.closest?.(".lane");
  if (!lane) return null;
  const id = lane.dataset.job, px = event.clientX - lane.getBoundingClientRect().left;
  let best = { id };
  for (const mark of state.lanes.get(id) || []) {
    const a = x(mark.at), b = x(mark.until), far = px < a ? a - px : px > b ? px - b : mark.runs === 1 ? 0 : 1;
    if (far < 12 && !(far > best.far)) best = { id, far, mark, at: Math.min(Math.max(instant(px), mark.at), mark.until) };
  }
  return best;
}
function point(id, mark) {                               // a ring around the run, its words beside it
  if (state.cursor?.mark === mark) return;
  const tip = $("tip");
  state.cursor = mark ? { id, at: mark.at, mark } : null;
  tip.hidden = !mark;
  if (mark) {
    const runs = mark.runs ? many(mark.runs, "run") : "Many runs", outcome = OUTCOMES[mark.state];
    put(tip, mark.runs === 1 ? `${when(mark.at)} ${outcome}` : `${runs} ${when(mark.at)} to ${when(mark.until)} ${outcome}`);
    const axis = $("axis").getBoundingClientRect(), lane = rows.get(id).lane.getBoundingClientRect(), px = Math.max(x(mark.at), 0);
    const left = px + 14 + tip.offsetWidth > width ? Math.min(px, width) - 14 - tip.offsetWidth : px + 14;
    tip.style.transform = `translate(${Math.round(axis.left + Math.max(0, left))}px, ${Math.round(lane.bottom - (narrow() ? 22 : lane.height / 2 + 10))}px)`;
  }
  draw();
}
lanes.addEventListener("pointermove", event => {
  if (event.pointerType !== "mouse" || look?.far) return;
  const found = markAt(event);
  point(found?.id, found?.mark);
});
lanes.addEventListener("pointerleave", () => point());
lanes.addEventListener("click", event => {
  const found = markAt(event);
  if (!found || look?.far) return;
  if (found.mark) openRun(found.id, found.at, found.mark.state === "planned"); else open(`job-${found.id}`);
});

// ---- zoom, and time that is not here yet --------------------------------------------------------------------------------
function zoom(to) {
  state.zoom = Math.min(Math.max(to, HOUR / 2), 90 * DAY);
  state.pan = 0;
  drawZoom(); draw(); load("timeline"); remember();
}
function drawZoom() {
  const focused = document.activeElement?.closest?.("#zoom") && document.activeElement.textContent;
  $("zoom").replaceChildren(...Object.entries(ZOOMS).map(([name, size]) =>
    h("button", { "aria-pressed": String(Math.abs(state.zoom - size) < 1), onclick: () => zoom(size) }, name)));
  if (focused) [...$("zoom").children].find(button => button.textContent === focused)?.focus();
}
/** Asks for what has come into view and is not here. */
function reach() {
  if (!state.loaded || state.moving) return;
  const { from, to } = state.loaded;
  if (instant(0) < from || instant(width) > to || inView(0).ids.some(id => !state.lanes.has(id))) load("timeline");
}
