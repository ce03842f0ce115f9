// The dialog in which a learner reads the glossary.

import { button, element } from "../lib/controls.js";
import { el } from "../lib/dom.js";

/** @import { Simulator } from "../runtime/simulator.js" */

/**
 * Shows the glossary terms of the open lesson's system, in alphabetical order.
 * @param {Simulator} simulator
 */
export function showGlossary(simulator) {
  const { system } = simulator.lesson;
  const terms = simulator.query("glossary").filter((term) => term.systems?.includes(system) ?? true);
  terms.sort((a, b) => a.forms[0].localeCompare(b.forms[0], "en"));
  const rows = terms.map((term) => el("p", {}, el("b", {}, term.forms[0]), `: ${term.meaning}`));

  const box = /** @type {HTMLDialogElement} */ (element("reader"));
  const close = button("Close", () => box.close(), { class: "small-btn main" });
  box.replaceChildren(close, el("article", {}, el("h1", {}, "Glossary"), ...rows));
  box.showModal();
  box.scrollTop = 0;
}
