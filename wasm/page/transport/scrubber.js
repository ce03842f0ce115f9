// The scrubber, which lets the viewer drag along the bar of stops, and the button that plays a step again.

import { button, element } from "../lib/controls.js";
import { el, setText, svg } from "../lib/dom.js";
import { instant } from "../lib/format.js";
import { learning } from "../lib/learning.js";
import { currentLayout } from "../lib/look.js";
import { preventFling } from "../lib/touch.js";
import { showsStop } from "../screens/table.js";
import { placeOf } from "../lib/stopnumber.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */

/**
 * The fraction of a step that an arrow key moves through. Page Up and Page Down are not handled, because a presenter's
 * clicker sends them to step.
 */
const stride = 0.04;
/** @type {Record<string, number>} */
const moves = { ArrowLeft: -stride, ArrowDown: -stride, ArrowRight: stride, ArrowUp: stride, Home: -1, End: 1 };

/** A press that moves fewer pixels than this is a click on a stop. */
const leastDrag = 3;

export class Scrubber {
  /**
   * The ARIA role is scrollbar and not slider, because scripts and screen readers expect a lesson's only slider to be
   * the one that changes its timing.
   */
  box = el("div", { id: "scrubber", role: "scrollbar", "aria-controls": "stage", "aria-orientation": "horizontal",
    "aria-valuenow": 100, tabindex: 0, "aria-label": "Position in this step", title: "Drag through the lesson",
    "aria-valuemin": 0, "aria-valuemax": 100 });
  bar = element("stops");
  share = 1;
  /** Whether the bar can be dragged on this screen. */
  draggable = false;
  /** The stop that the current step leads to. */
  inSight = 0;
  /** @type {View["path_stops"]} The stop of each segment of the bar. */
  pathStops = [];
  /** @type {number | undefined} where the pointer went down, until it is lifted */
  pressedAt;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {boolean} needs.reduced whether the viewer prefers reduced motion, with which a step only jumps
   */
  constructor({ simulator, act, reduced }) {
    const arrow = svg("svg", { viewBox: "0 0 22 22", "aria-hidden": "true" },
      svg("path", { d: "M18 13a7.3 7.3 0 1 1-1.2-6.4L19 9M19 4v5h-5" }));
    this.again = button("", () => act({ type: "again" }),
      { class: "big", id: "again", hidden: reduced, "aria-label": "Again", title: "Play this step again" });
    this.again.append(arrow);
    this.simulator = simulator;
    this.act = act;
    const { box, bar } = this;
    for (const target of [box, bar]) this.followPointer(target);
    box.addEventListener("click", (/** @type {MouseEvent} */ event) => this.go(shareOf(box, event.clientX)));
    box.addEventListener("keydown", (/** @type {KeyboardEvent} */ event) => {
      const modified = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
      if (!(event.key in moves) || modified) return;
      event.preventDefault();
      this.go(Math.round((this.share + moves[event.key]) * 100) / 100);
    });
  }

  /** @param {HTMLElement} target */
  followPointer(target) {
    preventFling(target);
    // Do not take the focus on a drag, so that the arrow keys still step afterwards.
    target.addEventListener("mousedown", (event) => event.preventDefault());
    target.addEventListener("pointerdown", (event) => {
      this.pressedAt = event.button === 0 && this.draggable ? event.clientX : undefined;
    });
    target.addEventListener("pointermove", (event) => {
      if (!event.buttons) this.pressedAt = undefined;
      if (this.pressedAt === undefined) return;
      const dragging = this.bar.hasPointerCapture(event.pointerId);
      if (!dragging && Math.abs(event.clientX - this.pressedAt) < leastDrag) return;
      // The bar takes the pointer, because the scrubber and the segments may be replaced during the drag.
      this.bar.setPointerCapture(event.pointerId);
      this.dragTo(event.clientX);
    });
  }

  /** @param {number} x */
  dragTo(x) {
    // The stop in sight may have no segment of its own, so the scrubber comes first.
    const within = this.box.isConnected ? shareOf(this.box, x) : -1;
    if (within >= 0 && within <= 1) {
      this.go(within);
      return;
    }
    const segments = /** @type {HTMLElement[]} */ ([...this.bar.querySelectorAll("[data-stop]")]);
    const segment = segments.findLast((one) => one.getBoundingClientRect().left <= x) ?? segments[0];
    const stop = segment ? Number(segment.dataset.stop) : this.inSight;
    // The segments of a cure name no stops, so a drag stays within its step.
    const share = segment || !this.bar.childElementCount ? shareOf(segment ?? this.bar, x) : within;
    if (stop !== this.inSight) this.act({ type: "leave", ...placeOf(this.pathStops[segments.indexOf(segment)]) });
    this.inSight = stop;
    if (this.simulator.query("scrubbed") !== null) this.go(share);
  }

  /** @param {number} share */
  go(share) {
    this.act({ type: "scrub", slider: Math.max(0, Math.min(1, share)) });
  }

  /**
   * @param {State} state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render(state, _lesson, { progress, path, path_stops: pathStops }) {
    this.pathStops = pathStops;
    const isLearner = learning() && !currentLayout();
    const isScripted = !state.live && (!state.trace || state.screen === "watch") && state.screen !== "drill-check";
    const atStop = isLearner && isScripted && showsStop(state);
    this.draggable = atStop && !state.drill;
    this.inSight = state.position_in_sight;
    const share = atStop ? this.simulator.query("scrubbed") : null, { box } = this;
    if (share === null) {
      if (document.activeElement === box || document.activeElement === this.again) element("step").focus();
      box.remove();
      this.again.remove();
      return;
    }
    if (!box.isConnected) {
      this.bar.after(box);
      element("learn-why").after(this.again);
    }
    // A bar with very many stops has no segments, and then stands for this one step.
    const segments = this.bar.childElementCount;
    const inLesson = path.includes(state.position_in_sight) ? path.indexOf(state.position_in_sight) : Math.max(0, progress.at - 1);
    const segment = state.cure ? state.cure.step - 1 : inLesson;
    box.style.setProperty("--segments", String(segments || 1));
    box.style.setProperty("--segment", String(segments ? segment : 0));
    this.share = share;
    box.style.setProperty("--share", String(share));
    if (state.moving) return; // A screen reader would speak every frame.
    box.setAttribute("aria-valuenow", String(Math.round(100 * share)));
    const stop = state.cure?.step ?? state.in_sight;
    box.setAttribute("aria-valuetext",
      share < 1 ? `${Math.round(100 * share)} % of the way to stop ${stop}, ${instant(state.at_us)}` : `Stop ${stop}`);
    if (share < 1) setText(element("tempo-now"), instant(state.at_us));
  }
}

/**
 * Returns how far across an element a position is, where 0 is its left edge and 1 its right.
 * @param {Element} box
 * @param {number} x
 */
function shareOf(box, x) {
  const { left, width } = box.getBoundingClientRect();
  return (x - left) / width;
}
