// The front page's dialog in which a trainer turns the learners' result links into a table.

import { button, element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";
import { thousands } from "../lib/format.js";
import { Desk } from "../runtime/desk.js";
import { pageProgram } from "../runtime/program.js";

/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Front } from "./front.js" */
/**
 * @typedef {{learners: string[][], questions: string[][], refused: {line: number, why: string}[], summary: string,
 *   csv: string}} Table
 */

/** At most this many refused links are listed. The rest are only counted. */
const mostRefusals = 20;

/**
 * @param {string} caption
 * @param {string[][]} rows the table's rows, starting with the heading
 */
const tableOf = (caption, [head, ...rows]) =>
  el("div", { class: "scrolls", tabindex: 0, role: "group", "aria-label": caption }, el("table", {}, el("caption", {}, caption),
    el("thead", {}, el("tr", {}, ...head.map((text) => el("th", { scope: "col" }, text)))),
    el("tbody", {}, ...rows.map((row) => el("tr", {}, ...row.map((text) => el("td", {}, el("bdi", {}, text))))))));

export class Classroom {
  /** @type {HTMLDialogElement} */
  dialog = el("dialog", { id: "classroom", class: "keys", "aria-labelledby": "classroom-title" });
  /** @type {HTMLTextAreaElement} */
  links = el("textarea", { id: "class-links", rows: 4, spellcheck: "false", autocomplete: "off" });
  status = el("p", { id: "class-status", role: "status" });
  tables = el("div", { id: "class-tables" });
  /** @type {Desk | undefined} */
  desk;

  /**
   * @param {object} needs
   * @param {Front} needs.front
   * @param {Share} needs.share
   * @param {Simulator} needs.simulator
   */
  constructor({ simulator, front, share }) {
    this.front = front;
    this.share = share;
    this.simulator = simulator;
    document.body.append(this.dialog);
    this.dialog.addEventListener("close", () => this.desk?.end());
    element("class-results").addEventListener("click", () => this.showClass());
    element("class-results").removeAttribute("disabled");
    addEventListener("hashchange", () => this.followLink());
  }

  /** Adds a learner's result link to the class when the trainer opens that link. */
  followLink() {
    if (!location.hash.startsWith("#result=")) return;
    this.links.value = [this.links.value.trim(), location.href].filter(Boolean).join("\n");
    this.showClass();
    this.read();
  }

  showClass() {
    fill(this.dialog,
      el("div", { class: "head" },
        el("h2", { id: "classroom-title" }, "Results of a class"),
        button("Close", () => this.dialog.close())),
      el("label", {}, "Paste the learners' links, one a line. Text around them is ignored.", this.links),
      el("p", {}, button("Show the table", () => this.read(), { class: "small-btn main" })),
      this.status,
      this.tables);
    if (!this.dialog.open) this.dialog.showModal();
  }

  async read() {
    this.desk?.end();
    const desk = (this.desk = new Desk(pageProgram));
    const path = this.front.cards(".path a[data-course]").map((card) => card.dataset.scene);
    fill(this.tables);
    setText(this.status, "Running the solutions again…");
    try {
      const { answer } = await desk.ask({ type: "class", links: this.links.value,
        scenes: this.simulator.query("ownTexts"), path }, [],
        (done = 0, all = 1) => setText(this.status, `Running the solutions again: ${Math.round((100 * done) / all)} %`));
      this.show(answer);
    } catch (error) {
      if (this.desk === desk) setText(this.status, `The links were not read: ${/** @type {Error} */ (error).message}.`);
    }
    desk.end();
  }

  /** @param {Table} table */
  show({ learners, questions, refused, summary, csv }) {
    const count = learners.length - 1, more = refused.length - mostRefusals;
    setText(this.status,
      count ? summary : "No result link can be read. A learner copies one from the front page, under “Your results”.");
    fill(this.tables,
      refused.length > 0 &&
        el("ul", { class: "refused" },
          ...refused.slice(0, mostRefusals).map(({ line, why }) => el("li", {}, `Line ${line} does not count: ${why}.`)),
          more > 0 && el("li", {}, `${thousands(more)} more lines do not count.`)),
      count > 0 && el("p", {},
        button("Save as CSV", () => this.share.save(new Blob(["\ufeff", csv], { type: "text/csv" }), "class.csv"))),
      count > 0 && tableOf("Who got how far", learners),
      questions.length > 1 && tableOf("Questions that the room got wrong", questions));
  }
}
