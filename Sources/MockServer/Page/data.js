"use strict";
// The Data tab: quotas, projects, executors and credentials, read-only, and the reset.

LOAD.resources = async () => {
  [state.resources, state.login] = await Promise.all([call("GET", "resources"), call("GET", "login")]);
  if (!state.jobs.length) drawJobs();
  drawJobTargets();
  if (state.tab === "data") drawList();
};

/** Empty if the timetable does not hold all jobs. */
function jobCount(field, id) {
  return state.jobsTotal > state.jobs.length ? "" : many(state.jobs.filter(job => job[field] === id).length, "job");
}

function credentialStatus({ archived, expiresAt }) {
  const end = Date.parse(expiresAt);
  if (archived) return "Archived";
  if (!(end > 0)) return "";
  return end <= now() ? "Expired" : `Expires in ${span(end - now())}`;
}

/** For each kind: the name, the description and the last column of a row. */
const RESOURCES = {
  project: row => [row.name, row.description, jobCount("projectId", row.id)],
  executor: row => {
    const target = { webhook_url: `${row.webhookMethod} ${row.webhookUrl}`, local: `Local: ${row.command}` }[row.type];
    return [row.name, target ?? `Cloud function: ${row.cloudResourceUrl}`, jobCount("executorId", row.id)];
  },
  credential: row => [row.apiKey, `Scopes: ${row.scopes.join(", ")}`, credentialStatus(row)],
};

function resourceSection(kind) {
  const { total, rows } = state.resources[`${kind}s`];
  const lines = rows.flatMap(row => {
    const [name, description, last] = RESOURCES[kind](row), account = `Account ${row.accountId}`;
    if (!matchesSearch(kind, row.id, name, description, account, last)) return [];
    return line(`${kind}-${row.id}`, cell(row.id, "soft right"), cell(name), cell(description, "soft"), cell(account, "soft"),
      cell(last, ["Archived", "Expired"].includes(last) ? "bad" : "soft"));
  });
  if (!lines.length && searchText()) return [];
  const count = total > rows.length ? `the first ${rows.length.toLocaleString("en")} of ${total.toLocaleString("en")}` : total || "none";
  return [h("h2", { class: "kind" }, `${capital(kind)}s `, h("span", { class: "soft" }, count)), ...lines];
}

function quotaSection() {
  const lines = state.quota.accounts.flatMap(({ accountId, remaining, renewsAt, stoppedJobs }) => {
    const left = remaining === null ? "Unlimited" : `${many(remaining, "run")} left`, account = `Account ${accountId}`;
    if (!matchesSearch("execution quota", account, left)) return [];
    return h("div", { class: "line" }, cell(""), cell(left, remaining === 0 ? "bad" : ""),
      cell(remaining === null ? "" : `Renews ${fullText(Date.parse(renewsAt))}`, "soft"), cell(account, "soft"),
      cell(stoppedJobs ? `${many(stoppedJobs, "job")} stopped` : "", "bad"));
  });
  return lines.length ? [h("h2", { class: "kind" }, "Execution quotas"), ...lines] : [];
}

VIEWS.data = () => {
  if (!state.resources || !state.quota) return [];
  const lines = [...Object.keys(RESOURCES).flatMap(resourceSection), ...quotaSection()];
  return lines.length ? lines : nothing(`Nothing matches “${searchText()}”.`);
};

for (const kind of Object.keys(RESOURCES)) {
  DETAILS[kind] = async id => {
    if (state.tab !== "data" || !state.resources) await LOAD.resources();
    const row = state.resources[`${kind}s`].rows.find(row => String(row.id) === id);
    if (!row) throw new Error(`There is no ${kind} ${id}`);
    return [`${capital(kind)} ${id}`, [], h("pre", { tabindex: 0, "aria-label": capital(kind) }, json(row))];
  };
}

// deno-lint-ignore no-unused-vars -- for journal.js
const dataActions = [button("Connect a client", () => open("connect-client")), button("Reset to the seed", askToReset)];

function askToReset() {
  $("resetSays").replaceChildren();
  $("resetNow").hidden = false;
  put($("resetClose"), "Cancel");
  $("reset").showModal();
}

/** The dialog stays open if there is something to read: an invalid seed, or warnings. */
$("resetNow").addEventListener("click", async () => {
  try {
    const { message, warnings } = await call("POST", "seed/reload");
    await LOAD.history();
    state.said = [message];
    if (state.open) open(state.open);
    drawSay();
    speak(message);
    everything();
    if (!warnings.length) return $("reset").close();
    $("resetSays").replaceChildren(h("p", {}, message), ...warnings.map(warning => h("p", { class: "odd" }, capital(warning))));
    $("resetNow").hidden = true;
    put($("resetClose"), "Close");
    $("resetClose").focus();
  } catch (error) {
    $("resetSays").replaceChildren(h("p", { class: "bad" }, error.message), h("p", {}, capital(error.hint ?? "")));
  }
});
