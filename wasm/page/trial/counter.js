// Runs a scene with many seeds, for screens that show how many runs go wrong. The simulator chooses the seeds, and
// workers run them.

import { Workers } from "./workers.js";

/** @import { Job, State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */

/** The pause between two slices of counting on the main thread, which keeps the page responsive. */
const restMs = 16;

/**
 * Background counting, whose result nobody is waiting for, starts after untouchedMs without input. It pauses for
 * idleRestMs between slices of work, which is longer on a machine with few cores.
 */
const untouchedMs = 1000;
const idleRestMs = navigator.hardwareConcurrency > 2 ? 24 : 200;

export class Counter {
  /** The workers that run the seeds. If one fails, the main thread runs them itself, in short slices. */
  workers = new Workers();
  failed = false;
  slice = 0;
  idleSlice = 0;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Toast} needs.toast
   * @param {() => void} needs.changed
   * @param {() => void} needs.changedIdly is called when a count that nobody is waiting for has advanced
   * @param {() => boolean} needs.busy reports whether other work should come before such a count
   */
  constructor({ simulator, toast, changed, changedIdly, busy }) {
    this.simulator = simulator;
    this.toast = toast;
    this.changed = changed;
    this.changedIdly = changedIdly;
    this.busy = busy;
  }

  /** @param {State} state */
  render(state) {
    clearTimeout(this.idleSlice);
    // A cure's counts are shown only after its stops, and starting the workers would hold up the first of them.
    if (state.playing || (state.moving && state.cure)) return;
    this.idleSlice = setTimeout(() => this.countIdly(), untouchedMs);
    this.goOn();
  }

  /** @param {Job[]} running */
  nextJob(running) {
    return this.simulator.query("nextJob", JSON.stringify(running));
  }

  goOn() {
    if (this.simulator.stopped) return;
    while (!this.failed && this.workers.hasRoom) {
      const job = this.nextJob(this.workers.jobs);
      if (!job || job.idle) return;
      this.ask(job);
    }
    if (!this.failed || this.slice) return;
    const job = this.nextJob([]);
    if (job && !job.idle) this.slice = setTimeout(() => this.countHere(), restMs);
  }

  /** @param {Job} job */
  async ask(job) {
    try {
      const done = await this.workers.run(job);
      this.simulator.call({ type: "counted", job: done, animate: true });
      this.changed();
    } catch (error) {
      this.giveUpWorkers(/** @type {Error} */ (error));
    }
    this.goOn();
  }

  /** @param {Error} error */
  giveUpWorkers({ message }) {
    if (this.failed) return;
    this.failed = true;
    this.workers.end();
    this.toast.alert(`Counting in the background has stopped: ${message}. The page counts by itself, which is slower.`);
  }

  countHere() {
    this.slice = 0;
    if (this.simulator.stopped || !this.simulator.query("count")) return;
    this.changed();
    this.goOn();
  }

  countIdly() {
    const { simulator } = this;
    if (simulator.stopped || !this.nextJob([])?.idle) return;
    if (document.hidden || this.busy()) {
      this.idleSlice = setTimeout(() => this.countIdly(), untouchedMs);
    } else if (simulator.query("count")) {
      this.changedIdly();
      this.idleSlice = setTimeout(() => this.countIdly(), idleRestMs);
    }
  }
}
