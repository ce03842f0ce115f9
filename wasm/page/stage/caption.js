// The caption: one sentence, spoken by screen readers when it changes. The caption of a stop that did not occur is
// struck through.

import { element } from "../lib/controls.js";
import { el, fill, setText, unbroken } from "../lib/dom.js";
import { learning, valuesOnly } from "../lib/learning.js";
import { stopCounter } from "../lib/stopnumber.js";

/** @import { Lesson, State } from "../protocol.js" */

export class Caption {
  /** @type {string | undefined} The caption that was written last. */
  words;

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    const liveWord = state.live && (state.at_us < state.live.present_us ? "past" : "live");
    const counter = !state.between && (liveWord || stopCounter(state, lesson, "/"));
    setText(element("stop-number"), counter || `event ${state.event}`);
    const stop = !state.between && lesson.stops[state.position - 1];
    const missed = stop && !stop.occurred;
    const other = state.beside && state.at_us >= state.beside.parted_us ? state.beside.caption : "";
    const words = (missed ? `${stop.caption}\n${stop.instead}` : state.caption) + other;
    if (learning()) this.words = undefined; // In Learn, learn/text.js writes the caption.
    else if (words !== this.words) {
      this.words = words;
      element("caption").setAttribute("aria-live", "polite");
      element("caption").className = missed ? "missed" : lengthClass(words);
      element("caption").title = words.length > 80 ? words : "";
      fill(element("caption"), ...(missed ? struckThrough(stop) : unbroken(state.caption)));
      if (other) element("caption").append(el("span", { class: "other" }, ...unbroken(other)));
    }
    const hidesRoles = valuesOnly(state) || (learning() && state.drill && !state.drill.revealed);
    // state.twin describes the picture for screen readers. It names the nodes' roles, so omit it while those are
    // hidden.
    setText(element("twin"), hidesRoles ? "" : state.twin);
  }
}

/** @param {string} words */
function lengthClass({ length }) {
  if (length > 160) return "longest";
  if (length > 80) return "longer";
  return length > 72 ? "long" : "";
}

/** @param {Lesson["stops"][number]} stop a stop that did not occur */
function struckThrough({ caption, instead }) {
  return [el("s", {}, ...unbroken(caption)), el("span", { class: "instead" }, ...unbroken(instead))];
}
