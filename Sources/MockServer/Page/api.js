"use strict";
// The API tab: the operations, and for each its fields and an example to edit and send.

const TAG_NAMES = { ai: "AI" };

VIEWS.api = () => {
  if (!state.operations) return [];
  const operations = state.operations.filter(({ method, path, summary, operationId }) => matchesSearch(method, path, summary, operationId));
  if (!operations.length) return nothing(`No operation matches “${searchText()}”.`);
  return [...Map.groupBy(operations, operation => operation.tags[0])].flatMap(([tag, some]) => [
    h("h2", { class: "kind" }, TAG_NAMES[tag] ?? capital(tag.replace("-", " "))),
    ...some.map(({ operationId, method, path, summary }) => line(`operation-${operationId}`, cell(method, "soft"), cell(path), cell(summary, "soft"))),
  ]);
};

/** The details of the operations whose example was edited or sent, by ID. The others are filled in afresh. */
const usedOperations = new Map();

DETAILS.operation = async id => {
  await Promise.all([LOAD.operations(), LOAD.resources()]);
  const operation = state.operations.find(operation => operation.operationId === id);
  if (!operation) throw new Error(`There is no operation ${id}`);
  return usedOperations.get(id) ?? operationDetails(operation);
};

function operationDetails(operation) {
  const { operationId: id, method, path, summary, description, "x-required-scope": scope } = operation;
  const parameters = operation.parameters.filter(parameter => parameter.in !== "header").map(parameter => ({
    ...parameter,
    input: h("input", { value: exampleParameter(operation, parameter), placeholder: resolved(parameter.schema).default, autocomplete: "off", spellcheck: "false" }),
  }));
  const body = operation.body && editor("Body", exampleBodies(operation));
  const headers = editor("Headers", exampleLogins(operation));
  const response = h("div", { class: "response", "aria-live": "polite" });
  const keep = () => usedOperations.set(id, details);
  const send = () => {
    keep();
    sendExample({ method, path, parameters, headers: headers.field.value, body: body?.field.value }, response);
  };
  const restore = () => { usedOperations.delete(id); drawDetails(true); };
  const onkeydown = event => {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey || event.target.matches("input"))) return;
    event.preventDefault();
    event.stopPropagation();
    send();
  };
  const inputs = parameters.map(({ name, input }) => h("label", {}, h("code", {}, name), input));
  const details = [`${method} ${path}`, [button("Send", send, "main"), button("Restore the example", restore)],
    h("div", { class: "operation" },
      h("div", { oninput: keep, onkeydown },
        h("p", {}, `${summary}. `, h("span", { class: "soft" }, ...prose(description), scope === "none" ? "" : ` Scope: ${scope}.`)),
        inputs.length ? h("div", { class: "fields" }, ...inputs) : null, body?.parts, headers.parts),
      h("div", {}, response, fieldLists(operation, parameters)))];
  return details;
}

/** A text field that starts with the first of `examples`, and buttons for the others. */
function editor(title, examples) {
  const field = h("textarea", { "aria-label": title, spellcheck: "false", autocapitalize: "off" });
  const choices = examples.map(example => button(example.summary, () => choose(example), ""));
  function choose(example) {
    field.value = example.text;
    field.rows = example.text.split("\n").length;
    choices.forEach((choice, i) => choice.setAttribute("aria-pressed", examples[i] === example));
  }
  choose(examples[0]);
  return { field, parts: [h("div", { class: "heading" }, h("h3", {}, title), examples.length > 1 && h("div", { class: "segments" }, ...choices)), field] };
}

/** The login that may call the operation comes first. */
function exampleLogins(operation) {
  const login = (summary, asOperator) => ({ summary, text: Object.entries(loginHeaders(asOperator)).map(header => header.join(": ")).join("\n") });
  if (!state.login.apiKey) return [login("Operator", true)];
  const scopes = state.resources.credentials.rows.find(row => row.apiKey === state.login.apiKey)?.scopes ?? [];
  const logins = [login("API key", false), login("Operator", true)];
  return operation["x-required-scope"] === "admin" && !scopes.includes("admin") ? logins.toReversed() : logins;
}

function fieldLists(operation, parameters) {
  const list = fields => h("ul", { class: "schema" }, ...fields.map(({ name, type, required, description }) =>
    h("li", {}, h("code", {}, name), h("span", { class: "soft" }, ` ${type}`), required && h("strong", {}, " required"), h("p", { class: "soft" }, ...prose(description)))));
  const request = [...parameters.map(parameter => ({ ...parameter, type: typeWords(parameter.schema) })), ...operation.body ? fieldsOf(operation.body.schema) : []];
  const returned = operation.success ? fieldsOf(operation.success.schema).map(field => ({ ...field, required: false })) : [];
  return [h("h3", {}, request.length ? "Fields" : "No fields"), request.length > 0 && list(request),
    returned.length > 0 && h("details", { open: !request.length }, h("summary", {}, "Fields of the response"), list(returned))];
}
