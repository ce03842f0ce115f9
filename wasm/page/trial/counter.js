// Has the seeds run that the screen counts. The simulator says which; workers run them.

import { Workers } from "./workers.js";

/** @import { Job, State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */

/** Between two slices of its own counting the page has time for the viewer. */
const restMs = 16;

/** A count that nobody waits for begins when the viewer has done nothing for a while, and leaves a small machine more time. */
const untouchedMs = 1000;
const idleRestMs = navigator.hardwareConcurrency > 2 ? 24 : 200;

export class Counter {
  /** Until one has answered, and where there is none as in a saved page without a network, the page counts in slices. */
  workers = new Workers();
  failed = false;
  slice = 0;
  idleSlice = 0;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Toast} needs.toast
   * @param {() => void} needs.changed
   * @param {() => void} needs.changedIdly is told of a count that nobody waits for
   * @param {() => boolean} needs.busy whether other work is to come before such a count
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
    if (state.playing) return;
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
    if (this.workers.warm || this.slice) return;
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

  /** @param {Error & {offline?: boolean}} error */
  giveUpWorkers({ message, offline }) {
    if (this.failed) return;
    this.failed = true;
    this.workers.end();
    if (!offline) this.toast.alert(`Counting in the background has stopped: ${message}. The page counts by itself, which is slower.`);
  }

  countHere() {
    this.slice = 0;
    if (this.workers.warm || this.simulator.stopped || !this.simulator.query("count")) return;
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
