// What a lesson or a challenge ends with: what to remember, and the way on.

import { el } from "../lib/dom.js";

/** @import { CatalogueEntry, Lesson, State } from "../protocol.js" */

/** @param {Lesson} lesson */
export const remember = (lesson) => lesson.remember.length > 0 &&
  el("div", { class: "remember" }, el("h3", {}, "What to remember"), el("ul", {}, ...lesson.remember.map((text) => el("li", {}, text))));

/**
 * Returns the lesson that follows on the front page: the user's own scenes come first, then the core path, then the other cases.
 * @param {CatalogueEntry[]} catalogue
 * @param {State} state
 */
export function following(catalogue, state) {
  const rank = (/** @type {CatalogueEntry} */ entry) => (entry.own ? 0 : entry.core || catalogue.length);
  const course = catalogue.filter((entry) => entry.in_course && !entry.file).sort((a, b) => rank(a) - rank(b));
  const at = course.findIndex((entry) => entry.id === state.scene);
  return at < 0 ? undefined : course.at(at + 1);
}

/**
 * Returns a link to the real logs of the lesson's fault, if it has any.
 * @param {CatalogueEntry[]} catalogue
 * @param {State} state
 */
export function recording(catalogue, state) {
  const id = catalogue.find((entry) => entry.id === state.scene)?.recording, logs = catalogue.find((entry) => entry.id === id);
  return !!logs && el("p", { class: "recording" }, "The same fault in real logs: ", el("a", { href: `#scene=${encodeURIComponent(logs.id)}` }, logs.title));
}

/**
 * @param {CatalogueEntry[]} catalogue
 * @param {State} state
 */
export function nextLesson(catalogue, state) {
  const next = following(catalogue, state);
  if (!next) return el("a", { class: "next", href: "#course" }, "To the list of lessons");
  return el("a", { class: "next", rel: "next", href: `#scene=${encodeURIComponent(next.id)}` }, `Next: ${next.title}`);
}
