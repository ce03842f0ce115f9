// The card that covers the stage on some screens.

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
    // On the screen that tests a drill's fix, the counts of runs change too often for a screen reader to speak them.
    box.setAttribute("aria-live", state.screen === "drill-trial" ? "off" : "polite");
    document.body.classList.toggle("with-card", !!card);
    fill(box, fresh);
    box.scrollTop = 0;
    this.overflow.changed();
    if (hadFocus) (view.step || !card ? element("step") : box).focus({ preventScroll: true });
  }
}

/**
 * Replaces only the nodes that differ, so that an updated count does not replace a button that the user is pressing.
 * @param {ChildNode} shown
 * @param {ChildNode} fresh
 */
function update(shown, fresh) {
  // Keep a drawn canvas, although its size attributes differ.
  if (shown instanceof HTMLCanvasElement && fresh instanceof HTMLCanvasElement) return;
  const alike = shown.cloneNode().isEqualNode(fresh.cloneNode()) && shown.childNodes.length === fresh.childNodes.length;
  if (alike) [...fresh.childNodes].forEach((child, i) => update(shown.childNodes[i], child));
  else shown.replaceWith(fresh);
}
