// The failure that plays by itself on the front page. It has a session of its own, so the run behind the front page stays as it is.

import { element } from "../lib/controls.js";
import { fill, setText } from "../lib/dom.js";
import { recolour, withNames } from "../learn/names.js";

/** @import { Intent, State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Front } from "./front.js" */

const scene = "kudu-3266";
/** The stops that are played: from the last one before the pause to the wrong answer. */
const [firstStop, lastStop] = [3, 8];
const [pollMs, readMs] = [200, 2800];

export class Hero {
  running = false;
  paused = false;
  caption = "";
  restedMs = 0;
  timer = 0;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Front} needs.front
   * @param {boolean} needs.reduced whether the viewer asks for little motion
   * @param {() => void} needs.resized tells the simulator where the canvas lies
   */
  constructor({ simulator, front, reduced, resized }) {
    this.simulator = simulator;
    this.front = front;
    this.reduced = this.paused = reduced;
    this.resized = resized;
    element("hero-pause").addEventListener("click", () => {
      this.paused = !this.paused;
      this.show(this.ask({ type: "stop" }));
    });
  }

  /**
   * @param {Partial<Intent>} intent
   * @returns {State}
   */
  ask(intent) {
    return JSON.parse(this.simulator.go.preview(JSON.stringify(intent)));
  }

  render() {
    if (this.front.shown === this.running) return;
    this.running = this.front.shown;
    clearInterval(this.timer);
    if (this.running) {
      element("hero").append(element("picture"));
      for (const intent of [{ type: "learn", on: true }, { type: "motion", reduced: this.reduced }, { type: "open", scene }]) this.ask(intent);
      this.show(this.ask({ type: "seek", step: this.paused ? lastStop : firstStop }));
      this.timer = setInterval(() => this.tick(), pollMs);
    } else {
      element("stage").before(element("picture"));
      this.simulator.go.preview("");
    }
    this.resized();
  }

  tick() {
    if (this.paused || document.hidden || this.simulator.stopped) return;
    let state = this.simulator.query("previewPlace");
    this.restedMs = state.moving ? 0 : this.restedMs + pollMs;
    if (this.restedMs >= (state.step < lastStop ? readMs : 2 * readMs)) {
      this.restedMs = 0;
      state = this.ask(state.step < lastStop ? { type: "step", animate: true } : { type: "seek", step: firstStop });
    }
    this.show(state);
  }

  /** @param {State} state */
  show(state) {
    const box = element("hero-caption"), caption = state.in_sight === state.step ? state.caption : this.caption;
    if (caption !== this.caption) fill(box, ...withNames(caption, state, []));
    this.caption = caption;
    recolour(box, state);
    element("hero-pause").hidden = false;
    setText(element("hero-pause"), this.paused ? "Play the example" : "Pause the example");
  }
}
