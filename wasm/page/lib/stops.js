// A lesson's stops are numbered, except for "named stops", which an author can add later without changing the numbers
// that links, talks and stored progress use. The page identifies a stop by its position, which counts the named stops
// too. This module converts positions to numbers.

/** @import { Lesson } from "../protocol.js" */

/**
 * Returns the number of the stop at a position. A stop that has a name instead of a number gets the number of the last
 * numbered stop before it.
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
