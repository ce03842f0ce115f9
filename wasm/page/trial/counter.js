// Has the seeds run that a knob, a cure or the closing card counts. The simulator says which; a worker runs them.

import { learning } from "../lib/learning.js";
import { Desk } from "../runtime/archive.js";

/** @import { Job } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */

/** Between two slices of its own counting the page has time for the viewer. */
const restMs = 16;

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

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {() => void} needs.changed
   * @param {() => string[]} needs.onCard the variants whose counts the closing card shows
   */
  constructor({ simulator, changed, onCard }) {
    this.simulator = simulator;
    this.changed = changed;
    this.onCard = onCard;
  }

  render() {
    if (!learning() || this.simulator.stopped || (this.asking && (this.warm || this.slice))) return;
    const job = this.simulator.query("nextJob", this.onCard().join(" "));
    if (!job) return;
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
      this.take({ ...job, results: answer.results });
    } catch {
      this.failed = true;
      this.asking = false;
      this.endWorker();
      this.render();
    }
  }

  endWorker() {
    this.desk?.end();
    this.desk = undefined;
    this.warm = false;
  }

  countHere() {
    this.slice = 0;
    const job = !this.warm && !this.simulator.stopped && this.simulator.query("runJob", this.onCard().join(" "));
    if (job) this.take(job);
  }

  /** @param {Job} job */
  take(job) {
    this.simulator.call({ type: "counted", job, animate: true });
    this.changed();
    this.render();
  }
}
