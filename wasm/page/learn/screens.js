// The screens that follow a lesson's last stop: its knob, its cards and its cures.

import { currentLayout } from "../lib/look.js";

/** @import { Lesson, State, Variant } from "../protocol.js" */
/** @typedef {{kind: "knob", value: string} | {kind: "cure", variant: string} | {kind: "remember"} | {kind: "happened"} | {kind: "drill", title: string}} Screen */

/** @param {Variant} variant */
const gravity = (variant) => ["clean", "timeout", "anomaly"].indexOf(variant.outcome);

/**
 * Sorts a lesson's changes into those that are offered and those that make a failure graver.
 * @param {Lesson} lesson
 */
export function changesOf(lesson) {
  const [original] = lesson.variants, changes = lesson.variants.filter((v) => lesson.changes.includes(v.id));
  const cures = original?.outcome !== "clean" && changes.some((v) => v.outcome === "clean");
  const worse = cures ? changes.filter((v) => gravity(v) > gravity(original)) : [];
  return { cures, worse, offered: changes.filter((v) => !worse.includes(v)) };
}

/**
 * Returns the screens in the order in which Step leads through them. A speaker has only a clicker, so Present has both ends of the
 * knob and every cure; a learner drags, and chooses cures on the card.
 * @param {Lesson} lesson
 * @param {string[]} cures the variants that have a screen
 * @returns {Screen[]}
 */
export function screensOf(lesson, cures) {
  const room = currentLayout() === "present", values = lesson.knob_values.filter((_, i, all) => i === 0 || (room && i === all.length - 1));
  return [
    ...values.map((value) => /** @type {Screen} */ ({ kind: "knob", value })),
    { kind: "remember" },
    ...(room ? cures : []).map((variant) => /** @type {Screen} */ ({ kind: "cure", variant })),
    ...(lesson.happened.length ? [/** @type {Screen} */ ({ kind: "happened" })] : []),
  ];
}

/**
 * Returns the screen after or before the one that is shown, and nothing beyond the first and the last.
 * @param {Screen} shown
 * @param {1 | -1} by
 * @param {Lesson} lesson
 * @param {string[]} cures
 * @returns {Screen | undefined}
 */
export function neighbour(shown, by, lesson, cures) {
  const all = screensOf(lesson, cures), kinds = all.map((screen) => screen.kind);
  if (shown.kind === "knob") { // a value between the ends has both as neighbours
    const at = lesson.knob_values.indexOf(shown.value), last = kinds.lastIndexOf("knob");
    return by > 0 ? all[last > 0 && at < lesson.knob_values.length - 1 ? last : last + 1] : last > 0 && at > 0 ? all[0] : undefined;
  }
  const at = all.findIndex((screen) => JSON.stringify(screen) === JSON.stringify(shown));
  if (at >= 0) return all[at + by];
  const variant = shown.kind === "cure" && by > 0 && cures[cures.indexOf(shown.variant) + 1];
  return variant ? { kind: "cure", variant } : { kind: "remember" };
}

/**
 * Returns the knob or the cure that a state shows, if any.
 * @param {State} state
 * @returns {Screen | undefined}
 */
export const trialOf = ({ knob, cure, variant }) => (knob ? { kind: "knob", value: knob.value } : cure ? { kind: "cure", variant } : undefined);
