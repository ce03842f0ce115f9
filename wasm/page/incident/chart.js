// Draws the chart of an incident. The Go program has already chosen its time range, lanes and bars.

import { el } from "../lib/dom.js";

/** @import { Bar, Chart, Lane } from "./report.js" */

/** One percent of a lane's width, in the unit of a bar's from and to. A whole lane is 1000. */
const percent = 10;

/** @param {Chart} [drawn] */
export function chart(drawn) {
  if (!drawn) return false;
  const name = `The cluster and its nodes from ${drawn.axis[0]} to ${drawn.axis[2]}. ${drawn.lanes.map(inWords).join(" ")}`;
  const figure = el("figure", { class: "time states", role: "img", "aria-label": name },
    ...drawn.lanes.map(lane),
    el("p", { class: "axis" }, ...drawn.axis.map((time) => el("span", {}, time))));
  figure.style.setProperty("--longest-name", String(Math.max(0, ...drawn.lanes.map((l) => l.name.length))));
  return figure;
}

/** @param {Lane} drawn */
function inWords({ name, bars }) {
  const most = 6;
  return `${name}: ${bars.slice(0, most).map((b) => b.label).join(", then ")}${bars.length > most ? ", and more" : ""}.`;
}

/** @param {Lane} drawn */
function lane({ name, bars }) {
  const labelled = chooseLabelled(bars);
  return el("div", { class: "lane" },
    el("b", { title: name }, el("bdi", {}, name)),
    el("div", {}, ...bars.map((b) => bar(b, labelled))));
}

/**
 * Chooses the bars that get a label, so that no two labels overlap. More severe bars are preferred, and then longer
 * ones.
 * @param {Bar[]} bars
 * @returns {Map<Bar, number>} the chosen bars, each with the position at which its label starts
 */
function chooseLabelled(bars) {
  const tones = ["harm", "out", "trouble", "leads", "calm"];
  const perLetter = innerWidth > 1100 ? 8 : innerWidth > 700 ? 12 : 28;
  const ordered = bars
    .filter((b) => b.look !== "serving")
    .sort((a, b) => tones.indexOf(a.tone) - tones.indexOf(b.tone) || b.to - b.from - (a.to - a.from));
  /** @type {Map<Bar, number>} */
  const chosen = new Map();
  const widthOf = (/** @type {Bar} */ b) => perLetter * (b.label.length + 1);
  for (const b of ordered) {
    // A label that would leave the chart is aligned with the bar's end instead.
    const overflows = b.from + widthOf(b) > 100 * percent;
    const begins = overflows && b.to >= widthOf(b) ? b.to - widthOf(b) : b.from;
    const collides = [...chosen].some(([other, at]) => at < begins + widthOf(b) && begins < at + widthOf(other));
    if (!collides) chosen.set(b, begins);
  }
  return chosen;
}

/**
 * @param {Bar} drawn
 * @param {Map<Bar, number>} labelled
 */
function bar(drawn, labelled) {
  const pulledBack = (labelled.get(drawn) ?? drawn.from) < drawn.from; // The label is aligned with the bar's end.
  const classes = [drawn.tone, drawn.look, drawn.inferred && "inferred", pulledBack && "late"].filter(Boolean).join(" ");
  const mark = el("i", { class: classes, title: drawn.label }, labelled.has(drawn) && el("span", {}, drawn.label));
  mark.style.left = `${drawn.from / percent}%`;
  mark.style.width = `${(drawn.to - drawn.from) / percent}%`;
  return mark;
}
