// The front page's example. The site has drawn its pictures into index.html, and its button leads from one to the next.
// Once the simulator has arrived, it plays the step that leads to each picture.

import { element } from "../lib/controls.js";
import { el, setText } from "../lib/dom.js";

/**
 * Returns the SVG of a step's frame, or "" once the step is over.
 * @typedef {(stop: number, micros: number, narrow: boolean) => string} DrawFrame
 */

/** The longest time that one frame may skip, so that a busy page slows the step down and leaves nothing out. */
const longestFrameMs = 100;

export class Example {
  box = element("hero");
  pictures = /** @type {HTMLElement[]} */ ([...this.box.children]);
  /** Covers the picture while a step plays. */
  motion = el("div", { id: "hero-motion", inert: true });
  /** In a shadow tree, a new frame does not make the browser check the page's many rules with :has() again. */
  frame = this.motion.attachShadow({ mode: "open" });
  shown = 0;
  inSight = false;
  request = 0;
  /** @type {DrawFrame | undefined} */
  drawFrame;

  constructor() {
    element("hero-act").hidden = false;
    element("hero-act").addEventListener("click", () => {
      this.show(this.after(this.shown));
      this.play();
    });
    new IntersectionObserver((entries) => (this.inSight = !!entries.at(-1)?.isIntersecting)).observe(this.box);
  }

  /**
   * Plays the first step, unless the visitor has already gone on from it.
   * @param {DrawFrame} drawFrame
   */
  animateWith(drawFrame) {
    this.drawFrame = drawFrame;
    if (this.shown === 0) this.play();
  }

  /** @param {number} index */
  after(index) {
    return (index + 1) % this.pictures.length;
  }

  /** @param {number} index */
  show(index) {
    this.shown = index;
    this.pictures.forEach((picture, i) => picture.setAttribute("aria-hidden", String(i !== index)));
    element("hero-caption").textContent = this.pictures[index].dataset.caption ?? "";
    element("hero-act").textContent = this.pictures[this.after(index)].dataset.action ?? "";
  }

  /** Plays the step to the picture that is shown. A step that nobody sees ends at once. */
  play() {
    cancelAnimationFrame(this.request);
    let playedMs = 0, before = 0;
    const advance = (/** @type {number} */ now) => {
      playedMs += before && Math.min(now - before, longestFrameMs);
      before = now;
      const frame = this.frameAt(playedMs);
      // A caption tells of the step's outcome, so until then the visitor's action stands in its place.
      const { action = "", caption = "" } = this.pictures[this.shown].dataset;
      setText(element("hero-caption"), frame && this.shown > 0 ? `${action}…` : caption);
      if (!frame) return this.motion.remove();
      this.frame.innerHTML = frame; // The simulator has escaped all text in the picture.
      if (!this.motion.isConnected) this.box.append(this.motion);
      this.request = requestAnimationFrame(advance);
    };
    advance(0);
  }

  /** @param {number} ms the time since the step began */
  frameAt(ms) {
    const isWanted = this.inSight && !document.hidden && !matchMedia("(prefers-reduced-motion: reduce)").matches;
    if (!isWanted || !this.drawFrame) return "";
    const wide = /** @type {Element} */ (this.pictures[this.shown].querySelector("svg"));
    return this.drawFrame(this.shown + 1, Math.round(1000 * ms), getComputedStyle(wide).display === "none");
  }
}
