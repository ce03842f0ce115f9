// A card of a talk: a heading, and below it a text and an image.

import { el } from "../lib/dom.js";

/** @import { Card, CardBlock, CardSpan } from "../protocol.js" */

/** @type {typeof import("./ending.js").remember} */
export const titleCard = {
  title: "Title card",
  words: () => ({ caption: "", note: [] }),
  card: ({ state, view: { talk } }) => el("div", { class: talk?.card ? "title-card with-body" : "title-card" },
    el("h2", {}, state.caption), el("p", {}, talk?.subtitle ?? ""), !!talk?.card && cardBody(talk.card)),
  announce: ({ state, view }) => ({ title: state.caption, notes: [view.talk?.subtitle ?? ""] }),
};

/** @param {Card} card */
export function cardBody({ blocks, image }) {
  const text = !!blocks?.length && el("div", { class: "card-text" }, ...blocks.map(blockOf));
  if (text) text.style.setProperty("--lines", String(countLines(text, image ? 34 : 70)));
  return el("div", { class: "card-body" }, text, !!image && el("img", { src: image.url, alt: image.description }));
}

/**
 * Estimates how many lines a text takes, so that a long text can get a smaller font.
 * @param {HTMLElement} text
 * @param {number} lettersPerLine
 */
function countLines(text, lettersPerLine) {
  const lines = [...text.querySelectorAll("p, pre")].flatMap((block) => (block.textContent ?? "").split("\n"));
  return lines.reduce((sum, line) => sum + Math.max(1, Math.ceil(line.length / lettersPerLine)), 0);
}

/**
 * @param {CardBlock} block
 * @returns {HTMLElement}
 */
function blockOf({ spans, code, items, numbered, first }) {
  if (code) return el("pre", {}, code);
  if (!items) return el("p", {}, ...(spans ?? []).map(spanOf));
  const children = items.map((item) => el("li", {}, ...(item.blocks ?? []).map(blockOf)));
  return numbered ? el("ol", { start: first }, ...children) : el("ul", {}, ...children);
}

/** @param {CardSpan} span */
function spanOf({ text, strong, emphasis, code, link }) {
  /** @type {string | HTMLElement} */
  let shown = code ? el("code", {}, text) : text;
  if (emphasis) shown = el("em", {}, shown);
  if (strong) shown = el("strong", {}, shown);
  return /^https?:\/\//.test(link) ? el("a", { href: link, target: "_blank", rel: "noopener noreferrer" }, shown) : shown;
}
