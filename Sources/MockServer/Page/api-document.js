"use strict";
// Reads openapi.json: the operations, the fields of their schemas, and examples that fit this world.

let openAPI = null;

LOAD.operations = async () => {
  if (state.operations) return;
  const response = await fetch("/openapi.json").catch(() => { throw Object.assign(new Error("No connection"), { isOffline: true }); });
  openAPI = await response.json();
  state.operations = Object.entries(openAPI.paths).flatMap(([path, methods]) => Object.entries(methods).map(([method, operation]) => {
    const json = part => part && resolved(part).content?.["application/json"];
    const success = Object.keys(operation.responses).find(status => status.startsWith("2"));
    return {
      ...operation, path, method: method.toUpperCase(), parameters: (operation.parameters ?? []).map(resolved),
      body: json(operation.requestBody), success: json(operation.responses[success]),
    };
  }));
  drawList();
};

/** Follows `$ref`. What stands beside it, such as a description, takes precedence. */
function resolved({ $ref, ...rest }) {
  return $ref ? { ...resolved($ref.split("/").slice(1).reduce((node, key) => node[key], openAPI)), ...rest } : rest;
}

/** Such as "integer, 0 to 15" or "list of string". */
function typeWords(reference) {
  const own = resolved(reference), schema = { ...own, ...own.then }, { minimum, maximum } = schema;
  if ("const" in schema) return JSON.stringify(schema.const);
  if (schema.enum) return schema.enum.filter(value => value !== null && value !== "").join(" | ");
  if (schema.items) return `list of ${typeWords(schema.items)}`;
  const alternatives = schema.type ? [schema.type].flat() : (schema.anyOf ?? schema.oneOf ?? []).map(typeWords);
  const type = [...new Set(alternatives)].filter(name => name && name !== "null").join(" or ");
  return minimum !== undefined && Number.isSafeInteger(maximum) ? `${type}, ${minimum} to ${maximum}` : type;
}

/** The fields of a schema and of the objects in it, with names such as `job.data` and `messages[].speaker`. */
function fieldsOf(reference, prefix = "") {
  const schema = resolved(reference);
  if (schema.items) return fieldsOf(schema.items, prefix && `${prefix}[]`);
  if (!schema.properties) {
    const object = (schema.anyOf ?? schema.oneOf ?? []).map(resolved).find(option => option.properties || option.items);
    return object ? fieldsOf(object, prefix) : [];
  }
  return Object.entries({ ...schema.properties, ...schema.then?.properties }).flatMap(([key, field]) => {
    const name = prefix ? `${prefix}.${key}` : key;
    return [{ name, type: typeWords(field), required: schema.required?.includes(key), description: resolved(field).description }, ...fieldsOf(field, name)];
  });
}

/** The IDs that examples use. A credential is never the login's own, which an example would archive or delete. */
function exampleIDs() {
  const { accountId, apiKey } = state.login, { projectId, executorId } = defaultTargets();
  const own = kind => state.resources[kind].rows.filter(row => row.accountId === accountId);
  const projects = own("projects").map(row => row.id);
  return {
    accounts: accountId, projects: projectId, executors: executorId, jobs: state.jobs.find(job => projects.includes(job.projectId))?.id,
    credentials: own("credentials").findLast(row => row.apiKey !== apiKey && !row.archived)?.id ?? "",
    "local-executors": own("executors").find(row => row.type === "local")?.id, "async-tasks": state.tasks?.tasks.at(-1)?.requestId,
  };
}

// deno-lint-ignore no-unused-vars -- for api.js
function exampleParameter(operation, parameter) {
  if (!parameter.required) return "";
  return (parameter.in === "path" ? exampleIDs()[operation.path.split("/")[1]] : null) ?? parameter.example ?? "";
}

/** The document's examples as `{ summary, text }`, with this world's IDs, webhooks to a sink and a schedule that has not ended. */
// deno-lint-ignore no-unused-vars -- for api.js
function exampleBodies({ body }) {
  const ids = exampleIDs();
  const local = { projectId: ids.projects, executorId: ids.executors, jobId: Number(ids.jobs), accountId: ids.accounts && String(ids.accounts) };
  function fit(key, value) {
    if (value?.spec && value.startDate) return { ...value, ...exampleSchedule(), endDate: undefined };
    if (typeof value === "string" && value.startsWith("https://example.com/")) return value.replace("https://example.com", () => `${home}/__sink`);
    return Object.hasOwn(local, key) && local[key] || value;
  }
  const examples = body.examples ? Object.values(body.examples).map(resolved) : [{ value: body.example ?? resolved(body.schema).examples?.[0] ?? {} }];
  return examples.map(({ summary, value }) => ({ summary, text: JSON.stringify(value, fit, 2) }));
}
