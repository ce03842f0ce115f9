// The texts on the screens that follow a lesson's last stop and vary its run: "knob", with a slider for the timing,
// "race", and "cure", which compares a fix with the original. When presenting, they omit the instructions for the
// learner.

import { variantName } from "../lib/format.js";
import { currentLayout } from "../lib/look.js";
import { sideCount } from "../trial/cure.js";
import { variantOf } from "./changes.js";

/** @import { Words } from "../learn/text.js" */
/** @import { Pair, RaceDiagram, Side } from "../protocol.js" */
/** @import { Row } from "./table.js" */

/** @type {Row} */
export const knob = {
  title: "The race",

  words({ state: { knob }, view }) {
    if (!knob) return undefined;
    const otherRun = !!view.race?.order && "This is another run, with other times.";
    const conditions = [otherRun, knob.with, knob.other_roles].filter(Boolean).join(" ");
    if (currentLayout()) return { caption: knob.sentence, below: conditions, note: [] };
    return { caption: knob.sentence, note: [`${knob.caption} ${conditions}`.trim()] };
  },

  notes({ state: { knob }, view }) {
    if (!knob) return undefined;
    return { title: knob.sentence, notes: [knob.conditions, ...view.race?.sentences ?? []] };
  },

  announce: (_context, { far }) => ({ title: far ? "The race, with the handle at its other end" : "The race", notes: [] }),
};

/**
 * The screen with the diagram of two racing events, for a lesson that has no slider to change their timing.
 * @type {Row}
 */
export const race = {
  title: "The race",
  words: ({ view }) => ({ caption: view.race?.order ?? "", note: [] }),
};

/** @param {Side} side */
const counted = (side) => `${side.title}. ${sideCount(side)}.`;

/**
 * Returns the text below the diagram of two racing events, on the screen where the learner switches a fix on and off.
 * @param {Pair} cure
 * @param {RaceDiagram} race
 * @returns {Words}
 */
function raceWords({ original, shown, sentence, price, other_roles }, { handle }) {
  const isOriginal = shown === "original";
  const caption = isOriginal ? original.sentence : sentence;
  const isHarmless = !!handle && !original.race?.outcomes.some(({ bad }) => bad);
  if (isHarmless && !isOriginal) {
    const caveat = "At this position nothing goes wrong without the change either.";
    return { caption, below: currentLayout() ? caveat : undefined, note: [`${caveat} Drag the handle to where it does.`] };
  }
  const facts = [!isOriginal && price, other_roles].filter(Boolean).join(" ");
  if (currentLayout()) return { caption, below: facts, note: [] };
  return { caption, note: [`${facts} ${handle && !isOriginal ? "Drag the handle to test the change." : ""}`.trim()] };
}

/** @type {Row} */
export const cure = {
  words({ state, view: { coming, race }, rehearsal }) {
    if (!state.cure) return undefined;
    const { original, changed, shown, sentence, parting, price, assumes, arranged, other_roles } = state.cure;
    const conditions = [arranged && arranged[0].toUpperCase() + arranged.slice(1), other_roles].filter(Boolean).join(" ");
    if (race) return raceWords(state.cure, race);
    if (state.moving) {
      const both = `Two runs: “${original.title}” and “${changed.title}”.`;
      const one = `The run “${shown === "original" ? original.title : changed.title}”.`;
      return { caption: shown === "both" ? both : one, note: [], watch: true };
    }
    const next = `Next: a run with “${changed.title}”.`;
    if (shown === "original") {
      return { caption: original.sentence, below: currentLayout() ? conditions : undefined, note: [conditions, next] };
    }
    const verdict = rehearsal.verdict(state);
    if (verdict) return { caption: verdict, note: [`${sentence} ${rehearsal.reasons(state) || price}`] };
    const ahead = coming?.screen === "cure" ? "Step shows another change." : "";
    const note = [price, conditions || (!changed.race && parting), ahead].filter(Boolean).join(" ");
    const forRoom = [assumes, conditions].filter(Boolean).join(" ");
    return { caption: sentence, below: currentLayout() ? forRoom : undefined, note: [note] };
  },

  notes({ state: { cure, variant }, lesson }) {
    if (!cure) return undefined;
    return { title: cure.sentence, notes: [
      `The change: ${variantOf(lesson, variant).text}`,
      `Without it: ${cure.original.sentence}`,
      `${cure.price} ${cure.parting}`.trim(),
      counted(cure.original),
      counted(cure.changed),
    ] };
  },

  announce({ lesson, view }, coming) {
    const inTalk = view.talk?.cures?.find(({ variant }) => variant === coming.variant);
    const variant = lesson.variants.find((v) => v.id === coming.variant);
    return { title: `A change: ${inTalk?.text ?? variantName(variant ?? { id: coming.variant })}`, notes: [variant?.text ?? ""] };
  },
};
