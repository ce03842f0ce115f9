// A learner's progress, kept in localStorage. If storage is blocked, broken or written by a later release, progress
// lasts only for this visit.

const key = "tabletop-progress";
const version = 2;

/**
 * @typedef {{stop: number, done: boolean, place?: string}} Reached `place` is the address at which the lesson was left.
 * @typedef {{version: number, last: string, lessons: Record<string, Reached>}} Stored
 * @typedef {typeof import("./list.js").editions} Editions
 */

/**
 * Converts version 1, whose stops have other numbers, and which can name retired lessons. A retired lesson that was done
 * stays in the result, because it tells which edition of the course the learner took.
 * @param {Partial<Stored>} stored
 * @param {Editions} editions
 * @returns {Stored}
 */
function fromVersion1({ lessons, last = "" }, { currentID, earlierStops }) {
  /** @type {Map<string, Reached>} */
  const converted = new Map();
  for (const [id, reached] of Object.entries(lessons ?? {})) {
    const numbers = earlierStops(id);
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

  /** @param {Editions} editions */
  constructor(editions) {
    this.editions = editions;
    this.merge();
  }

  // Merges in the stored progress, which another tab may have changed. Reports whether the stored value may be
  // overwritten.
  merge() {
    try {
      /** @type {Partial<Stored> | null} */
      const read = JSON.parse(localStorage.getItem(key) ?? "null");
      const stored = read?.version === 1 ? fromVersion1(read, this.editions) : read;
      if (Number(stored?.version) > version) return false;
      if (stored?.version !== version) return true;
      for (const [id, reached] of Object.entries(stored.lessons ?? {})) {
        const stop = Number.isInteger(reached?.stop) ? Math.max(0, reached.stop) : 0;
        const place = String(reached?.place).startsWith("#scene=") ? reached.place : undefined;
        this.lessons.set(id, { stop, done: reached?.done === true || !!this.lessons.get(id)?.done, place });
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
  note(id, { stop, done, place }) {
    const writable = this.merge();
    this.lessons.set(id, { stop, done: done || !!this.lessons.get(id)?.done, place });
    this.last = id;
    if (writable) this.write();
  }

  /**
   * Returns the link to where the learner left a lesson.
   * @param {string} id
   * @param {string} start the link to the lesson's beginning
   */
  linkTo(id, start) {
    const { place, stop } = this.lessons.get(id) ?? {};
    return place ?? (stop ? `${start}&at=${stop}` : start);
  }

  /** Reports whether the learner has done every lesson of the course of an earlier release. */
  finishedEarlierCourse() {
    return this.editions.earlierCourses().some((course) => course.every((id) => this.lessons.get(id)?.done));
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
