// The workers that run seeds: one for each core, started when there is work for them.

import { Desk } from "../runtime/desk.js";
import { pageProgram } from "../runtime/program.js";

/** @import { Job } from "../protocol.js" */

/** Each worker holds tens of megabytes, so there is a limit. */
const mostWorkers = Math.min(navigator.hardwareConcurrency || 1, 8);

export class Workers {
  /** @type {Desk[]} */
  idle = [];
  /** @type {Map<Desk, Job>} */
  busy = new Map();

  get hasRoom() {
    return this.busy.size < mostWorkers;
  }

  get jobs() {
    return [...this.busy.values()];
  }

  /**
   * Returns the job with its results.
   * @param {Job} job
   * @returns {Promise<Job>}
   */
  async run(job) {
    const desk = this.idle.pop() ?? new Desk(pageProgram);
    this.busy.set(desk, job);
    const { answer } = await desk.ask({ type: "count", ...job });
    this.busy.delete(desk);
    this.idle.push(desk);
    return { ...job, results: answer.results };
  }

  end() {
    for (const desk of [...this.idle, ...this.busy.keys()]) desk.end();
    this.idle = [];
    this.busy.clear();
  }
}
