// The render loop: it hands the simulator's state to each part of the page in turn.

/** @import { State, View } from "../protocol.js" */
/** @import { Frames } from "./frames.js" */
/** @import { ShownLesson, Simulator } from "./simulator.js" */

/**
 * @typedef {object} Part
 * @property {(state: State, lesson: ShownLesson, view: View) => void} [render]
 * @property {(state: State, lesson: ShownLesson, view: View) => void} [settle] runs after all parts have rendered,
 *   for what needs the page's layout
 */

/** Lets the browser run its waiting tasks, so that long work does not block the page. */
export const yieldToBrowser = () => new Promise((resolve) => setTimeout(resolve));

export class Renderer {
  /** @type {Part[]} The parts of the page, in the order in which they render. */
  parts = [];
  dirty = false;
  turn = 0; // Counts the refreshes, so that one can tell when a later one has begun.

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Frames} needs.frames
   * @param {() => void} needs.onNewLesson
   * @param {(state: State) => void} needs.onRendered
   */
  constructor({ simulator, frames, onNewLesson, onRendered }) {
    this.simulator = simulator;
    this.frames = frames;
    this.onNewLesson = onNewLesson;
    this.onRendered = onRendered;
  }

  /** Refreshes once before the next paint, however often the simulator reports a change. */
  schedule() {
    if (this.dirty) return;
    this.dirty = true;
    requestAnimationFrame(() => {
      this.dirty = false;
      this.refresh();
    });
  }

  refresh() {
    const steps = this.steps();
    while (!steps.next().done);
  }

  /** Refreshes the page for a large run, yielding to the browser before each part. */
  async refreshInSteps() {
    this.dirty = true;
    this.frames.hold(); // Keep the old picture until the new caption is written.
    try {
      const steps = this.steps();
      do await yieldToBrowser();
      while (!steps.next().done);
    } finally {
      this.dirty = false;
      this.frames.catchUp();
      this.schedule(); // Render whatever changed during the refresh.
    }
  }

  /** Updates the page one part at a time. It stops early if a later refresh has begun. */
  *steps() {
    const { simulator } = this, turn = ++this.turn, state = simulator.query("shortState");
    const view = simulator.query("view");
    if (simulator.updateLesson(state)) {
      this.onNewLesson();
      yield;
    }
    for (const phase of /** @type {const} */ (["render", "settle"])) {
      for (const part of this.parts) {
        if (!part[phase]) continue;
        if (turn !== this.turn) return;
        part[phase](state, simulator.lesson, view);
        yield;
      }
    }
    document.body.classList.toggle("playing", state.playing);
    this.onRendered(state);
  }

  /** Resolves after the next paint, or soon in a hidden tab, where nothing is painted. */
  painted() {
    const limitMs = document.hidden ? 400 : 2000;
    return Promise.race([this.frames.shown(), new Promise((resolve) => setTimeout(resolve, limitMs))]);
  }
}
