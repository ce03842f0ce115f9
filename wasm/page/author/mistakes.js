// Lists the mistakes in an author's files, in a box over the page.

import { el } from "../lib/dom.js";

/** @import { Draft, Mistake } from "./drafts.js" */

/** In a message longer than this, the part after "want" is folded away, because it lists every valid word. */
const fits = 140;

/** @param {Draft} file */
const counted = ({ mistakes }) => `${mistakes.length} ${mistakes.length === 1 ? "mistake" : "mistakes"}`;

/**
 * Returns a one-line notice about a broken file other than the open lesson.
 * @param {Draft} file
 */
export const summary = (file) => `${file.name}: ${counted(file)}, listed on the front page.`;

/** @param {Mistake} mistake */
function row({ line, text, source, problem, expected }) {
  const words = expected && text.length > fits
    ? el("details", {}, el("summary", {}, `${problem}: want …`), expected)
    : el("p", {}, text);
  return el("li", {}, el("b", {}, line ? `Line ${line}` : "File"), el("div", {}, words, !!source && el("code", {}, source)));
}

export class MistakeList {
  /** @type {HTMLElement | undefined} */
  box;
  /** @type {Draft[]} */
  files = [];

  /** @param {Draft[]} files */
  show(files) {
    if (files.length === this.files.length && files.every((file, i) => file === this.files[i])) return;
    this.files = files;
    this.box?.remove();
    if (!files.length) return;
    const heading = files.map((file) => `${file.name} has ${counted(file)}`).join(", ");
    const box = el("aside", { id: "mistakes", class: "mistakes", "aria-label": "Mistakes", tabindex: 0 },
      el("details", { open: true }, el("summary", {}, el("span", { role: "alert" }, heading)), ...files.flatMap((file) => [
        files.length > 1 && el("h2", {}, file.name), el("ul", {}, ...file.mistakes.map(row)),
        !!file.text && el("p", { class: "muted" }, "Until it is corrected, the page has its last good version.")])));
    this.box = box;
    document.body.append(box);
  }
}
