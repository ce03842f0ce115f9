// An incident's chain of evidence: a sentence for each step, and below it on request the lines that it rests on.

import { button } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";

/** @import { Incident, Ref, Step } from "./report.js" */
/** @typedef {(refs: Ref[]) => Promise<(Ref & {text: string})[]>} Reader */

const labels = { cause: "Cause", cluster: "Then", clients: "Clients" };

/** Of more steps of one kind only the first is shown at once, so that lanes and cures stay in sight. */
const mostAlike = 2, mostLines = 20;

/**
 * @param {Incident} incident
 * @param {Reader} read
 */
export function evidence(incident, read) {
  return el("dl", {}, ...Object.entries(labels).flatMap(([kind, label]) => {
    const rows = incident.steps.filter((step) => step.kind === kind).map((step) => row(incident, step, read));
    if (rows.length > mostAlike) {
      const rest = rows.slice(1);
      for (const folded of rest) folded.hidden = true;
      rows[0].lastChild.before(" ", disclosure(`and ${rest.length} more`, (open) => rest.forEach((folded) => (folded.hidden = !open))));
    }
    return rows.length ? [el("dt", {}, label), ...rows] : [];
  }));
}

/**
 * @param {Incident} incident
 * @param {Step} step
 * @param {Reader} read
 */
function row({ cause }, step, read) {
  const refs = (step.refs ?? []).slice(0, mostLines), how = step.kind === "cause" && cause.kind !== "unknown" ? cause.evidence : "";
  const list = el("ol", { class: "cited", hidden: true });
  const words = `${{ stated: "stated in ", inferred: "inferred from ", "": "" }[how]}${refs.length} line${refs.length > 1 ? "s" : ""}`;
  /** @param {boolean} open */
  const show = async (open) => {
    list.hidden = !open;
    if (list.firstChild) return;
    fill(list, el("li", {}, "Reading…"));
    const lines = await read(refs).catch(() => refs.map((r) => ({ ...r, text: "" })));
    fill(list, ...lines.map((l) => el("li", {}, el("b", {}, `${l.file}:${l.line}`), " ", el("code", {}, l.text || "The line cannot be read again."))));
  };
  return el("dd", {}, step.text, " ", refs.length ? disclosure(words, show) : how === "inferred" && el("span", { class: "link" }, how), list);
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
