// What a cure adds to the stage. Its last screen has the outcomes without and with the change on two cards: what the
// client was told, the measured figures, and a dot for each seed or, where chance plays no part, the deciding picture.
// Above the diagram of a race, the cards' titles are buttons that switch the change off and on.

import { element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";
import { paint } from "../present/remote.js";

/** @import { Lesson, Pair, Side, State, View } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */

/**
 * Says how many runs go wrong on one side of the comparison, either without or with the fix.
 * @param {Side} side
 */
export function sideCount(side) {
  return `${side.bad_name}: ${side.bad.length ? side.share : "counting…"}`;
}

/** The card of one of the two compared variants. */
class Outcome {
  title = el("button", { type: "button", class: "title", onclick: () => this.turn() });
  told = el("div", { class: "told" });
  costs = el("dl", { class: "costs" });
  count = el("strong", {});
  dots = el("div", { class: "dots", role: "listbox", tabindex: 0, "aria-orientation": "horizontal" });
  picture = el("canvas", { role: "img" });
  under = el("div", { class: "under" }, this.told, this.costs, el("p", { class: "count" }, this.count), this.dots, this.picture);
  card = el("div", { class: "outcome" }, this.title, this.under);
  answered = "";
  counted = "";
  priced = "";
  drawn = "";
  seed = 0;

  /**
   * @param {"original" | "changed"} name
   * @param {(seed: number) => void} open
   * @param {() => void} turn
   */
  constructor(name, open, turn) {
    this.name = name;
    this.turn = turn;
    this.card.dataset.side = this.title.dataset.side = name;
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
   */
  render(cure, seed) {
    const side = cure[this.name], hasCards = cure.shown === "both";
    setText(this.title, side.title);
    this.title.disabled = hasCards;
    this.title.ariaPressed = hasCards ? null : String(cure.shown === this.name);
    this.under.hidden = !hasCards;
    if (!hasCards) return;
    this.showAnswers(side);
    setText(this.count, sideCount(side));
    this.count.classList.toggle("bad", side.bad.includes(true));
    this.dots.hidden = !cure.by_chance;
    this.picture.hidden = cure.by_chance;
    if (cure.by_chance) this.showDots(side, cure.of);
    this.seed = !cure.dragged && seed <= side.bad.length ? seed : 0;
    for (const dot of this.dots.querySelectorAll("[aria-selected]")) dot.removeAttribute("aria-selected");
    const dot = this.dots.children[this.seed - 1];
    dot?.setAttribute("aria-selected", "true");
    if (dot) this.dots.setAttribute("aria-activedescendant", dot.id);
    else this.dots.removeAttribute("aria-activedescendant");
    this.showCosts(side);
  }

  /**
   * Draws the deciding picture, unless it is hidden or is there already.
   * @param {State} state
   * @param {Simulator} simulator
   */
  showPicture({ cure, scene, seed }, simulator) {
    const widestPixels = 1400, side = cure?.[this.name], { clientWidth: width, clientHeight: height } = this.picture;
    if (!side || !width) {
      this.drawn = "";
      return;
    }
    const drawn = JSON.stringify([scene, seed, side.variant, side.answers, width, height, document.documentElement.dataset.theme]);
    if (drawn === this.drawn) return;
    this.drawn = drawn;
    this.picture.ariaLabel = side.sentence;
    const ratio = Math.min(widestPixels / width, Math.max(2, devicePixelRatio));
    const picture = simulator.go.outcomePicture(this.name === "changed", width, height, ratio);
    this.picture.style.visibility = picture ? "" : "hidden";
    paint(this.picture, picture);
  }

  /** @param {Side} side */
  showAnswers({ told, answers }) {
    const answered = JSON.stringify([told, answers]);
    if (answered === this.answered) return;
    this.answered = answered;
    fill(this.told, !!told && el("p", {}, told),
      ...answers.map(({ text, bad }) => el("p", { class: bad ? "answer bad" : "answer" }, text)));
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
        "aria-label": name, title: `${name}. Click to see its answers.` });
    }));
  }

  /** @param {Side} side */
  showCosts({ costs }) {
    if (JSON.stringify(costs) === this.priced) return;
    this.priced = JSON.stringify(costs);
    fill(this.costs, ...costs.flatMap(({ label, figure, part }) => {
      const bar = el("i", {});
      bar.style.setProperty("--part", String(part));
      return [el("dt", {}, `${label} (median)`), el("dd", {}, el("b", {}, figure), bar)];
    }));
  }
}

export class CurePanel {
  box = element("cure");
  /** @type {State | undefined} */
  state;

  /** @param {{act: Dispatch, simulator: Simulator}} needs */
  constructor({ act, simulator }) {
    this.act = act;
    this.simulator = simulator;
    this.outcomes = /** @type {const} */ (["original", "changed"]).map((name) =>
      new Outcome(name, (seed) => this.pick(seed), () => this.turn(name)));
    this.box.append(...this.outcomes.map(({ card }) => card));
    const sizes = new ResizeObserver(() => this.drawPictures());
    for (const { picture } of this.outcomes) sizes.observe(picture);
    new MutationObserver(() => this.drawPictures()).observe(document.documentElement, { attributeFilter: ["data-theme"] });
  }

  drawPictures() {
    const { state } = this;
    if (state && !this.simulator.stopped) for (const outcome of this.outcomes) outcome.showPicture(state, this.simulator);
  }

  /**
   * Shows the outcomes of another seed. Back then leads through that run.
   * @param {number} seed
   */
  pick(seed) {
    const cure = this.state?.cure;
    if (cure) this.act({ type: "cure", variant: cure.changed.variant, seed, step: cure.steps });
  }

  /** @param {"original" | "changed"} side the run to show in the race diagram */
  turn(side) {
    const { state } = this;
    if (state?.cure) this.act({ ...sameCure(state), on: side === "original" });
  }

  /**
   * @param {State} state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render(state, _lesson, { race }) {
    const { cure } = (this.state = state);
    const hasCards = cure?.shown === "both", isShown = !!cure && (hasCards || !!race);
    const focused = document.activeElement, hadFocus = this.box.contains(focused);
    this.box.hidden = !isShown;
    this.box.classList.toggle("both", hasCards);
    document.body.classList.toggle("with-cure", !!cure);
    document.body.classList.toggle("cure-of-race", !!cure && !!race);
    if (isShown) for (const outcome of this.outcomes) outcome.render(cure, state.seed);
    if (hasCards) queueMicrotask(() => this.drawPictures());
    if (hadFocus && !focused?.matches(":not(:disabled,[hidden] *)")) element("step").focus();
  }
}

/**
 * Returns the intent that shows the open cure with the same runs.
 * @param {State} state
 * @returns {import("../protocol.js").Intent & {type: "cure"}}
 */
export function sameCure({ cure, seed }) {
  return { type: "cure", variant: cure?.changed.variant, seed: cure?.chosen ? seed : undefined, dragged: cure?.dragged };
}
