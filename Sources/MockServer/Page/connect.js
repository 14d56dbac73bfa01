"use strict";
// How to connect a client: shown instead of an empty timetable, and from the Data tab.

/** The first project of the login's account and an executor for its jobs; either may be missing. */
function defaultTargets() {
  const first = kind => state.resources[kind].rows.find(row => row.accountId === state.login.accountId)?.id;
  return { projectId: first("projects"), executorId: first("executors") };
}

/** The headers of the seed's first credential, or of the operator. */
function loginHeaders(asOperator) {
  const { apiKey, apiSecret, username, password, accountId } = state.login;
  const basic = () => btoa(String.fromCharCode(...new TextEncoder().encode(`${username}:${password}`)));
  const login = asOperator ? { Authorization: `Basic ${basic()}`, "X-Peer": "cmd" } : { "X-API-Key": apiKey, "X-Secret-Key": apiSecret };
  return { ...login, "X-Account-ID": accountId ?? 1 };
}

/** A daily job that starts with its next run, so that the real server would run it at the same times. */
function exampleSchedule() {
  const start = Math.floor((now() - 9 * HOUR) / DAY + 1) * DAY + 9 * HOUR;
  return { timezone: "UTC", spec: "0 0 9 * * *", startDate: iso(start) };
}

/** Each creates a job, or lists the projects if there is none for it. */
const SNIPPETS = {
  curl(targets) {
    const headers = Object.entries(loginHeaders(!state.login.apiKey)).map(([name, value]) => `-H ${quote(`${name}: ${value}`)}`);
    if (!targets.projectId) return `curl ${quote(`${home}/api/v1/projects`)} \\\n  ${headers.join(" ")}`;
    const fields = Object.entries({ ...targets, data: "Hello", createdBy: "me", ...exampleSchedule() }).filter(([, value]) => value)
      .map(([name, value]) => `"${name}": ${JSON.stringify(value)}`);
    const body = `[{${fields.slice(0, -3).join(", ")},\n    ${fields.slice(-3).join(", ")}}]`;
    return [`curl ${quote(`${home}/api/v1/jobs`)}`, headers.join(" "), `-d ${quote(body)}`].join(" \\\n  ");
  },
  Python({ projectId, executorId }) {
    const { apiKey, apiSecret, username, password, accountId } = state.login;
    const named = fields => Object.entries(fields).filter(([, value]) => value).map(([name, value]) => `${name}=${JSON.stringify(value)}`).join(", ");
    const login = apiKey ? { api_key: apiKey, api_secret: apiSecret } : { username, password };
    const client = `client = NewClient(${JSON.stringify(home)}, "v1",\n    ${named({ ...login, account_id: String(accountId ?? 1) })})`;
    const start = "from scheduler0 import NewClient  # pip install scheduler0";
    if (!projectId) return [start, client, "print(client.list_projects())"].join("\n");
    const { startDate, ...schedule } = exampleSchedule();
    return [start, "from scheduler0.types import JobRequestBody", client,
      `client.create_job(JobRequestBody(${named({ project_id: projectId, executor_id: executorId, data: "Hello", created_by: "me" })},`,
      `    ${named({ ...schedule, start_date: startDate })}))`].join("\n");
  },
};

function connectionGuide() {
  const { apiKey, apiSecret, username, password, accountId } = state.login, code = text => text && h("code", {}, text);
  const snippet = h("pre", { tabindex: 0, "aria-label": "Snippet" });
  const choices = Object.keys(SNIPPETS).map(language => button(language, () => choose(language), ""));
  function choose(language) {
    state.language = language;
    for (const choice of choices) choice.setAttribute("aria-pressed", choice.textContent === language);
    snippet.textContent = SNIPPETS[language](defaultTargets());
  }
  choose(state.language ?? "curl");
  const login = apiKey ? [["API key", code(apiKey)], ["API secret", code(apiSecret)]]
    : [["API key", h("span", { class: "odd" }, "None in the seed")], ["Operator", code(username)], ["Password", code(password)]];
  return [facts(["Base URL", code(home)], ...login, ["Account", code(accountId)]),
    h("div", { class: "snippet" }, h("div", { class: "segments" }, ...choices, copy(() => snippet.textContent, "Copy")), snippet)];
}

DETAILS.connect = async () => {
  await LOAD.resources();
  return ["Connect a client", [], h("div", { class: "guide" }, ...connectionGuide())];
};

/** Drawn again only if it changes, which keeps the selection and the focus. */
// deno-lint-ignore no-unused-vars -- for jobs.js
function drawWelcome() {
  if (!state.login) return $("jobs").replaceChildren();
  const key = JSON.stringify([state.login, defaultTargets(), exampleSchedule()]);
  if ($("jobs").firstChild?.dataset.welcome === key) return;
  const [login, snippet] = connectionGuide();
  $("jobs").replaceChildren(h("li", { class: "guide", "data-welcome": key },
    h("div", {}, h("h2", {}, "No jobs yet. Connect a client:"), login), snippet));
}
