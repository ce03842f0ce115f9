// The pictures of lessons in the front page's list and on the course's last screen. Drawing a picture means running its
// lesson, so they are drawn one at a time, and only when they scroll into view.

import { el } from "../lib/dom.js";
import { paint } from "../present/remote.js";

/** @import { Simulator } from "../runtime/simulator.js" */

/** The pause between two pictures, which keeps the page responsive. */
const pauseMs = 30;
const widestPixels = 900;

/** @param {string} id the lesson's id */
export const lessonPicture = (id) => el("canvas", { "data-picture": id, "aria-hidden": "true" });

export class Pictures {
  /** @type {Set<HTMLCanvasElement>} */
  inSight = new Set();
  /** @type {WeakMap<HTMLCanvasElement, string | undefined>} The theme in which each canvas was drawn. */
  drawn = new WeakMap();
  timer = 0;
  observer = new IntersectionObserver((entries) => this.notice(entries), { rootMargin: "200px" });

  /** @param {{simulator: Simulator}} needs */
  constructor({ simulator }) {
    this.simulator = simulator;
    new MutationObserver(() => this.drawSoon()).observe(document.documentElement, { attributeFilter: ["data-theme"] });
  }

  /** @param {{screen: string}} state */
  render({ screen }) {
    if (screen !== "course-end" && screen !== "front") return;
    for (const canvas of document.querySelectorAll("canvas[data-picture]")) this.observer.observe(canvas);
  }

  /** @param {IntersectionObserverEntry[]} entries */
  notice(entries) {
    for (const { target, isIntersecting } of entries) {
      const canvas = /** @type {HTMLCanvasElement} */ (target);
      if (isIntersecting) this.inSight.add(canvas);
      else this.inSight.delete(canvas);
      if (!canvas.isConnected) this.observer.unobserve(canvas);
    }
    this.drawSoon();
  }

  drawSoon() {
    this.timer ||= setTimeout(() => this.drawNext(), pauseMs);
  }

  drawNext() {
    this.timer = 0;
    const { theme } = document.documentElement.dataset;
    const canvas = [...this.inSight].find((c) => this.drawn.get(c) !== theme && c.clientWidth > 0);
    if (!canvas || this.simulator.stopped) return;
    this.drawn.set(canvas, theme);
    const pixels = Math.min(widestPixels, Math.round(canvas.clientWidth * Math.max(2, devicePixelRatio)));
    paint(canvas, this.simulator.go.lessonPicture(canvas.dataset.picture ?? "", pixels));
    this.drawSoon();
  }
}
