// Without a graphics card a picture comes later than its words. Under a cure's title, the picture before it would be
// read as that cure's result, so it is hidden until the new one is painted.

import { element } from "../lib/controls.js";

/** @import { State } from "../protocol.js" */

export class StalePicture {
  hidden = false;
  cure = "";
  changes = 0;

  /**
   * @param {object} needs
   * @param {() => Promise<unknown>} needs.painted resolves when the stage shows the present state
   * @param {() => void} needs.onShown
   */
  constructor({ painted, onShown }) {
    this.painted = painted;
    this.onShown = onShown;
  }

  /** @param {State} state */
  render({ scene, seed, cure }) {
    const now = cure ? `${scene} ${cure.changed.variant} ${seed} ${cure.shown}` : "";
    const changed = now !== this.cure;
    this.cure = now;
    if (changed && cure) this.hideUntilPainted();
  }

  async hideUntilPainted() {
    const change = ++this.changes;
    this.setHidden(true);
    await this.painted();
    if (change !== this.changes) return;
    this.setHidden(false);
    this.onShown();
  }

  /** @param {boolean} hidden */
  setHidden(hidden) {
    this.hidden = hidden;
    element("picture").style.visibility = hidden ? "hidden" : "";
  }
}
