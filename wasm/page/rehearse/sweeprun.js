// Runs a sweep in workers. Each cell of the sweep is one combination of a variant and settings, and is run with many
// seeds.

import { Desk } from "../runtime/desk.js";
import { pageProgram } from "../runtime/program.js";

/** @import { HuntReport } from "../protocol.js" */

/**
 * @typedef {object} Cell
 * @property {string} variant
 * @property {Record<string, string>} settings
 * @property {number} done the number of seeds that have run
 * @property {HuntReport} [report]
 */

// More workers would use much memory and save little time.
const mostWorkers = 4;

export class SweepRun {
  /** @type {Desk[]} */
  desks = [];

  /**
   * @param {string} text the text of the scene file
   * @param {Cell[]} cells
   * @param {number} seeds
   */
  constructor(text, cells, seeds) {
    this.text = text;
    this.cells = cells;
    this.seeds = seeds;
  }

  get running() {
    return this.desks.length > 0;
  }

  get done() {
    return this.cells.reduce((sum, cell) => sum + cell.done, 0);
  }

  /**
   * Resolves when all cells are done, and rejects at the first error or when it is cancelled.
   * @param {(finished?: Cell) => void} progressed
   */
  async run(progressed) {
    const waiting = [...this.cells], { text, seeds } = this;
    this.desks = Array.from({ length: Math.min(mostWorkers, navigator.hardwareConcurrency || 1, waiting.length) },
      () => new Desk(pageProgram));
    try {
      await Promise.all(this.desks.map(async (desk) => {
        for (let next; this.running && (next = waiting.shift());) {
          const cell = next;
          const { answer } = await desk.ask({ type: "hunt", text, seeds, variant: cell.variant,
            settings: cell.settings }, [], (done = 0) => {
            cell.done = done;
            progressed();
          });
          Object.assign(cell, { report: answer, done: seeds });
          progressed(cell);
        }
      }));
    } finally {
      this.cancel();
    }
  }

  cancel() {
    for (const desk of this.desks.splice(0)) desk.end();
  }
}
