// The controls of the screen that compares the runs without and with a fix. Each picture has a title above it, and
// below it a dot for each seed and the costs. A lesson about two racing events has a single diagram instead, and its
// titles are buttons that switch the fix off and on.

import { element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";

/** @import { Lesson, Pair, Side, State, View } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

/**
 * Says how many runs go wrong on one side of the comparison, either without or with the fix.
 * @param {Side} side
 */
export function sideCount(side) {
  return side.bad_name + afterBadName(side);
}

/** @param {Side} side */
function afterBadName({ bad, share }) {
  return bad.length ? `: ${share}` : ": counting…";
}

/** The title, dots and costs of one of the two compared runs. */
class Half {
  title = el("button", { type: "button", class: "title", onclick: () => this.turn() });
  badName = el("span", {});
  share = el("span", {});
  count = el("strong", {}, this.badName, this.share);
  dots = el("div", { class: "dots", role: "listbox", tabindex: 0, "aria-orientation": "horizontal" });
  costs = el("dl", { class: "costs" });
  under = el("div", { class: "under" }, el("p", {}, this.count, el("span", { class: "how" }, "Choose a run to see it")),
    this.dots, this.costs);
  counted = "";
  priced = "";
  seed = 0;

  /**
   * @param {"original" | "changed"} name
   * @param {(seed: number) => void} open
   * @param {() => void} turn
   */
  constructor(name, open, turn) {
    this.name = name;
    this.turn = turn;
    this.under.dataset.side = this.title.dataset.side = name;
    this.dots.addEventListener("click",
      (/** @type {MouseEvent} */ { target }) =>
        target instanceof HTMLElement && target.dataset.seed && open(Number(target.dataset.seed)));
    this.dots.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      const seed = this.seedFor(event.key);
      if (seed === undefined) return;
      event.preventDefault();
      if (seed > 0 && seed <= this.dots.querySelectorAll("[data-seed]").length) open(seed);
    });
  }

  /**
   * Returns the seed that a key selects, or undefined for any other key. Enter cycles through the bad runs.
   * @param {string} key
   */
  seedFor(key) {
    const bad = [...this.dots.querySelectorAll(".bad")].map((dot) => Number(/** @type {HTMLElement} */ (dot).dataset.seed));
    const next = this.seed + 1, before = this.seed - 1;
    return { ArrowRight: next, ArrowDown: next, ArrowLeft: before, ArrowUp: before,
      Enter: bad.find((seed) => seed > this.seed) ?? bad[0] ?? 1 }[key];
  }

  /**
   * @param {Pair} cure
   * @param {number} seed the seed of the runs that are shown
   * @param {boolean} isRace whether the stage has the diagram of a race
   */
  render(cure, seed, isRace) {
    const side = cure[this.name], shown = cure.shown === "both" || cure.shown === this.name;
    setText(this.title, side.title);
    this.title.disabled = cure.shown === "both";
    this.title.setAttribute("aria-pressed", String(shown));
    this.under.hidden = !shown || isRace;
    if (isRace) return;
    setText(this.badName, side.bad_name);
    setText(this.share, afterBadName(side));
    this.count.classList.toggle("bad", side.bad.includes(true));
    this.showDots(side, cure.of);
    this.seed = seed <= side.bad.length ? seed : 0;
    for (const dot of this.dots.querySelectorAll("[aria-selected]")) dot.removeAttribute("aria-selected");
    const dot = this.dots.children[this.seed - 1];
    dot?.setAttribute("aria-selected", "true");
    if (dot) this.dots.setAttribute("aria-activedescendant", dot.id);
    else this.dots.removeAttribute("aria-activedescendant");
    this.showCosts(side);
  }

  /**
   * @param {Side} side
   * @param {number} all the number of runs once all have finished
   */
  showDots(side, all) {
    const counted = `${side.variant} ${side.bad.map(Number).join("")}`;
    if (counted === this.counted) return;
    this.counted = counted;
    this.dots.setAttribute("aria-label", `Runs of “${side.title}”. The arrow keys show another, and Enter the next bad one.`);
    this.dots.setAttribute("aria-busy", String(side.bad.length < all));
    this.dots.replaceChildren(...Array.from({ length: all }, (_, i) => {
      if (i >= side.bad.length) return el("i", { "aria-hidden": "true" });
      const name = `Run ${i + 1}${side.bad[i] ? ", which went wrong" : ""}`;
      return el("i", { id: `${this.name}-run-${i + 1}`, role: "option", class: side.bad[i] && "bad", "data-seed": i + 1,
        "aria-label": name, title: name });
    }));
  }

  /** @param {Side} side */
  showCosts({ costs }) {
    if (JSON.stringify(costs) === this.priced) return;
    this.priced = JSON.stringify(costs);
    fill(this.costs, ...costs.flatMap(({ label, figure, part }) => {
      const bar = el("i", {});
      bar.style.setProperty("--part", String(part));
      return [el("dt", {}, label), el("dd", {}, bar, `${figure} (median)`)];
    }));
  }
}

export class CurePanel {
  box = element("cure");
  /** @type {State | undefined} */
  state;
  dragged = false;

  /** @param {{act: Dispatch}} needs */
  constructor({ act }) {
    this.act = act;
    this.halves = /** @type {const} */ (["original", "changed"]).map((name) =>
      new Half(name, (seed) => this.show(name, seed), () => this.show(name)));
    this.box.append(...this.halves.map((half) => half.title), ...this.halves.map((half) => half.under));
  }

  /**
   * @param {"original" | "changed"} side the side to show if the stage is too narrow for both
   * @param {number} [seed]
   */
  show(side, seed) {
    const { state } = this;
    if (!state?.cure) return;
    const { chosen, changed: { variant } } = state.cure;
    const shownSeed = chosen ? state.seed : undefined;
    this.act({ type: "cure", variant, on: side === "original", seed: seed ?? shownSeed, dragged: this.dragged });
  }

  /**
   * @param {State} state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render(state, _lesson, { race }) {
    this.dragged = !!race?.dragged;
    const { cure } = (this.state = state);
    if (!cure && this.box.contains(document.activeElement)) element("step").focus();
    this.box.hidden = !cure;
    document.body.classList.toggle("with-cure", !!cure);
    document.body.classList.toggle("cure-of-race", !!cure && !!race);
    if (!cure) return;
    this.box.classList.toggle("both", cure.shown === "both");
    for (const half of this.halves) half.render(cure, state.seed, !!race);
  }
}
