// Shows a lesson's progress as a bar and as text. The bar has one segment for each stop and each closing screen.
// While a cure is shown, it has the screens of that cure.

import { element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";
import { screens } from "../screens/table.js";
import { sameCure } from "../trial/cure.js";
import { placeOf } from "../lib/stopnumber.js";

/** @import { Lesson, Pair, State, View } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

/** With more segments than this, each would be thinner than the gaps between them. */
const mostParts = 200;

export class ProgressBar {
  bar = element("stops");
  shown = "";

  /** @param {{act: Dispatch}} needs */
  constructor({ act }) {
    this.act = act;
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, { progress, checks, path, path_stops: pathStops, numbered }) {
    const { cure } = state;
    const isAtStop = state.screen === "stop" && !state.drill && !state.attempt;
    const inSight = isAtStop ? lesson.stops[state.position_in_sight - 1] : pathStops[progress.at - 1];
    const reached = state.drill ? progress.at : inSight?.number;
    const shown = JSON.stringify(
      cure ? [cure.changed.title, cure.step, cure.steps, sameCure(state)] : [progress, checks, path, reached]);
    if (shown === this.shown) return;
    this.shown = shown;
    if (cure) {
      this.showCure(state, cure);
      return;
    }

    const { act } = this;
    const { stops, after, at } = progress;
    const name = state.drill ? "Check" : "Stop";
    const segment = (/** @type {number} */ position, /** @type {number} */ i) => {
      const { number } = pathStops[i], title = number ? `${name} ${number}` : position ? "Extra stop" : "The opening";
      const onclick = () => act(state.drill ? { type: "check", step: checks[i].stop } : { type: "leave", ...placeOf(pathStops[i]) });
      return { "data-stop": position, title, onclick };
    };
    const parts = [
      ...path.slice(0, stops).map(segment),
      // In a drill these segments cannot be clicked, so that a stray click does not reveal the solution.
      ...after.map((screen) => (state.drill ? { title: screens[screen].title } : {
        "data-screen": screen,
        title: screens[screen].title,
        onclick: () => act(screen === "knob" ? { type: "drag" } : { type: "screen", screen }),
      })),
    ];
    const place = reached === 0 ? "Extra stop" : reached ? `${name} ${reached} of ${numbered}` : "";
    this.show(parts, at, at > stops ? `Review ${at - stops} of ${after.length}` : place);
  }

  /**
   * @param {State} state
   * @param {Pair} cure
   */
  showCure(state, { changed, step, steps }) {
    const parts = Array.from({ length: steps }, (_, i) => ({
      "data-screen": "cure",
      "title": i + 1 < steps ? `Screen ${i + 1}` : "The outcomes",
      "onclick": () => this.act({ ...sameCure(state), step: i + 1 }),
    }));
    this.show(parts, step, `${changed.title} · ${step} of ${steps}`);
  }

  /**
   * @param {object[]} parts the attributes of each segment
   * @param {number} at how many segments have been reached
   * @param {string} position
   */
  show(parts, at, position) {
    const { bar } = this;
    setText(element("position"), at > 0 ? position : "");
    bar.classList.toggle("none", !parts.length);
    bar.setAttribute("aria-valuemax", String(parts.length));
    bar.setAttribute("aria-valuenow", String(at));
    bar.setAttribute("aria-valuetext", position);
    fill(bar, ...(parts.length > mostParts ? [] : parts.map((part, i) => el("i", { class: i < at && "reached", ...part }))));
  }
}
