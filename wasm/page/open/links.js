// Opens what the page's address names: at the start, and when a link or the browser's Back changes it.

import { sceneLink } from "../lesson/ending.js";
import { takeNotice, writeAddress } from "../lib/address.js";
import { el, fill } from "../lib/dom.js";
import { button, element } from "../lib/controls.js";
import { currentLayout, lowWindow } from "../lib/look.js";

/** @import { Front } from "../course/front.js" */
/** @import { Intent, Link, Reply } from "../protocol.js" */
/** @import { Archive } from "../runtime/archive.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { AddressBar } from "./addressbar.js" */
/** @import { Failure, Loader } from "./loader.js" */

const messageOf = (/** @type {unknown} */ error) => /** @type {Error} */ (error).message;

export class Links {
  /** @type {File[]} the files of `tabletop view` */
  viewed = [];

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Archive} needs.archive
   * @param {Loader} needs.loader
   * @param {AddressBar} needs.addressBar
   * @param {Front} needs.front
   * @param {Toast} needs.toast
   * @param {() => void} needs.refresh
   * @param {() => void} needs.askForFiles
   * @param {() => void} needs.onFresh is called when a link has opened a scene without naming a position in it
   * @param {(link: Link) => void} needs.recall loads the search result that a link names, or throws
   */
  constructor({ simulator, archive, loader, addressBar, front, toast, refresh, askForFiles, onFresh, recall }) {
    this.simulator = simulator;
    this.archive = archive;
    this.loader = loader;
    this.addressBar = addressBar;
    this.front = front;
    this.toast = toast;
    this.refresh = refresh;
    this.askForFiles = askForFiles;
    this.onFresh = onFresh;
    this.recall = recall;
  }

  /**
   * Opens the first thing that the page shows.
   * @param {() => Promise<File[]>} viewed fetches the files of `tabletop view`
   * @param {string[]} problems earlier errors, to show together with those of the address
   */
  async start(viewed, problems) {
    this.viewed = await viewed().catch((error) => {
      problems.push(error.message);
      return [];
    });
    // Repeat if the user followed a link on the front page meanwhile.
    for (let opened; opened !== location.hash; problems.length = 0) {
      opened = location.hash;
      await this.restore(problems);
    }
  }

  /**
   * Opens what the address names. Any part that fails is reported and dropped from the address.
   * @param {string[]} earlierProblems earlier errors, to show together with those of the address
   */
  async restore(earlierProblems) {
    const { simulator, loader } = this;
    simulator.readCatalogue();
    const wanted = this.front.wanted() ? "#course" : location.hash.replace(/^#course$/, "");
    const hash = innerWidth <= 700 || lowWindow() ? wanted.replace(/(?<=[#&])beside=[^&]*/, "") : wanted;
    const link = simulator.query("link", hash), { scene, file } = link, problems = [...earlierProblems, ...link.problems];
    const kept = !scene && loader.texts.get(file);
    /** @type {Intent & {type: "address"}} */
    const open = { type: "address", text: hash, files: kept ? [kept] : undefined };
    let lacksLogs = false; // Opening then fails too, with an error that does not name the cause.
    try {
      if (this.viewed.length && !simulator.lesson && (file || !scene)) Object.assign(open, await loader.intentFor(this.viewed));
      if (open.logs && scene) open.text = ""; // The scene was made from these logs, and is gone.
      open.logs ??= await loader.logsOf(link);
    } catch (error) {
      if (simulator.lesson && /** @type {Failure} */ (error).cancelled) return;
      problems.push(messageOf(error));
      lacksLogs = true;
    }
    const lost = !open.files && !this.recalled(link, problems);
    let wasCancelled = false;
    const report = (/** @type {unknown} */ error) => {
      wasCancelled = !!(/** @type {Failure} */ (error).cancelled);
      if (!lacksLogs && !problems.includes(messageOf(error))) problems.push(messageOf(error));
      return false;
    };
    const accept = (/** @type {Reply} */ { notice }) => {
      if (notice) problems.push(notice);
      return true;
    };
    const opens = (/** @type {Intent} */ intent) => {
      try {
        return accept(simulator.call(intent));
      } catch (error) {
        return report(error);
      }
    };
    const isOpen = !lost && (link.long_run_us ? await this.openSlowly(open, link.long_run_us).then(accept, report) : opens(open));
    if (wasCancelled && simulator.lesson) return;
    // The page must not stay empty. If a find is gone, it opens the sandbox, where the user can search again.
    const fellBack = !isOpen && !simulator.lesson && opens({ type: "open", scene: lost ? "kudu-live" : "" }) && !lost && !!scene;
    // The default scene could be taken for the one that was asked for, so the front page covers it.
    if (fellBack && !currentLayout()) simulator.call({ type: "screen", screen: "front" });
    if (hash !== wanted) this.toast.say("This window has room for one run only. Setup has the other variants.", undefined);
    if (isOpen && link.fresh) this.onFresh();
    simulator.readCatalogue();
    simulator.problem = problems.join(" · ");
    if (simulator.problem) this.toast.alert(fellBack ? this.withLinks(simulator.problem) : simulator.problem);
    const notice = takeNotice();
    if (notice) this.toast.say(notice, undefined);
  }

  /**
   * Opens a link that repeats a long run, behind a notice with its progress and a Cancel button.
   * @param {Intent} intent
   * @param {number} end_us
   */
  async openSlowly(intent, end_us) {
    const notice = element("opening"), bar = el("progress", { max: end_us, value: 0, "aria-label": "Run repeated" });
    fill(notice, el("p", {}, "Repeating the run up to this instant…"), bar, button("Cancel", () => this.simulator.giveUp()));
    notice.hidden = false;
    try {
      return await this.simulator.callSlowly(intent, (reached_us) => (bar.value = reached_us));
    } finally {
      if (bar.isConnected) notice.hidden = true; // Otherwise a later link is using the notice.
    }
  }

  /**
   * Turns the ids of lessons in a message into links.
   * @param {string} message
   */
  withLinks(message) {
    const isLesson = (/** @type {string} */ word) => this.simulator.catalogue.some((entry) => entry.id === word);
    const link = (/** @type {string} */ id) => el("a", { href: sceneLink(id), onclick: () => this.toast.clear() }, id);
    return el("span", {}, ...message.split(/([\s,]+)/).map((word) => (isLesson(word) ? link(word) : word)));
  }

  /**
   * Loads the find that a link names, if any. Returns false if that find is no longer available.
   * @param {Link} link
   * @param {string[]} problems the list to which an error is added
   */
  recalled(link, problems) {
    try {
      this.recall(link);
      return true;
    } catch (error) {
      problems.push(messageOf(error));
      return false;
    }
  }

  /** Opens the address after it has changed, by a link or by the browser's Back and Forward. */
  async follow() {
    const { addressBar, front } = this;
    if (front.wanted() || location.hash === "#results") { // These screens only cover the open run, which is kept.
      this.archive.cancel();
      addressBar.following = undefined;
      this.simulator.call({ type: "screen", screen: front.wanted() ? "front" : "results" });
      this.refresh();
      return;
    }
    if (location.hash === addressBar.hash) return;
    const fields = new URLSearchParams(location.hash.slice(1));
    // #log asks for files. The current run stays until the user has chosen some.
    if (fields.has("log")) {
      writeAddress(this.simulator.query("address"));
      this.askForFiles();
      return;
    }
    this.archive.cancel(); // This link supersedes any logs that are still being read.
    // Force the address to be rewritten, which drops the parts that cannot be opened.
    addressBar.hash = undefined;
    const link = (addressBar.following = location.hash);
    const logRequest = this.archive.wishes.get(fields.get("file"));
    await (logRequest ? this.loader.reopen(logRequest, link) : this.restore([]));
    // Another link was followed meanwhile.
    if (addressBar.following !== link) return;
    addressBar.following = undefined;
    this.refresh();
  }

  /** Opens the address again. Unlike follow, it does so even if the page itself has just written that address. */
  followAgain() {
    this.addressBar.hash = undefined;
    return this.follow();
  }
}
