// Buttons, step unit, speed and branch.

import { $, options, setText } from "../lib/dom.js";
import { stopCounter } from "../lib/stopnumber.js";

export class Transport {
  constructor({ act }) {
    for (const [id, type] of Object.entries({ step: "next", back: "previous", play: "play", stop: "stop", reset: "reset" })) {
      $(id).addEventListener("click", () => act({ type }));
    }
    $("unit").addEventListener("change", (e) => act({ type: "unit", unit: e.target.value }));
    $("speed").addEventListener("input", (e) => act({ type: "speed", slider: (Number(e.target.value) + 3) / 6 }));
    $("branch").addEventListener("change", (e) => act({ type: "branch", id: e.target.value }));
    $("pace").addEventListener("click", () => this.openTempo());
    document.addEventListener("pointerdown", ({ target }) => target.closest("#tempo,#pace") || this.openTempo(false));
  }

  openTempo(on) {
    const open = $("tempo").classList.toggle("open", on);
    $("pace").setAttribute("aria-expanded", String(open));
  }

  render(state, lesson, view) {
    $("step").disabled = !view.step;
    $("back").disabled = !view.back;
    $("reset").disabled = !state.event && !state.at_us;
    $("play").disabled = state.playing;
    $("play").title = !state.live && state.position < lesson.stops.length ? "Play to the next stop (Space)" : "Play (Space)";
    $("stop").disabled = !state.playing;
    this.keepFocus();
    options($("unit"), lesson.units.map((u) => [u, u]), state.unit);
    $("speed").disabled = false;
    if (document.activeElement !== $("speed")) $("speed").value = state.slider * 6 - 3;
    $("speed").setAttribute("aria-valuetext", state.speed_words);
    for (const id of ["speed-words", "pace-speed"]) setText($(id), state.speed_words);
    // a trace has thousands of events, and a phone no room
    const counter = stopCounter(state, lesson, lesson.trace ? "/" : " of ");
    setText($("pace-unit"), lesson.trace || !counter ? "" : "Stop");
    setText($("pace-stop"), counter || "Extra stop");
    // in which nothing can be commanded
    $("branch").parentElement.hidden = lesson.trace || lesson.recorded;
    options($("branch"), state.branches.map((b) => [b.id, b.name]), state.branch);
  }

  // keepFocus hands the focus on when the button that had it is switched off: Play becomes Stop under the finger.
  keepFocus() {
    const had = document.activeElement;
    if (!had?.disabled) return;
    const next = { play: "stop", stop: "play", step: "back", back: "step", reset: "step" }[had.id];
    if (next) $(next).focus();
  }
}
