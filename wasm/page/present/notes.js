// The speaker's notes for the screens that follow a lesson's last stop.

import { happenedTitle } from "../lesson/ending.js";
import { variantName } from "../lib/format.js";
import { barWords } from "../trial/knob.js";

/** @import { Screen } from "../learn/screens.js" */
/** @import { Lesson, Side, State } from "../protocol.js" */
/** @typedef {{title: string, notes: string[]}} Notes */

/** @param {Side} side */
const counted = (side) => `${side.title}. ${side.bad_name}: ${side.share}.`;

/**
 * Returns the notes of the screen that is shown.
 * @param {Screen} screen
 * @param {State} state
 * @param {Lesson} lesson
 * @returns {Notes}
 */
export function notesOf(screen, { knob, cure, variant }, lesson) {
  if (knob) {
    const bar = knob.bars.find(({ value }) => value === knob.value);
    return { title: knob.sentence, notes: [bar ? `${knob.label} ${bar.label}. ${knob.bad_name}: ${barWords(bar)}.` : "", knob.conditions,
      "Each bar is the share of bad runs at one value. The picture shows a typical run. Drag the slider, or press Step for its other end."] };
  }
  if (!cure) return announce(screen, lesson);
  return { title: cure.sentence, notes: [`The change: ${lesson.variants.find((v) => v.id === variant)?.text}`, `Without it: ${cure.original.sentence}`,
    `${cure.parting} ${cure.price}`, counted(cure.original), counted(cure.changed)] };
}

/**
 * Returns what can be said of a screen before it is shown.
 * @param {Screen} screen
 * @param {Lesson} lesson
 * @returns {Notes}
 */
export function announce(screen, lesson) {
  switch (screen.kind) {
    case "knob":
      return { title: `The knob, at its ${screen.value === lesson.knob_values[0] ? "lower" : "upper"} end`, notes: [] };
    case "cure": {
      const variant = lesson.variants.find((v) => v.id === screen.variant);
      return { title: `A change: ${variant && variantName(variant)}`, notes: [variant?.text ?? "", "Ask the room first whether it helps."] };
    }
    case "drill":
      return { title: screen.title, notes: [] };
    case "happened":
      return { title: happenedTitle, notes: lesson.happened };
    default:
      return { title: "What to remember", notes: [...lesson.remember, lesson.next] };
  }
}
