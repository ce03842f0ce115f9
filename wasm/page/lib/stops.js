// The page identifies a stop by its position, which counts every stop of the run. Links, talks and stored progress use
// its number, which leaves out the named stops and never changes. A reader sees neither, but its place among the stops
// that Step leads through. This module converts positions to the other two.

/** @import { Lesson } from "../protocol.js" */

/**
 * Returns the number of the stop at a position. A stop that has a name instead of a number gets the number of the last
 * numbered stop before it.
 * @param {Lesson} lesson
 * @param {number} position the stop's position, counted from 1, or 0 for the opening
 */
export const stopNumber = (lesson, position) => lesson.stops[position - 1]?.number ?? position;

/**
 * Returns the number that a reader sees for a stop. A stop that Step skips after the third reads "3+".
 * @param {number[]} path the positions of the stops that Step leads through
 * @param {number} position
 */
export function stopLabel(path, position) {
  const isSkipped = position > 0 && !path.includes(position);
  return path.filter((stop) => stop <= position).length + (isSkipped ? "+" : "");
}

/**
 * Returns how far a run has come, such as "3 of 9".
 * @param {number[]} path
 * @param {number} position
 * @param {string} [separator]
 */
export const stopCounter = (path, position, separator = " of ") => stopLabel(path, position) + separator + path.length;
