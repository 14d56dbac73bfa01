"use strict";
// The banner and the marks that stay for as long as a webhook is being handled, for example at a breakpoint.

let pendingTimer = 0, pendingKey = "";

/** Webhooks that end within a second are left out, so that the banner does not flicker. */
LOAD.pending = async () => {
  const { pending, held = [] } = await call("GET", "deliveries/pending");
  const wasHidden = $("pending").hidden;
  state.pending = pending.filter(row => row.milliseconds >= 1000);
  state.held = new Map(held.map(({ jobId, run }) => [String(jobId), run]));
  // No event tells of the runs of an advance before its end.
  const key = state.pending.length ? `${state.pending[0].at} ${pending.length} ${held.length}` : "";
  if (key !== pendingKey) loadSoon("clock", "jobs", "timeline");
  pendingKey = key;
  $("pending").hidden = !state.pending.length;
  put($("pending"), state.pending.length ? pendingText(state.pending) : "");
  if (wasHidden && state.pending.length) speak($("pending").textContent);
  clearTimeout(pendingTimer);
  if (pending.length) pendingTimer = setTimeout(() => loadSoon("pending"), 1000);
};

/** The outcome of a job's webhook, which the server holds until the other webhooks of that instant have ended. */
function heldRun(job) {
  const run = state.held.get(String(job.id));
  return run?.at === job.unfinished?.at ? run : undefined;
}

/** The timeline lists an attempt only once its outcome is stored. */
// deno-lint-ignore no-unused-vars -- for live.js
function addUnfinishedMarks(lanes) {
  for (const job of state.jobs.filter(job => job.unfinished && lanes.has(job.id))) {
    const at = Date.parse(job.unfinished.at);
    const outcome = heldRun(job)?.state ?? (job.unfinished.failedAttempts ? "failed" : "running");
    const others = lanes.get(job.id).filter(mark => mark.at !== at || mark.runs !== 1);
    lanes.set(job.id, [...others, { state: outcome, at, until: at, runs: 1 }].sort((a, b) => a.at - b.at));
  }
}

function pendingText([oldest, ...others]) {
  const subject = oldest.jobIds.length > 1 ? many(oldest.jobIds.length, "job") : oldest.jobIds.map(jobWithID)[0] ?? "a test";
  const more = others.length ? `, and ${many(others.length, "more webhook")}` : "";
  return `Being handled for ${durationText(oldest.milliseconds)}: ${subject} at ${oldest.url}${more}`;
}
