"use strict";
// Selected text outlasts the redrawing of its pane.

/** The selected text and its offset in the text of `box`. Null unless the selection lies in that box. */
function selectionIn(box) {
  const selection = getSelection();
  if (selection.isCollapsed || !box.contains(selection.getRangeAt(0).startContainer)) return null;
  const range = selection.getRangeAt(0), before = new Range();
  before.setStart(box, 0);
  before.setEnd(range.startContainer, range.startOffset);
  // A triple click can end the selection just after the box.
  const offset = before.toString().length, text = box.textContent.slice(offset, offset + range.toString().length);
  return text ? { text, offset } : null;
}

/** The text node of `box` that has the character at `offset`, and the character's index in it. */
function characterAt(box, offset) {
  const texts = document.createTreeWalker(box, NodeFilter.SHOW_TEXT);
  while (texts.nextNode() && offset >= texts.currentNode.length) offset -= texts.currentNode.length;
  return [texts.currentNode, offset];
}

/** Selects the occurrence of a result of `selectionIn` that is nearest to where it was. */
function reselect(box, selected) {
  if (!selected || selectionIn(box)?.text === selected.text) return;
  const { text, offset } = selected, all = box.textContent;
  const [start] = [all.indexOf(text, offset), all.lastIndexOf(text, offset)].filter(index => index >= 0)
    .sort((a, b) => Math.abs(a - offset) - Math.abs(b - offset));
  if (start === undefined) return;
  const [last, index] = characterAt(box, start + text.length - 1);
  getSelection().setBaseAndExtent(...characterAt(box, start), last, index + 1);
}

// deno-lint-ignore no-unused-vars -- for the files that draw
function keepingSelection(box, draw) {
  const selected = selectionIn(box);
  draw();
  reselect(box, selected);
}

let areDetailsHeld = false;

/** Details that would lose their selected text wait until the selection ends. */
// deno-lint-ignore no-unused-vars -- for details.js
function holdDetails(content) {
  const selected = selectionIn($("details"));
  areDetailsHeld = !!selected && !content.map(part => part.textContent ?? part).join("").includes(selected.text);
  return areDetailsHeld;
}

document.addEventListener("selectionchange", () => {
  if (areDetailsHeld && !selectionIn($("details"))) loadSoon("journal");
});
// A click on a button leaves the selection, which would then hide the button's effect.
$("details").addEventListener("click", event => {
  if (event.target.closest("button.act, button.main") && selectionIn($("details"))) getSelection().removeAllRanges();
}, true);
