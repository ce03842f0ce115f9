// The cards that a lesson ends on: what to remember, with its variants to try and their shares of bad runs, and what really happened.

import { following, happened, happenedTitle, logsOfSource, recording } from "../lesson/ending.js";
import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { thousands, variantName } from "../lib/format.js";
import { learning } from "../lib/learning.js";
import { Overflow } from "./overflow.js";

/** @import { Finds } from "../explore/finds.js" */
/** @import { BadRuns, CatalogueEntry, Lesson, State, Variant } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Steps } from "./steps.js" */

/** Between two slices of counting the page has time for the viewer. */
const restMs = 8;

/** Of more variants than this, the cards have room for the names only. */
const mostTold = 6;

/** @param {Variant} variant */
const gravity = (variant) => ["clean", "timeout", "anomaly"].indexOf(variant.outcome);

export class Closing {
  /** @type {Map<string, BadRuns | null>} the variants that were tried, and how far each is counted */
  tried = new Map();
  /** @type {Map<string, HTMLElement>} */
  results = new Map();
  lesson = "";
  shown = "";
  timer = 0;
  overflow = new Overflow(element("closing"));

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {() => void} needs.refresh
   * @param {Finds} needs.finds
   * @param {Steps} needs.steps
   */
  constructor({ simulator, act, refresh, finds, steps }) {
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
    const run = JSON.stringify([state.scene, state.file, lesson.settings.filter((s) => s.value !== s.default)]);
    if (run !== this.lesson) this.tried.clear();
    this.lesson = run;
    const closing = this.steps.closing(state), solved = learning() && !!state.challenge?.solved;
    const trying = learning() && !closing && !state.live && this.tried.size > 1;
    if (closing && !this.tried.has(state.variant)) this.tried.set(state.variant, null);
    const shown = JSON.stringify([state.version, closing && this.steps.card, solved, trying]);
    if (shown === this.shown) return;
    this.shown = shown;
    element("closing").hidden = !closing;
    document.body.classList.toggle("closed", closing);
    fill(element("onward"), ...(closing || solved ? this.onward(state, solved || !this.steps.cardFollows) : []), trying && button("Results", () => {
      this.steps.close();
      this.refresh();
    }, { class: "big", title: "Back to the closing card, with this variant's share of bad runs" }));
    clearTimeout(this.timer);
    if (!closing) return;
    const box = element("closing"), { catalogue } = this.simulator, last = this.steps.card === "happened";
    this.results.clear();
    box.setAttribute("aria-label", last ? happenedTitle : "What to remember");
    box.setAttribute("aria-live", last ? "polite" : "off"); // the caption stays as it is there, and no count runs
    fill(box, last ? happened(lesson, recording(catalogue, state) || logsOfSource(catalogue, state, lesson)) : this.summary(state, lesson));
    box.scrollTop = 0;
    this.overflow.changed();
    this.count();
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  summary(state, lesson) {
    const variants = lesson.recorded || this.finds.has(state) || lesson.variants.length < 2 ? [] : lesson.variants;
    const cures = variants[0]?.outcome !== "clean" && variants.some((v) => v.outcome === "clean");
    const worse = cures ? variants.filter((v) => gravity(v) > gravity(variants[0])) : [], offered = variants.filter((v) => !worse.includes(v));
    const counted = lesson.variants.some((v) => v.outcome !== "clean"); // else bad runs are not what the lesson is about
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
    this.showResult(variant.id);
    const attempt = () => this.attempt(variant);
    return el("li", {}, el("button", { type: "button", "data-variant": variant.id, title: variant.text, "aria-current": variant.id === state.variant && "true", onclick: attempt },
      el("b", {}, variant.id === "default" && !variant.title ? "as it is" : variantName(variant)), el("span", { class: "does" }, variant.text), result));
  }

  /** @param {Variant} variant */
  attempt({ id }) {
    if (!this.tried.has(id)) this.tried.set(id, null);
    if (this.act({ type: "try", variant: id })) element("step").focus();
  }

  /** Counts the bad runs of the variants that were tried, side by side. */
  count() {
    const open = [...this.tried].filter(([id, runs]) => this.results.has(id) && (!runs || runs.done < runs.of));
    const [id] = open.sort(([, a], [, b]) => (a?.done ?? 0) - (b?.done ?? 0))[0] ?? [];
    if (id === undefined || this.simulator.stopped) return;
    const runs = this.simulator.query("badRuns", id);
    if (!runs) return;
    this.tried.set(id, runs);
    this.showResult(id);
    this.timer = setTimeout(() => this.count(), restMs);
  }

  /** @param {string} id */
  showResult(id) {
    const runs = this.tried.get(id), result = this.results.get(id);
    if (!runs || !result) return;
    const bad = runs.wrong + runs.timed_out, all = runs.done === runs.of;
    const verdict = runs.wrong && runs.timed_out ? "Wrong or no answers" : runs.wrong ? "Wrong answers" : bad ? "Timeouts" : all ? "No bad run" : "Counting…";
    fill(result, el("strong", { class: bad ? "bad" : all && "good" }, verdict), `${thousands(bad)} of ${thousands(runs.done)} runs`);
  }
}
