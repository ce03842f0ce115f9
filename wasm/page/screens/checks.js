// The drill's checks, shown beside the stage. Each is a button that reveals one observation about the hidden fault. The
// learner makes them in any order, and may name the cause at any time.

import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

export class DrillChecks {
  box = el("section", { id: "drill-checks", class: "learn-only", "aria-label": "Checks" });
  shown = "";

  /** @param {{act: Dispatch}} needs */
  constructor({ act }) {
    this.act = act;
  }

  /**
   * @param {State} state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render(state, _lesson, view) {
    const { box, act } = this;
    if (state.screen !== "drill-check") {
      // This box is about to go. Move the focus to the text, from where Tab reaches the answers on the next screen.
      if (box.contains(document.activeElement)) element("text").focus();
      box.remove();
      return;
    }
    if (!box.isConnected) element("text").after(box);
    const shown = JSON.stringify([view.checks, state.position]);
    if (shown === this.shown) return;
    this.shown = shown;

    // Keep a fixed order, so that a button does not move when it is pressed.
    const checks = [...view.checks].sort((a, b) => a.stop - b.stop);
    const answer = () => act({ type: "screen", screen: "drill-cause" });
    fill(box,
      el("h2", {}, "Choose a check"),
      ...checks.map(({ stop, title, made }) => button(title, () => act({ type: "check", step: stop }), {
        class: made ? "made" : "",
        "data-key": `check-${stop}`,
        "aria-current": stop === state.position && "true",
      })),
      button("Name the cause", answer, { class: "answer", "data-key": "answer" }));
  }
}
