// Has the seeds run that the screen counts. The simulator says which; a worker runs them.

import { Desk } from "../runtime/archive.js";

/** @import { Job, State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */

/** Between two slices of its own counting the page has time for the viewer. */
const restMs = 16;

/** A count that nobody waits for begins when the viewer has done nothing for a while, and leaves a small machine more time. */
const untouchedMs = 1000;
const idleRestMs = navigator.hardwareConcurrency > 2 ? 24 : 200;

/** A worker holds tens of megabytes, so an idle one is ended. */
const idleMs = 30_000;

export class Counter {
  /** @type {Desk | undefined} */
  desk;
  asking = false;
  /** The worker has answered. Until then, and where there is none as in a saved page without a network, the page counts in slices. */
  warm = false;
  failed = false;
  slice = 0;
  idle = 0;
  idleSlice = 0;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {() => void} needs.changed
   * @param {() => void} needs.changedIdly is told of a count that nobody waits for
   * @param {() => boolean} needs.busy whether other work is to come before such a count
   */
  constructor({ simulator, changed, changedIdly, busy }) {
    this.simulator = simulator;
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

  goOn() {
    if (this.simulator.stopped || (this.asking && (this.warm || this.slice))) return;
    const job = this.simulator.query("nextJob");
    if (!job || job.idle) return;
    if (!this.asking && !this.failed) this.ask(job);
    if (!this.warm) this.slice ||= setTimeout(() => this.countHere(), restMs);
  }

  /** @param {Job} job */
  async ask(job) {
    this.asking = true;
    clearTimeout(this.idle);
    try {
      const { answer } = await (this.desk ??= new Desk()).ask({ type: "count", ...job });
      this.warm = true;
      this.idle = setTimeout(() => this.endWorker(), idleMs);
      this.asking = false;
      this.simulator.call({ type: "counted", job: { ...job, results: answer.results }, animate: true });
      this.changed();
      this.goOn();
    } catch {
      this.failed = true;
      this.asking = false;
      this.endWorker();
      this.goOn();
    }
  }

  endWorker() {
    this.desk?.end();
    this.desk = undefined;
    this.warm = false;
  }

  countHere() {
    this.slice = 0;
    if (this.warm || this.simulator.stopped || !this.simulator.query("count")) return;
    this.changed();
    this.goOn();
  }

  countIdly() {
    const { simulator } = this;
    if (simulator.stopped || !simulator.query("nextJob")?.idle) return;
    if (document.hidden || this.busy()) {
      this.idleSlice = setTimeout(() => this.countIdly(), untouchedMs);
    } else if (simulator.query("count")) {
      this.changedIdly();
      this.idleSlice = setTimeout(() => this.countIdly(), idleRestMs);
    }
  }
}
