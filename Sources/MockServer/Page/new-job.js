"use strict";
// The New job tab: a phrase or a cron expression, with the job's data, executor and project.

const PHRASES = ["every 5 minutes", "weekdays at 9am", "on the 1st of each month at noon"];

VIEWS.new = () => {
  const field = (words, control) => h("label", {}, h("span", { class: "soft" }, words), control);
  const form = h("div", { id: "sentenceForm" },
    h("div", { class: "job-fields" },
      field("When should it run?", h("input", { id: "sentence", autocomplete: "off", oninput: readSentence, onkeydown: createOnEnter })),
      field("Data", h("textarea", { id: "jobData", rows: 1, spellcheck: "false", placeholder: "Text or JSON for the executor" })),
      field("Executor", h("select", { id: "jobExecutor" })),
      field("Project", h("select", { id: "jobProject", onchange: drawJobTargets }))),
    h("div", { id: "reading", "aria-live": "polite" }, examplePhrases()));
  queueMicrotask(drawJobTargets);
  return [form];
};

/** The projects, and the executors of the chosen project's account. */
function drawJobTargets() {
  if (!$("jobProject") || !state.resources) return;
  const { projects, executors } = state.resources;
  function offer(select, rows) {
    const chosen = select.value, names = rows.map(row => `#${row.id} ${row.name}`);
    if (select.dataset.key === JSON.stringify(names)) return;
    select.dataset.key = JSON.stringify(names);
    const options = rows.map((row, i) => h("option", { value: row.id, selected: String(row.id) === chosen }, names[i]));
    select.replaceChildren(...options.length ? options : [h("option", { value: "" }, "None")]);
  }
  offer($("jobProject"), projects.rows);
  const account = projects.rows.find(row => String(row.id) === $("jobProject").value)?.accountId;
  offer($("jobExecutor"), executors.rows.filter(row => row.accountId === account));
}

function examplePhrases() {
  const use = text => { $("sentence").value = text; readSentence(); $("sentence").focus(); };
  return h("p", { class: "soft" }, "A cron expression, or a phrase such as ", PHRASES.flatMap((text, i) => [i ? ", " : "", button(text, () => use(text), "link")]));
}

async function createOnEnter(event) {
  if (event.key !== "Enter" || event.repeat) return;
  event.stopPropagation();
  await readSentence();
  $("reading")?.querySelector(".main")?.click();
}

async function readSentence() {
  const input = $("sentence"), out = $("reading"), text = input.value;
  if (!text.trim()) return out.replaceChildren(examplePhrases());
  const content = await call("POST", "sentence", { text, timezone: state.zone }).then(parsed => reading(text, parsed),
    error => [h("p", { class: "sentence soft" }, error.message), h("p", { class: "soft" }, capital(error.hint ?? ""))]);
  if (text === input.value) out.replaceChildren(...content);
}

/** The phrase with the words marked as they were read, its specs and its next runs. */
function reading(text, { spans, jobs, next }) {
  const words = [];
  let at = 0;
  for (const { from, to, means } of spans) {
    if (from < at) continue;
    words.push(text.slice(at, from), h("span", { class: "read" }, text.slice(from, to), h("small", {}, means)));
    at = to;
  }
  const problem = h("span", { class: "bad" });
  const create = () => createJobs(text).catch(error => put(problem, [capital(error.message), error.hint].filter(Boolean).join("; ")));
  return [h("p", { class: "sentence" }, ...words, text.slice(at)),
    h("p", {}, ...jobs.flatMap((job, i) => [i ? " and " : "", job.spec ? h("code", {}, job.spec) : "once"]), ` in ${jobs[0].timezone}`),
    h("ol", {}, ...next.map(t => h("li", {}, fullText(Date.parse(t))))),
    h("p", {}, button(jobs.length > 1 ? `Create ${jobs.length} jobs` : "Create job", create, "main"), " ", problem)];
}

/** The text is read again, since the first run may have passed. Without data, a job gets its phrase, which names it. */
async function createJobs(text) {
  const input = $("sentence"), id = select => Number(select.value) || null;
  const data = $("jobData").value, targets = { projectId: id($("jobProject")), executorId: id($("jobExecutor")) };
  const { jobs, cronExpression } = await call("POST", "sentence", { text, timezone: state.zone });
  for (const job of jobs) await call("POST", "jobs", { ...job, ...targets, data: data || (cronExpression === text ? null : text) });
  state.said = [jobs.length > 1 ? `${jobs.length} jobs created` : "Job created"];
  drawSay();
  speak(state.said[0]);
  load("jobs", "timeline", "clock");
  if (!input.isConnected) return;
  input.value = "";
  input.focus();
  readSentence();
}
