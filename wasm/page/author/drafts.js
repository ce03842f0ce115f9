// Watches an author's files for changes under `tabletop serve --scenes`. When a lesson is saved, it is reopened at the
// same stop. A lesson with mistakes keeps its last valid version. Only that server gives the page an address to poll,
// so a static site makes no requests.

import { redirect } from "../lib/address.js";
import { element } from "../lib/controls.js";
import { MistakeList, summary } from "./mistakes.js";

/** @import { Front } from "../course/front.js" */
/** @import { State } from "../protocol.js" */
/** @import { Renderer } from "../runtime/renderer.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */
/**
 * @typedef {{simulator: Simulator, front: Front, toast: Toast, renderer: Renderer, loadCourse: () =>
 *   Promise<string[]>}} Needs
 */
/** @typedef {{line: number, text: string, source: string, problem: string, expected: string}} Mistake */
/** @typedef {{name: string, id: string, text: string, seed: string, mistakes: Mistake[]}} Draft See site/watch.go. */

const pollMs = 500;

/** @param {string} hash */
const sceneOf = (hash) => new URLSearchParams(hash.slice(1)).get("scene");

export class Drafts {
  address = String(document.documentElement.dataset.drafts);
  /** @type {Draft[]} */
  files = [];
  answer = ""; // The server's last response.
  awaited = ""; // The link to open once its lesson has a valid version.
  list = new MistakeList();

  /** @param {Needs} needs */
  constructor({ simulator, front, toast, renderer, loadCourse }) {
    this.loadCourse = loadCourse;
    this.simulator = simulator;
    this.front = front;
    this.toast = toast;
    this.renderer = renderer;
  }

  /**
   * Adds the author's files to the catalogue, before the page opens its address. Returns a one-line notice for each
   * broken file whose mistakes are not listed on the screen that will open.
   */
  async start() {
    this.renderer.parts.push(this);
    await this.read();
    this.offer();
    this.holdBack();
    addEventListener("hashchange", () => this.holdBack()); // This listener runs before the one that follows the link.
    setTimeout(() => this.poll(), pollMs);
    return this.unlisted(sceneOf(location.hash)).map(summary);
  }

  /** Reports whether the files have changed. */
  async read() {
    const answer = await fetchText(this.address);
    if (!answer || answer === this.answer) return false;
    this.answer = answer;
    this.files = JSON.parse(answer).files;
    return true;
  }

  async poll() {
    const before = this.files;
    try {
      if (this.simulator.lesson && (await this.read())) await this.changed(before);
    } catch (error) {
      this.toast.alert(/** @type {Error} */ (error).message);
    }
    if (!this.simulator.stopped) setTimeout(() => this.poll(), pollMs);
  }

  offer() {
    // A file that the user opened on the page takes precedence over the served one.
    const dropped = new Set(this.simulator.catalogue.filter((entry) => entry.file).map((entry) => entry.id));
    const files = this.files.filter(({ id, text }) => text && !dropped.has(id)).map(({ name, text }) => ({ name, text }));
    this.simulator.call({ type: "offer", on: true, files: files.length ? files : undefined });
    this.simulator.readCatalogue();
  }

  /**
   * Shows the front page if the address names a lesson whose file has had no valid version yet. Falling back to another
   * lesson would mislead the author, who could take it for their own.
   */
  holdBack() {
    const id = sceneOf(location.hash);
    if (!id) return;
    const unusable = this.files.some((file) => file.mistakes.length && !file.text && (file.id === id || !file.id));
    this.awaited = unusable && !this.knows(id) ? location.hash : "";
    if (!this.awaited) return;
    redirect("#course");
  }

  /** @param {string | null} id */
  knows(id) {
    return this.simulator.catalogue.some((entry) => entry.id === id);
  }

