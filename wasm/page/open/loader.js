// Opens scenes, traces and logs, and says how far the reading is and why it failed.

import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { isLog } from "../runtime/archive.js";
import { whyTheWorkerIsLate } from "../runtime/build.js";
import { yieldToBrowser } from "../runtime/renderer.js";
import { exampleNamed } from "./examples.js";

/** @import { File as TextFile, Intent } from "../protocol.js" */
/** @import { Archive } from "../runtime/archive.js" */
/** @import { Renderer } from "../runtime/renderer.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { AddressBar } from "./addressbar.js" */
/** @typedef {{name: string, blob: Blob}} LogFile */
/** @typedef {{request: object, name: string, files: LogFile[]}} Wish what a worker was asked to read */
/** @typedef {Error & {cancelled?: boolean}} Failure */

/** @param {Blob[]} blobs */
export const anyLog = async (blobs) => (await Promise.all(blobs.map(isLog))).includes(true);

export class Loader {
  /** @type {Map<string, TextFile>} scenes and traces that were opened, by their name, for the browser's Back */
  texts = new Map();
  opening = 0; // how many calls of show are under way
  /** @type {Promise<number> | undefined} the logs of the recorded lesson that was asked for last */
  recorded;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Archive} needs.archive
   * @param {Renderer} needs.renderer
   * @param {AddressBar} needs.addressBar
   * @param {Toast} needs.toast
   */
  constructor({ simulator, act, archive, renderer, addressBar, toast }) {
    this.simulator = simulator;
    this.act = act;
    this.archive = archive;
    this.renderer = renderer;
    this.addressBar = addressBar;
    this.toast = toast;
  }

  /** @param {string} scene of the catalogue */
  async openScene(scene) {
    const left = this.ownLogs;
    await this.attempt(async () => {
      this.archive.cancel();
      await this.show({ type: "open", scene, logs: await this.logsOf({ scene }) });
      if (left) this.toast.say(`Put aside: ${left.name}.`, { name: "Back to it", run: () => this.reopen(left) });
    });
  }

  /**
   * Opens files that were picked or dropped.
   * @param {Iterable<File>} list
   * @param {boolean} [together] logs are added to those that are shown
   */
  async openFiles(list, together) {
    try {
      const all = [...list];
      if (!all.length) return;
      if (await anyLog(all)) {
        const left = this.ownLogs;
        const files = all.map((f) => ({ name: f.webkitRelativePath || f.name, blob: f }));
        if (left && together) {
          await this.join(left.files, files);
          return;
        }
        await this.show({ type: "open", logs: await this.readLogs(files) });
        if (left) this.toast.say(`Put aside: ${left.name}.`, { name: "Read both together", run: () => this.join(left.files, files) });
        return;
      }
      this.addressBar.leaves = true;
      this.act({ type: "open", files: await this.readTexts(all) });
    } catch (error) { // a directory, a file that is gone, or no log
      const { cancelled, message } = /** @type {Failure} */ (error);
      if (!cancelled) this.toast.alert(error instanceof DOMException ? `The file cannot be read: ${message}` : message);
    }
  }

  /**
   * Reads logs that were left once more, and goes to the cluster and the place in them that an address names.
   * @param {Wish} wish
   * @param {string} [address]
   */
  reopen(wish, address) {
    return this.attempt(async () => this.show({ type: "open", logs: await this.reading(wish.name, (progress) => this.archive.read(wish, progress)) }, () => {
      if (address) this.simulator.call({ type: "address", text: address });
    }));
  }

  /**
   * Reads the logs of two sets of files as those of one cluster. Two files may have the same name.
   * @param {LogFile[]} some
   * @param {LogFile[]} more
   */
  join(some, more) {
    const taken = new Set(some.map((f) => f.name));
    const files = [...some, ...more.map((f) => (taken.has(f.name) ? { ...f, name: `more/${f.name}` } : f))];
    return this.attempt(async () => this.show({ type: "open", logs: await this.readLogs(files) }));
  }

  /**
   * Has the logs that are shown read again, and stays at the place.
   * @param {boolean} on whether their clocks are corrected
   */
  async correctClocks(on) {
    const { simulator } = this, { scene, variant, at_us } = simulator.state();
    const { request, name, files } = this.archive.last;
    return this.attempt(async () => {
      const logs = await this.reading(name, (progress) => this.archive.read({ request: { ...request, raw_clocks: !on }, name, files }, progress));
      await this.show({ type: "open", scene: scene || undefined, variant: scene ? variant : undefined, logs }, () => {
        if (!scene) simulator.call({ type: "variant", variant });
        simulator.call({ type: "seek", at_us: Math.min(at_us, simulator.query("lesson").end_us) });
      });
    });
  }

  /**
   * Tells why something could not be done, unless it was given up by hand, and returns whether it was done.
   * @param {() => Promise<void>} work
   */
  async attempt(work) {
    try {
      await work();
      return true;
    } catch (error) {
      const { cancelled, message } = /** @type {Failure} */ (error);
      if (!cancelled) this.toast.alert(message);
      this.renderer.refresh();
      return false;
    }
  }

  /**
   * Opens something large without blocking the page.
   * @param {Partial<Intent>} intent
   * @param {() => void} [arrive] runs before anything of it is seen
   */
  async show(intent, arrive = () => {}) {
    this.countOpening(1);
    try {
      await yieldToBrowser();
      this.simulator.call(intent);
      this.addressBar.leaves = !this.addressBar.following;
      arrive();
      this.toast.clear();
      await this.renderer.refreshInSteps();
    } finally {
      this.countOpening(-1);
    }
  }

  /**
   * Marks the stage as busy while some parts of the page show what is being opened and others what was open before.
   * @param {1 | -1} by
   */
  countOpening(by) {
    this.opening += by;
    element("stage").setAttribute("aria-busy", String(this.opening > 0));
  }

  /** @returns {Wish | undefined} the files whose logs are shown, if somebody opened some */
  get ownLogs() {
    const { recorded, trace } = this.simulator.lesson;
    return recorded && trace && this.archive.last.files.length ? this.archive.last : undefined;
  }

  /**
   * Reads files, and returns the fields of the intent that opens them.
   * @param {File[]} files
   * @returns {Promise<Partial<Intent>>}
   */
  async intentFor(files) {
    if (await anyLog(files)) return { scene: undefined, logs: await this.readLogs(files.map((blob) => ({ name: blob.name, blob }))) };
    return { files: await this.readTexts(files) };
  }

  /**
   * Has the worker read the logs of a recorded scene or of an example, if that is what an intent opens.
   * @param {Partial<Intent>} intent
   * @returns {Promise<number | null | undefined>}
   */
  async logsOf({ type, scene, file, logs }) {
    if (logs || (type && type !== "open")) return logs;
    const entry = this.simulator.catalogue.find((s) => s.id === scene);
    if (entry?.kind === "recorded" && !this.archive.kept.has(scene)) return this.builtIn(entry.title, entry.id, entry.id);
    const example = exampleNamed(file);
    const isShown = this.simulator.lesson?.recorded && this.simulator.lesson.file === file;
    return example && !scene && !isShown ? this.builtIn(example.title, example.logs, example.name) : logs;
  }

  /**
   * Has the worker read logs that it carries.
   * @param {string} title
   * @param {string} folder
   * @param {string} name under which they are shown
   */
  async builtIn(title, folder, name) {
    // The lesson before would be taken for this one. Before the first, the page's own opening says that it loads.
    const notice = element("opening");
    notice.hidden = !this.simulator.lesson;
    const cancel = button("Cancel", () => this.archive.cancel());
    const words = `Loading the logs of “${title}”… ${whyTheWorkerIsLate()}`.trim();
    fill(notice, el("p", {}, words), el("progress", { "aria-label": "Loading" }), cancel);
    const reading = (this.recorded = this.archive.recorded(folder, undefined, name));
    try {
      return await reading;
    } finally {
      if (this.recorded === reading) notice.hidden = true;
    }
  }

  /** @param {File[]} all scenes and traces */
  async readTexts(all) {
    const files = await Promise.all(all.map(async (f) => ({ name: f.name, text: await f.text() })));
    for (const f of files) this.texts.set(f.name, f);
    return files;
  }

  /**
   * Has the worker read files, and returns the number by which an intent opens them.
   * @param {LogFile[]} files
   */
  async readLogs(files) {
    const name = this.archive.nameOf(files);
    return this.reading(name, (progress) => this.archive.open(name, files, progress));
  }

  /**
   * Shows how far the worker is, and lets it be stopped.
   * @param {string} name
   * @param {(progress: (done: number, all: number) => void) => Promise<number>} read
   */
  async reading(name, read) {
    const words = `Reading ${name}`, cancel = { name: "Cancel", run: () => this.archive.cancel() };
    const late = whyTheWorkerIsLate();
    if (late) this.toast.sayUntilReplaced(`Waiting to read ${name}. ${late}`, cancel);
    else this.toast.say(words, cancel);
    try {
      return await read((done, all) => {
        // something else was said meanwhile
        if (this.toast.words !== words) this.toast.say(words, cancel);
        this.toast.progress(`: ${Math.round((100 * done) / Math.max(all, 1))} %`);
      });
    } finally {
      if (!this.archive.busy) this.toast.hide();
    }
  }
}
