// The hints of a challenge that were asked for. They have a row of their own, as the text has no room for them beside the goal.

import { el, fill } from "../lib/dom.js";
import { withNames } from "./names.js";

/** @import { Glossary } from "../lesson/glossary.js" */
/** @import { Lesson, State } from "../protocol.js" */

export class Hints {
  list = el("ol", {});
  box = el("section", { id: "hints", class: "learn-only", "aria-label": "Hints so far", "aria-live": "polite", tabindex: "0", hidden: true }, this.list);
  shown = "";

  /** @param {Glossary} glossary */
  constructor(glossary) {
    this.glossary = glossary;
    document.body.append(this.box);
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {number} count how many were asked for
   */
  render(state, lesson, count) {
    const hints = state.challenge && !state.challenge.solved ? state.challenge.hints.slice(0, count) : [];
    const shown = JSON.stringify(hints);
    if (shown !== this.shown) {
      this.box.hidden = !hints.length;
      fill(this.list, ...this.glossary.explain(hints.map((text) => el("li", {}, ...withNames(text, state, lesson.names)))));
      this.box.scrollTop = this.box.scrollHeight;
    }
    this.shown = shown;
  }
}
