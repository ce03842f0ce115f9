// Highlights names in the text of the Learn layout. A node's name is bold, and pointing at it highlights the node in
// the picture.

import { el } from "../lib/dom.js";

/** @import { State } from "../protocol.js" */

/**
 * A sentence that starts with "A" may mean the node named A or the article. This matches the text after the "A" if it
 * means the node, as in "A votes" or "A and B".
 */
const afterNode = /^(?:[.,:;?!'’]|$| (?:\w*[^\Wsu]s|and|or|still|now|never|also|alone|had|can|cannot|could|will|would|did|may|must|then|too)\b(?!['’]))/;

/** @param {string} text */
export const escaped = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&");

/**
 * @param {string} text
 * @param {State} state
 * @param {string[]} others the names of tables and clients
 * @param {string} [following] the words after the text, if it is only a part of its sentence
 * @returns {(string | HTMLElement)[]}
 */
export function withNames(text, state, others, following = "") {
  const nodes = new Map(state.nodes.filter((n) => n.kind !== "client").map((n) => [n.name, n]));
  const names = [...nodes.keys(), ...others].filter(Boolean).sort((a, b) => b.length - a.length);
  if (!names.length) return [text];
  return text.split(new RegExp(`(?<![\\w-])(${names.map(escaped).join("|")})(?![\\w-])`)).map((part, i, parts) => {
    const node = nodes.get(part);
    if (i % 2 === 0) return part;
    if (!node) return el("code", {}, part);
    const opens = /[.?!:] $/.test(parts[i - 1]) || (i === 1 && !parts[0]);
    return part === "A" && opens && !afterNode.test(parts[i + 1] + following) ? part
      : el("b", { class: "node", translate: "no", "data-node": node.id }, part);
  });
}
