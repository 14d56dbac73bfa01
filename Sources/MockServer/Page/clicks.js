"use strict";
// A double click acts once. The browser counts the clicks of a quick series in `detail`.

addEventListener("click", event => {
  if (event.detail < 2 || !event.target.closest("button:is(.act, .main, #lift)")) return;
  event.preventDefault();
  event.stopPropagation();
}, true);

const DOUBLE_CLICK_MILLISECONDS = 250;
let lastClockClick = { at: 0, isIgnored: false };

/** The clock's buttons add up. Only a very quick second click is ignored, and a third one shows that it was meant. */
// deno-lint-ignore no-unused-vars -- for clock.js
function stepsOfClick({ detail, timeStamp }) {
  const isIgnored = detail === 2 && timeStamp - lastClockClick.at < DOUBLE_CLICK_MILLISECONDS;
  const steps = isIgnored ? 0 : detail === 3 && lastClockClick.isIgnored ? 2 : 1;
  lastClockClick = { at: timeStamp, isIgnored };
  return steps;
}
