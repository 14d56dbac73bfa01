"use strict";
// The banner that stays for as long as a webhook is being handled, for example at a breakpoint.

let pendingTimer = 0;

/** Webhooks that end within a second are left out, so that the banner does not flicker. */
LOAD.pending = async () => {
  const { pending } = await call("GET", "deliveries/pending");
  const wasHidden = $("pending").hidden;
  state.pending = pending.filter(row => row.milliseconds >= 1000);
  $("pending").hidden = !state.pending.length;
  put($("pending"), state.pending.length ? pendingText(state.pending) : "");
  if (wasHidden && state.pending.length) speak($("pending").textContent);
  clearTimeout(pendingTimer);
  if (pending.length) pendingTimer = setTimeout(() => loadSoon("pending"), 1000);
};

function pendingText([oldest, ...others]) {
  const subject = oldest.jobIds.length > 1 ? many(oldest.jobIds.length, "job") : oldest.jobIds.map(jobWithID)[0] ?? "a test";
  const more = others.length ? `, and ${many(others.length, "more webhook")}` : "";
  return `Being handled for ${durationText(oldest.milliseconds)}: ${subject} at ${oldest.url}${more}`;
}
