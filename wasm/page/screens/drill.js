// The screens that follow the drill's checks: three questions, the trial of the change, and the solution.

import { sceneLink } from "../lesson/ending.js";
import { el } from "../lib/dom.js";

/** @import { DrillSide, Option } from "../protocol.js" */
/** @import { Context, Row } from "./table.js" */

/**
 * Returns the screen of a question. Its options stand beside the checks, which nobody should have to remember.
 * @param {string} question
 * @param {string} note
 * @returns {Row}
 */
export const drillQuestion = (question, note) => ({
  title: question,
  words: () => ({ caption: question, note: [note] }),
  card: (context) => el("div", { class: "drill question" },
    el("div", {},
      el("h2", {}, "What you have seen"),
      el("ol", { class: "checks" }, ...context.lesson.stops.map((stop) => el("li", {}, stop.caption)))),
    el("ul", { class: "cures", "aria-label": question },
      ...(context.view.question?.options ?? []).map((option) => el("li", {}, choice(context, option))))),
});

/**
 * @param {Context} context
 * @param {Option} option
 */
function choice({ view, act }, { id, title, text }) {
  const onclick = () => act({ type: "choose", text: id });
  return el("button", { type: "button", "data-choice": id, "aria-current": id === view.question?.chosen && "true", onclick },
    el("b", {}, title),
    el("span", {}, text));
}

/** @type {Row} */
export const drillTrial = {
  title: "The change is tried",

  words({ state }) {
    const trial = state.drill?.trial;
    return trial ? { caption: trial.sentence, below: trial.counts, note: ["Step reveals the fault."] } : undefined;
  },

  card({ state }) {
    const { sides = [], of = 0 } = state.drill?.trial ?? {};
    return el("div", { class: "drill sides" }, ...sides.map((side) => runs(side, of)));
  },
};

/**
 * Returns a mark for each seed.
 * @param {DrillSide} side
 * @param {number} length how many there will be
 */
function runs({ title, share, bad }, length) {
  const marks = Array.from({ length }, (_, i) => el("i", { class: i < bad.length && (bad[i] ? "bad" : "fine") }));
  return el("div", {},
    el("h2", {}, title),
    el("p", { class: "point" }, `Bad: ${bad.length ? share : "counting…"}`),
    el("div", { class: "seeds", "aria-hidden": "true" }, ...marks));
}

/** @type {Row} */
export const drillSolution = {
  title: "The solution",

  words({ state, lesson }) {
    const revealed = state.drill?.revealed;
    const atFirstStop = state.step === 1 && state.in_sight === 1 && !state.moving && !state.between;
    if (!revealed?.graded || !atFirstStop) return undefined;
    const tone = revealed.right ? "good" : undefined;
    return { caption: revealed.truth, below: revealed.graded, note: [lesson.stops[0].note], tone };
  },
};

/**
 * Returns a drill's solution in short, and the ways on. Any other lesson has neither.
 * @param {Context} context
 */
export function drillOutcome({ state: { drill, seed }, simulator }) {
  if (!drill?.revealed) return [];
  const { truth, graded, lesson } = drill.revealed;
  const teaches = simulator.catalogue.find((entry) => entry.id === lesson);
  const another = seed < Number.MAX_SAFE_INTEGER ? seed + 1 : 1;
  return [
    el("p", { class: "outcome" }, [truth, graded, drill.trial?.effect && drill.trial.sentence].filter(Boolean).join(" ")),
    el("p", { class: "ways" },
      el("a", { class: "big", "data-key": "another", href: `#scene=drill&seed=${another}` }, "Another drill"),
      teaches && el("a", { class: "big", href: sceneLink(teaches.id) }, `Revisit: ${teaches.title}`)),
  ];
}
