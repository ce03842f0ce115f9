// The buttons with which a learner chooses how a lesson continues at its decision. The keys 1 to 4 do the same.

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
  content({ text, ways }) {
    return [el("h2", {}, el("small", {}, "You decide "), text), el("ul", {}, ...ways.map((way, i) => this.choice(way, i + 1)))];
  }

  /**
   * @param {Way} way
   * @param {number} key
   */
  choice({ variant, text }, key) {
    const take = () => this.act({ type: "decide", variant, on: true });
    const choice = button(text, take, { "class": "way", "data-way": variant, "data-number": key, "aria-keyshortcuts": key });
    return el("li", {}, choice);
  }
}

/**
 * Returns the button that lets the learner choose again after a decision. If there are only two choices, it plays the
 * other one at once.
 * @param {Decision} decision
 * @param {Dispatch} act
 */
export function otherWay({ ways, race, invites }, act) {
  const ofTwo = ways.length === 2;
  const { variant } = ofTwo && ways[0].chosen ? ways[1] : ways[0];
  const name = race ? "Try the other order" : ofTwo ? "Try the other way" : "Choose again";
  const take = () => act(invites ? { type: "next" } : { type: "decide", variant, on: ofTwo });
  return button(name, take, { class: invites ? "big main" : "big", id: "other-way" });
}
