// The closing card of the tour, "Raft in five minutes".

import { sceneLink } from "../lesson/ending.js";
import { el } from "../lib/dom.js";

/** @import { Words } from "../learn/text.js" */
/** @import { Tour } from "../protocol.js" */

/** @type {Words} */
export const tourEnding = {
  caption: "That was the core of Raft.",
  note: ["The course adds competing writes, tied votes and logs, and goes on to real bugs."],
};

const points = [
  "One leader takes all writes. A write is committed once a majority has it.",
  "When the heartbeats stop, the others elect a new leader in a higher term.",
  "A leader needs a majority too, and nobody votes for a server that is behind. So committed writes survive.",
];

/** @param {Tour} tour */
export function tourCard({ lessons }) {
  const lead = (/** @type {Tour["lessons"][number]} */ { id, title }) => el("li", {}, el("a", { href: sceneLink(id) }, title));
  return [
    el("h2", {}, "What to remember"),
    ...points.map((point) => el("p", { class: "point" }, point)),
    el("h3", {}, "Go deeper"),
    el("ul", { class: "leads" }, ...lessons.map(lead)),
  ];
}

/**
 * Returns the link to the first lesson, at the stop after those that the tour shares with it.
 * @param {Tour} tour
 */
export const deeperLink = ({ lessons }) => `${sceneLink(lessons[0].id)}&at=3`;
