// The lessons that searches have found: opening one, and what its closing card has beyond that of any other.

import { button } from "../lib/controls.js";
import { el } from "../lib/dom.js";

/** @import { Loader } from "../open/loader.js" */
/** @import { Cure, SearchResult, State, Variant } from "../protocol.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Asked } from "./dialog.js" */

export class Finds {
  /** @type {Map<string, {asked: Asked, result: SearchResult}>} by the name of the file */
  all = new Map();

  /**
   * @param {object} needs
   * @param {Loader} needs.loader
   * @param {Share} needs.share
   * @param {(asked: Asked, cure: Cure) => void} needs.searchAgain
   */
  constructor({ loader, share, searchAgain }) {
    this.loader = loader;
    this.share = share;
    this.searchAgain = searchAgain;
  }

  /**
   * @param {Asked} asked
   * @param {SearchResult} result
   */
  async open(asked, result) {
    const name = `search-${this.all.size + 1}.scene`;
    this.all.set(name, { asked, result });
    await this.loader.openFiles([new File([result.scene], name)]);
    document.getElementById("step")?.focus();
  }

  /** @param {State} state */
  has(state) {
    return this.all.has(state.file);
  }

  /**
   * Returns the variants of a find that are cures, and nothing for another scene.
   * @param {State} state
   */
  cures(state) {
    return this.all.get(state.file)?.result.cures.map((cure) => cure.variant);
  }

  /**
   * Returns the variants of a find for its closing card: the cures as cards, and below them the runs that lack a command.
   * @param {State} state
   * @param {Variant[]} variants
   * @param {(variant: Variant) => HTMLElement} card
   * @param {(variant: Variant) => void} attempt
   */
  variants(state, [original, ...others], card, attempt) {
    const found = this.all.get(state.file);
    if (!found) return [];
    const cureOf = (/** @type {Variant} */ variant) => found.result.cures.find((cure) => cure.variant === variant.id);
    const cards = [original, ...others.filter(cureOf)].map((variant) => {
      const item = card(variant), cure = cureOf(variant);
      if (cure) item.append(button("Search again with this change", () => this.searchAgain(found.asked, cure), { class: "again", "data-key": `again-${variant.id}` }));
      return item;
    });
    const without = others.filter((variant) => !cureOf(variant)).map((variant) =>
      button(variant.title ?? variant.id, () => attempt(variant), { "data-variant": variant.id, "aria-current": variant.id === state.variant && "true" }));
    return [
      cards.length > 1 && el("h3", {}, "Now fix it. Which change helps?"),
      cards.length > 1 && el("ul", { class: "cures found" }, ...cards),
      without.length > 0 && el("h3", {}, "Was each command needed?"),
      el("p", { class: "faults without" }, ...without),
    ];
  }

  /**
   * Returns the buttons that lead on from a find.
   * @param {State} state
   */
  onward(state) {
    const found = this.all.get(state.file);
    if (!found) return [];
    const { scene, settings } = found.asked;
    const back = () => this.loader.attempt(() => this.loader.show({ type: "open", scene, settings }));
    return [button("Save", () => this.share.save(new Blob([found.result.scene]), state.file), { class: "big", title: "Save this lesson as a scene file" }),
      button("Sandbox", back, { class: "big main", title: "Back to the sandbox" })];
  }
}
