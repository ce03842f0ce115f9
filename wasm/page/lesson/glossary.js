// Marks the glossary's terms in a lesson's text, so that the reader can look up their meaning.

import { el } from "../lib/dom.js";

/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Term } from "../protocol.js" */

export class Glossary {
  /** @param {{simulator: Simulator}} needs */
  constructor({ simulator }) {
    this.simulator = simulator;
    this.all = simulator.query("glossary");
  }

  /**
   * Turns terms into buttons that add their meaning to the paragraph.
   * @param {HTMLElement[]} paragraphs
   */
  mark(paragraphs) {
    return this.replace(paragraphs,
      (words, term, paragraph) => el("button", { type: "button", class: "term", "aria-expanded": "false", title: term.meaning,
        onclick: (/** @type {Event} */ e) => toggle(/** @type {HTMLElement} */ (e.currentTarget), paragraph, term) }, words));
  }

  /**
   * Gives terms a tooltip. This suits a text that has no space for an added sentence.
   * @param {HTMLElement[]} paragraphs
   */
  explain(paragraphs) {
    return this.replace(paragraphs,
      (words, term) => el("dfn", { class: "term", tabindex: 0, "data-meaning": `${term.forms[0]}: ${term.meaning}` }, words));
  }

  /**
   * Replaces the first use of each term in the paragraphs of a text. Scene.TermsIn has the same rule for handouts.
   * @param {HTMLElement[]} paragraphs
   * @param {(words: string, term: Term, paragraph: HTMLElement) => HTMLElement} by
   */
  replace(paragraphs, by) {
    const { system } = this.simulator.lesson;
    const terms = new Map(this.all.filter((term) => term.systems?.includes(system) ?? true)
      .flatMap((term) => term.forms.map((form) => [form.toLowerCase(), term])));
    const longestFirst = [...terms.keys()].sort((a, b) => b.length - a.length);
    const pattern = new RegExp(`(?<![\\w-])(${longestFirst.join("|")})(?![\\w-])`, "i");
    const marked = new Set();
    for (const paragraph of paragraphs) {
      for (const node of [...paragraph.childNodes].filter((n) => n.nodeType === Node.TEXT_NODE)) {
        node.replaceWith(...(node.textContent ?? "").split(pattern).map((words, i, parts) => {
          const term = i % 2 ? terms.get(words.toLowerCase()) : undefined;
          if (!term || marked.has(term) || !isMeant(term, parts[i - 1], parts[i + 1])) return words;
          marked.add(term);
          return by(words, term, paragraph);
        }));
      }
    }
    return paragraphs;
  }
}

/**
 * Reports whether a word is used as the glossary's term, and not as an everyday verb with the same spelling. The
 * neighbouring words decide.
 * @param {Term} term
 * @param {string} before the text up to the term
 * @param {string} following the text after the term
 * @returns {boolean}
 */
function isMeant(term, before, following) {
  return !term.after || term.after.includes(before.toLowerCase().match(/('?[\w-]+) $/)?.[1] ?? "") || /^ of /i.test(following);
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
