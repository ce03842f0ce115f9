// Terms in a lesson's text open their sentence of the glossary.

import { query } from "./controls.js";
import { el } from "./dom.js";

/** @import { App } from "./controls.js" */
/** @import { Term } from "./protocol.js" */

export class Glossary {
  /** @param {App} app */
  constructor(app) {
    this.terms = new Map(query(app, "glossary").flatMap((term) => term.forms.map((form) => [form.toLowerCase(), term])));
    const longestFirst = [...this.terms.keys()].sort((a, b) => b.length - a.length);
    this.pattern = new RegExp(`(?<![\\w-])(${longestFirst.join("|")})(?![\\w-])`, "i");
  }

  /**
   * Turns the first use of each term in the paragraphs of a text into a button.
   * @param {HTMLElement[]} paragraphs
   */
  mark(paragraphs) {
    const marked = new Set();
    for (const paragraph of paragraphs) {
      for (const node of [...paragraph.childNodes].filter((n) => n.nodeType === Node.TEXT_NODE)) {
        node.replaceWith(...(node.textContent ?? "").split(this.pattern).map((words, i) => {
          const term = i % 2 ? this.terms.get(words.toLowerCase()) : undefined;
          if (!term || marked.has(term)) return words;
          marked.add(term);
          return el("button", { type: "button", class: "term", "aria-expanded": "false", title: term.meaning,
            onclick: (/** @type {Event} */ e) => toggle(/** @type {HTMLElement} */ (e.currentTarget), paragraph, term) }, words);
        }));
      }
    }
    return paragraphs;
  }
}

/**
 * @param {HTMLElement} button
 * @param {HTMLElement} paragraph
 * @param {Term} term
 */
function toggle(button, paragraph, term) {
  const open = button.getAttribute("aria-expanded") === "true";
  for (const other of document.querySelectorAll(".term[aria-expanded=true]")) other.setAttribute("aria-expanded", "false");
  document.querySelector(".meaning")?.remove();
  if (open) return;
  const meaning = el("span", { class: "meaning", role: "status" }, el("b", {}, term.forms[0]), `: ${term.meaning}`);
  button.setAttribute("aria-expanded", "true");
  paragraph.append(meaning);
  meaning.scrollIntoView({ block: "nearest" });
}
