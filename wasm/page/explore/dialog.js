// "Break it for me": the dialog in which a worker searches a sandbox for a failure.

import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { thousands } from "../lib/format.js";
import { Desk } from "../runtime/desk.js";
import { pageProgram } from "../runtime/program.js";

/** @import { Cure, SearchChoices, SearchResult, Weakening } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */

/**
 * @typedef {object} Subject The sandbox to search.
 * @property {string} scene the scene's id
 * @property {string} text the text of the scene file
 * @property {string} variant
 * @property {Record<string, string>} settings the settings that differ from the defaults
 */
/** @typedef {Subject & {find: string, faults: string[], from: number}} Asked */

const mostRuns = 5000;

/** @type {Record<string, string>} */
const targetNames = { "wrong-answer": "A wrong answer", "no-leader": "A long time without a leader" };

/** @param {Record<string, string>} settings */
const written = (settings) => Object.entries(settings).map(([key, value]) => `${key}=${value}`).join(", ");

export class SearchDialog {
  dialog = /** @type {HTMLDialogElement} */ (element("search"));
  status = el("p", { id: "search-status", role: "status" });
  // The count is separate from the status, so that a screen reader does not speak every update.
  count = el("p", { id: "search-count" });
  progress = el("progress", { max: mostRuns, value: 0, hidden: true, "aria-label": "Runs done" });
  start = button("Search", () => this.search(), { class: "small-btn main", id: "search-start" });
  stop = button("Cancel", () => this.end(), { hidden: true, id: "search-cancel" });
  form = el("div", { class: "choose", onchange: () => this.warn() });
  warning = el("div", { id: "search-holds", "aria-live": "polite" });
  /** @type {SearchChoices["guarantees"]} */
  guarantees = {};
  changed = el("p", { class: "muted" });
  /** @type {Desk | undefined} */
  desk;
  /** @type {Subject | undefined} */
  subject;
  /**
   * The seed with which the next search begins. It starts at 1 for each sandbox and its settings, so the first search
   * is repeatable. Later searches go on with higher seeds, and so find other failures.
   */
  from = 1;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {(asked: Asked, result: SearchResult) => void} needs.onFound
   */
  constructor({ simulator, act, onFound }) {
    this.simulator = simulator;
    this.act = act;
    this.onFound = onFound;
    this.dialog.addEventListener("close", () => this.end());
    this.dialog.replaceChildren(
      el("div", { class: "head" }, el("h2", {}, "Break it for me"), button("Close", () => this.dialog.close())),
      el("p", { class: "muted" },
        "Tries random faults on a fresh cluster like this one, and turns the first failure into a lesson."),
      this.form, this.changed, this.warning,
      el("div", { class: "faults" }, this.start, this.stop, this.progress, this.count), this.status);
  }

  /** Opens the dialog for the current sandbox. */
  open() {
    const { lesson } = this.simulator, { scene, variant } = this.simulator.query("shortState");
    const settings = Object.fromEntries(lesson.settings.filter((s) => s.value !== s.default).map((s) => [s.key, s.value]));
    this.act({ type: "stop" });
    return this.show({ scene, text: this.simulator.query("sceneSource"), variant, settings });
  }

  /**
   * Repeats a search from the same seed, with one setting changed.
   * @param {Asked} asked
   * @param {Cure} cure
   */
  again(asked, { key, value }) {
    return this.run({ ...asked, settings: { ...asked.settings, [key]: value } });
  }

  /**
   * Fills in the form, and starts the search at once.
   * @param {Asked} asked
   */
  async run({ scene, text, variant, settings, ...choices }) {
    if (!(await this.show({ scene, text, variant, settings }))) return;
    for (const input of this.inputs()) {
      input.checked = input.type === "radio" ? input.value === choices.find
        : input.value.split(",").some((verb) => choices.faults.includes(verb));
    }
    this.from = choices.from;
    this.warn();
    await this.search(choices.faults);
  }

  /** @returns {string} the kind of failure that the user has chosen to search for */
  get find() {
    return this.inputs().find((input) => input.checked && input.type === "radio")?.value ?? "";
  }

  /**
   * Warns if the settings should make the chosen kind of failure impossible, and offers weaker settings that allow it.
   */
  warn() {
    const guarantee = this.guarantees[this.find], subject = /** @type {Subject} */ (this.subject);
    /** @param {Weakening} weaker */
    const offer = ({ settings, text, faults }) => el("button", { type: "button", class: "weaken", "data-key": written(settings),
      onclick: () => this.run({ ...subject, settings: { ...subject.settings, ...settings }, find: this.find, faults, from: 1 }) },
      el("b", {}, `Search with ${written(settings)}`), " ", text);
    this.start.textContent = guarantee ? "Search anyway" : "Search";
    this.start.classList.toggle("main", !guarantee?.weaker.length);
    fill(this.warning,
      ...(guarantee ? [el("p", {}, el("b", {}, "These settings are expected to hold."),
        ` ${guarantee.because} ${guarantee.undrawn}`), ...guarantee.weaker.map(offer)] : []));
  }

