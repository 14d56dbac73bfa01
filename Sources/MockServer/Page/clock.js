"use strict";
// Two clocks: left, where time stands; right, where it could stand. See first, then move.

let shown = 0;                                           // what the left clock shows; it runs after now()
function now() {
  const { clock } = state;
  if (!clock) return 0;
  return clock.at + (clock.mode === "frozen" ? 0 : (performance.now() - clock.read) * (clock.rate || 1));
}
function takeClock(row) {
  state.clock = { ...row, at: Date.parse(row.now), read: performance.now() };
  shown ||= now();
  glide(); drawSay();
}

let gliding = 0, lastFrame = 0;
/** Lets the clock run, and the paper below it move, until both are where they have to be. */
function glide() {
  if (gliding) return;
  lastFrame = performance.now();
  gliding = requestAnimationFrame(function step(time) {
    // A frame may have begun before it was asked for.
    const target = now(), left = target - shown, rest = still() ? 0 : Math.exp(Math.min(0, lastFrame - time) / 110);
    shown = Math.abs(left) < state.zoom / 2000 ? target : target - left * rest;
    if (state.panTo !== null) {
      const way = state.panTo - state.pan;
      state.pan = Math.abs(way) < 1 ? state.panTo : state.panTo - way * rest;
      if (Math.abs(way) < 1) state.panTo = null;
    }
    lastFrame = time;
    drawClock(); draw();
    const goesOn = shown !== target || state.panTo !== null;
    gliding = goesOn ? requestAnimationFrame(step) : 0;
    if (!gliding && !state.moving && pins.length) { pins = []; draw(); }
  });
}
setInterval(() => { if (state.clock && state.clock.mode !== "frozen") { glide(); drawComing(); } }, 250);

function drawClock() {
  const { clock, aim, moving } = state;
  if (!clock || !state.zone) return;
  put($("now"), clockText(shown));
  put($("date"), `${dateText(shown, true)} ${local(shown).getUTCFullYear()}`);
  $("utc").hidden = state.zone === "UTC";
  put($("utc"), `${clockText(shown, "UTC").slice(0, 5)} UTC`);
  put($("mode").options[3], `${clock.rate > 1 ? clock.rate : 60}× as fast`);
  if (document.activeElement !== $("mode")) $("mode").value = clock.rate === 1 ? "running" : clock.mode;
  for (const control of $("buttons").children) {
    control.disabled = !online || !!moving && !(seriesTimer && control.dataset.move) || control.dataset.move === "next" && !clock.nextDue;
  }
  const next = clock.nextDue && Date.parse(clock.nextDue), target = aim ? aim.at : moving ? moving.to : next;
  document.body.classList.toggle("choosing", !!(aim || moving));
  document.body.classList.toggle("held", !!(aim?.held || moving));
  put($("then"), target ? clockText(target) : "");
  put($("thenDate"), !target ? "" : aim || moving ? `${dateText(target, !narrow())}, in ${span(target - now())}`
    : target > now() ? `Next run in ${span(target - now())}` : "Running");
  put($("thenRuns"), thenRuns(target));
}
function thenRuns(target) {
  const { aim, moving, clock, jobs } = state;
  if (moving) return `${many(moving.fired, "run")} so far`;
  if (aim?.problem) return capital(aim.problem);
  if (aim && aim.total === undefined) return "…";
  if (aim) return aim.total ? `Would run ${many(aim.total, "run")} of ${many(aim.runs.size, "job")}` : "Nothing would run";
  return target ? jobs.filter(job => job.next === clock.nextDue).map(nameOf).join(", ") : "No job has a next run";
}

