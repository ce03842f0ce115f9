// What logs tell, in short: how much was read, what stands out, who stood still or started anew, who led from when to when.
// Every row leads to its place.

import { answer, warningRow } from "./answer.js";
import { kinds, place, verdictLines } from "../details/checkspane.js";
import { el, tag } from "../lib/dom.js";
import { rehearseButton } from "../rehearse/rehearsal.js";
import { ahead, duration, since, thousands, when } from "../lib/format.js";

const most = { rows: 12, unfolded: 200 };

export function summary(goTo, lesson, report, catalogue) {
  const nodes = new Map(report.nodes.filter((n) => n.cluster === lesson.cluster).map((n) => [n.id, n]));
  return [el("h2", {}, lesson.variants.find((v) => v.id === lesson.variant).text), answer(goTo, lesson, report),
    el("p", { class: "rehearse" }, rehearseButton(goTo.rehearsal, lesson)), el("p", {}, ...extent(lesson, report, nodes)),
    el("p", { class: "small muted" }, `Opened at ${lesson.findings.some(matters) || report.accidents.some((a) => nodes.has(a.node)) ? "what stands out" : "the first sign of a node"}. Reset goes back to the beginning.`), ...doubts(report, nodes), ...clusters(goTo, lesson),
    ...findings(goTo, lesson, catalogue), ...verdictLines(lesson).map((text) => el("p", { class: "small" }, text)),
    ...accidents(goTo, lesson, report),
    ...folded("Warnings that no finding explains", report.warnings.filter((w) => !w.node || nodes.has(w.node)), (w) => warningRow(goTo, lesson, w, nodes.get(w.node)?.name ?? "an unknown node")),
    ...reigns(goTo, lesson, report, nodes), ...cast(report, nodes)];
}

// extent says how much there is: nodes, lines and from when to when.
function extent(lesson, report, nodes) {
  const servers = [...nodes.values()].filter((n) => n.kind !== "client");
  const clients = nodes.size - servers.length;
  // No node writes a history, so without logs it is found by its dialect.
  const logs = report.files.filter((f) => f.nodes.some((id) => nodes.has(id)));
  const files = logs.length ? logs : report.files.filter((f) => ["history", "jepsen", "trace"].includes(f.dialect));
  const counts = [[servers.length, "node"], [clients, "client"], [logs.length ? 0 : lesson.operations, "client operation"]].filter(([n]) => n > 0);
  const lines = files.reduce((sum, f) => sum + f.lines, 0);
  const writers = new Set(files.flatMap((f) => f.nodes));
  const silent = servers.filter((n) => !writers.has(n.id));
  return [`${counts.map(([n, what]) => `${count(n, what)}, `).join("")}${count(lines, "line")} in ${count(files.length, "file")}, ${duration(lesson.end_us)} from `,
    el("span", { class: "name" }, lesson.date), ` ${clockAt(lesson, 0)} to ${clockAt(lesson, lesson.end_us)} UTC.`,
    silent.length > 0 && ` There is no log from ${list(few(silent.map((n) => n.name)))}: what you see of ${silent.length > 1 ? "them" : "it"} is what others say.`].filter(Boolean);
}

// whose says which folder or file is whose, where the names do not.
export function whose({ places }, nodes) {
  const other = [...nodes.values()].filter((n) => places[n.id] && !places[n.id].toLowerCase().startsWith(n.name.toLowerCase()));
  return other.length > 0 && other.length <= 12 ? `${list(other.map((n) => `${places[n.id]} is ${n.name}`))}.` : "";
}

// doubts says whose logs these are, what was not read, and what is assumed of the clocks.
function doubts(report, nodes) {
  const here = report.files.filter((f) => f.first && f.nodes.some((id) => nodes.has(id)));
  const adrift = here.filter((f) => f.zone_known === false && f.dialect !== "trace").length;
  const unread = report.files.filter((f) => f.error && f.problem !== "empty").map((f) => f.path);
  const off = report.raw_clocks ? [] : [...nodes.values()].filter((n) => Math.abs(n.offset_us) >= 1e6);
  return [
    whose(report, nodes),
    off.length > 0 && `Wrong clocks are corrected: ${list(few(off.map((n) => `${n.name} was ${ahead(n.offset_us)}`)))}.`,
    unread.length > 0 && `Not read: ${list(few(unread))}. The Files tab says why.`,
    ...(report.limits ?? []).map((text) => `Note: ${text}.`),
    adrift > 0 && `The lines ${adrift === here.length ? "" : `of ${count(adrift, "file")} `}name no time zone: UTC is assumed.`,
    report.raw_clocks && "The clocks are shown uncorrected: what stands first need not have happened first.",
  ].filter(Boolean).map((text) => el("p", { class: "small muted" }, text));
}

