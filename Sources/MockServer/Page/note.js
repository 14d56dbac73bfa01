"use strict";
// The note under the clock's buttons. If it does not fit its box, a button shows all of it.

// deno-lint-ignore no-unused-vars -- for clock.js
function drawNote(parts, ...buttons) {
  const note = h("p", { id: "note" }, ...parts.filter(Boolean).flatMap(part => [" ", part]).slice(1));
  $("say").replaceChildren(note, h("button", { id: "readNote", class: "act", onclick: showWholeNote }, "Read all"), ...buttons);
  offerWholeNote();
}

function offerWholeNote() {
  if (!$("note")) return;
  $("readNote").hidden = true;   // the note may fit without the button
  $("readNote").hidden = $("note").scrollHeight <= $("note").clientHeight + 4;
}

function showWholeNote() {
  $("wholeNoteText").textContent = $("note").textContent;
  $("wholeNote").showModal();
}

new ResizeObserver(offerWholeNote).observe($("say"));
