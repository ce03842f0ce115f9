// The controls on top of the sequence diagram of two racing events: the slider that changes their timing, and the
// button "How often?". The stage draws the diagram itself.

import { button, element } from "../lib/controls.js";
import { Slider } from "./handle.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

export class RaceDiagram {
  /** This element covers the stage, so that the nodes, which are not shown, cannot be clicked. */
  cover = element("race");
  often = button("How often?", () => this.act({ type: "often", on: !this.showsOften }), {
    class: "big learn-only", id: "how-often", hidden: true,
    title: "How many of 100 runs go wrong, at each position of the handle",
  });
  showsOften = false;

  /** @param {{act: Dispatch}} needs */
  constructor({ act }) {
    this.act = act;
    this.slider = new Slider((value) => act({ type: "drag", value }));
    element("transport").prepend(this.often);
  }

  /**
   * @param {State} _state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render(_state, _lesson, { race }) {
    const focused = document.activeElement;
    const hadFocus = this.cover.contains(focused) || focused === this.often;
    this.cover.hidden = !race;
    this.showsOften = !!race?.often;
    this.often.hidden = !race?.can_show_often;
    this.often.setAttribute("aria-pressed", String(this.showsOften));
    this.slider.show(race?.handle ?? null, this.cover);
    if (hadFocus && !focused?.getClientRects().length) element("step").focus();
  }
}
