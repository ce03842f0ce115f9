// What the Learn layout says on the screens of a knob and of a cure. A room is told what happens, and not what to do.

import { currentLayout } from "../lib/look.js";

/** @import { Pair, Knob } from "../protocol.js" */
/** @import { Words } from "../learn/text.js" */

/**
 * @param {Knob} knob
 * @returns {Words}
 */
export function knobWords(knob) {
  const { conditions } = knob;
  if (currentLayout() || !knob.caption) return { caption: knob.sentence, below: currentLayout() && conditions, note: [conditions] };
  const counted = knob.bars.some((bar) => bar.value === knob.value && bar.runs === knob.of);
  return { caption: knob.caption, note: [`${knob.chosen ? "Another run" : counted ? "A typical run" : "One run"}: ${knob.sentence}`, conditions] };
}

/**
 * @param {Pair} cure
 * @param {boolean} moving whether the pictures are still on their way to what the sentence says
 * @param {string} verdict of an incident's table of cures, empty for a lesson
 * @returns {Words}
 */
export function cureWords(cure, moving, verdict) {
  const { original, changed, shown } = cure;
  if (moving) return { caption: shown === "both" ? `Two runs: “${original.title}” and “${changed.title}”.` : `The run “${cure[shown === "original" ? shown : "changed"].title}”.`, note: [], watch: true };
  if (shown === "original") return { caption: original.sentence, note: [`Next: the same run with “${changed.title}”.`] };
  return { caption: verdict || cure.sentence, note: [`${verdict ? cure.sentence : cure.parting} ${cure.price}`] };
}
