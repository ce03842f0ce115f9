// The workers that run seeds: one for each core, started when there is work for them.

import { Desk } from "../runtime/archive.js";

/** @import { Job } from "../protocol.js" */

/** Each worker holds tens of megabytes, so there is a limit, and idle ones are ended. */
const mostWorkers = Math.min(navigator.hardwareConcurrency || 1, 8);
const idleMs = 30_000;

export class Workers {
  /** @type {Desk[]} */
  idle = [];
  /** @type {Map<Desk, Job>} */
  busy = new Map();
  /** Whether a worker has answered. The others start only then, so that the program is downloaded only once. */
  hasAnswered = false;
  idleTimer = 0;

  get hasRoom() {
    return this.busy.size < (this.hasAnswered ? mostWorkers : 1);
  }

  get jobs() {
    return [...this.busy.values()];
  }

  /**
   * Returns the job with its results. If the browser refuses a worker, it throws at once.
   * @param {Job} job
   * @returns {Promise<Job>}
   */
  run(job) {
    clearTimeout(this.idleTimer);
    const desk = this.idle.pop() ?? new Desk();
    this.busy.set(desk, job);
    return desk.ask({ type: "count", ...job }).then(({ answer }) => {
      this.release(desk);
      return { ...job, results: answer.results };
    });
  }

  /** @param {Desk} desk */
  release(desk) {
    this.hasAnswered = true;
    this.busy.delete(desk);
    this.idle.push(desk);
    if (this.busy.size === 0) this.idleTimer = setTimeout(() => this.end(), idleMs);
  }

  end() {
    for (const desk of [...this.idle, ...this.busy.keys()]) desk.end();
    this.idle = [];
    this.busy.clear();
    this.hasAnswered = false;
  }
}
