// How the page writes a stop's number, and how it asks for a stop. A skipped stop has no number.

/** @import { Lesson, State } from "../protocol.js" */

/**
 * Returns how far a run has come, such as "3 of 9". At a skipped stop it returns "".
 * @param {State} state
 * @param {Lesson} lesson
 * @param {string} [separator]
 */
export function stopCounter({ position, step, steps }, lesson, separator = " of ") {
  return lesson.stops[position - 1]?.number === 0 ? "" : step + separator + steps;
}

/**
 * Returns the fields with which an intent goes to a stop.
 * @param {{number: number, event: number} | undefined} stop undefined for the opening
 */
export const placeOf = (stop) => (stop?.event && !stop.number ? { event: stop.event } : { step: stop?.number ?? 0 });
