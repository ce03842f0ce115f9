// A learner's progress, kept in localStorage. If storage is blocked, broken or written by a later release, progress
// lasts only for this visit.

const key = "tabletop-progress";
const version = 1;

/**
 * @typedef {{stop: number, done: boolean}} Reached
 * @typedef {{version: number, last: string, lessons: Record<string, Reached>}} Stored
 */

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
      const stored = JSON.parse(localStorage.getItem(key) ?? "null");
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
