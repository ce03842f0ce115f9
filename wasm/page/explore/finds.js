// The lessons that searches have found: opening one, also after a reload, and what its closing card has beyond that of any other.

import { button } from "../lib/controls.js";
import { el } from "../lib/dom.js";
import { keepFind, keptNames, readFinds } from "./kept.js";

/** @import { Loader } from "../open/loader.js" */
/** @import { Cure, Intent, SearchResult, State, Variant } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { Asked } from "./dialog.js" */
/** @import { Find } from "./kept.js" */

/** The name of a find's file, with its number. */
const findName = /^search-(\d{1,9})\.scene$/;

export class Finds {
  /** @type {Map<string, Find>} by the name of the file */
  all = new Map();

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Toast} needs.toast
   * @param {Loader} needs.loader
   * @param {Share} needs.share
   * @param {(asked: Asked, cure: Cure) => void} needs.searchAgain
   */
  constructor({ simulator, toast, loader, share, searchAgain }) {
    this.simulator = simulator;
    this.toast = toast;
    this.loader = loader;
    this.share = share;
    this.searchAgain = searchAgain;
  }

  /**
   * @param {Asked} asked
   * @param {SearchResult} result
   */
  async open(asked, result) {
    const numbers = [...this.all.keys(), ...keptNames()].map((name) => Number(name.match(findName)?.[1] ?? 0));
    const find = { name: `search-${Math.max(0, ...numbers) + 1}.scene`, id: "", asked, result };
    this.all.set(find.name, find);
    await this.loader.openFiles([new File([result.scene], find.name)]);
    const { scene, file } = this.simulator.query("place");
    if (file !== find.name) return; // the loader has said why
    find.id = scene;
    if (!keepFind(find)) this.toast.say("This browser cannot keep the find over a reload.", { name: "Save it", run: () => this.save(find) });
    document.getElementById("step")?.focus();
  }

  /**
   * Gives the simulator the find that a link names, if it names one, or throws why that cannot be had. Finds may share an id, and
   * the simulator holds only the last of those, so one from this visit is given again too.
   * @param {Partial<Intent>} link
   */
  recall({ scene, file = "" }) {
    const opened = this.loader.texts.get(file);
    if (!scene || !findName.test(file) || (opened && opened.text !== this.all.get(file)?.result.scene)) return; // somebody's own file
    try {
      const find = this.all.get(file) ?? readFinds().find(({ name }) => name === file);
      if (find?.id !== scene) throw new Error("it is not among the latest ones of this browser");
      this.simulator.call({ type: "open", files: [{ name: file, text: find.result.scene }] });
      this.all.set(file, find);
    } catch (error) {
      throw new Error(`The find cannot be opened: ${/** @type {Error} */ (error).message}. “Break it for me” searches again.`, { cause: error });
    }
  }

  /** @param {State} state */
  has(state) {
    return this.all.has(state.file);
  }

  /** @param {Find} find */
  save({ id, result }) {
    this.share.save(new Blob([result.scene]), `${id}.scene`);
  }

  /**
   * Returns the sentence that leads to the lesson with the same cause, if there is one.
   * @param {SearchResult} result
   */
  resemblance({ cause, resembles }) {
    const lesson = this.simulator.catalogue.find(({ id }) => id === resembles);
    return !!lesson && el("p", { class: "resembles" }, `This is ${cause}, as in the lesson `, el("a", { href: `#scene=${encodeURIComponent(lesson.id)}` }, lesson.title), ".");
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
    const { seeds, failing } = found.result;
    return [
      this.resemblance(found.result),
      cards.length > 1 && el("h3", {}, "Now fix it. Which change helps?"),
      cards.length > 1 && el("ul", { class: "cures found" }, ...cards),
      without.length > 0 && el("h3", {}, "Was each command needed? ", el("small", { class: "tally" }, `No line can be removed. It fails with ${failing} of ${seeds} other seeds too.`)),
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
    return [button("Save", () => this.save(found), { class: "big", title: "Save this lesson as a scene file" }),
      button("Sandbox", back, { class: "big main", title: "Back to the sandbox" })];
  }
}
