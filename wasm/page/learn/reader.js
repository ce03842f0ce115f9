// The dialog in which a learner reads the glossary, or the whole lesson as one page.

import { button, element } from "../lib/controls.js";
import { el } from "../lib/dom.js";
import { paint } from "../present/remote.js";

/** @import { Simulator } from "../runtime/simulator.js" */

export class Reader {
  box = /** @type {HTMLDialogElement} */ (element("reader"));
  /** A picture takes a moment to draw, so each is drawn only when it comes near the reader's view. */
  pictures = new IntersectionObserver((entries) => this.draw(entries), { root: this.box, rootMargin: "400px" });

  /** @param {{simulator: Simulator}} needs */
  constructor({ simulator }) {
    this.simulator = simulator;
    this.box.addEventListener("close", () => this.pictures.disconnect());
  }

  /** Shows the glossary terms of the open lesson's system, in alphabetical order. */
  showGlossary() {
    const { system } = this.simulator.lesson;
    const terms = this.simulator.query("glossary").filter((term) => term.systems?.includes(system) ?? true);
    terms.sort((a, b) => a.forms[0].localeCompare(b.forms[0], "en"));
    const rows = terms.map((term) => el("p", {}, el("b", {}, term.forms[0]), `: ${term.meaning}`));
    this.show("Glossary", [el("h1", {}, "Glossary"), ...rows]);
  }

  /**
   * Shows the lesson's handout. Its HTML is safe to insert, because the simulator has escaped all of the scene's text.
   */
  showLesson() {
    const handout = new DOMParser().parseFromString(this.simulator.query("handout"), "text/html");
    this.show("The lesson as one page", [...handout.querySelectorAll("main > *")]);
    for (const canvas of this.box.querySelectorAll("canvas")) this.pictures.observe(canvas);
  }

  /**
   * @param {string} name the dialog's accessible name
   * @param {Element[]} content
   */
  show(name, content) {
    this.box.setAttribute("aria-label", name);
    const close = button("Close", () => this.box.close(), { class: "small-btn main" });
    this.box.replaceChildren(close, el("article", {}, ...content));
    this.box.showModal();
    this.box.scrollTop = 0;
  }

  /** @param {IntersectionObserverEntry[]} entries */
  draw(entries) {
    for (const { target } of entries.filter((entry) => entry.isIntersecting)) {
      const canvas = /** @type {HTMLCanvasElement} */ (target);
      this.pictures.unobserve(canvas);
      paint(canvas, this.simulator.go.stopPicture(Number(canvas.dataset.stop), 1));
    }
  }
}
