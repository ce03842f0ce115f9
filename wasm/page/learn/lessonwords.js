// The texts that the Learn layout shows for a lesson: at its opening, at each stop, and while moving to a stop.

import { variantName } from "../lib/format.js";

/** @import { Attempt, Lesson } from "../protocol.js" */
/** @import { Words } from "./text.js" */

/**
 * @param {Lesson} lesson
 * @param {number} number the stop's position, or 0 for the opening
 * @returns {Words}
 */
export function stopWords(lesson, number) {
  const stop = lesson.stops[number - 1];
  if (!stop) return openingWords(lesson);
  if (!stop.occurred) return { struck: stop.caption, caption: stop.instead, note: ["This run did not go as the lesson tells."] };
  return { caption: stop.caption, note: [stop.note.replace(/\n\s*\n/g, " ")], stop };
}

/**
 * @param {Lesson} lesson
 * @returns {Words}
 */
function openingWords(lesson) {
  const story = lesson.story.split(/\n\s*\n/), variant = lesson.variants.slice(1).find((v) => v.id === lesson.variant);
  if (!lesson.question) return { caption: lesson.intro, note: story };
  return { caption: lesson.question, note: variant ? [...story, `This is the variant “${variantName(variant)}”.`] : story };
}

/**
 * Returns the text that says what to watch while the picture moves to a stop. It never reveals the result. If the stop
 * has no such text, its caption is shown from the start.
 * @param {Lesson} lesson
 * @param {number} number the stop's position
 * @returns {Words}
 */
export function watchWords(lesson, number) {
  const stop = lesson.stops[number - 1];
  return stop?.watch ? { caption: stop.watch, note: [], watch: true } : stopWords(lesson, number);
}

export const whyOwnRunEnds = "The next stop is about the lesson's own move, so Step leaves your run.";

/**
 * Returns the text about the result of the learner's own move at a task.
 * @param {Lesson} lesson the run of the attempt, whose last stop describes the result
 * @param {Attempt} attempt
 * @param {boolean} returns whether Step leads to the lesson's run
 * @returns {Words}
 */
export function attemptWords(lesson, { solved, task, moves }, returns) {
  const caption = lesson.stops.at(-1)?.caption ?? "";
  const replayed = moves > 1 ? `This is a new run, with your ${moves} moves made at once. ` : "";
  const onward = returns ? whyOwnRunEnds : "Step goes on from your run.";
  if (solved) return { caption, tone: "good", note: [`${replayed}✓ That works. ${onward}`] };
  return { caption, note: [`${replayed}Goal: ${task} Add a move or try again. Step returns to the lesson's run.`] };
}
