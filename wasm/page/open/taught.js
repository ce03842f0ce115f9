// The link from a stop that a trace carries to the lesson on what happens there.

import { el } from "../lib/dom.js";

/** @import { CatalogueEntry, Stop } from "../protocol.js" */

/**
 * Returns the link, or nothing if the stop names no lesson that is here.
 * @param {Stop | undefined} stop
 * @param {CatalogueEntry[]} catalogue
 */
export function lessonLink(stop, catalogue) {
  const entry = stop?.scene ? catalogue.find(({ id }) => id === stop.scene) : undefined;
  return entry && el("a", { id: "taught", href: `#scene=${encodeURIComponent(entry.id)}` }, `Lesson: ${entry.title}`);
}
