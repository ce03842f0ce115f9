// The scrubber, which lets the viewer drag through the step that was just played, and the button that plays it again.

import { button, element } from "../lib/controls.js";
import { el, setText } from "../lib/dom.js";
import { instant } from "../lib/format.js";
import { learning } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { preventFling } from "../lib/touch.js";
import { showsRun } from "../screens/table.js";

/** @import { State } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */

/**
 * The fraction of a step that an arrow key moves through. Page Up and Page Down are not handled, because a presenter's
 * clicker sends them to step.
 */
const stride = 0.04;
/** @type {Record<string, number>} */
const moves = { ArrowLeft: -stride, ArrowDown: -stride, ArrowRight: stride, ArrowUp: stride, Home: -1, End: 1 };

export class Scrubber {
  /**
   * The ARIA role is scrollbar and not slider, because scripts and screen readers expect a lesson's only slider to be
   * the one that changes its timing.
   */
  box = el("div", { id: "scrubber", role: "scrollbar", "aria-controls": "stage", "aria-orientation": "horizontal",
    "aria-valuenow": 100, tabindex: 0, "aria-label": "Position in this step", title: "Drag through this step",
    "aria-valuemin": 0, "aria-valuemax": 100 });
  share = 1;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {boolean} needs.reduced whether the viewer prefers reduced motion, with which a step only jumps
   */
  constructor({ simulator, act, reduced }) {
    this.again = button("Again", () => act({ type: "again" }), { class: "big", id: "again", hidden: reduced });
    this.simulator = simulator;
    this.act = act;
    const { box } = this;
    preventFling(box);
    // Do not take the focus on a drag, so that the arrow keys still step afterwards.
    box.addEventListener("mousedown", (/** @type {MouseEvent} */ event) => event.preventDefault());
    box.addEventListener("pointerdown", (/** @type {PointerEvent} */ event) => {
      if (event.button !== 0) return;
      box.setPointerCapture(event.pointerId);
      this.drag(event);
    });
    box.addEventListener("pointermove",
      (/** @type {PointerEvent} */ event) => box.hasPointerCapture(event.pointerId) && this.drag(event));
    box.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      const modified = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
      if (!(event.key in moves) || modified) return;
      event.preventDefault();
      this.go(Math.round((this.share + moves[event.key]) * 100) / 100);
    });
  }

  /** @param {PointerEvent} event */
  drag({ clientX }) {
    const { left, width } = this.box.getBoundingClientRect();
    this.go((clientX - left) / width);
  }

  /** @param {number} share */
  go(share) {
    this.act({ type: "scrub", slider: Math.max(0, Math.min(1, share)) });
  }

  /** @param {State} state */
  render(state) {
    const isLearner = learning() && !currentLayout();
    const isScripted = !state.live && (!state.trace || state.screen === "watch") && state.screen !== "drill-check";
    const atStop = isLearner && isScripted && showsRun(state);
    const share = atStop ? this.simulator.query("scrubbed") : null, { box } = this;
    if (share === null) {
      if (document.activeElement === box || document.activeElement === this.again) element("step").focus();
      box.remove();
      this.again.remove();
      return;
    }
    if (!box.isConnected) element("learn-why").after(box, this.again);
    this.share = share;
    box.style.setProperty("--share", String(share));
    if (state.moving) return; // A screen reader would speak every frame.
    box.setAttribute("aria-valuenow", String(Math.round(100 * share)));
    box.setAttribute("aria-valuetext",
      share < 1 ? `${Math.round(100 * share)} % of the way to stop ${state.in_sight}, ${instant(state.at_us)}`
        : `Stop ${state.in_sight}`);
    if (share < 1) setText(element("tempo-now"), instant(state.at_us));
  }
}
