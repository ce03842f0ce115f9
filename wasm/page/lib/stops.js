// The page identifies a stop by its position, which counts the named stops too. Links, talks and stored progress use
// stop numbers instead, which do not change when a lesson gains a named stop.

/** @import { Lesson } from "../protocol.js" */

/**
 * Returns the number of the stop at a position. A named stop has the number of the last numbered stop before it.
 * @param {Lesson} lesson
 * @param {number} position the stop's position, counted from 1, or 0 for the opening
 */
export const stopNumber = (lesson, position) => lesson.stops[position - 1]?.number ?? position;

/**
 * Returns a stop's number for a reader. A named stop after stop 3 reads "3+".
 * @param {Lesson} lesson
 * @param {number} position
 */
export function stopLabel(lesson, position) {
  return stopNumber(lesson, position) + (lesson.stops[position - 1]?.name ? "+" : "");
}

/**
 * Returns how far a run has come, such as "3 of 9".
 * @param {Lesson} lesson
 * @param {{step: number, steps: number}} state
 * @param {string} [separator]
 */
export function stopCounter(lesson, { step, steps }, separator = " of ") {
  return stopLabel(lesson, step) + separator + stopNumber(lesson, steps);
}
