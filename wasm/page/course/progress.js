// How far a learner has come, kept in the browser. Where storage is blocked, broken or from a later release, it lasts for this visit.

const key = "tabletop-progress";
const version = 1;

/**
 * @typedef {{stop: number, done: boolean}} Reached
 * @typedef {{version: number, last: string, lessons: Record<string, Reached>}} Stored
 */

export class Progress {
  /** @type {Map<string, Reached>} by the id of a scene */
  lessons = new Map();
  last = "";

  constructor() {
    this.merge();
  }

  // merge takes in what is stored, perhaps by another tab, and reports whether it may be overwritten.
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
      // nothing that can be read is lost by writing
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
      // blocked or full
    }
  }
}
