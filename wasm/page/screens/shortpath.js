// The closing card of the way through Raft in five minutes, and the links from that way to the whole lessons.

import { sceneLink } from "../lesson/ending.js";
import { el } from "../lib/dom.js";

/** @import { Words } from "../learn/text.js" */
/** @import { Onward, ShortPath } from "../protocol.js" */

/** @type {Words} */
export const shortEnding = {
  caption: "That was the core of Raft.",
  note: ["The whole lessons add tied votes, old answers, and why a crash cannot lose a committed entry."],
};

/**
 * @param {ShortPath} short
 * @param {Onward} onward
 */
export function shortCard({ lessons }, { next }) {
  const deeper = next ? [...lessons, next] : lessons;
  return [
    el("h2", {}, "What to remember"),
    ...lessons.map(({ point }) => el("p", { class: "point" }, point)),
    el("h3", {}, "Go deeper"),
    el("ul", { class: "leads" }, ...deeper.map(({ id, title }) => el("li", {}, el("a", { href: sceneLink(id) }, title)))),
  ];
}

/**
 * Returns the address that stays at the present stop, but leads on through the whole lesson.
 * @param {number} stop the stop's number
 */
export function deeperLink(stop) {
  const fields = new URLSearchParams(location.hash.slice(1));
  fields.delete("path");
  fields.delete("screen");
  fields.set("at", String(stop));
  return `#${fields}`;
}
