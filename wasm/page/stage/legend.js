// The legend, which explains only the symbols that are currently on the stage.

import { el, fill } from "../lib/dom.js";

/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Lesson, State } from "../protocol.js" */

export const legendTitle = "How to read the picture";

/**
 * @param {Simulator} simulator
 * @returns {HTMLElement}
 */
export function legendList(simulator) {
  return el("ul", { class: "legend small" }, ...simulator.query("legend").map(({ sample, shape, meaning }) => {
    const picture = el("i", { "aria-hidden": "true" });
    picture.innerHTML = sample; // The simulator draws it from constants.
    return el("li", {}, picture, el("div", {}, el("b", {}, shape), " ", el("span", {}, meaning)));
  }));
}

// The legend opens by itself where there is no note to read: before a lesson's first stop, and for logs. Otherwise the
// viewer opens and closes it.
export class Legend {
  shown = "";
  opensItself = false;
  /** @type {HTMLElement} */
  list = el("div");

  /** @param {{simulator: Simulator}} needs */
  constructor({ simulator }) {
    this.simulator = simulator;
    /** @type {HTMLDetailsElement} */
    this.box = el("details",
      { class: "marks", ontoggle: () => this.render(this.simulator.query("shortState"), this.simulator.lesson) },
      el("summary", {}, legendTitle), this.list);
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    const opens = !state.live && (lesson.trace || !state.position);
    if (opens !== this.opensItself) this.box.open = this.opensItself = opens;
    if (!this.box.open || state.playing || state.moving) return;
    const shown = JSON.stringify([lesson.version, state.event, state.at_us, state.show, state.diagram, state.selected,
      state.lanes, innerWidth, innerHeight]);
    if (shown !== this.shown) fill(this.list, legendList(this.simulator));
    this.shown = shown;
  }
}
