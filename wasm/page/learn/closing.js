// The cards that a lesson ends on: what to remember, with its variants to try and their shares of bad runs, and what really happened.

import { following, happened, happenedTitle, logsOfSource, recording } from "../lesson/ending.js";
import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { variantName } from "../lib/format.js";
import { learning } from "../lib/learning.js";
import { Overflow } from "./overflow.js";
import { changesOf } from "./screens.js";

/** @import { Finds } from "../explore/finds.js" */
/** @import { CatalogueEntry, Lesson, State, Variant } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Steps } from "./steps.js" */

/** Of more variants than this, the cards have room for the names only. */
const mostTold = 6;

export class Closing {
  /** @type {Set<string>} variants */
  tried = new Set();
  /** @type {Map<string, HTMLElement>} */
  results = new Map();
  lesson = "";
  shown = "";
  overflow = new Overflow(element("closing"));

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {() => void} needs.refresh
   * @param {Finds} needs.finds
   * @param {Steps} needs.steps
   * @param {(variant: string) => void} needs.besideRecording opens a variant of an incident's simulation
   */
  constructor({ simulator, act, refresh, finds, steps, besideRecording }) {
    this.besideRecording = besideRecording;
    this.finds = finds;
    this.simulator = simulator;
    this.act = act;
    this.refresh = refresh;
    this.steps = steps;
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    const changed = state.leaving?.changed ?? lesson.settings.filter((s) => s.value !== s.default).map((s) => `${s.key}:${s.value}`);
    const run = JSON.stringify([state.scene, state.file, changed]);
    if (run !== this.lesson) this.tried.clear();
    this.lesson = run;
    const closing = this.steps.closing(state), solved = learning() && !!state.challenge?.solved;
    const trying = learning() && !closing && !state.live && !state.leaving && this.tried.size > 1;
    if (closing || state.cure) this.tried.add(state.variant);
    if (state.cure) this.tried.add(state.cure.original.variant);
    const shown = JSON.stringify([state.version, closing && this.steps.card, solved, trying, !!state.cure, this.steps.ended(state)]);
    if (shown !== this.shown) this.show(state, lesson, trying);
    this.shown = shown;
    for (const id of this.counted()) this.showResult(id);
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {boolean} trying whether a variant that was chosen on the card plays alone
   */
  show(state, lesson, trying) {
    const closing = this.steps.closing(state), solved = learning() && !!state.challenge?.solved;
    element("closing").hidden = !closing;
    document.body.classList.toggle("closed", closing);
    fill(element("onward"), ...(closing || solved ? this.onward(state, solved || this.steps.ended(state)) : []), trying && button("Results", () => {
      this.steps.close();
      this.refresh();
    }, { class: "big", title: "Back to the closing card, with this variant's share of bad runs" }),
    !!state.cure && button("Whole run", () => this.stepThrough(state), { class: "big", id: "whole-run", title: "Step through the run with this change" }));
    this.results.clear();
    if (!closing) return;
    const box = element("closing"), { catalogue } = this.simulator, last = this.steps.card === "happened";
    box.setAttribute("aria-label", last ? happenedTitle : "What to remember");
    box.setAttribute("aria-live", last ? "polite" : "off"); // the caption stays as it is there, and no count runs
    fill(box, last ? happened(lesson, recording(catalogue, state) || logsOfSource(catalogue, state, lesson)) : this.summary(state, lesson));
    box.scrollTop = 0;
    this.overflow.changed();
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  summary(state, lesson) {
    const { cures, worse, offered: changes } = changesOf(this.finds.has(state) ? { ...lesson, changes: [] } : lesson);
    const offered = changes.length + worse.length > 0 ? [lesson.variants[0], ...changes] : [];
    const counted = lesson.variants[0]?.counted || lesson.variants.some((v) => v.outcome !== "clean"); // else bad runs are not what the lesson is about
    const card = (/** @type {Variant} */ variant) => this.card(variant, state, counted);
    return el("div", {},
      el("h2", {}, lesson.remember.length ? "What to remember" : "The end"),
      ...(lesson.remember.length ? lesson.remember : [lesson.title]).map((text) => el("p", { class: "point" }, text)),
      ...(this.finds.has(state) ? this.finds.variants(state, lesson.variants, card, (v) => this.attempt(v)) : []),
      offered.length > 0 && el("h3", {}, cures ? "Now fix it. Which change helps?" : "What if it had been otherwise?"),
      offered.length > 0 && el("ul", { class: offered.length > mostTold ? "cures many" : "cures" }, ...offered.map(card)),
      worse.length > 0 && el("div", { class: "worse" }, el("h3", {}, "It could be worse"), el("ul", { class: "cures" }, ...worse.map(card))),
      !lesson.happened.length && recording(this.simulator.catalogue, state));
  }

  /**
   * @param {State} state
   * @param {boolean} ended whether Step leads no further, so that a link takes its place as the main button
   */
  onward(state, ended) {
    if (this.finds.has(state)) return this.finds.onward(state);
    const { catalogue } = this.simulator, next = following(catalogue, state);
    /** @type {(entry: CatalogueEntry | undefined, name: string, main: boolean) => HTMLElement} */
    const link = (entry, name, main) => el("a", { class: main ? "big main" : "big", "data-key": name, href: entry ? `#scene=${encodeURIComponent(entry.id)}` : "#course" }, name);
    if (!next?.challenge) return [link(next, next ? "Next lesson" : "All lessons", ended)];
    const lesson = following(catalogue, { ...state, scene: next.id });
    return [lesson && !lesson.challenge && link(lesson, "Skip it", false), link(next, "Challenge", ended)];
  }

  /**
   * @param {Variant} variant
   * @param {State} state
   * @param {boolean} counted whether it is to show its share of bad runs
   */
  card(variant, state, counted) {
    const tried = this.tried.has(variant.id);
    const result = el("span", { class: "result" }, tried ? (counted ? "Counting…" : "✓ Seen") : el("span", { class: "try" }, "Try it"));
    if (counted) this.results.set(variant.id, result);
    const attempt = () => this.attempt(variant);
    return el("li", {}, el("button", { type: "button", "data-variant": variant.id, title: variant.text, "aria-current": variant.id === state.variant && "true", onclick: attempt },
      el("b", {}, variant.id === "default" && !variant.title ? "as it is" : variantName(variant)), el("span", { class: "does" }, variant.text), result));
  }

  /**
   * Shows a change beside the original. The original itself, and a find without one of its commands, play alone.
   * @param {Variant} variant
   */
  attempt({ id }) {
    const paired = this.steps.cures(this.simulator.query("place")).includes(id);
    this.tried.add(id);
    if (this.act(paired ? { type: "cure", variant: id, on: true } : { type: "try", variant: id })) element("step").focus();
  }

  /**
   * Leaves a cure for the lesson with that change, at its first stop.
   * @param {State} state
   */
  stepThrough(state) {
    if (state.rehearsal) this.besideRecording(state.variant);
    else this.act({ type: "seek", step: 1 });
    element("step").focus();
  }

  /** Returns the variants whose bad runs the card shows. */
  counted() {
    return [...this.tried].filter((id) => this.results.has(id));
  }

  /** @param {string} id */
  showResult(id) {
    const { name, share, bad, done, of } = this.simulator.query("badRuns", id), result = this.results.get(id), text = `${bad} ${done}`;
    if (!done || !result || result.dataset.counted === text) return;
    result.dataset.counted = text;
    fill(result, el("strong", { class: bad ? "bad" : done === of && "good" }, bad || done === of ? name : "Counting…"), share);
  }
}
