"use strict";
// Undo restores the whole world, so it asks first if more has changed than the clock.

/** What people and their applications set up, without what follows from the time. */
async function setUpText() {
  const [{ jobs }, { faults }, ...rest] = await Promise.all(["jobs?limit=100000", "faults", "resources", "settings"].map(path => call("GET", path)));
  const fields = ["id", "data", "spec", "timezone", "startDate", "endDate", "retryMax", "status", "projectId", "executorId"];
  return JSON.stringify(jobs, fields) + JSON.stringify([faults.map(fault => fault.name), rest]);
}

// deno-lint-ignore no-unused-vars -- for clock.js
async function askToUndo() {
  try {
    const current = await setUpText();
    if (!state.undo) return;
    if (state.undo.setUp === current) await undo();
    else $("undo").showModal();
  } catch (error) { fail(error); }
}

$("undoNow").addEventListener("click", () => state.undo && undo());
