"use strict";
// The sizes of the timetable, the journal and the details. The browser remembers them.

/** `top` and `left` are percentages, null by default. `largest` is "timetable", "journal" or "". `details`: they hide all else. */
const panes = { top: null, left: null, largest: "", details: false, ...storedPanes() };

function storedPanes() {
  try { return JSON.parse(localStorage.getItem("panes")); } catch { return null; }
}

function setPanes(change) {
  Object.assign(panes, change);
  localStorage.setItem("panes", JSON.stringify(panes));
  drawPanes();
}

function drawPanes() {
  const { style, dataset, classList } = document.body;
  for (const side of ["top", "left"]) style.setProperty(`--${side}`, Number.isFinite(panes[side]) ? `${panes[side]}%` : "");
  dataset.largest = panes.largest;
  classList.toggle("large-details", panes.details);
  for (const toggle of document.querySelectorAll("[data-pane]")) markMaximiser(toggle);
}

const isMaximised = pane => pane === "details" ? panes.details : panes.largest === pane;

function markMaximiser(toggle) {
  toggle.setAttribute("aria-pressed", isMaximised(toggle.dataset.pane));
  toggle.title = isMaximised(toggle.dataset.pane) ? "Restore" : "Maximise";
  return toggle;
}

function toggleMaximised(pane) {
  if (pane === "details") setPanes({ details: !panes.details });
  else setPanes({ largest: isMaximised(pane) ? "" : pane, details: panes.details && !state.open });
}

function maximiser(pane) {
  return markMaximiser(h("button", {
    class: "plain maximise", "data-pane": pane, "aria-label": `Maximise the ${pane}`, onclick: () => toggleMaximised(pane),
  }));
}

/** Makes room for a list or for details that a maximised pane would hide. */
// deno-lint-ignore no-unused-vars -- for journal.js and details.js
function reveal(pane) {
  if (panes.largest === "timetable") setPanes({ largest: "" });
  if (pane === "list" && panes.details && state.open) open(state.open);
}

/** A separator that is dragged, or moved with the arrow keys. A double click or Enter restores the default. */
function makeSeparator(handle, side, pane) {
  const [start, size, pointer, arrows] = side === "top"
    ? ["top", "height", "clientY", { ArrowUp: -4, ArrowDown: 4 }] : ["left", "width", "clientX", { ArrowLeft: -4, ArrowRight: 4 }];
  const whole = () => pane.parentNode.getBoundingClientRect();
  const share = () => 100 * pane.getBoundingClientRect()[size] / whole()[size] || 0;
  const resize = percent => setPanes({ [side]: Math.min(85, Math.max(10, percent)), ...side === "top" && { largest: "" } });
  handle.addEventListener("pointerdown", event => { event.preventDefault(); handle.setPointerCapture(event.pointerId); });
  handle.addEventListener("pointermove", event => {
    if (handle.hasPointerCapture(event.pointerId)) resize(100 * (event[pointer] - whole()[start]) / whole()[size]);
  });
  handle.addEventListener("dblclick", () => setPanes({ [side]: null }));
  handle.addEventListener("keydown", event => {
    if (event.key === "Enter") setPanes({ [side]: null });
    else if (arrows[event.key]) resize(share() + arrows[event.key]);
    else return;
    event.preventDefault();
    event.stopPropagation();
  });
  new ResizeObserver(() => handle.setAttribute("aria-valuenow", Math.round(share()))).observe(pane);
}

makeSeparator($("rowSeparator"), "top", $("timetable"));
makeSeparator($("columnSeparator"), "left", $("list"));
$("timetable").querySelector(".head").append(maximiser("timetable"));
$("journal").querySelector(".bar").append(maximiser("journal"));
new ResizeObserver(() => { draw(); reach(); }).observe($("jobs"));
drawPanes();
