// Shows a lesson's progress as a bar and as text. The bar has one segment for each stop and each closing screen.

import { element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";
import { screens } from "../screens/table.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

/** With more segments than this, each would be thinner than the gaps between them. */
const mostParts = 200;

export class ProgressBar {
  bar = element("stops");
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
  render(state, _lesson, { progress, checks, path }) {
    const shown = JSON.stringify([progress, checks, path]);
    if (shown === this.shown) return;
    this.shown = shown;

    const { bar, act } = this;
    const { stops, after, at } = progress;
    const all = stops + after.length;
    const name = state.drill ? "Check" : "Stop";
    const position = at > stops ? `Review ${at - stops} of ${after.length}` : `${name} ${at} of ${stops}`;
    setText(element("position"), at > 0 ? position : "");
    bar.classList.toggle("none", !all);
    bar.setAttribute("aria-valuemax", String(all));
    bar.setAttribute("aria-valuenow", String(at));
    bar.setAttribute("aria-valuetext", position);

    const goToStop = (/** @type {number} */ step) =>
      act(state.drill ? { type: "check", step: checks[step - 1].stop } : { type: "leave", step });
    const parts = [
      ...path.slice(0, stops).map((stop, i) => ({ "data-stop": stop, title: `${name} ${i + 1}`, onclick: () => goToStop(stop) })),
      // In a drill these segments cannot be clicked, so that a stray click does not reveal the solution.
      ...after.map((screen) => (state.drill ? { title: screens[screen].title } :
        { "data-screen": screen, title: screens[screen].title, onclick: () => act({ type: "screen", screen, dragged: true }) })),
    ];
    fill(bar, ...(all > mostParts ? [] : parts.map((part, i) => el("i", { class: i < at && "reached", ...part }))));
  }
}
