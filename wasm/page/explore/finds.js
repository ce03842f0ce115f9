// A find is a lesson that a search has produced. This module opens finds, also after a reload, and adds their own parts
// to a lesson's closing screens.

import { button } from "../lib/controls.js";
import { el } from "../lib/dom.js";
import { keepFind, keptNames, readFinds } from "./kept.js";
import { currentLesson } from "../open/taught.js";

/** @import { Loader } from "../open/loader.js" */
/** @import { Cure, Link, SearchResult, State, Variant } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Share } from "../shell/share.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { Asked } from "./dialog.js" */
/** @import { Find } from "./kept.js" */

/** Matches the file name of a find, and captures its number. */
const findName = /^search-(\d{1,9})\.scene$/;

export class Finds {
  /** @type {Map<string, Find>} The finds of this visit, by file name. */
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
    this.add(find);
    await this.loader.openFiles([new File([result.scene], find.name)]);
    const { scene, file } = this.simulator.query("shortState");
    if (file !== find.name) return; // Opening failed, and the loader has shown the error.
    find.id = scene;
    if (!keepFind(find)) {
      this.toast.say("This browser cannot keep the find over a reload.", { name: "Save it", run: () => this.save(find) });
    }
    document.getElementById("step")?.focus();
  }

  /**
   * If a link names a find (a lesson that a search produced), loads it into the simulator. Throws if the find is no
   * longer available. Even a find from this visit is loaded again, because finds may share an id and the simulator
   * keeps only the last.
   * @param {Link} link
   */
  recall({ scene, file }) {
    const opened = this.loader.texts.get(file);
    // Do nothing if the link does not name a search's result, or names a user's own file that only has such a name.
    if (!scene || !findName.test(file) || (opened && opened.text !== this.all.get(file)?.result.scene)) return;
    try {
      const find = this.all.get(file) ?? readFinds().find(({ name }) => name === file);
      if (find?.id !== scene) throw new Error("it is not among the latest ones of this browser");
      this.simulator.call({ type: "open", files: [{ name: file, text: find.result.scene }] });
      this.add(find);
    } catch (error) {
      throw new Error(`The find cannot be opened: ${/** @type {Error} */ (error).message}. ` +
        `“Break it for me” searches again.`, { cause: error });
    }
  }

  /** @param {Find} find */
  add(find) {
    const { scene, cures } = find.result;
    this.all.set(find.name, find);
    this.simulator.call({ type: "list-changes", text: scene, list: cures.map((cure) => cure.variant) });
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
   * @param {State} state
   */
  resemblance(state) {
    const { cause, resembles } = this.all.get(state.file)?.result ?? {};
    const lesson = currentLesson(this.simulator.catalogue, resembles);
    return !!lesson &&
      el("p", { class: "resembles" }, `This is ${cause}, as in the lesson `,
        el("a", { href: `#scene=${encodeURIComponent(lesson.id)}` }, lesson.title), ".");
  }

  /**
   * Returns a button that repeats a search with the setting that a variant changes. Returns a falsy value unless the
   * open scene came from a search and the variant is one of its proposed fixes.
   * @param {State} state
   * @param {string} variant
   */
  searchAgainButton(state, variant) {
    const found = this.all.get(state.file);
    const cure = found?.result.cures.find((cure) => cure.variant === variant);
    const attributes = { class: "again", "data-key": `again-${variant}` };
    return found && cure && button("Search again with this change", () => this.searchAgain(found.asked, cure), attributes);
  }

  /**
   * For a scene that a search produced, returns the section "Was each command needed?". It has a button for each
   * variant that leaves out one command. For other scenes the list is empty.
   * @param {State} state
   * @param {Variant[]} variants
   * @param {(variant: string) => void} play
   */
  omissions(state, variants, play) {
    const found = this.all.get(state.file);
    if (!found) return [];
    const { seeds, failing, cures } = found.result;
    const without = variants.slice(1).filter(({ id }) => !cures.some((cure) => cure.variant === id));
    const tally = `No line can be removed. It fails with ${failing} of ${seeds} other seeds too.`;
    return [
      without.length > 0 && el("h3", {}, "Was each command needed? ", el("small", { class: "tally" }, tally)),
      el("p", { class: "faults without" }, ...without.map(({ id, title }) =>
        button(title || id, () => play(id), { "data-variant": id, "aria-current": id === state.variant && "true" }))),
    ];
  }

  /**
   * Returns the buttons for the last screen of a find: Save and Sandbox.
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
