// The card that lies over the stage on some screens.

import { Overflow } from "../learn/overflow.js";
import { element } from "../lib/controls.js";
import { fill } from "../lib/dom.js";
import { screens } from "./table.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Services } from "./table.js" */

export class Card {
  box = element("closing");
  overflow = new Overflow(this.box);
  screen = "";
  content = "";

  /** @param {Services} services */
  constructor(services) {
    this.services = services;
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, view) {
    const { box } = this;
    const { card, title = "" } = screens[state.screen];
    const screen = card ? `${state.screen} ${state.version}` : "";
    const content = card ? JSON.stringify([view, state.drill]) : "";
    const turned = screen !== this.screen;
    if (!turned && content === this.content) return;
    this.screen = screen;
    this.content = content;

    const fresh = card?.({ ...this.services, state, lesson, view });
    if (!turned && fresh && box.firstChild) {
      update(box.firstChild, fresh);
      this.overflow.changed();
      return;
    }
    const hadFocus = box.contains(document.activeElement);
    box.hidden = !card;
    box.setAttribute("aria-label", title);
    box.setAttribute("aria-live", state.screen === "drill-trial" ? "off" : "polite"); // its counts change all the time
    document.body.classList.toggle("with-card", !!card);
    fill(box, fresh);
    box.scrollTop = 0;
    this.overflow.changed();
    if (hadFocus) (view.step || !card ? element("step") : box).focus({ preventScroll: true });
  }
}

/**
 * Replaces only what differs, so that a count which comes in does not take a button from under the finger.
 * @param {ChildNode} shown
 * @param {ChildNode} fresh
 */
function update(shown, fresh) {
  if (shown instanceof HTMLCanvasElement && fresh instanceof HTMLCanvasElement) return; // its size was set as it was drawn
  const alike = shown.cloneNode().isEqualNode(fresh.cloneNode()) && shown.childNodes.length === fresh.childNodes.length;
  if (alike) [...fresh.childNodes].forEach((child, i) => update(shown.childNodes[i], child));
  else shown.replaceWith(fresh);
}
