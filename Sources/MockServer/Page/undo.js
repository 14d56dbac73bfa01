"use strict";
// Undo and Redo restore the whole world. The server keeps the copies, and refuses at first after a later write.

let reversing = "undo";
/** `action` is "undo" or "redo". */
async function reverse(action, force = false) {
  try {
    const { clock, takenBack, reset } = await call("POST", `clock/${action}`, { force });
    takeClock(clock);
    await LOAD.history();
    const time = fullText(now());
    state.said = [action === "redo" ? `Redone, at ${time}` : reset ? `The reset is undone, at ${time}` : `Back at ${time}`,
      takenBack && `(taken back from your application: ${takenBack.join(", ")})`];
    speak(state.said[0]);
  } catch (error) {
    if (error.status !== 412) return fail(error);
    reversing = action;
    put($("undoTitle"), action === "undo" ? "Undo the later writes too?" : "Discard the later writes?");
    put($("undoNow"), action === "undo" ? "Undo everything" : "Discard and redo");
    put($("undoChanges"), `${capital(error.message)}.`);
    return $("undo").showModal();
  }
  drawSay();
  everything();
}

$("undoNow").addEventListener("click", () => reverse(reversing, true));
