// What Step and Back mean in the Learn layout: a stop in a lesson, the next change without a script, and the cards at the end.

import { element } from "../lib/controls.js";
import { learning } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { handToDeck } from "../present/deck.js";

/** @import { Intent, State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */

export class Steps {
  /** @type {string | undefined} the place at which the closing card was opened */
  closedAt;
  /** @type {"remember" | "happened"} the card that is shown there */
  card = "remember";

  /** @param {{simulator: Simulator}} needs */
  constructor({ simulator }) {
    this.simulator = simulator;
  }

  /** @param {State} state */
  closing(state) {
    return learning() && this.closedAt === placeOf(state);
  }

  /** Whether another card follows the one that is shown. */
  get cardFollows() {
    return this.card === "remember" && this.simulator.lesson.happened.length > 0;
  }

  /** Goes to the end of the run, and shows the closing card there. */
  close() {
    this.simulator.call({ type: "seek", at_us: this.simulator.lesson.end_us });
    this.closedAt = placeOf(this.simulator.query("place"));
    this.card = "remember";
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
    const last = type === "step" && state.in_sight === state.steps && (state.moving || state.step === state.steps), first = type === "back" && !state.event && !state.moving;
    if (embedded && (last || first) && handToDeck(last ? "next" : "prev")) return undefined;
    if (!learning() || !state.steps) return intent;
    if (state.trace) return last ? { type: "watch" } : type === "back" && state.in_sight <= 1 ? undefined : { type, unit: "stop" }; // an incident ends on its screen
    if (this.closing(state)) return this.leaf(type, state);
    if (!last) return { type, unit: "stop" };
    this.close();
    return undefined;
  }

  /**
   * Goes from card to card, and from the first one back to the last stop.
   * @param {"step" | "back"} type
   * @param {State} state
   * @returns {Partial<Intent> | undefined}
   */
  leaf(type, state) {
    if (type === "back" && this.card === "remember") {
      this.closedAt = undefined;
      return { type: "seek", step: state.steps };
    }
    if (type === "back") this.card = "remember";
    else if (this.cardFollows) this.card = "happened";
    return undefined;
  }

  /** @param {State} state */
  render(state) {
    if (this.closedAt !== placeOf(state)) this.closedAt = undefined;
    const step = /** @type {HTMLButtonElement} */ (element("step")), next = document.querySelector("#onward .main");
    const ended = this.closing(state) && !this.cardFollows;
    if (ended && document.activeElement === step && next instanceof HTMLElement) next.focus();
    if (learning() && !state.live && state.steps) step.disabled = ended;
  }
}

/** @param {State} state */
const placeOf = (state) => `${state.version} ${state.event} ${state.at_us}`;
