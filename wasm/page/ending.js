// What a lesson or a challenge ends with: what to remember, and the way on.

import { el } from "./dom.js";

/** @import { App } from "./controls.js" */
/** @import { Lesson, State } from "./protocol.js" */

/** @param {Lesson} lesson */
export const remember = (lesson) => lesson.remember.length > 0 &&
  el("div", { class: "remember" }, el("h3", {}, "What to remember"), el("ul", {}, ...lesson.remember.map((text) => el("li", {}, text))));

/**
 * Returns the link to the next lesson. The user's own scenes are a course of their own.
 * @param {App} app
 * @param {State} state
 */
export function nextLesson({ catalogue }, state) {
  const own = catalogue.find((entry) => entry.id === state.scene)?.own;
  const course = catalogue.filter((entry) => entry.in_course && entry.own === own && !entry.file);
  const at = course.findIndex((entry) => entry.id === state.scene), next = at < 0 ? undefined : course[at + 1];
  if (!next) return el("a", { class: "next", href: "#course" }, at < 0 ? "To the course" : "This was the last one. To the course");
  return el("a", { class: "next", rel: "next", href: `#scene=${encodeURIComponent(next.id)}` }, `Next: ${next.title}`);
}
