"use strict";
// Every odd answer by name: switch it on, see it count, switch it off.

const hits = fault => `Applied ${many(fault.applied, "time")}${fault.left != null ? `, ${fault.left} left` : ""}`;
/** The catalogue is written for a page of text, too: what stands between backquotes is code. */
const prose = text => (text ?? "").split("`").map((part, i) => i % 2 ? h("code", {}, part) : part);
const canApply = fault => fault.left !== 0;
// No event tells that the time of a fault is over.
setInterval(() => {
  if (online && state.clock?.mode !== "frozen" && state.faults.some(fault => fault.for && canApply(fault))) loadSoon("journal");
}, 1000);
const entryOf = name => state.catalog.find(fault => fault.name === name);

function listFaults() {
  const row = (name, sees, on) => line(`fault-${name}`, cell(name, on && canApply(on) ? "odd" : ""), cell(on ? hits(on) : "", "odd"), h("span", { class: "cut soft" }, ...prose(sees)));
  const isOn = new Set(state.faults.map(fault => fault.name)), off = state.catalog.filter(fault => !isOn.has(fault.name));
  const section = (title, faults) => faults.length ? [h("h2", { class: "kind" }, title), ...faults.map(on => row(on.name, entryOf(on.fault)?.sees, on))] : [];
  return [...section("On now", state.faults.filter(canApply)), ...section("Used up", state.faults.filter(fault => !canApply(fault))),
    ...[...Map.groupBy(off, fault => fault.kind)].flatMap(([kind, faults]) =>
      [h("h2", { class: "kind" }, HEADINGS[kind] ?? kind), ...faults.map(fault => row(fault.name, fault.sees))])];
}

const HEADINGS = { "An answer": "Responses", "The wire": "Connections", "The cluster": "Cluster" };

/** What narrows a fault down, and how often it applies: the fields that every fault has. */
const OFTEN = { times: ["How often", "always"], after: ["Skip the first", "none"], for: ["Duration, such as 10m", "unlimited"] };
const ABOUT = {
  method: "Only method", path: "Only path", operation: "Only operation", job: "Only job", executor: "Only executor", task: "Only task",
};
DETAILS.fault = async name => {
  const on = state.faults.find(fault => fault.name === name), entry = entryOf(on?.fault ?? name), inputs = [];
  if (!entry) throw new Error(`There is no fault ${name}`);
  const field = (key, words, value, standard, about = false) => {
    const input = h("input", { value: value == null ? "" : typeof value === "object" ? JSON.stringify(value) : value, placeholder: standard ?? "", autocomplete: "off", spellcheck: "false" });
    inputs.push({ key, input, about });
    return h("label", {}, words, input);
  };
  // Numbers are numbers and JSON is JSON, wherever they are typed.
  const read = text => { try { return JSON.parse(text); } catch { return text; } };
  function body() {
    const body = { fault: entry.name }, where = {};
    for (const { key, input, about } of inputs) if (input.value.trim()) (about ? where : body)[key] = read(input.value.trim());
    return Object.keys(where).length ? { ...body, where } : body;
  }
  const path = `faults/${encodeURIComponent(name)}`, set = () => change("PUT", path, body());
  return [name, on ? [button("Change", set), button("Switch off", () => change("DELETE", path))] : [button("Switch on", set, "main")], h("p", {}, ...prose(entry.sees)),
    facts(["Real server", entry.realServer ? h("span", {}, ...prose(capital(entry.realServer))) : "Not known to do this"], ["Now", on && h("span", { class: "odd" }, hits(on))]),
    h("div", { class: "fields" },
      ...Object.entries(entry.parameters).map(([key, value]) => field(key, capital(key.replace(/[A-Z]/g, letter => ` ${letter.toLowerCase()}`)), on?.[key], value)),
      ...Object.entries(OFTEN).map(([key, [words, standard]]) => field(key, words, on?.[key], standard)),
      ...entry.where.map(key => field(key, ABOUT[key] ?? key, on?.where?.[key], "any", true)))];
};
