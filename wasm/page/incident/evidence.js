// Shows the sentences of an incident's account. Each can be expanded to show the log lines that support it.

import { button } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";

/** @import { Account, Incident, Ref, Report } from "./report.js" */
/** @typedef {(refs: Ref[]) => Promise<(Ref & {text: string})[]>} Reader */

const mostUnusual = 3, mostLines = 20;

/**
 * Returns the main parts of an account: the harm, the cause, the end state, the most severe log lines and the next
 * step.
 * @param {Account} account
 * @param {Incident} incident
 * @param {Reader} read
 */
export function parts(account, { cause }, read) {
  // Only a single, known cause gets a label for its evidence. With several causes, the text gives the evidence of each.
  const known = cause.kind !== "unknown" && !cause.parts;
  const rows = account.parts.flatMap((part) => {
    const how = part.kind === "cause" && known ? cause.evidence : "";
    const error = part.error ? [el("dd", {}, el("code", {}, part.error))] : [];
    return [el("dt", {}, part.label), row([part.text], part.refs ?? null, how, read), ...error];
  });
  const missing = account.missing ? [el("dd", {}, account.missing)] : [];
  const quoted = (/** @type {boolean} */ fatal) => (account.lines ?? [])
    .filter((line) => line.text && (line.level === "fatal") === fatal)
    .map((line) => row([el("code", {}, line.text)], [line], "", read));
  return el("dl", {}, ...rows,
    ...section("Fatal", quoted(true), mostUnusual),
    ...section("Logged", quoted(false), mostUnusual),
    ...section("Next step", [...nextStep(account), ...missing], 2));
}

/**
 * Returns the timeline of the most important turning points. "Watch it" plays all of them.
 * @param {Account} account
 * @param {Reader} read
 */
export function timeline({ steps = [] }, read) {
  const rows = steps.flatMap((step) => [el("dt", {}, step.at.slice(11, 19)), row([step.text], step.refs, "", read)]);
  return rows.length > 0 && el("section", { class: "turns" }, el("h2", {}, "Timeline"),
    el("div", { class: "evidence" }, el("dl", {}, ...rows)));
}

/**
 * Quotes the most severe lines of logs that have no incident.
 * @param {Report} report
 * @param {Reader} read
 */
export function gravestLines(report, read) {
  const lines = (report.grave_lines ?? []).filter((line) => line.text && line.level !== "last-error").slice(0, mostLines);
  const rows = lines.map((line) => row([el("code", {}, line.text)], [line], "", read));
  return rows.length > 0 && el("div", { class: "evidence" }, el("dl", {}, ...section("Logged", rows, mostUnusual)));
}

/**
 * Returns the row with the next step. Its link is shown only if it leads to a supported system's documentation, because
 * a saved trace brings its own report and could link anywhere.
 * @param {Account} account
 */
function nextStep({ next_step: step }) {
  if (!step) return [];
  const known = /^https:\/\/(etcd\.io|(kudu|cassandra)\.apache\.org|developer\.hashicorp\.com)\//.test(step.link);
  return [el("dd", {}, ...withCommands(step.text), " ",
    known && el("a", { class: "link", href: step.link, target: "_blank", rel: "noreferrer" }, "documentation"))];
}

/**
 * Formats the text between backticks as code.
 * @param {string} text
 */
const withCommands = (text) => text.split("`").map((part, i) => (i % 2 ? el("code", {}, part) : part));

/**
 * @param {string} label
 * @param {HTMLElement[]} rows
 * @param {number} shown how many rows are visible before the rest is unfolded
 */
function section(label, rows, shown) {
  if (!rows.length) return [];
  const rest = rows.slice(shown), fold = (/** @type {boolean} */ open) => rest.forEach((folded) => (folded.hidden = !open));
  fold(false);
  if (rest.length) rows[shown - 1].lastElementChild?.before(" ", disclosure(`and ${rest.length} more`, fold));
  return [el("dt", {}, label), ...rows];
}

/**
 * @param {(string | HTMLElement)[]} text
 * @param {Ref[] | null} cited
 * @param {"stated" | "inferred" | ""} how
 * @param {Reader} read
 */
function row(text, cited, how, read) {
  const refs = (cited ?? []).slice(0, mostLines).map(({ file, line }) => ({ file, line }));
  const list = el("ol", { class: "cited", hidden: true });
  const prefix = { stated: "stated in ", inferred: "inferred from ", "": "" }[how];
  const words = `${prefix}${refs.length} line${refs.length > 1 ? "s" : ""}`;
  /** @param {boolean} open */
  const show = async (open) => {
    list.hidden = !open;
    if (list.firstChild) return;
    fill(list, el("li", {}, "Reading…"));
    const lines = await read(refs).catch(() => refs.map((r) => ({ ...r, text: "" })));
    fill(list, ...lines.map((l) =>
      el("li", {}, el("b", {}, `${l.file}:${l.line}`), " ", el("code", {}, l.text || "The line cannot be read again."))));
  };
  return el("dd", {}, ...text, " ",
    refs.length ? disclosure(words, show) : how === "inferred" && el("span", { class: "link" }, how), list);
}

/**
 * @param {string} name
 * @param {(open: boolean) => void} toggled
 */
function disclosure(name, toggled) {
  const toggle = button(name, () => {
    const open = toggle.ariaExpanded !== "true";
    toggle.ariaExpanded = String(open);
    toggled(open);
  }, { class: "link", "aria-expanded": "false" });
  return toggle;
}
