// Setup as a learner gets it: five settings, and the rest under More.

import { el } from "../lib/dom.js";
import { learning } from "../lib/learning.js";

/** @import { Lesson, Setting } from "../protocol.js" */

const few = 5;
/** Settings that change what a learner sees. A scene's others follow in its own order. */
const telling = ["master-count", "member-count", "election-timeout", "tablet-servers", "read", "check-quorum", "workload", "paxos", "node-count", "replication-factor", "gossip", "echo"];

let unfolded = false;

/**
 * @param {Lesson} lesson
 * @param {(setting: Setting) => HTMLElement} field
 * @param {HTMLElement[]} rest what stands behind the settings
 * @returns {HTMLElement[]}
 */
export function fewFirst(lesson, field, rest) {
  if (!learning()) return [...lesson.settings.map(field), ...rest];
  const fields = lesson.settings.toSorted((a, b) => Number(telling.includes(b.key)) - Number(telling.includes(a.key))).map(field);
  const more = el("details", { open: unfolded, ontoggle: () => (unfolded = more.open) }, el("summary", {}, "More"), ...fields.slice(few), ...rest);
  return [...fields.slice(0, few), more];
}
