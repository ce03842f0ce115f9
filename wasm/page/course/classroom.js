// The two dialogs of the front page by which results get from a learner to a trainer: the learner's link, and the table of a class.

import { button, element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";
import { thousands } from "../lib/format.js";
import { Desk } from "../runtime/archive.js";

/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Front } from "./front.js" */
/** @typedef {{learners: string[][], questions: string[][], refused: {line: number, why: string}[], repeated: number, trust: string, csv: string}} Table */

/** More refusals than this are only counted. */
const mostRefusals = 20;

/**
 * @param {string} caption
 * @param {string[][]} rows with the heading first
 */
const tableOf = (caption, [head, ...rows]) => el("div", { class: "scrolls", tabindex: 0, role: "group", "aria-label": caption }, el("table", {}, el("caption", {}, caption),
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
    element("my-results").addEventListener("click", () => this.showLink());
    element("class-results").addEventListener("click", () => this.showClass());
    for (const id of ["my-results", "class-results"]) element(id).removeAttribute("disabled");
    addEventListener("hashchange", () => this.followLink());
  }

  /** A trainer who follows a learner's link gets it added to the class. */
  followLink() {
    if (!location.hash.startsWith("#result=")) return;
    this.links.value = [this.links.value.trim(), location.href].filter(Boolean).join("\n");
    this.showClass();
    this.read();
  }

  /**
   * @param {string} title
   * @param {HTMLElement[]} parts
   */
  open(title, ...parts) {
    fill(this.dialog, el("div", { class: "head" }, el("h2", { id: "classroom-title" }, title), button("Close", () => this.dialog.close())), ...parts);
    if (!this.dialog.open) this.dialog.showModal();
  }

  showLink() {
    const { results, progress } = this.front, copied = el("p", { role: "status" });
    results.read();
    progress.merge();
    const link = el("input", { id: "result-link", readonly: true, value: results.link(progress), onfocus: () => link.select() });
    const name = el("input", { id: "result-name", maxlength: 80, value: results.name, autocomplete: "name", oninput: () => {
      results.update(() => (results.name = name.value));
      link.value = results.link(progress);
      setText(copied, "");
    } });
    const copy = () => navigator.clipboard.writeText(link.value).then(() => "The link is copied.");
    this.open("Your results",
      el("p", {}, "The link holds the lessons that you have done, your first guesses, your solutions and your drills. Nothing is sent: you give it to your trainer."),
      el("label", {}, "Your name, if you like", name), el("label", {}, "The link", link),
      el("p", {}, button("Copy the link", async () => setText(copied, await Promise.resolve().then(copy).catch(() => "The browser did not allow copying. Select the link, and copy it.")),
        { class: "small-btn main" })), copied);
  }

  showClass() {
    this.open("Results of a class", el("label", {}, "Paste the learners' links, one a line. Text around them is ignored.", this.links),
      el("p", {}, button("Show the table", () => this.read(), { class: "small-btn main" })), this.status, this.tables);
  }

  async read() {
    this.desk?.end();
    const desk = (this.desk = new Desk());
    const path = [...this.front.page.querySelector(".path")?.querySelectorAll("a") ?? []].map((card) => card.dataset.scene);
    fill(this.tables);
    setText(this.status, "Running the solutions again…");
    try {
      const { answer } = await desk.ask({ type: "class", links: this.links.value, scenes: this.simulator.query("ownTexts"), path }, [],
        (done = 0, all = 1) => setText(this.status, `Running the solutions again: ${Math.round((100 * done) / all)} %`));
      this.show(answer);
    } catch (error) {
      if (this.desk === desk) setText(this.status, `The links were not read: ${/** @type {Error} */ (error).message}.`);
    }
    desk.end();
  }

  /** @param {Table} table */
  show({ learners, questions, refused, repeated, trust, csv }) {
    const count = learners.length - 1, more = refused.length - mostRefusals;
    setText(this.status, count ? `${thousands(count)} ${count === 1 ? "learner" : "learners"}. ${repeated ? `Left out as repeated: ${repeated}. ` : ""}${trust}` :
      "No result link can be read. A learner copies one from the front page, under “Your results”.");
    fill(this.tables,
      refused.length > 0 && el("ul", { class: "refused" }, ...refused.slice(0, mostRefusals).map(({ line, why }) => el("li", {}, `Line ${line} does not count: ${why}.`)),
        more > 0 && el("li", {}, `${thousands(more)} more lines do not count.`)),
      count > 0 && el("p", {}, button("Save as CSV", () => this.share.save(new Blob(["\ufeff", csv], { type: "text/csv" }), "class.csv"))),
      count > 0 && tableOf("Who got how far", learners), questions.length > 1 && tableOf("Questions that the room got wrong", questions));
  }
}