// ---- choosing a time: anything may aim; Enter or a click moves, Esc lets go ---------------------------------
let asking = false, speaking = 0;
async function aim(at, held) {
  at = Math.max(at, now());
  state.aim = { ...state.aim, at, problem: null, held: held || state.aim?.held };
  if (held && !drag && width) {                          // keep the place we aim at in view
    const far = x(at) - (width - 72);
    if (far > 0) { state.panTo = state.pan - Math.min(far, stand() - 32); glide(); }
  }
  drawClock(); drawSay(); draw();
  if (asking) return;
  asking = true;
  for (let asked; state.aim && asked !== state.aim.at;) {
    asked = state.aim.at;
    try {
      const answer = await call("POST", "clock/advance", { to: iso(asked), dryRun: true });
      const runs = new Map(answer.jobs.map(job => [String(job.jobId), job.fired]));
      if (state.aim) Object.assign(state.aim, { total: answer.fired, runs });
    } catch (error) { if (state.aim) state.aim.problem = error.message; }
    drawClock(); drawSay(); drawComing();
  }
  asking = false;
  if (!state.aim?.held) return;
  clearTimeout(speaking);
  speaking = setTimeout(() => state.aim && speak(`${thenRuns()} until ${dateText(state.aim.at, true)} ${minuteText(state.aim.at)}`), 400);
}
let ahead = 0;
async function aimNext() {                               // again and again: one run further each time
  const steps = ++ahead;
  try {
    const { to } = await call("POST", "clock/advance", { next: steps, dryRun: true });
    if (steps === ahead) aim(Date.parse(to), true);
  } catch (error) { fail(error); }
}
function letGo() {
  ahead = 0;
  if (!state.aim) return;
  state.aim = null;
  $("until").value = "";
  if (!drag && state.pan < 0) { state.panTo = 0; glide(); }
  drawClock(); drawSay(); drawComing(); draw();
}

// ---- moving --------------------------------------------------------------------------------------------------------
async function move(to = state.aim?.at) {
  if (to === undefined || state.moving) return;
  to = Math.round(to);                                   // a clock that runs shows fractions of a millisecond
  pins = [now(), to];
  state.moving = { to, fired: 0, runs: state.aim?.runs, isOurs: true };
  state.aim = null; state.panTo = 0; ahead = 0; $("until").value = "";
  glide(); drawClock(); drawSay(); drawComing();
  try {
    const after = await newestDelivery(), isFrozen = state.clock.mode === "frozen";
    const then = isFrozen ? "" : `&thenRate=${state.clock.rate ?? 1}`;
    // The move begins with the freeze, so that Undo lets the clock run again.
    if (!isFrozen) takeClock(await call("PUT", "clock?undoable=true", { mode: "frozen" }));
    const sum = await call("POST", `clock/advance?undoable=${isFrozen}${then}`, { to: iso(Math.max(to, now())) });
    await LOAD.history();
    const unfinished = sum.fired - sum.succeeded - sum.failed;
    const stopped = sum.stopped.filter(job => job.reason === "quota").length;
    const trouble = [sum.failed && `${sum.failed.toLocaleString("en")} failed`, unfinished > 0 && `${unfinished.toLocaleString("en")} not finished`, stopped && `the quota stopped ${many(stopped, "job")}`].filter(Boolean).join(", ");
    const result = (sum.fired ? `Ran ${many(sum.fired, "run")}` : "Nothing ran") + (trouble ? "," : sum.fired ? ", all succeeded" : "");
    const failed = trouble && h("span", { class: "bad" }, trouble);
    const hinted = sum.failed && (await call("GET", `deliveries?outcome=failed&since=${after}&limit=100`)).deliveries.find(row => row.hint);
    state.said = [(sum.cutShort ? "Stopped. " : "") + result, failed, hinted && `(${hinted.hint})`];
    speak(`The clock is at ${fullText(Date.parse(sum.to))}. ${result} ${trouble}`);
  } catch (error) { fail(error); }
  state.moving = null;
  drawSay(); drawClock(); drawComing(); glide(); load("clock", "jobs", "timeline", "journal");
}
function fail(error) {
  state.said = [h("span", { class: "bad" }, error.message), error.hint && `(${error.hint})`];
  drawSay(); speak(error.message);
}

