// The texts on the screens that follow a lesson's last stop and vary its run: "knob", with a slider for the timing,
// "race", and "cure", which plays a fix and compares its outcome with the original. When presenting, they omit
// the instructions for the learner.

import { stopWords, watchWords } from "../learn/lessonwords.js";
import { variantName } from "../lib/format.js";
import { currentLayout } from "../lib/look.js";
import { sideCount } from "../trial/cure.js";
import { variantOf } from "./changes.js";

/** @import { Words } from "../learn/text.js" */
/** @import { Lesson, Pair, RaceDiagram, Side, State } from "../protocol.js" */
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
function raceWords({ original, shown, sentence, other_roles }, { handle }) {
  const isOriginal = shown === "original";
  const caption = isOriginal ? original.sentence : sentence;
  const isHarmless = !!handle && !original.race?.outcomes.some(({ bad }) => bad);
  if (isHarmless && !isOriginal) {
    const caveat = "At this position nothing goes wrong without the change either.";
    return { caption, below: currentLayout() ? caveat : undefined, note: [`${caveat} Drag the handle to where it does.`] };
  }
  if (currentLayout()) return { caption, below: other_roles, note: [] };
  return { caption, note: [`${other_roles} ${handle && !isOriginal ? "Drag the handle to test the change." : ""}`.trim()] };
}

/**
 * Returns the text for one of the stops at which a cure is played. The first says what the change is.
 * @param {State} state
 * @param {Pair} cure
 * @param {Lesson} lesson the run with the change
 * @returns {Words}
 */
function playedWords({ moving, position, position_in_sight: inSight }, cure, lesson) {
  const stop = lesson.stops[inSight - 1], isUnderWay = moving || inSight > position;
  let words = isUnderWay ? watchWords(lesson, inSight) : stopWords(lesson, inSight);
  if (!stop?.occurred) words = { struck: stop?.caption, caption: cure.caption, note: [] };
  // The header fades in a presentation, and an embedded page has none.
  if (currentLayout()) return { ...words, below: cure.changed.title, note: [] };
  const introduces = cure.step === 1 && !!stop && !words.note.some(Boolean);
  return introduces ? { ...words, note: [`The change: ${variantOf(lesson, cure.changed.variant).text}`] } : words;
}

/** @type {Row} */
export const cure = {
  words({ state, lesson, view: { race }, rehearsal }) {
    if (!state.cure) return undefined;
    if (race) return raceWords(state.cure, race);
    if (state.cure.caption) return playedWords(state, state.cure, lesson);
    const { sentence, price, assumes, arranged, other_roles } = state.cure;
    const verdict = rehearsal.verdict(state);
    if (verdict) return { caption: verdict, note: [`${sentence} ${rehearsal.reasons(state) || price}`] };
    const conditions = [arranged && arranged[0].toUpperCase() + arranged.slice(1), other_roles];
    if (currentLayout()) return { caption: sentence, below: [assumes, ...conditions].filter(Boolean).join(" "), note: [] };
    return { caption: sentence, note: [[price, ...conditions].filter(Boolean).join(" ")] };
  },

  notes({ state: { cure, variant, position_in_sight: inSight }, lesson }) {
    if (!cure) return undefined;
    const change = `The change: ${variantOf(lesson, variant).text}`, stop = lesson.stops[inSight - 1];
    if (cure.caption) return { title: cure.caption, notes: [change, stop?.occurred ? stop.note : ""] };
    return { title: cure.sentence, notes: [
      change,
      `Without it: ${cure.original.sentence}`,
      cure.price,
      counted(cure.original),
      counted(cure.changed),
    ] };
  },

  announce({ state, lesson, view }, coming) {
    if (coming.outcomes) return { title: "The outcomes without and with the change", notes: [] };
    if (coming.variant === state.cure?.changed.variant) return { title: "The next stop with the change", notes: [] };
    const inTalk = view.talk?.cures?.find(({ variant }) => variant === coming.variant);
    const variant = lesson.variants.find((v) => v.id === coming.variant);
    return { title: `A change: ${inTalk?.text ?? variantName(variant ?? { id: coming.variant })}`, notes: [variant?.text ?? ""] };
  },
};
