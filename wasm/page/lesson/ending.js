// What a lesson or a challenge ends with: what to remember, what really happened, and the way on.

import { el } from "../lib/dom.js";

/** @import { CatalogueEntry, Lesson, Onward, State } from "../protocol.js" */

/** @param {string} id */
export const sceneLink = (id) => `#scene=${encodeURIComponent(id)}`;

/** @param {CatalogueEntry} entry of a course */
export const courseLink = ({ id, opens }) => sceneLink(id) + (opens ? `&variant=${encodeURIComponent(opens)}` : "");

/**
 * Lists the problems that a lesson leaves to others, each with a link to its lesson.
 * @param {CatalogueEntry[]} catalogue
 * @param {Lesson} lesson
 */
export function leads(catalogue, lesson) {
  const item = (/** @type {Lesson["leads_to"][number]} */ { scene, text }) => {
    const entry = catalogue.find(({ id }) => id === scene);
    return el("li", {}, text, " ", entry && el("a", { href: courseLink(entry) }, entry.title));
  };
  return lesson.leads_to.length > 0 && el("ul", { class: "leads" }, ...lesson.leads_to.map(item));
}

/** @param {Lesson} lesson */
export const remember = (lesson) => lesson.remember.length > 0 &&
  el("div", { class: "remember" }, el("h3", {}, "What to remember"), el("ul", {}, ...lesson.remember.map((text) => el("li", {}, text))));

/**
 * Returns what happened to the real system, with the source.
 * @param {Lesson} lesson
 * @param {HTMLElement | false} logs what leads to its recorded logs
 */
export const happened = (lesson, logs) => el("div", { class: "happened" },
  el("h2", {}, "In the real system"), ...lesson.happened.map((text) => el("p", {}, text)),
  !!lesson.today && el("p", {}, el("b", {}, "Today: "), lesson.today), el("div", { class: "links" }, source(lesson.source), logs));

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
 * Returns links to the real logs that have the lesson's source, if there are any.
 * @param {CatalogueEntry[]} catalogue
 * @param {State} state
 * @param {Lesson} lesson
 */
export function logsOfSource(catalogue, state, lesson) {
  const logs = catalogue.filter((entry) => entry.kind === "recorded" && entry.source === lesson.source && entry.id !== state.scene);
  return logs.length > 0 && el("p", {}, "In real logs: ",
    ...logs.flatMap((entry, i) => [i ? " · " : "", el("a", { href: sceneLink(entry.id) }, entry.title)]));
}

/**
 * Returns a link to the real logs of the lesson's fault, if it has any.
 * @param {CatalogueEntry[]} catalogue
 * @param {State} state
 */
export function recording(catalogue, state) {
  const id = catalogue.find((entry) => entry.id === state.scene)?.recording, logs = catalogue.find((entry) => entry.id === id);
  return !!logs && el("p", { class: "recording" }, "The same fault in real logs: ",
    el("a", { href: sceneLink(logs.id) }, logs.title));
}

/**
 * Returns where a lesson's end leads, and what a button calls that.
 * @param {Onward} onward
 */
export function onwardLink({ next, ends_course }) {
  if (next) return { href: courseLink(next), name: next.challenge ? "Challenge" : "Next lesson" };
  return ends_course ? { href: "#results", name: "Your results" } : { href: "#course", name: "All lessons" };
}

/** @param {Onward} onward */
export function nextLesson(onward) {
  const { href, name } = onwardLink(onward);
  return el("a", { class: "next", rel: "next", href }, onward.next ? `Next: ${onward.next.title}` : name);
}