// clusters offers what else was opened: nothing is compared across clusters, and one is shown at a time.
function clusters(goTo, lesson) {
  if (lesson.variants.length < 2) return [];
  const left = lesson.variants.length - most.rows;
  return [el("h3", {}, `${thousands(lesson.variants.length)} clusters were opened`), el("ul", { class: "choices", role: "radiogroup", "aria-label": "Cluster" }, ...lesson.variants.slice(0, most.rows).map((v) =>
    el("li", {}, el("label", {}, el("input", { type: "radio", name: "cluster", value: v.id, checked: v.id === lesson.variant, "data-key": `cluster-${v.id}`,
      onchange: () => goTo.cluster(v.id) }), el("span", {}, v.text))))),
    left > 0 && el("p", { class: "small muted" }, `and ${thousands(left)} more, in the menu at the top`)];
}

// matters: what somebody meant to be so, and what only explains a line, does not.
const matters = (f) => f.rank < 3;

function findings(goTo, lesson, catalogue) {
  const all = lesson.findings.filter(matters).sort((a, b) => a.rank - b.rank);
  return [el("h3", {}, "What stands out"), all.length > 0 ? kinds(goTo, lesson, all.slice(0, most.unfolded), catalogue) : el("p", { class: "small muted" }, "Nothing beside pauses and restarts."),
    lesson.findings.length > all.length && el("button", { type: "button", class: "link small all", onclick: () => goTo.checks() }, lesson.findings.length > 1 ? `All ${thousands(lesson.findings.length)} findings` : "1 finding")];
}

// folded lists the first rows, and the others when they are asked for.
function folded(title, items, row) {
  if (!items.length) return [];
  const rest = items.slice(most.rows), left = rest.length - most.unfolded;
  const rows = (some, n) => el("ul", { class: "rows" }, ...some.slice(0, n).map(row));
  return [el("h3", {}, title), rows(items, most.rows), rest.length > 0 && el("details", {}, el("summary", {}, `and ${thousands(rest.length)} more`),
    rows(rest, most.unfolded), left > 0 && el("p", { class: "small muted" }, `and ${thousands(left)} more, which the lanes show`))];
}

// accidents tells who stood still and who started anew, in the words of the terminal's summary.
export function accidents(goTo, lesson, report) {
  const here = new Set(report.nodes.filter((n) => n.cluster === lesson.cluster).map((n) => n.id));
  return folded("Pauses and restarts", report.accidents.filter((a) => here.has(a.node)), (a) => el("li", {},
    el("span", { class: "muted", "aria-hidden": "true" }, a.kind === "pause" ? el("b", {}, "II") : a.kind === "restart" ? "↻" : "×"),
    el("div", { class: "what" }, place(goTo, lesson, Math.max(0, since(lesson, a.at))), el("b", { title: a.off }, a.what), el("span", { class: "muted" }, a.why))));
}

// reigns returns two lists of leaderships: those of the group on the stage, and those of all other groups.
function reigns(goTo, lesson, report, nodes) {
  const row = (r) => el("li", {},
    el("span", { class: "muted", "aria-hidden": "true" }, "★"),
    el("span", {}, el("b", {}, nodes.get(r.node).name), " ", r.term ? tag(r.term) : "", ` ${r.group === lesson.group ? "" : `${tablet(r.group)} `}`, el("span", { class: "muted" }, lasted(lesson, r))),
    place(goTo, lesson, Math.max(0, since(lesson, r.from))));
  const all = report.leaders.filter((r) => nodes.has(r.node));
  return [...folded(`Who led ${tablet(lesson.group)}`.trim(), all.filter((r) => r.group === lesson.group), row),
    ...folded(tablet(lesson.group) ? "Who led other tablets" : "Who led the tablets", all.filter((r) => r.group !== lesson.group), row)];
}

// tablet names a raft group; that of Kudu's masters, and the only one of a system that has one, has no name.
const tablet = (group) => (/[1-9a-f]/.test(group) ? `tablet ${group.slice(0, 8)}` : "");

// cast tells who is who: the addresses of nodes, and the files in which they write.
function cast(report, nodes) {
  return folded("Nodes", [...nodes.values()].filter((n) => n.kind !== "client"), (n) => {
    const [first, ...more] = report.files.filter((f) => f.nodes.includes(n.id)).map((f) => f.path);
    return el("li", {}, el("span", { class: "muted", "aria-hidden": "true" }, "◆"),
      el("span", { class: "what", title: n.id }, el("b", {}, n.name), " ", n.address, " ", el("span", { class: "muted" }, first ? `${first}${more.length ? ` and ${more.length} more` : ""}` : "no log")));
  });
}

// lasted says for how long; of an end that no line states it is known only that it came later.
function lasted(lesson, r) {
  if (r.to == null) return "to the end";
  const us = since(lesson, r.heard_until ?? r.to) - since(lesson, r.from);
  return `${r.from_known && r.to_known ? "" : "at least "}${duration(Math.max(0, us))}`;
}

// clockAt writes an instant in seconds.
const clockAt = (lesson, us) => when(lesson, us).slice(-12, -4);

const count = (n, what) => `${thousands(n)} ${what}${n === 1 ? "" : "s"}`;

const few = (names) => (names.length > 6 ? [...names.slice(0, 5), `${names.length - 5} more`] : names);

const list = (names) => (names.length > 1 ? `${names.slice(0, -1).join(", ")} and ${names.at(-1)}` : names[0]);
