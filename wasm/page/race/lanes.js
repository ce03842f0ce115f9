// The rows of a race: a lane for each racer, and below them where the axis begins and what came of it.

import { el } from "../lib/dom.js";

/** @import { Lane, Race } from "../protocol.js" */

/**
 * Puts an element at a place on the axis.
 * @template {HTMLElement} T
 * @param {T} element
 * @param {number} place
 */
export function placed(element, place) {
  element.style.setProperty("--place", String(place));
  return element;
}

/**
 * Returns a row with its name beside its part of the axis.
 * @param {string} kind
 * @param {(string | Node | false)[]} name
 * @param {(Node | false)[]} marks
 * @returns {HTMLElement}
 */
export function row(kind, name, marks) {
  return el("div", { class: `race-row ${kind}` }, el("p", { class: "name" }, ...name), el("div", { class: "axis" }, ...marks));
}

/** @param {Lane} lane */
export function laneRow({ text, place, when, happened, first, beyond }) {
  const kind = ["racer", happened && "done", beyond && "beyond", place > 0.7 && "far"].filter(Boolean).join(" ");
  const label = (first || !!when) && el("span", { class: "when" }, first && el("b", {}, when ? "first, " : "first"), when);
  return placed(row(kind, [text], [el("i", { class: "run-up" }), el("i", { class: "dot" }), label]), place);
}

/** @param {Race} race */
export function footRow({ origin, outcomes }) {
  const told = outcomes.map(({ text, bad, later }, i) => {
    const when = i > 0 ? " then " : later && "later ";
    return el("strong", { class: bad && "bad" }, !!when && el("small", {}, when), bad && "✗ ", text);
  });
  return el("div", { class: "race-foot" },
    el("span", { class: "origin" }, origin),
    el("p", { class: "outcomes" }, ...told),
    el("span", { class: "arrow" }, "time →"));
}
