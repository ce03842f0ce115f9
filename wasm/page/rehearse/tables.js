// The two tables for a simulated incident: the changes that would have helped, and the observations that show how well
// the simulation fits the logs.

import { button } from "../lib/controls.js";
import { el, paragraphs } from "../lib/dom.js";
import { thousands } from "../lib/format.js";

/** @import { Result, Rows, Trial } from "./trial.js" */

/**
 * Returns the section "What would have helped?" with its table of changes. While the simulation runs, it shows the
 * progress and the rows so far. If there is no table, it says why.
 * @param {Trial} trial
 * @param {(variant: string) => void} watch
 */
export function cureSection(trial, watch) {
  const { result } = trial;
  /** @type {(...parts: (string | HTMLElement)[]) => HTMLElement} */
  const head = (...parts) => el("header", {}, el("h2", {}, "What would have helped?"), el("p", { role: "status" }, ...parts));
  if (trial.running) {
    const table = trial.rows && cures(trial.rows, watch);
    table?.setAttribute("aria-busy", "true");
    return [head("Simulating the incident and its cures. ", trial.progress, " ",
      button("Cancel", () => trial.cancel(), { class: "link" })), ...(table ? [table] : [])];
  }
  if (trial.status === "cancelled") {
    return [head("Cancelled. ", button("Simulate again", () => trial.again(), { class: "link" }))];
  }
  if (!result) return [head(trial.why)];
  return [head(`${runsEach(result)}${result.summary}`),
    result.no_cures ? el("p", { class: "also" }, result.no_cures, " ",
      button("Watch the simulation", () => watch("default"), { class: "link" })) : cures(result, watch),
    ...(result.no_cures ? [] : result.remarks.map((remark) => el("p", { class: "muted" }, remark))),
    el("details", { open: !result.good }, el("summary", {}, "The fit, and what the simulation assumes"), ...fit(result))];
}

/** @param {Result} result */
function runsEach({ assessment }) {
  const runs = (assessment.Cures ?? []).map((cure) => cure.Runs);
  if (!runs.length) return "";
  const fewest = Math.min(...runs), most = Math.max(...runs);
  return `Simulated, ${fewest < most ? `${thousands(fewest)} to ` : ""}${thousands(most)} runs each. `;
}

/** @param {string} address a URL in the system's own manual */
const procedure = (address) =>
  el("a", { href: address, target: "_blank", rel: "noopener noreferrer",
    onclick: (/** @type {Event} */ event) => event.stopPropagation() }, "How to do it");

/**
 * @param {Rows} rows
 * @param {(variant: string) => void} watch
 */
function cures({ assessment, figures }, watch) {
  const head = figures.head ?? [];
  return el("table", { class: "remedies" },
    el("thead", {}, el("tr", {}, ...["change", "effect", ...head, "cost"].map((text) => el("th", { scope: "col" }, text)),
      el("th", { scope: "col" }, el("span", { class: "sr" }, "a run")))),
    // A click that selects text, such as the flag, does not open the run.
    el("tbody", {}, ...(assessment.Cures ?? []).map((cure, i) =>
      el("tr", { onclick: () => getSelection()?.isCollapsed && watch(cure.Variant) },
        el("th", { scope: "row" }, cure.Change,
          cure.Flag && el("code", {}, ...cure.Flag.split(" ").flatMap((word, k) => [k ? " " : "", el("span", {}, word)])),
          cure.Link && procedure(cure.Link)),
        el("td", { class: "effect" },
          el("strong", { class: { helps: "good", worse: "bad" }[cure.Effect] ?? "muted" }, cure.Effect)),
        ...head.map((name, k) => el("td", { "data-head": name }, figures.rows?.[i]?.[k])),
        el("td", { class: "cost" }, cure.Cost),
        el("td", { class: "watch" }, button("watch", (event) => {
          event.stopPropagation();
          watch(cure.Variant);
        }, { class: "link", "data-key": `watch-${cure.Variant}`, "aria-label": `Watch a run: ${cure.Change}` }))))));
}

/**
 * Returns the table that compares the simulation with what the logs show, followed by notes on what the scene takes
 * from the logs and what it assumes.
 * @param {Result} result
 */
export function fit({ observations, sources }) {
  return [el("div", { class: "observed", tabindex: 0, role: "group", "aria-label": "Observations" }, el("table", {},
    el("thead", {}, el("tr", {}, ...(observations.head ?? []).map((text) => el("th", { scope: "col" }, text)))),
    el("tbody", {}, ...(observations.rows ?? []).map((row) => el("tr", {}, ...(row ?? []).map((text, i) =>
      el("td", { class: i === 4 && { matches: "good", differs: "x" }[text] }, text))))))),
    el("p", {}, "An observation is no evidence if it also holds in runs without the faults."), ...paragraphs(sources.join("\n\n"))];
}
