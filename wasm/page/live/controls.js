// The Undo button and the speed menu, which a live run always shows beside Play and Step.

import { element } from "../lib/controls.js";
import { options } from "../lib/dom.js";

/** @import { State } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

const usualSpeeds = [0.1, 0.2, 0.5, 1, 2, 5, 10, 50];

export class LiveControls {
  undo = /** @type {HTMLButtonElement} */ (element("live-undo"));
  speed = /** @type {HTMLSelectElement} */ (element("live-speed"));
  shownSpeed = 0;
  chosenByPointer = false;

  /** @param {{act: Dispatch}} needs */
  constructor({ act }) {
    this.undo.addEventListener("click", () => act({ type: "undo" }));
    this.speed.addEventListener("pointerdown", () => (this.chosenByPointer = true));
    this.speed.addEventListener("keydown", () => (this.chosenByPointer = false));
    this.speed.addEventListener("change", () => {
      act({ type: "speed", speed: Number(this.speed.value) });
      // A <select> that kept the focus would swallow the space bar and the letter keys.
      if (this.chosenByPointer) this.speed.blur();
    });
  }

  /** @param {State} state */
  render(state) {
    if (!state.undoable && document.activeElement === this.undo) element("step").focus();
    this.undo.disabled = !state.undoable;
    // state.slider runs from 0 to 1, which maps to 0.001× to 1000× on a logarithmic scale.
    const speed = Number((10 ** (6 * state.slider - 3)).toPrecision(2));
    if (speed === this.shownSpeed) return;
    this.shownSpeed = speed;
    const offered = [...new Set([...usualSpeeds, speed])].sort((a, b) => a - b);
    options(this.speed, offered.map((value) => [String(value), `${value}×`]), String(speed));
  }
}
