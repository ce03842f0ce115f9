// A lesson's turning point. The learner picks a way, or puts two racers in order, and Step then plays what comes of it.

import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";

/** @import { Decision, Lesson, State, View, Way } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

export class DecisionPanel {
  box = element("decision");
  shown = "";

  /** @param {{act: Dispatch}} needs */
  constructor({ act }) {
    this.act = act;
  }

  /**
   * @param {State} _state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render(_state, _lesson, { decision }) {
    const open = decision?.open ? decision : null;
    if (JSON.stringify(open) === this.shown) return;
    this.shown = JSON.stringify(open);
    const hadFocus = this.box.contains(document.activeElement);
    this.box.hidden = !open;
    document.body.classList.toggle("with-decision", !!open);
    fill(this.box, ...(open ? this.content(open) : []));
    if (hadFocus && !open) element("step").focus();
  }

  /** @param {Decision} decision */
  content({ text, race, ways }) {
    const heading = el("h2", {}, el("small", {}, "You decide "), text);
    if (!race) return [heading, el("ul", {}, ...ways.map((way) => this.choice(way)))];
    const [first, second] = ways.toSorted((a, b) => Number(b.chosen) - Number(a.chosen));
    const swap = () => this.act({ type: "decide", variant: second.variant });
    heading.append(" ", el("span", {}, "Click one to swap them. Step plays this order."));
    return [heading, el("ol", {}, racer(first, 1, swap), racer(second, 2, swap))];
  }

  /** @param {Way} way */
  choice({ variant, text }) {
    const take = () => this.act({ type: "decide", variant, on: true });
    return el("li", {}, button(text, take, { "class": "way", "data-way": variant }));
  }
}

/**
 * @param {Way} way
 * @param {number} place
 * @param {() => unknown} swap
 */
function racer({ variant, text }, place, swap) {
  const row = button("", swap, { "class": "way", "data-way": variant, "data-key": variant });
  // With the pointer captured, a drag ends in a click too.
  row.addEventListener("pointerdown", (event) => row.setPointerCapture(event.pointerId));
  row.append(el("b", {}, `${place} `), el("span", {}, text), el("i", { "aria-hidden": "true" }, "↕"));
  return el("li", {}, row);
}

/**
 * Returns the button that tries another way, once the learner is past a decision. Of two, it plays the other at once.
 * @param {Decision} decision
 * @param {Dispatch} act
 */
export function otherWay({ race, ways }, act) {
  const ofTwo = ways.length === 2;
  const { variant } = ofTwo && ways[0].chosen ? ways[1] : ways[0];
  const name = ofTwo ? `Try the other ${race ? "order" : "way"}` : "Choose again";
  return button(name, () => act({ type: "decide", variant, on: ofTwo }), { class: "big", id: "other-way" });
}
