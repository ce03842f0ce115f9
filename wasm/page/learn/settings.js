// Shortens the Setup tab for a learner: it shows five settings, and folds the rest under More.

import { el } from "../lib/dom.js";
import { learning } from "../lib/learning.js";

/** @import { Lesson, Setting } from "../protocol.js" */

const shownAtFirst = 5;
/** The settings with a visible effect, which are listed first. A scene's other settings keep their order. */
const prominent = ["master-count", "member-count", "election-timeout", "tablet-servers", "read", "check-quorum",
  "workload", "paxos", "node-count", "replication-factor", "gossip", "echo"];

let unfolded = false;

/**
 * @param {Lesson} lesson
 * @param {(setting: Setting) => HTMLElement} field
 * @param {HTMLElement[]} rest the elements that follow the settings
 * @returns {HTMLElement[]}
 */
export function fewFirst(lesson, field, rest) {
  if (!learning()) return [...lesson.settings.map(field), ...rest];
  const fields = lesson.settings.toSorted((a, b) => Number(prominent.includes(b.key)) - Number(prominent.includes(a.key)))
    .map(field);
  const more = el("details", { open: unfolded, ontoggle: () => (unfolded = more.open) }, el("summary", {}, "More"),
    ...fields.slice(shownAtFirst), ...rest);
  return [...fields.slice(0, shownAtFirst), more];
}
