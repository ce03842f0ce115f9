// Shows the pictures of a lesson's article until the simulator runs. Step and Back only change the stop in the address,
// which the simulator then opens like any other link.

import { articleOf, entryOf, startOf } from "../course/list.js";
import { opensTour } from "../course/tour.js";
import { redirect } from "../lib/address.js";
import { element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { learning } from "../lib/learning.js";
import { inDeck } from "../present/deck.js";
import { isBuilt } from "../runtime/build.js";
import { unpacked } from "../runtime/program.js";

/**
 * The Go package material writes these types, and explains their fields.
 * @typedef {{at: string, name: string, caption: string, marked: string, note: string, picture: string,
 *   skipped: boolean, preview: boolean}} Still
 * @typedef {{variant: string, seed: string, stops: Still[]}} Lesson
 */

/** Any other field of an address asks for something that the pictures do not show. */
const plainFields = ["scene", "variant", "seed", "at", "theme", "guess"];

/** @type {Record<string, string | undefined>} */
const buttonOfKey = { ArrowRight: "step", PageDown: "step", ArrowLeft: "back", PageUp: "back" };

const fieldsOf = (hash = location.hash) => new URLSearchParams(hash.slice(1));
const isStarting = () => document.body.classList.contains("starting");

/**
 * Returns the URL of the stills of the scene in the address, or "" if there are none to show.
 * @param {URLSearchParams} fields
 */
function stillsAddress(fields) {
  const article = articleOf(fields.get("scene") ?? "");
  const isPlain = [...fields.keys()].every((name) => plainFields.includes(name));
  const file = opensTour(fields) ? "tour.json.gz" : "stills.json.gz";
  return article && isPlain && learning() && isBuilt("command") ? article + file : "";
}

/**
 * Reports whether an address names the run from which the stills were drawn.
 * @param {URLSearchParams} fields
 * @param {Lesson} lesson
 */
function namesRunOf(fields, { variant, seed }) {
  // If the list's link names a variant, then an address without one opens a different variant.
  const entry = entryOf(fields.get("scene") ?? ""), listed = fieldsOf(entry ? startOf(entry) : "");
  const hasVariant = fields.has("variant") ? fields.get("variant") === variant : !listed.has("variant");
  return hasVariant && (fields.get("seed") ?? seed) === seed;
}

export class Stills {
  /** @type {Map<string, Lesson>} The stills that have arrived, by their URL. */
  lessons = new Map();
  /** @type {Record<string, Still | undefined>} Where each button leads, by its id. */
  targets = {};

  /** @param {(stop: number) => void} onStop is told the number of each stop to which the learner steps */
  constructor(onStop) {
    this.onStop = onStop;
    for (const id of ["step", "back"]) {
      element(id).addEventListener("click", (event) => {
        if (!isStarting()) return;
        event.stopImmediatePropagation(); // The app listens to these buttons shortly before it has opened the lesson.
        this.goTo(this.targets[id]);
      });
    }
    document.addEventListener("keydown", (event) => this.key(event));
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const target = this.targets[buttonOfKey[event.key] ?? ""];
    const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey;
    const isForOthers = hasModifier || inDeck() || document.querySelector("dialog[open]");
    if (!isStarting() || !target || isForOthers) return;
    event.preventDefault();
    this.goTo(target);
  }

  /** @param {Still | undefined} still */
  goTo(still) {
    if (!still) return;
    const fields = fieldsOf();
    fields.set("at", still.at);
    redirect(`#${fields}`);
    if (Number(still.at) > 0) this.onStop(Number(still.at));
    this.render();
  }

  /** Shows the stop that the address names, once its lesson's stills have arrived. */
  async follow() {
    this.render();
    const address = stillsAddress(fieldsOf());
    if (!address || this.lessons.has(address)) return;
    try {
      const body = await unpacked(await fetch(address, { priority: "high" }));
      this.lessons.set(address, await new Response(body).json());
    } catch {
      return; // The lesson's story stays until the simulator runs.
    }
    if (isStarting()) this.render();
  }

  render() {
    const fields = fieldsOf(), lesson = this.lessons.get(stillsAddress(fields));
    const all = lesson && namesRunOf(fields, lesson) ? lesson.stops : [];
    const position = all.findIndex((still) => [still.at, still.name].includes(fields.get("at") || "0"));
    const stops = position < 0 ? [] : all;
    showStill(stops[position]);
    showPosition(stops, position);

    this.targets = {
      step: stops.find((still, i) => i > position && !still.skipped),
      back: stops.findLast((still, i) => i < position && !still.skipped),
    };
    for (const [id, target] of Object.entries(this.targets)) element(id).toggleAttribute("disabled", !target);
    const isLastPicture = position > 0 && !this.targets.step;
    if (isLastPicture) element("still").append(el("p", {}, "More follows with the simulator."));
    offerArticle(isBuilt("command") ? articleOf(fields.get("scene") ?? "") : undefined);
  }
}

/** @param {string | undefined} address */
function offerArticle(address) {
  element("read-meanwhile").hidden = !address;
  element("read-meanwhile").setAttribute("href", address ?? "");
}

/** @param {Still | undefined} still */
function showStill(still) {
  element("introduction").hidden = !!still;
  element("still").hidden = !still;
  element("still").innerHTML = still?.picture ?? ""; // The site has escaped all text in the picture.
  fill(element("note"), !!still?.note && el("p", {}, still.note));
  if (!still) return;
  if (still.preview) element("still").append(el("p", {}, "Preview. Step starts at the beginning."));
  element("caption").innerHTML = still.marked; // The site has escaped this text too.
  element("caption").classList.toggle("longer", still.caption.length > 100);
  element("text").scrollTop = 0;
}

/**
 * @param {Still[]} stops
 * @param {number} position
 */
function showPosition(stops, position) {
  const path = stops.slice(1).filter((still) => !still.skipped);
  const reached = path.filter((still) => stops.indexOf(still) <= position).length;
  element("position").textContent = stops[position]?.skipped ? "Extra stop" : reached ? `Stop ${reached} of ${path.length}` : "";
  fill(element("stops"), ...path.map((_, i) => el("i", { class: i < reached && "reached" })));
}
