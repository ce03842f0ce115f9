// What the clients of a live run were told last.

/** @import { Lesson, State } from "../protocol.js" */

/**
 * @param {State} state
 * @param {Lesson} lesson
 */
export const lastAnswer = (state, lesson) => lesson.stops.slice(0, state.step).findLast((stop) => stop.answer);

/**
 * Returns the finding that the last answer is wrong, or that something worse has happened since.
 * @param {State} state
 * @param {Lesson} lesson
 */
export function wrongAnswer(state, lesson) {
  const since = lastAnswer(state, lesson)?.subject ?? 0;
  return lesson.findings.findLast((f) => f.alarm && since <= f.event && f.event <= state.event);
}
