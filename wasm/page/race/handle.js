// The one thing on the strip that the learner moves. It has a few positions, and is dragged, clicked or moved by keys.

import { el, setText } from "../lib/dom.js";
import { currentLayout } from "../lib/look.js";
import { placed } from "./lanes.js";

/**
 * @typedef {object} Setting
 * @property {"slider" | "spinbutton"} role Programs find a lesson's knob as its one slider, so an order is none.
 * @property {string} name
 * @property {string} valueText
 * @property {string} label on the handle
 * @property {number} place
 * @property {number} count of positions
 * @property {number | null} position null until one is chosen
 * @property {(place: number) => number | null} positionAt
 * @property {(position: number) => unknown} choose
 */

/** @type {Record<string, number>} Page Up and Page Down are left to a clicker. */
const moves = { ArrowLeft: -1, ArrowDown: -1, ArrowRight: 1, ArrowUp: 1, Home: -Infinity, End: Infinity };

export class Handle {
  label = el("span", {});
  grip = el("div", { class: "grip", "aria-hidden": "true" }, this.label);
  /** @type {HTMLElement} */
  box = el("div", { id: "race-handle", tabindex: 0, "aria-valuemin": 0 }, this.grip);
  /** @type {Setting | undefined} */
  setting;
  /** @type {{place: number, position: number | null} | undefined} */
  drag;

  constructor() {
    const { box } = this;
    box.addEventListener("pointerdown", (event) => {
      if (event.button !== 0 || !this.setting) return;
      box.setPointerCapture(event.pointerId);
      this.drag = { place: this.setting.place, position: this.setting.position };
      if (!this.grip.contains(/** @type {Node} */ (event.target))) this.follow(event);
    });
    box.addEventListener("pointermove", (event) => this.follow(event));
    box.addEventListener("lostpointercapture", () => this.release());
    box.addEventListener("keydown", (event) => this.key(event));
  }

  /** @param {PointerEvent} event */
  follow({ clientX }) {
    const { drag, setting } = this;
    if (!drag || !setting) return;
    const { left, width } = this.box.getBoundingClientRect();
    drag.place = Math.max(0, Math.min(1, (clientX - left) / width));
    placed(this.box, drag.place);
    const position = setting.positionAt(drag.place);
    if (position === null || position === drag.position) return;
    drag.position = position;
    setting.choose(position);
  }

  /** Has the handle go to where the engine has put it. */
  release() {
    this.drag = undefined;
    if (this.setting) placed(this.box, this.setting.place);
    if (currentLayout() === "present") setTimeout(() => this.box.blur()); // some clickers send the arrow keys
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const { setting } = this;
    const modified = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
    if (!setting || modified || !(event.key in moves)) return;
    event.preventDefault();
    const last = setting.count - 1;
    const position = Math.max(0, Math.min(last, Math.round((setting.position ?? last / 2) + moves[event.key])));
    if (position !== setting.position) setting.choose(position);
  }

  /** @param {Setting} setting */
  show(setting) {
    const { box } = this;
    this.setting = setting;
    box.setAttribute("role", setting.role);
    box.setAttribute("aria-label", setting.name);
    box.setAttribute("aria-valuemax", String(setting.count - 1));
    box.setAttribute("aria-valuetext", setting.valueText);
    if (setting.position === null) box.removeAttribute("aria-valuenow");
    else box.setAttribute("aria-valuenow", String(setting.position));
    setText(this.label, setting.label);
    placed(box, this.drag?.place ?? setting.place);
  }

  remove() {
    this.setting = this.drag = undefined;
    this.box.remove();
  }
}