let saying = [];
function drawSay() { keepingSelection($("say"), drawSayText); }
function drawSayText() {
  const say = $("say"), { aim, moving, said } = state;
  const isUnread = !aim?.held && $("until").value.trim() !== "";
  const facts = [!!moving, isUnread, aim?.held && aim.at, aim?.total, said, state.undoTime, state.redoTime, online, !!state.loaded];
  if (facts.every((fact, i) => fact === saying[i])) return;  // a button that is drawn anew loses the click
  saying = facts;
  const act = (words, key, onclick, kind = "act") => h("button", { class: kind, onclick }, words, key && h("kbd", {}, key));
  if (moving) say.replaceChildren(act("Stop here", "", () => { stepsToMove.splice(1); call("DELETE", "clock/advance").catch(fail); }));
  else if (aim?.held) say.replaceChildren(
    h("span", { class: "sum" }, `${aim.total === undefined ? "…" : many(aim.total, "run")} until ${when(aim.at)}`),
    act("Move the clock", "↵", () => move(), "main"), act("Cancel", "Esc", letGo));
  else if (isUnread) drawNote(["Not a future time. Try Monday 9am, 1 April 18:00, in 2 hours"]);
  else drawNote(said ?? [!online && state.loaded ? "The clock can be moved once the connection is back"
    : "Or drag the line on the timetable"],
    state.undoTime && online ? act("Undo", "", () => reverse("undo")) : "", state.redoTime && online ? act("Redo", "", () => reverse("redo")) : "");
}

// ---- the buttons: a look at one previews, a click moves ----------------------------------------------------------------
function onward(button) {
  if (button.dataset.move === "next") return state.clock.nextDue && Date.parse(state.clock.nextDue);
  const from = state.aim?.held ? state.aim.at : now(), days = { P1D: 1, P7D: 7 }[button.dataset.move];
  return days ? fromLocal(+local(from) + days * DAY) : from + HOUR;    // a day on is the same time of day, also across summer time
}
let stepsToMove = [], seriesTimer = 0;
/** The buttons stay enabled for a second after a click. A step waits for the last one, because it begins at its end. */
async function moveBy(button, steps) {
  clearTimeout(seriesTimer);
  seriesTimer = setTimeout(() => { seriesTimer = 0; drawClock(); }, 1000);
  const isMoving = stepsToMove.length > 0;
  stepsToMove.push(...Array(steps).fill(button));
  if (isMoving) return;
  try {
    for (; stepsToMove.length; stepsToMove.shift()) {
      const to = onward(stepsToMove[0]);
      if (to) await move(to);
      takeClock(await call("GET", "clock"));
    }
  } catch (error) { fail(error); }
  stepsToMove = [];
}
for (const button of $("buttons").querySelectorAll("button")) {
  const look = () => { if (!state.aim?.held && !state.moving && state.clock && onward(button)) aim(onward(button)); };
  const leave = () => { if (state.aim && !state.aim.held) letGo(); };
  button.addEventListener("pointerenter", event => event.pointerType === "mouse" && look());
  button.addEventListener("pointerleave", leave);
  button.addEventListener("focus", () => button.matches(":focus-visible") && look());
  button.addEventListener("blur", leave);
  button.addEventListener("click", event => {
    if (event.pointerType !== "touch" && !state.aim?.held) moveBy(button, stepsOfClick(event));
    else if (button.dataset.move === "next") aimNext();
    else aim(onward(button), true);
  });
}
$("until").addEventListener("input", event => {
  const at = readTime(event.target.value);
  if (at > now()) return aim(at, true);
  const text = event.target.value;
  letGo();
  event.target.value = text;
  drawSay();
});
$("until").addEventListener("change", event => { if (event.target.value && !state.aim) speak($("say").textContent); });
$("mode").addEventListener("change", event => {
  const mode = event.target.value;
  letGo();
  const rate = { running: 1, ticking: 60 }[mode];
  call("PUT", "clock", rate ? { mode: "ticking", rate } : { mode }).then(takeClock, fail).then(drawSay);
});
