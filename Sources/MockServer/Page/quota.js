"use strict";
// The banner that stays for as long as the execution quota keeps jobs from running.

LOAD.quota = async () => {
  state.quota = await call("GET", "quota");
  const text = quotaWarning(state.quota);
  $("quota").hidden = !text;
  put($("quotaText"), text);
  put($("lift"), state.quota.stoppedJobs ? "Lift the quota and restart them" : "Lift the quota");
};

function quotaWarning({ accounts, stoppedJobs }) {
  const named = some => some.length === 1 ? `account ${some[0].accountId}` : many(some.length, "account");
  if (!stoppedJobs) {
    const empty = accounts.filter(account => account.remaining === 0);
    return empty.length ? `The execution quota of ${named(empty)} is used up. Each job will stop at its next run.` : "";
  }
  const stopped = accounts.filter(account => account.stoppedJobs);
  const first = Math.min(...stopped.map(account => Date.parse(account.stoppedAt) || Infinity));
  return `The execution quota stopped ${many(stoppedJobs, "job")} of ${named(stopped)}${first < Infinity ? ` on ${fullText(first)}` : ""}. `
    + "Stopped jobs stay off, as on the real server.";
}

$("lift").addEventListener("click", async () => {
  const { stoppedJobs } = state.quota;
  try {
    await call("PUT", "settings", { executionQuota: "unlimited" });
    state.said = [`The quota is lifted${stoppedJobs ? `: ${many(stoppedJobs, "job")} restarted` : ""}`];
    drawSay();
    speak(state.said[0]);
    $("jobs").focus({ preventScroll: true });
    everything();
  } catch (error) { fail(error); }
});
