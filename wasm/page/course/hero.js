// The example failure that plays by itself on the front page. It uses its own session, so the run behind the front page
// is not affected.

import { element } from "../lib/controls.js";
import { fill, setText } from "../lib/dom.js";
import { withNames } from "../learn/names.js";

/** @import { Intent, State } from "../protocol.js" */
/** @import { Frames } from "../runtime/frames.js" */
/** @import { Simulator } from "../runtime/simulator.js" */

const [pollMs, readMs] = [200, 3000];

export class Hero {
  running = false;
  paused = false;
  caption = "";
  restedMs = 0;
  timer = 0;
  // The site writes the scene and the steps to play into index.html.
  scene = element("hero-caption").dataset.scene;
  /** @type {{stop: number, watch: string}[]} */
  steps = JSON.parse(element("hero-caption").dataset.steps ?? "[]");
  playing = 0; // The index in steps of the current step.

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Frames} needs.frames
   * @param {boolean} needs.reduced whether the viewer prefers reduced motion
   * @param {() => void} needs.resized tells the simulator the canvas's new position and size
   */
  constructor({ simulator, frames, reduced, resized }) {
    this.simulator = simulator;
    this.frames = frames;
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

  /** @param {State} state */
  render(state) {
    const wanted = state.screen === "front" && !element("lesson-list").dataset.own;
    if (wanted === this.running) return;
    this.running = wanted;
    clearInterval(this.timer);
    if (this.running) {
      element("hero").append(element("picture"));
      for (const intent of [{ type: "learn", on: true }, { type: "motion", reduced: this.reduced },
        { type: "open", scene: this.scene }]) {
        this.ask(intent);
      }
      this.playing = 0;
      this.restedMs = 0;
      this.show(this.ask({ type: "seek", step: this.steps[0].stop }));
      this.timer = setInterval(() => this.tick(), pollMs);
    } else {
      element("stage").before(element("picture"));
      this.simulator.go.preview("");
    }
    this.resized();
  }

  /** Starts the next step, or starts over after the last one. */
  play() {
    this.playing = (this.playing + 1) % this.steps.length;
    this.restedMs = 0;
    const { stop } = this.steps[this.playing];
    if (this.playing === 0) return this.ask({ type: "seek", step: stop });
    this.ask({ type: "seek", step: stop - 1 });
    return this.ask({ type: "step", animate: true });
  }

  tick() {
    if (this.paused || document.hidden || this.simulator.stopped) return;
    const state = this.simulator.query("previewPlace");
    this.restedMs = state.moving ? 0 : this.restedMs + pollMs;
    this.show(this.restedMs < readMs ? state : this.play());
  }

  /** @param {State} state */
  show(state) {
    const box = element("hero-caption"), caption = state.moving ? this.steps[this.playing].watch : state.caption;
    if (caption !== this.caption) {
      fill(box, ...withNames(caption, state, []));
      this.frames.catchUp();
    }
    this.caption = caption;
    element("hero-pause").hidden = false;
    setText(element("hero-pause"), this.paused ? "Play the example" : "Pause the example");
  }
}
