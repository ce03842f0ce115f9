// Shows the results of a sweep as a table. Each cell lists all measures, and its colour shows the chosen one.

import { el } from "../lib/dom.js";
import { duration, thousands } from "../lib/format.js";

/** @import { HuntReport } from "../protocol.js" */
/** @import { Cell } from "./sweeprun.js" */

/** @type {(count: number, report: HuntReport) => string} */
const percent = (count, { runs }) => `${count ? ((100 * count) / runs).toFixed(1) : 0} %`;

/**
 * @type {Record<string, {of: (r: HuntReport) => number, words: (r: HuntReport) => string, seed: (r: HuntReport) =>
 *   number | undefined}>}
 */
export const measures = {
  "wrong answers": { of: (r) => r.anomalies / r.runs, words: (r) => `${percent(r.anomalies, r)} wrong`,
    seed: (r) => r.anomaly_seeds[0] },
  "the scene's finding": { of: (r) => (r.counts?.[0].runs ?? 0) / r.runs,
    words: (r) => (r.counts ? `${percent(r.counts[0].runs, r)} finding` : ""), seed: () => undefined },
  timeouts: {
    of: (r) => r.timed_out_operations / r.runs,
    words: (r) => `${percent(r.timed_out, r)} time out` +
      `${r.timed_out_operations > r.timed_out ? `, ${(r.timed_out_operations / r.runs).toFixed(1)} a run` : ""}`,
    seed: (r) => r.timeout_seed,
  },
  "time without a leader": {
    of: (r) => r.measures.leaderless_us?.p50 ?? 0,
    words: (r) => (r.measures.leaderless_us ? `${duration(r.measures.leaderless_us.p50)} no leader` : ""),
    seed: () => undefined,
  },
};

/**
 * @param {{rows: string[], columns: string[], cells: Cell[]}} grid the cells row by row
 * @param {string} coloured the name of the measure that colours the cells
 * @param {(cell: Cell, seed: number) => void} open
 */
export function heatMap({ rows, columns, cells }, coloured, open) {
  const measure = measures[coloured], most = Math.max(0, ...cells.map((c) => (c.report ? measure.of(c.report) : 0)));
  /** @type {(cell: Cell, index: number) => HTMLElement} */
  const box = (cell, index) => {
    const { report } = cell;
    if (!report) return el("td", { class: "muted" }, "…");
    const seed = [measure, ...Object.values(measures)].map((m) => m.seed(report)).find(Boolean) ?? 1;
    const made = el("button",
      { type: "button", "data-key": `cell-${index}`, title: `Open the run with seed ${seed}`, onclick: () => open(cell, seed) },
      ...Object.values(measures).map((m) => !!m.words(report) && el(m === measure ? "b" : "span", {}, m.words(report))),
      report.runs_with_refusals > 0 && el("small", {}, `! ${report.runs_with_refusals} with a refused command`),
      el("small", {}, `${thousands(report.runs)} runs`));
    // Any value above zero gets at least 12% of the colour, so that a cell with one bad run differs visibly from a
    // clean one.
    made.style.setProperty("--heat", `${measure.of(report) ? 12 + (48 * measure.of(report)) / most : 0}%`);
    return el("td", {}, made);
  };
  return el("table", { class: "heat" }, el("caption", {}, sharedSettings(cells)),
    el("thead", {}, el("tr", {}, el("td"), ...columns.map((name) => el("th", { scope: "col" }, name)))),
    el("tbody", {}, ...rows.map((name, row) => el("tr", {}, el("th", { scope: "row" }, name),
      ...columns.map((_, column) => box(cells[row * columns.length + column], row * columns.length + column))))));
}

/** @param {Cell[]} cells */
function sharedSettings(cells) {
  const reports = cells.flatMap((cell) => cell.report ?? []);
  const shared = Object.entries(reports[0]?.settings ?? {})
    .filter(([key, value]) => value && reports.every((r) => r.settings[key] === value));
  const finding = reports[0]?.counts ? `“Finding” is ${reports[0].counts[0].text}. ` : "";
  const settings = shared.length ? ` In all cells: ${shared.map(([key, value]) => `${key} ${value}`).join(", ")}.` : "";
  return "Shares of the runs that had a wrong answer or a timeout, and the median time without a working leader. " +
    `${finding}A setting overrides a variant's own value. A cell opens one of its runs.${settings}`;
}
