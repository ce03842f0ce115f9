// A learner's progress, kept in localStorage. If storage is blocked, broken or written by a later release, progress
// lasts only for this visit.

import { element } from "../lib/controls.js";
import { entryOf, otherName } from "./list.js";

const key = "tabletop-progress";
const version = 2;

/**
 * @typedef {{stop: number, done: boolean}} Reached
 * @typedef {{version: number, last: string, lessons: Record<string, Reached>}} Stored
 */

/**
 * Converts version 1, whose stops have other numbers, and which can name retired lessons. The site has written the tables
 * into the list of lessons. A retired lesson that was done stays in the result, because it tells which edition of the
 * course the learner took.
 * @param {Partial<Stored>} stored
 * @returns {Stored}
 */
function fromVersion1({ lessons, last = "" }) {
  const currentID = (/** @type {string} */ id) => otherName(id)?.dataset.successor ?? id;
  /** @type {Map<string, Reached>} */
  const converted = new Map();
  for (const [id, reached] of Object.entries(lessons ?? {})) {
    const numbers = entryOf(id)?.dataset.earlierStops?.split(" ").map(Number);
    const stop = numbers ? numbers[Math.min(reached?.stop, numbers.length) - 1] ?? 0 : reached?.stop;
    converted.set(id, { stop, done: reached?.done });
  }
  for (const [id, { done }] of [...converted].filter(([id]) => currentID(id) !== id)) {
    const successor = converted.get(currentID(id));
    converted.set(currentID(id), { stop: successor?.stop ?? 0, done: successor?.done || done });
    if (!done) converted.delete(id);
  }
  return { version, last: currentID(last), lessons: Object.fromEntries(converted) };
}

export class Progress {
  /** @type {Map<string, Reached>} The progress in each lesson, by scene id. */
  lessons = new Map();
  last = "";

  constructor() {
    this.merge();
  }

  // Merges in the stored progress, which another tab may have changed. Reports whether the stored value may be
  // overwritten.
  merge() {
    try {
      /** @type {Partial<Stored> | null} */
      const read = JSON.parse(localStorage.getItem(key) ?? "null");
      const stored = read?.version === 1 ? fromVersion1(read) : read;
      if (Number(stored?.version) > version) return false;
      if (stored?.version !== version) return true;
      for (const [id, reached] of Object.entries(stored.lessons ?? {})) {
        const stop = Number.isInteger(reached?.stop) ? Math.max(0, reached.stop) : 0;
        this.lessons.set(id, { stop, done: reached?.done === true || !!this.lessons.get(id)?.done });
      }
      if (typeof stored.last === "string") this.last = stored.last;
    } catch {
      // The stored value is unreadable, so overwriting it loses nothing.
    }
    return true;
  }

  /**
   * @param {string} id
   * @param {Reached} reached
   */
  note(id, { stop, done }) {
    const writable = this.merge();
    this.lessons.set(id, { stop, done: done || !!this.lessons.get(id)?.done });
    this.last = id;
    if (writable) this.write();
  }

  /** Reports whether the learner has done every lesson of the course of an earlier release. */
  finishedEarlierCourse() {
    const courses = /** @type {HTMLElement[]} */ ([...element("lesson-list").querySelectorAll("[data-earlier-course]")]);
    return courses.some((list) => list.dataset.earlierCourse?.trim().split(" ").every((id) => this.lessons.get(id)?.done));
  }

  clear() {
    const writable = this.merge();
    this.lessons.clear();
    this.last = "";
    if (writable) this.write();
  }

  write() {
    try {
      localStorage.setItem(key, JSON.stringify({ version, last: this.last, lessons: Object.fromEntries(this.lessons) }));
    } catch {
      // Storage is blocked or full, so progress lasts only for this visit.
    }
  }
}
