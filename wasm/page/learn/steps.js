// What Step and Back mean in the Learn layout: a stop in a lesson, the next change without a script, and the closing card at the end.

import { element } from "../lib/controls.js";
import { learning } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { handToDeck } from "../present/deck.js";

/** @import { Intent, State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */

export class Steps {
  /** @type {string | undefined} the place at which the closing card was opened */
  closedAt;

  /** @param {{simulator: Simulator}} needs */
  constructor({ simulator }) {
    this.simulator = simulator;
  }

  /** @param {State} state */
  closing(state) {
    return learning() && this.closedAt === placeOf(state);
  }

  /** Goes to the end of the run, and shows the closing card there. */
  close() {
    this.simulator.call({ type: "seek", at_us: this.simulator.lesson.end_us });
    this.closedAt = placeOf(this.simulator.query("place"));
  }

  /**
   * Returns what a button or a key is to do, and nothing if it is done with.
   * @param {Partial<Intent>} intent
   * @returns {Partial<Intent> | undefined}
   */
  interpret(intent) {
    const { type, unit } = intent;
    if ((type !== "step" && type !== "back") || (unit && unit !== "stop")) return intent;
    const state = this.simulator.query("place"), embedded = currentLayout() === "embed";
    if (state.live) return learning() && !unit ? { type, unit: "change" } : intent;
    const last = type === "step" && state.in_sight === state.steps, first = type === "back" && !state.event && !state.moving;
    if (embedded && (last || first) && handToDeck(last ? "next" : "prev")) return undefined;
    if (!learning() || !state.steps) return intent;
    if (state.trace) return last ? { type: "watch" } : type === "back" && state.in_sight <= 1 ? undefined : { type, unit: "stop" }; // an incident ends on its screen
    if (type === "back" && this.closing(state)) {
      this.closedAt = undefined;
      return { type: "seek", step: state.steps };
    }
    if (!last) return { type, unit: "stop" };
    this.close();
    return undefined;
  }

  /** @param {State} state */
  render(state) {
    if (this.closedAt !== placeOf(state)) this.closedAt = undefined;
    const step = /** @type {HTMLButtonElement} */ (element("step")), next = document.querySelector("#onward .main");
    if (this.closing(state) && document.activeElement === step && next instanceof HTMLElement) next.focus();
    if (learning() && !state.live && state.steps) step.disabled = this.closing(state);
  }
}

/** @param {State} state */
const placeOf = (state) => `${state.version} ${state.event} ${state.at_us}`;
