"use strict";
// Undo restores the whole world. The server keeps the moves, and refuses at first if more has changed than the clock.

async function undo(force = false) {
  try {
    takeClock((await call("POST", "clock/undo", { force })).clock);
    await LOAD.history();
    state.said = [`Back at ${fullText(now())}`];
    speak(state.said[0]);
  } catch (error) {
    if (error.status !== 412) return fail(error);
    put($("undoChanges"), `${capital(error.message)}.`);
    return $("undo").showModal();
  }
  drawSay();
  everything();
}

$("undoNow").addEventListener("click", () => undo(true));
