// The handle is the slider in a race diagram that changes the timing of two racing events. The stage draws it, and this
// invisible element on top receives mouse, touch and keyboard input.

import { el } from "../lib/dom.js";
import { currentLayout } from "../lib/look.js";
import { preventFling } from "../lib/touch.js";

/** @import { Box, Handle } from "../protocol.js" */

/**
 * How many positions each key moves the slider. Page Up and Page Down are left out, because a presenter's clicker sends
 * them to step.
 * @type {Record<string, number>}
 */
const moves = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Home: -Infinity, End: Infinity };

/**
 * How each key moves the slider in a vertical diagram. Time runs downwards there, so the down arrow means later.
 * @type {Record<string, number>}
 */
const movesDown = { ...moves, ArrowUp: -1, ArrowDown: 1 };

/**
 * Positions an element over a box of the stage.
 * @param {HTMLElement} element
 * @param {Box} box
 * @param {Box} within the box of the element's parent
 */
function place(element, { left, top, width, height }, within) {
  const percent = (/** @type {number} */ share) => `${100 * share}%`;
  element.style.left = percent((left - within.left) / within.width);
  element.style.top = percent((top - within.top) / within.height);
  element.style.width = percent(width / within.width);
  element.style.height = percent(height / within.height);
}

export class Slider {
  grip = el("div", { class: "grip", "aria-hidden": "true" });
  /** @type {HTMLElement} */
  box = el("div", { id: "race-handle", role: "slider", tabindex: 0, "aria-valuemin": 0 }, this.grip);
  /** @type {Handle | null} */
  handle = null;
  /**
   * During a drag, how far from the centre of the slider's grip the pointer took hold, as a fraction of the slider's
   * length.
   * @type {number | undefined}
   */
  held;
  /** @type {number | undefined} the position that the pointer has reached, until the next frame shows it */
  wanted;
  /** @type {number | undefined} the position that was sent to the simulator, while the stage still shows another */
  ahead;

  /** @param {(value: string) => unknown} drag */
  constructor(drag) {
    const { box } = this;
    this.drag = drag;
    preventFling(box);
    box.addEventListener("pointerdown", (event) => this.take(event));
    box.addEventListener("pointermove", (event) => this.follow(event));
    box.addEventListener("lostpointercapture", () => this.release());
    box.addEventListener("keydown", (event) => this.key(event));
  }

  /**
   * Returns where along the track the pointer is, as a share of its length.
   * @param {PointerEvent} event
   */
  placeOf({ clientX, clientY }) {
    const { left, top, width, height } = this.box.getBoundingClientRect();
    return this.handle?.down ? (clientY - top) / height : (clientX - left) / width;
  }

  /** @param {PointerEvent} event */
  take(event) {
    const { handle } = this;
    if (event.button !== 0 || !handle) return;
    this.box.setPointerCapture(event.pointerId);
    this.held = event.target === this.grip ? this.placeOf(event) - handle.places[this.ahead ?? handle.position] : 0;
    this.follow(event);
  }

  /**
   * Follows the pointer. It sends at most one position per frame to the simulator.
   * @param {PointerEvent} event
   */
  follow(event) {
    const { handle, held } = this;
    if (held === undefined || !handle) return;
    const place = this.placeOf(event) - held;
    const distances = handle.places.map((other) => Math.abs(other - place));
    if (this.wanted === undefined) requestAnimationFrame(() => this.arrive());
    this.wanted = distances.indexOf(Math.min(...distances));
  }

  arrive() {
    const { wanted } = this;
    this.wanted = undefined;
    if (wanted !== undefined) this.moveTo(wanted);
  }

  release() {
    this.arrive();
    this.held = undefined;
    // Give up the focus, because some clickers send arrow keys.
    if (currentLayout() === "present") setTimeout(() => this.box.blur());
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const { handle } = this;
    const modified = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
    if (!handle || modified || !(event.key in moves)) return;
    event.preventDefault();
    const by = (handle.down ? movesDown : moves)[event.key];
    this.moveTo(Math.max(0, Math.min(handle.values.length - 1, (this.ahead ?? handle.position) + by)));
  }

  /** @param {number} position */
  moveTo(position) {
    const { handle } = this;
    if (!handle || position === (this.ahead ?? handle.position)) return;
    this.ahead = position;
    this.drag(handle.values[position]);
  }

  /**
   * While the stage is behind the hand, the grip is visible and stands where the hand is.
   * @param {boolean} isBehind
   */
  markBehind(isBehind) {
    if (!isBehind) this.ahead = undefined;
    this.box.setAttribute("aria-busy", String(isBehind));
    this.placeGrip();
  }

  placeGrip() {
    const { handle } = this;
    if (!handle) return;
    const { grip, track, places, position } = handle;
    const lead = places[this.ahead ?? position] - places[position];
    const moved = handle.down ? { top: grip.top + lead * track.height } : { left: grip.left + lead * track.width };
    place(this.grip, { ...grip, ...moved }, track);
  }

  /**
   * @param {Handle | null} handle
   * @param {HTMLElement} parent an element with the stage's position and size
   */
  show(handle, parent) {
    const { box } = this;
    this.handle = handle;
    if (!handle) {
      this.held = undefined;
      box.remove();
      return;
    }
    box.setAttribute("aria-label", handle.label);
    box.setAttribute("aria-orientation", handle.down ? "vertical" : "horizontal");
    box.setAttribute("aria-valuemax", String(handle.values.length - 1));
    box.setAttribute("aria-valuenow", String(handle.position));
    box.setAttribute("aria-valuetext", handle.value_text);
    place(box, handle.track, { left: 0, top: 0, width: 1, height: 1 });
    this.placeGrip();
    if (!box.isConnected) parent.append(box);
  }
}