  /**
   * Shows the form, and reports whether it is ready. The choices come from the worker, which loads while the viewer
   * reads the dialog.
   * @param {Subject} subject
   */
  async show(subject) {
    const sameForm = subject.text === this.subject?.text && this.inputs().length > 0;
    if (JSON.stringify(subject) !== JSON.stringify(this.subject)) this.from = 1;
    this.subject = subject;
    const settings = written(subject.settings);
    this.changed.textContent = settings && `With ${settings}.`;
    this.status.textContent = sameForm ? "" : "Loading…";
    this.start.disabled = true;
    this.guarantees = {};
    this.warn();
    if (!sameForm) this.form.replaceChildren();
    if (!this.dialog.open) this.dialog.showModal();
    try {
      /** @type {{answer: SearchChoices}} */
      const { answer } = await (this.desk ??= new Desk(pageProgram)).ask({ type: "search-choices", ...subject });
      if (!sameForm) this.offer(answer);
      this.guarantees = answer.guarantees;
      this.warn();
      this.status.textContent = "";
      this.start.disabled = false;
      (this.warning.querySelector("button") ?? this.start).focus();
      return true;
    } catch (error) {
      this.failed(error, "");
      return false;
    }
  }

  /** @param {SearchChoices} choices */
  offer({ targets, families }) {
    /** @type {(name: string, attributes: object, title?: string) => HTMLElement} */
    const choice = (name, attributes, title) => el("label", { title }, el("input", attributes), name);
    this.form.replaceChildren(
      el("fieldset", {}, el("legend", {}, "What may go wrong"), ...families.map(({ name, verbs }) =>
        choice(name, { type: "checkbox", name, value: verbs.join(","), checked: true }, verbs.join(", ")))),
      el("fieldset", {}, el("legend", {}, "What to look for"), ...targets.map((target, i) =>
        choice(targetNames[target], { type: "radio", name: "find", value: target, checked: i === 0 }))));
  }

  /** @returns {HTMLInputElement[]} */
  inputs() {
    return [...this.form.querySelectorAll("input")];
  }

  /** @param {string[]} [faults] the faults to try; by default, all in the checked families */
  async search(faults) {
    const families = this.inputs().filter((input) => input.checked && input.type === "checkbox"), { find } = this;
    if (!families.length) {
      this.status.textContent = "Choose at least one thing that may go wrong.";
      return;
    }
    const asked = { .../** @type {Subject} */ (this.subject), find,
      faults: faults ?? families.flatMap((input) => input.value.split(",")), from: this.from };
    let runs = 0, found = false;
    const drawn = families.flatMap(({ name, value }) => {
      const verbs = value.split(","), some = verbs.filter((verb) => asked.faults.includes(verb));
      return some.length < verbs.length ? some : name.toLowerCase();
    });
    const tried = () => `${thousands(runs)} ${runs === 1 ? "run" : "runs"} with ${new Intl.ListFormat("en-GB").format(drawn)}`;
    this.busy(true);
    try {
      /** @type {{answer: SearchResult}} */
      const { answer } = await (this.desk ??= new Desk(pageProgram)).ask({ type: "search", ...asked, runs: mostRuns }, [],
        (done = 0, all = 0) => {
        this.progress.value = runs = done;
        found = !all;
        this.count.textContent = all ? `${thousands(done)} of ${thousands(all)} runs`
          : `Run ${thousands(done)} fails. Taking away what is not needed…`;
      });
      this.from += runs = answer.runs;
      const aborted = answer.aborted ? ` A failed check inside a node ended ${thousands(answer.aborted)} of them early.` : "";
      this.status.textContent = answer.scene ? ""
        : `Nothing found in ${tried()}.${aborted} That is no proof that it cannot happen. ${answer.undrawn}`.trim();
      if (answer.scene) {
        this.dialog.close();
        this.onFound(asked, answer);
      }
    } catch (error) {
      this.failed(error,
        found ? `Run ${thousands(runs)} failed, and you cancelled before it became a lesson. Search again to get it.`
          : `Cancelled after ${tried()}. That proves nothing.`);
    }
    this.busy(false);
  }

  /**
   * @param {unknown} error
   * @param {string} ifCancelled
   */
  failed(error, ifCancelled) {
    const { cancelled, message } = /** @type {Error & {cancelled?: boolean}} */ (error);
    this.status.textContent = cancelled ? ifCancelled : message;
    if (!cancelled) this.end(); // A worker that failed to load cannot recover, so discard it.
  }

  /** @param {boolean} on */
  busy(on) {
    const focused = document.activeElement === (on ? this.start : this.stop) || this.warning.contains(document.activeElement);
    this.start.hidden = on;
    this.stop.hidden = this.progress.hidden = !on;
    this.progress.value = 0;
    this.count.textContent = "";
    if (on) this.status.textContent = "";
    for (const input of [...this.inputs(), ...this.warning.querySelectorAll("button")]) input.disabled = on;
    if (focused) (on ? this.stop : this.start).focus();
  }

  /** Cancels the search by ending the worker, which cannot be interrupted. */
  end() {
    this.desk?.end();
    this.desk = undefined;
  }
}
