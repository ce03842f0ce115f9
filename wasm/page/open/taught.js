// Links an incident, or a stop of a trace, to the lesson about the same failure.

import { editions } from "../course/list.js";
import { el } from "../lib/dom.js";

/** @import { CatalogueEntry } from "../protocol.js" */

/**
 * Returns the link, or undefined if the stop names no lesson in the catalogue.
 * @param {{scene?: string} | undefined} stop
 * @param {CatalogueEntry[]} catalogue
 * @param {object} [attributes]
 */
export function lessonLink(stop, catalogue, attributes = { id: "taught" }) {
  const entry = stop?.scene ? currentLesson(catalogue, stop.scene) : undefined;
  return entry && el("a", { ...attributes, href: `#scene=${encodeURIComponent(entry.id)}` }, `Lesson: ${entry.title}`);
}

/**
 * Returns the lesson to recommend for an id. Reports and stored traces may name one that has since been retired.
 * @param {CatalogueEntry[]} catalogue
 * @param {string | undefined} id
 */
export function currentLesson(catalogue, id) {
  const current = editions.currentID(id ?? "");
  return catalogue.find((entry) => entry.id === current);
}
