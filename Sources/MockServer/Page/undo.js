"use strict";
// Undo restores the whole world, so it asks first if more has changed than the clock.

/** What people and their applications set up, without run times and counters. */
async function readSetUp() {
  const [{ jobs }, { faults }, ...rest] = await Promise.all(["jobs?limit=100000", "faults", "resources", "settings"].map(path => call("GET", path)));
  return { jobs, rest: JSON.stringify([faults.map(fault => ({ ...fault, matched: 0, applied: 0, left: 0 })), rest]) };
}

function isSameSetUp(one, other) {
  const fields = ["id", "data", "spec", "timezone", "startDate", "endDate", "retryMax", "status", "projectId", "executorId"];
  return one.rest === other.rest && JSON.stringify(one.jobs, fields) === JSON.stringify(other.jobs, fields);
}

/** The set-up that an advance leaves if nobody changes anything: it ends jobs, and Flask-APScheduler then removes its own. */
// deno-lint-ignore no-unused-vars -- for clock.js
function setUpAfter(advance, before) {
  const ended = new Set(advance.stopped.filter(job => job.reason !== "inactive").map(job => String(job.jobId)));
  const jobs = before.jobs.flatMap(job => {
    const id = String(job.id);
    if (!ended.has(id)) return [job];
    return id.startsWith("flask:") ? [] : [{ ...job, status: "inactive" }];
  });
  return { ...before, jobs };
}

// deno-lint-ignore no-unused-vars -- for clock.js
async function askToUndo() {
  try {
    const current = await readSetUp();
    if (!state.undo) return;
    if (isSameSetUp(state.undo.setUp, current)) await undo();
    else $("undo").showModal();
  } catch (error) { fail(error); }
}

$("undoNow").addEventListener("click", () => state.undo && undo());
