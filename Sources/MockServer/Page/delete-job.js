"use strict";
// Deleting a job, after a question that names it.

let jobToDelete = null;

// deno-lint-ignore no-unused-vars -- for details.js
function askToDelete(job) {
  jobToDelete = job;
  put($("deleteTitle"), `Delete job ${job.id}?`);
  put($("deleteName"), nameOf(job));
  put($("deleteRuns"), job.label ? capital(job.words) : "");
  $("delete").showModal();
}

$("deleteNow").addEventListener("click", async () => {
  const { id } = jobToDelete;
  try {
    await call("DELETE", `jobs/${encodeURIComponent(id)}`);
    if (state.open === `job-${id}`) open(state.open);
    state.said = [`Job ${id} is deleted`];
    drawSay();
    speak(state.said[0]);
    $("jobs").focus({ preventScroll: true });
  } catch (error) { fail(error); }
  load("jobs", "timeline", "clock");
});
