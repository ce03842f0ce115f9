// What Step and Back mean in the Learn layout: a stop in a lesson, the next change without a script, and the screens at the end.

import { element } from "../lib/controls.js";
import { learning } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { handToDeck } from "../present/deck.js";
import { changesOf, neighbour, screensOf, trialOf } from "./screens.js";

/** @import { DrillCards } from "../drill/drill.js" */
/** @import { Intent, State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Screen } from "./screens.js" */

export class Steps {
  /** @type {string | undefined} the place at which the closing card was opened */
  closedAt;
  /** @type {"remember" | "happened"} the card that is shown there */
  card = "remember";

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {DrillCards} needs.drill
   * @param {(state: State) => string[] | undefined} needs.ownCures those of a find or an incident, not all of whose variants are cures
   */
  constructor({ simulator, drill, ownCures }) {
    this.drill = drill;
    this.ownCures = ownCures;
    this.simulator = simulator;
  }

  /** @param {State} state */
  closing(state) {
    return learning() && this.closedAt === placeOf(state);
  }

  /**
   * Returns the variants that have a screen beside the original.
   * @param {State} state
   */
  cures(state) {
    const { offered, worse } = changesOf(this.simulator.lesson);
    return this.ownCures(state) ?? [...offered, ...worse].map((v) => v.id);
  }

  /**
   * Returns what is shown in place of a stop, if anything is.
   * @param {State} state
   * @returns {Screen | undefined}
   */
  screen(state) {
    if (this.drill.cardAt(state)) return { kind: "drill", title: this.drill.words(state)?.caption ?? "" };
    return trialOf(state) ?? (this.closing(state) ? { kind: this.card } : undefined);
  }

  /**
   * Returns the screen that Step leads to from another, or from the last stop.
   * @param {Screen | undefined} shown
   * @param {State} state
   * @returns {Screen | undefined}
   */
  after(shown, state) {
    const title = state.drill && this.drill.next(state);
    if (state.drill) return title ? { kind: "drill", title } : undefined;
    const { lesson } = this.simulator;
    return shown ? neighbour(shown, 1, lesson, this.cures(state)) : screensOf(lesson, this.cures(state))[0];
  }

  /**
   * Reports whether a card is shown from which Step leads no further.
   * @param {State} state
   */
  ended(state) {
    return this.closing(state) && !this.after(this.screen(state), state);
  }

  /** Goes to the end of the run, and shows the closing card there. */
  close() {
    this.simulator.call({ type: "leave" });
    this.simulator.call({ type: "seek", at_us: this.simulator.query("lesson").end_us }); // not that of the run which was left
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
    const last = type === "step" && state.in_sight === state.steps && (state.moving || state.step === state.steps);
    const first = type === "back" && !state.event && !state.moving;
    if (state.drill && (learning() || last)) return this.drill.interpret(type, state, last);
    const shown = this.screen(state);
    if (shown) return this.leaf(shown, type === "step" ? 1 : -1, state);
    if (embedded && (last || first) && handToDeck(last ? "next" : "prev")) return undefined;
    if (!learning() || !state.steps) return intent;
    if (last && this.simulator.lesson.carried) return state.moving ? { type, unit: "stop" } : undefined;
    if (state.trace) return last ? { type: "watch" } : type === "back" && state.in_sight <= 1 ? undefined : { type, unit: "stop" }; // an incident ends on its screen
    return last ? this.open(this.after(undefined, state)) : { type, unit: "stop" };
  }

  /**
   * Goes from screen to screen, and from the first one back to the last stop.
   * @param {Screen} shown
   * @param {1 | -1} by
   * @param {State} state
   * @returns {Partial<Intent> | undefined}
   */
  leaf(shown, by, state) {
    const { cure, variant, seed } = state;
    if (cure && by > 0 && state.moving) return { type: "stop" };
    if (cure?.shown === (by > 0 ? "original" : "changed")) return { type: "cure", variant, on: by < 0, seed: cure.chosen ? seed : undefined };
    const next = neighbour(shown, by, this.simulator.lesson, this.cures(state));
    if (state.rehearsal && next?.kind !== "cure") return void element("to-logs").click(); // its card is the incident's table
    if (next || by > 0) return next && this.open(next);
    this.closedAt = undefined;
    return state.knob ? { type: "leave" } : { type: "seek", step: state.steps };
  }

  /**
   * @param {Screen | undefined} screen
   * @returns {Partial<Intent> | undefined} what is left to do for it
   */
  open(screen) {
    if (screen?.kind === "knob") return { type: "knob", value: screen.value };
    if (screen?.kind === "cure") return { type: "cure", variant: screen.variant, on: true };
    this.close();
    this.card = screen?.kind === "happened" ? "happened" : "remember";
    return undefined;
  }

  /** @param {State} state */
  render(state) {
    if (this.closedAt !== placeOf(state)) this.closedAt = undefined;
    const step = /** @type {HTMLButtonElement} */ (element("step")), next = document.querySelector("#onward .main");
    const ended = this.ended(state);
    if (ended && document.activeElement === step && next instanceof HTMLElement) next.focus();
    if (learning() && !state.live && state.steps) step.disabled = ended || (this.simulator.lesson.carried && state.step === state.steps && !state.moving);
    if (trialOf(state)) /** @type {HTMLButtonElement} */ (element("back")).disabled = false;
  }
}

/** @param {State} state */
const placeOf = (state) => `${state.version} ${state.event} ${state.at_us}`;