  /** @param {Draft[]} before */
  async changed(before) {
    const page = new DOMParser().parseFromString(await fetchText("index.html"), "text/html");
    for (const part of page.querySelectorAll("#lesson-list, #front-heading")) element(part.id).replaceWith(part);
    const { talk } = this.simulator.query("view");
    const { simulator, front, toast } = this, state = simulator.query("shortState");
    const was = state.file || state.screen === "front" ? undefined : before.find((file) => file.text && file.id === state.scene);
    const now = was &&
      (this.files.find((file) => file.text && file.id === was.id) ?? this.files.find((file) => file.name === was.name));
    simulator.problem = "";
    toast.clear();
    this.offer();
    for (const problem of await this.loadCourse()) toast.alert(problem);
    front.showProgress(); // The list of lessons was replaced above.
    if (was && !now) toast.say(`${was.name} is gone. This is its last version.`, undefined);
    const inTalk = element("lesson-list").dataset.own === "talk" && state.screen !== "front";
    if (inTalk && talk?.part) this.reenter(talk, state);
    else if (was && now?.text && now.text !== was.text) this.reopen(was, now, state);
    const reported = new Set(before.filter((file) => file.mistakes.length).map(summary));
    const news = this.unlisted(now?.id ?? state.scene).map(summary).filter((line) => !reported.has(line));
    if (news.length) toast.alert(news.join("\n"));
    if (this.knows(sceneOf(this.awaited))) location.hash = this.awaited;
    this.renderer.refresh();
  }

  /**
   * Opens the new version at the same stop, with the same variant and settings if they still exist.
   * @param {Draft} was
   * @param {Draft} now
   * @param {State} state
   */
  reopen(was, now, state) {
    const { simulator } = this;
    const seed = state.seed_text === was.seed ? now.seed : state.seed_text;
    const plain = new URLSearchParams({ scene: now.id, seed }), fields = new URLSearchParams(location.hash.slice(1));
    const chosen = new URLSearchParams([...fields].filter(([name]) => name === "variant" || name === "set"));
    try {
      simulator.call({ type: "address", text: `#${plain}&${chosen}` });
    } catch {
      simulator.call({ type: "address", text: `#${plain}` }); // The variant or a setting no longer exists.
    }
    const opened = simulator.state();
    if (!opened.live) simulator.call({ type: "seek", step: Math.min(state.step, opened.steps) });
  }

  /**
   * Shows the new version of a talk at the same part, even if that part has moved, and at the same stop if that still
   * exists.
   * @param {import("../protocol.js").Talk} was
   * @param {State} state
   */
  reenter({ outline, part }, state) {
    const { simulator } = this, title = outline[part - 1], now = simulator.query("view").talk?.outline ?? [];
    const moved = now[part - 1] === title ? part : now.indexOf(title) + 1;
    simulator.call({ type: "part", step: moved || Math.min(part, now.length) });
    const hasStop = simulator.query("shortState").screen === "stop" &&
      simulator.query("view").path_stops.some((stop) => stop.number === state.step);
    if (hasStop) simulator.call({ type: "seek", step: state.step });
  }

  /**
   * Returns the broken files whose mistakes are listed. The front page lists all of them, and a lesson only its own.
   * @param {string | null} scene
   */
  listed(scene) {
    const all = this.front.wanted() || this.awaited, inTalk = /[#&]part=/.test(location.hash);
    const isOpen = (/** @type {Draft} */ file) =>
      (inTalk && file.name.toLowerCase().endsWith(".course")) || (file.text && file.id === scene);
    return this.files.filter((file) => file.mistakes.length && (all || isOpen(file)));
  }

  /** @param {string | null} scene */
  unlisted(scene) {
    const listed = this.listed(scene);
    return this.files.filter((file) => file.mistakes.length && !listed.includes(file));
  }

  /** @param {State} state */
  render(state) {
    this.list.show(this.listed(state.file ? null : state.scene));
  }
}

/**
 * Fetches a text. Returns "" while the server does not answer, because it may be restarting.
 * @param {string} address
 */
const fetchText = (address) => fetch(address).then((response) => (response.ok ? response.text() : "")).catch(() => "");
