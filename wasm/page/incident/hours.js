// Charts the warnings and errors of each node by hour, for logs that span days.

import { el } from "../lib/dom.js";
import { thousands } from "../lib/format.js";

/** @import { Lesson } from "../protocol.js" */
/** @import { Report } from "./report.js" */

const hour = 3_600_000, mostNodes = 9;

/** @param {string} stamp */
const shown = (stamp) => `${stamp.slice(0, 13).replace("0000-", "").replace("T", " ")}:00`;

/**
 * @param {Lesson} lesson
 * @param {Report} report
 */
export function hours(lesson, report) {
  const own = new Set(report.nodes.filter((n) => n.cluster === lesson.cluster).map((n) => n.id));
  const all = (report.warnings_by_hour ?? []).filter((h) => own.has(h.node));
  if (!all.length) return false;
  const first = all[0].hour, last = all[all.length - 1].hour, length = Date.parse(last) + hour - Date.parse(first);
  const peak = all.reduce((a, b) => (b.count > a.count ? b : a));
  const rows = report.nodes.map((n) => ({ ...n, counts: all.filter((h) => h.node === n.id) })).filter((n) => n.counts.length);
  const sum = (/** @type {typeof rows[number]} */ n) => n.counts.reduce((total, h) => total + h.count, 0);
  const kept = rows.toSorted((a, b) => sum(b) - sum(a)).slice(0, mostNodes);
  const mark = (/** @type {typeof peak} */ h) => {
    const bar = el("i", { title: `${shown(h.hour)}: ${thousands(h.count)}` });
    bar.style.left = `${(100 * (Date.parse(h.hour) - Date.parse(first))) / length}%`;
    bar.style.width = `${(100 * hour) / length}%`;
    bar.style.height = `${2 + (22 * h.count) / peak.count}px`;
    return bar;
  };
  const most = `Most in one hour: ${thousands(peak.count)}, ` +
    `by ${rows.find((n) => n.id === peak.node)?.name} from ${shown(peak.hour)} UTC.`;
  return el("section", { class: "others hours" }, el("h2", {}, "Warnings and errors by node and hour"),
    el("figure", { class: "time", role: "img", "aria-label": most },
      ...rows.filter((n) => kept.includes(n))
        .map((n) => el("div", { class: "lane" }, el("b", { title: n.name }, n.name), el("div", {}, ...n.counts.map(mark)))),
      el("p", { class: "axis" }, el("span", {}, shown(first)), el("span"), el("span", {}, shown(last)))),
    el("p", { class: "muted" }, most));
}
