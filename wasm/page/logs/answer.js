// Renders the summary of imported logs, and the warnings that no finding explains.

import { place, refsButton } from "../details/checkspane.js";
import { el } from "../lib/dom.js";
import { since, thousands } from "../lib/format.js";

/** @import { Lesson } from "../protocol.js" */
/** @import { GoTo } from "./goto.js" */
/** @typedef {{file: string, line: number}} Ref */
/** @typedef {{cluster: number, at: string, text: string, refs: Ref[] | null, alarm: boolean}} Headline */
/** @typedef {{node: string, count: number, first: string, last: string, sample: string, refs: Ref[]}} Warning */
/** @typedef {{headlines: Headline[] | null, warnings: Warning[]}} Report */

/** @param {Ref[] | null} refs */
const named = (refs) => (refs ?? []).map((r) => `${r.file}:${r.line}`);

/**
 * @param {Report} report
 * @param {Lesson} lesson
 */
const headlinesOf = (report, lesson) => (report.headlines ?? []).filter((h) => h.cluster === lesson.cluster);

/**
 * Lists the summary lines of the current cluster. Each links to its time and to its log lines.
 * @param {GoTo} goTo
 * @param {Lesson} lesson
 * @param {Report} report
 */
export function answer(goTo, lesson, report) {
  return el("ul", { class: "rows answer", "aria-label": "Summary" }, ...headlinesOf(report, lesson).map((h) => {
    const at = h.at ? Math.max(0, since(lesson, h.at)) : undefined;
    return el("li", {}, el("span", { class: h.alarm ? "x" : "muted", "aria-hidden": "true" }, h.alarm ? "✗" : "◆"),
      el("div", { class: "what" }, at !== undefined && place(goTo, lesson, at), el("span", {}, h.text),
        at !== undefined && refsButton(goTo, lesson, at, named(h.refs))));
  }));
}

/**
 * Returns the summary lines of the current cluster as plain text.
 * @param {Lesson} lesson
 * @param {Report} report
 */
export function answerText(lesson, report) {
  return headlinesOf(report, lesson)
    .map((h) => (h.refs?.length ? `${h.text} (${named(h.refs).slice(0, 2).join(", ")})` : h.text));
}

/**
 * Returns the row for one node's warnings of one message template.
 * @param {GoTo} goTo
 * @param {Lesson} lesson
 * @param {Warning} w
 * @param {string} name the name of the node that logged the warnings
 */
export function warningRow(goTo, lesson, w, name) {
  const at = Math.max(0, since(lesson, w.first));
  return el("li", {}, el("span", { class: "muted", "aria-hidden": "true" }, "!"),
    el("div", { class: "what" }, place(goTo, lesson, at), el("b", {}, warningCount(w, name)),
      el("span", { class: "muted" }, w.sample), refsButton(goTo, lesson, at, named(w.refs))));
}

/**
 * warningCount says who wrote a warning, how often, and until when.
 * @param {Warning} w
 * @param {string} name
 */
export function warningCount(w, name) {
  return w.count === 1 ? `${name}, once` : `${name}, ${thousands(w.count)} times until ${w.last.slice(11, 19)}`;
}
