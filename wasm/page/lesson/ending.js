// What a lesson or a challenge ends with: what to remember, what really happened, and the way on.

import { el } from "../lib/dom.js";

/** @import { CatalogueEntry, Lesson, State } from "../protocol.js" */

/** @param {Lesson} lesson */
export const remember = (lesson) => lesson.remember.length > 0 &&
  el("div", { class: "remember" }, el("h3", {}, "What to remember"), el("ul", {}, ...lesson.remember.map((text) => el("li", {}, text))));

export const happenedTitle = "This really happened";

/**
 * Returns what happened to the real system, with the source.
 * @param {Lesson} lesson
 * @param {HTMLElement | false} logs what leads to its recorded logs
 */
export const happened = (lesson, logs) => el("div", { class: "happened" },
  el("h2", {}, happenedTitle), ...lesson.happened.map((text) => el("p", {}, text)), el("div", { class: "links" }, source(lesson.source), logs));

/**
 * Names the ticket, as a link when it is an address.
 * @param {string} text
 */
export function source(text) {
  if (!text || text === "no ticket") return false;
  const jira = /^(KUDU|CASSANDRA)-\d+$/.test(text) ? `https://issues.apache.org/jira/browse/${text}` : text;
  const link = /^https:\/\//.test(jira) ? el("a", { href: jira, rel: "noreferrer noopener", target: "_blank" }, text) : text;
  return el("p", { class: "source small muted" }, "Source: ", link);
}

/**
 * Returns the lessons in their usual order: the user's own scenes come first, then the core path, then the other cases as the catalogue
 * has them, which keeps a series together.
 * @param {CatalogueEntry[]} catalogue
 */
function usualOrder(catalogue) {
  const rank = (/** @type {CatalogueEntry} */ entry) => (entry.own ? 0 : entry.core || catalogue.length);
  return catalogue.filter((entry) => entry.in_course && !entry.file).sort((a, b) => rank(a) - rank(b));
}

/**
 * Returns the lessons of the trainer's course if there is one. The front page's list is the page's only copy of it.
 * @param {CatalogueEntry[]} catalogue
 */
function order(catalogue) {
  const cards = [...document.querySelectorAll("#chosen-course [data-scene]")];
  return cards.length ? cards.flatMap((card) => catalogue.find((entry) => entry.id === card.getAttribute("data-scene")) ?? []) : usualOrder(catalogue);
}

/**
 * @param {CatalogueEntry[]} course
 * @param {string} scene
 */
function after(course, scene) {
  const at = course.findIndex((entry) => entry.id === scene);
  return at < 0 ? [] : course.slice(at + 1);
}

/**
 * Returns the lesson that follows.
 * @param {CatalogueEntry[]} catalogue
 * @param {State} state
 */
export const following = (catalogue, state) => after(order(catalogue), state.scene).at(0);

/**
 * Reports whether a trainer's course goes on with another lesson than the one that a built-in lesson's last words announce.
 * @param {CatalogueEntry[]} catalogue
 * @param {State} state
 */
export function leadsElsewhere(catalogue, state) {
  const [usual, chosen] = [usualOrder(catalogue), order(catalogue)].map((course) => after(course, state.scene).find((entry) => !entry.challenge));
  return usual !== chosen && !catalogue.find((entry) => entry.id === state.scene)?.own;
}

/**
 * Returns links to the real logs that have the lesson's source, if there are any.
 * @param {CatalogueEntry[]} catalogue
 * @param {State} state
 * @param {Lesson} lesson
 */
export function logsOfSource(catalogue, state, lesson) {
  const logs = catalogue.filter((entry) => entry.kind === "recorded" && entry.source === lesson.source && entry.id !== state.scene);
  return logs.length > 0 && el("p", {}, "In real logs: ", ...logs.flatMap((entry, i) => [i ? " · " : "", el("a", { href: `#scene=${encodeURIComponent(entry.id)}` }, entry.title)]));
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
