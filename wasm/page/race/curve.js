// What a knob adds to the strip: the share of bad runs over its values, what they cost, and the values themselves.

import { el, svg } from "../lib/dom.js";
import { placed, row } from "./lanes.js";

/** @import { Bar, Knob } from "../protocol.js" */
/** @typedef {(number | undefined)[]} Heights from 0 to 1 at each value, where that is known */

/** Labels of values are at least this part of the axis apart. */
const tickGap = 0.16;

/** @param {Bar} bar */
export function barWords({ bad, runs, real }) {
  return `${bad} of ${runs} runs${real ? `; measured for real: ${real.bad} of ${real.runs}` : ""}`;
}

/** @param {number} us */
const seconds = (us) => `${(us / 1e6).toFixed(1)}\u00a0s`;

/** @param {Bar} bar */
export const costWords = ({ cost_us }) => (cost_us ? seconds(cost_us) : "off the scale");

/**
 * Returns a line with its points. It joins only neighbours, since nothing is known of what lies between others.
 * @param {string} kind
 * @param {Heights} heights
 * @param {number[]} places
 * @param {number} [chosen] the point that is marked
 */
function curve(kind, heights, places, chosen) {
  let path = "";
  const points = heights.map((height, i) => {
    if (height === undefined) return false;
    path += `${heights[i - 1] === undefined ? "M" : "L"}${places[i]} ${1 - height}`;
    return at(el("i", { class: i === chosen && "chosen" }), places[i], height);
  });
  const line = svg("svg", { viewBox: "0 0 1 1", preserveAspectRatio: "none" }, svg("path", { d: path }));
  return el("div", { class: `curve ${kind}` }, line, ...points);
}

/**
 * @param {HTMLElement} element
 * @param {number} place
 * @param {number} height
 */
function at(element, place, height) {
  element.style.setProperty("--height", String(height));
  return placed(element, place);
}

/** @param {string} top */
const scale = (top) => el("div", { class: "scale" }, el("span", {}, top), el("span", {}, "0"));

/**
 * Returns the figure at the chosen value. It stands behind the last value, where it covers no curve.
 * @param {string} text
 */
const reading = (text) => el("b", { class: "reading" }, text);

/**
 * @param {Knob} knob
 * @param {number[]} places
 * @param {number} chosen
 */
function shareRow({ bars, of, bad_name, real_name, with: conditions }, places, chosen) {
  const shares = bars.map(({ bad, runs }) => (runs ? bad / runs : undefined));
  const real = bars.map(({ real }) => (real ? real.bad / real.runs : undefined));
  const counting = bars.some((bar) => bar.runs < of);
  const { bad, runs } = bars[chosen];
  return row("plot", [
    el("b", { class: "bad" }, counting ? `${bad_name}: counting…` : `${bad_name} in\u00a0${of}\u00a0runs`),
    !!conditions && el("span", {}, " ", conditions),
    !!real_name && el("span", { class: "real-key" }, ` Real: ${real_name}`),
  ], [
    scale("100\u00a0%"),
    curve(counting ? "share counting" : "share", shares, places, chosen),
    curve("real", real, places),
    runs > 0 && reading(`${bad} of\u00a0${runs}`),
  ]);
}

/**
 * @param {Knob} knob
 * @param {number[]} places
 * @param {number} chosen
 */
function costRow({ bars, of, cost_name = "" }, places, chosen) {
  const costs = bars.map((bar) => (bar.runs === of ? bar.cost_us : undefined));
  const highest = Math.max(1, ...costs.map((cost) => cost ?? 0));
  const heights = costs.map((cost) => (cost ? cost / highest : undefined));
  return row("plot price", [el("b", {}, cost_name)], [
    scale(highest > 1 ? seconds(highest) : ""),
    curve("price", heights, places, chosen),
    bars[chosen].runs === of && reading(costWords(bars[chosen])),
  ]);
}

/**
 * @param {Knob} knob
 * @param {number[]} places of its values
 * @param {number} chosen
 */
export function plotRows(knob, places, chosen) {
  return [shareRow(knob, places, chosen), !!knob.cost_name && costRow(knob, places, chosen)];
}

/**
 * @param {Knob} knob
 * @param {number[]} places of its values
 * @param {number} chosen
 */
export function valueRow({ label }, places, chosen) {
  const notches = places.map((place) => placed(el("i", { class: "notch" }), place));
  return placed(row("racer values", [label], [el("i", { class: "run-up" }), ...notches]), places[chosen]);
}

/**
 * @param {Knob} knob
 * @param {number[]} places of its values
 * @param {string} origin empty where there are no racers
 */
export function tickRow({ bars }, places, origin) {
  let last = -1;
  const ticks = places.map((place, i) => {
    if (place - last < tickGap) return false;
    last = place;
    return placed(el("span", {}, bars[i].label), place);
  });
  return row("ticks", [!!origin && `At 0: ${origin}`], ticks);
}
