// Words that refer to a thing in the picture have its colour and its number. Pointing at them, or focusing them, lights
// the thing.

import { el } from "../lib/dom.js";
import { escaped } from "./names.js";

/** @import { Reference } from "../protocol.js" */

/**
 * The Go package reference has the style sheet for these attributes.
 * @param {Reference} reference
 */
const referring = ({ words, color, number }) =>
  el("b", { class: "reference", tabindex: 0, "data-words": words, "data-color": color, "data-number": number || false }, words);

/**
 * Gives each reference the first place where its words stand whole in a text. Longer words choose first. The Go function
 * reference.Split does the same.
 * @param {string} text
 * @param {Reference[]} references
 * @param {(text: string, following: string) => (string | HTMLElement)[]} rest marks up the text between the references
 * @returns {(string | HTMLElement)[]}
 */
export function withReferences(text, references, rest) {
  /** @type {(string | HTMLElement)[]} */
  const spans = [text];
  for (const reference of [...references].sort((a, b) => b.words.length - a.words.length)) {
    const whole = new RegExp(`(?<![\\p{L}\\p{N}-])${escaped(reference.words)}(?![\\p{L}\\p{N}-])`, "u");
    const i = spans.findIndex((span) => typeof span === "string" && whole.test(span));
    if (i < 0) continue;
    const span = String(spans[i]), start = span.search(whole);
    spans.splice(i, 1, span.slice(0, start), referring(reference), span.slice(start + reference.words.length));
  }
  const wordsOf = (/** @type {string | HTMLElement} */ span = "") => (typeof span === "string" ? span : span.dataset.words ?? "");
  return spans.flatMap((span, i) => (typeof span === "string" ? rest(span, wordsOf(spans[i + 1])) : [span]));
}
