// Simulates one incident in its own worker, which computes the fit, the cures and the scene files.

import { el } from "../lib/dom.js";
import { Desk } from "../runtime/desk.js";
import { readerProgram } from "../runtime/reader.js";

/** @import { Archive } from "../runtime/archive.js" */
/** @typedef {{head: string[] | null, rows: (string[] | null)[] | null}} Table */
/**
 * @typedef {{Variant: string, Change: string, Flag: string, Link: string, Cost: string, Runs: number, Effect: string,
 *   Why: string}} Cure
 */
/**
 * @typedef {object} Result
 * @property {{Cures: Cure[] | null}} assessment
 * @property {string[]} sources what the scene takes from the logs, infers, assumes and leaves out
 * @property {string[]} remarks the remarks to show below the cures
 * @property {string} summary the sentence about the fit
 * @property {boolean} good
 * @property {string} no_cures the reason why no cures are shown, or ""
 * @property {Table} observations
 * @property {Table} figures the figures of each cure
 * @property {string} who says which real node each name in the saved scene stands for
 * @property {object} kept the result as a post-mortem keeps it
 */
/** @typedef {Pick<Result, "assessment" | "figures">} Rows a table of cures, which may be incomplete */
/** @typedef {{text: string, begins_us: number, ids: Record<string, string>}} Scene */
/** @typedef {{number?: number, at_us?: number}} Choice an incident by its number in the report, or by the time of a finding */

export class Trial {
  /** @type {"running" | "done" | "cancelled" | "refused"} */
  status = "running";
  /** @type {HTMLProgressElement} It is updated directly, so that progress does not render the whole page. */
  progress = el("progress", { value: 0, "aria-label": "Runs done" });
  why = ""; // The reason why the incident cannot be simulated, or "".
  /** @type {Result | undefined} */
  result;
  /** @type {Rows | undefined} the cures that have been judged so far, while the simulation runs */
  rows;
  /** @type {{Number: number} | undefined} */
  incident;
  /** @type {Desk | undefined} */
  desk;
  /** @type {Promise<Scene> | undefined} */
  named;
  /** @type {Promise<string>} The ticket's Markdown, made in advance because browsers allow copying only just after a click. */
  ticket = Promise.resolve("");

  /**
   * @param {Archive} archive
   * @param {Choice & {cluster: number}} choice
   * @param {() => void} changed
   */
  constructor(archive, choice, changed) {
    this.archive = archive;
    this.choice = choice;
    this.changed = changed;
    this.finished = this.run();
  }

  get running() {
    return this.status === "running";
  }

  /** The worker that has the logs. */
  get logs() {
    return /** @type {Desk} */ (this.archive.desk);
  }

  async run() {
    this.writeTicket();
    try {
      this.incident ??= (await this.logs.ask({ type: "incident", ...this.choice })).answer;
      if (!this.running) return this.changed();
      this.desk = new Desk(readerProgram);
      this.changed();
      this.result = (await this.desk.ask({ type: "assess", incident: this.incident }, [], (done = 0, all = 1) => {
        this.progress.value = done / all;
      }, (/** @type {Rows} */ rows) => {
        this.rows = rows;
        this.changed();
      })).answer;
      this.status = "done";
      // Prepare the scene now, so that a click in the table of cures opens it at once. An error is ignored here,
      // because the call after that click reports it.
      this.watched().catch(() => {});
    } catch (error) {
      const { cancelled, message } = /** @type {Error & {cancelled?: boolean}} */ (error);
      this.status = cancelled ? "cancelled" : "refused";
      this.why = cancelled ? "" : message;
    }
    this.rows = undefined;
    this.writeTicket();
    this.changed();
  }

  cancel() {
    if (this.running) this.status = "cancelled";
    this.desk?.end();
    this.desk = undefined;
  }

  again() {
    this.status = "running";
    this.progress.value = 0;
    this.finished = this.run();
    this.changed();
  }

  writeTicket() {
    this.ticket = this.logs.ask({ type: "ticket", number: this.choice.number ?? this.incident?.Number,
      assessment: this.result?.assessment, why: this.why })
      .then(({ answer }) => answer.text, () => "");
  }

  /** Returns the scene with the real names from the logs. */
  watched() {
    return (this.named ??= this.scene(true).catch((error) => {
      this.named = undefined;
      throw error;
    }));
  }

  /**
   * Returns the text of a sandbox scene that starts just before the first fault. That needs no simulation, so it does
   * not wait for the cures.
   * @returns {Promise<string>}
   */
  async sandbox() {
    return (await this.logs.ask({ type: "rehearse", incident: this.incident, sandbox: true })).answer.text;
  }

  /**
   * @param {boolean} named
   * @returns {Promise<Scene>}
   */
  async scene(named) {
    const desk = (this.desk ??= new Desk(readerProgram));
    return (await desk.ask({ type: "rehearse", incident: this.incident, named })).answer;
  }
}
