"use strict";
// The search field of the journal. The server searches the two logs; Data and API are filtered here.

const SEARCHES = {
  deliveries: "Text, path:, status: or job:", requests: "Text, path:, status: or job:", data: "Search the data", api: "Search the operations",
};
const searchText = () => state.searches[state.tab]?.trim() ?? "";
const searchWords = () => searchText().toLowerCase().split(/\s+/).filter(Boolean);

// deno-lint-ignore no-unused-vars -- for data.js and api.js
function matchesSearch(...values) {
  const text = values.join(" ").toLowerCase();
  return searchWords().every(word => text.includes(word));
}

/** Searches the log that is shown, unless neither the log nor the search has changed. `filter`: more of the query. */
LOAD.search = async filter => {
  const log = state.tab, text = searchText();
  if (!text || !["requests", "deliveries"].includes(log)) { state.found = null; return; }
  const path = `${log}?search=${encodeURIComponent(text)}&limit=${state.limit}${log === "deliveries" ? filter : ""}`;
  const key = [path, state[log][0]?.id, state.totals[log], state.undoTime].join();
  if (state.found?.key === key) return;
  $("search").setAttribute("aria-busy", true);
  try {
    const page = await call("GET", path);
    state.found = { key, log, text, rows: page[log].toReversed(), total: page.total };
  } catch (error) {
    if (error.status !== 400) throw error;
    state.found = { key, log, rows: [], total: 0, problem: `${capital(error.message)}. ${capital(error.hint)}.` };
  } finally { $("search").removeAttribute("aria-busy"); }
};

const searchResult = () => state.found?.log === state.tab ? state.found : null;

// deno-lint-ignore no-unused-vars -- for journal.js
function nothingFound() {
  const [one, more] = state.tab === "requests" ? ["request", "requests"] : ["delivery", "deliveries"];
  return nothing(searchResult().problem ?? `Nothing matches “${searchText()}” in ${many(state.totals[state.tab], one, more)}. Masked secrets are not searched.`);
}

// deno-lint-ignore no-unused-vars -- for journal.js
function drawSearch() {
  const field = $("search"), text = state.searches[state.tab] ?? "", found = searchResult();
  field.hidden = !SEARCHES[state.tab];
  field.placeholder = SEARCHES[state.tab] ?? "";
  if (field.value !== text) field.value = text;
  put($("found"), found && !found.problem ? `${found.total.toLocaleString("en")} found` : "");
}

// deno-lint-ignore no-unused-vars -- for details.js and api-send.js
function searchIn(tab, text) {
  state.searches[tab] = text;
  if (narrow() && state.open) open(state.open);
  show(tab);
}

/** Highlights the search's text in the bodies of the details, and returns the first element that has it. */
// deno-lint-ignore no-unused-vars -- for details.js
function highlightMatches() {
  const words = searchResult() ? searchWords().filter(word => !/^(path|status|job|method):/.test(word)) : [];
  const ranges = [];
  for (const body of words.length ? $("details").querySelectorAll(":scope > pre") : []) {
    const pattern = new RegExp(words.map(word => word.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&")).join("|"), "gi");
    const texts = document.createTreeWalker(body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const node = texts.currentNode;
      for (const { 0: word, index } of node.data.matchAll(pattern)) {
        ranges.push(new StaticRange({ startContainer: node, startOffset: index, endContainer: node, endOffset: index + word.length }));
      }
    }
  }
  CSS.highlights?.set("match", ranges.reduce((all, range) => all.add(range), new Highlight()));
  return ranges[0]?.startContainer.parentNode;
}

let searchTimer = 0;
/** The search whose first match gets the focus as soon as it is drawn. */
let enteredSearch = null;

function enterResults(text) {
  if (text !== enteredSearch) return;
  enteredSearch = null;
  if (document.activeElement === $("search") && text === searchText()) $("list").querySelector("button.line")?.focus();
}

$("search").addEventListener("input", event => {
  state.searches[state.tab] = event.target.value;
  remember();
  reveal("list");
  clearTimeout(searchTimer);
  searchTimer = setTimeout(() => { $("list").scrollTop = 0; load("journal"); }, 200);
});
$("search").addEventListener("keydown", event => {
  // The browser empties the field on Escape; the details stay open.
  if (event.key === "Escape" && event.target.value) event.stopPropagation();
  if (event.key !== "ArrowDown" && event.key !== "Enter") return;
  event.preventDefault();
  event.stopPropagation();
  // The list may still show the matches of an earlier text.
  clearTimeout(searchTimer);
  enteredSearch = searchText();
  const isFilteredHere = state.tab === "api" && state.operations || state.tab === "data" && state.resources;
  const isSearched = ["requests", "deliveries"].includes(state.tab) && (searchResult()?.text ?? "") === enteredSearch;
  if (!isFilteredHere && !isSearched) return load("journal");
  drawList();
  enterResults(enteredSearch);
});
