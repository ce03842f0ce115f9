// The drill's screens after the learner has examined the cluster: three questions, a test of the chosen fix over many
// runs, and the solution.

import { sceneLink } from "../lesson/ending.js";
import { el } from "../lib/dom.js";
import { currentLesson } from "../open/taught.js";

/** @import { DrillSide, Option, State } from "../protocol.js" */
/** @import { Context, Row } from "./table.js" */

/**
 * Returns the screen for one of the drill's questions. It repeats the results of the checks beside the options, so that
 * the learner need not remember them.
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
      findings(context)),
    el("ul", { class: "cures", "aria-label": question },
      ...(context.view.question?.options ?? []).map((option) => el("li", {}, choice(context, option))))),
});

/** @param {Context} context */
function findings({ view, lesson }) {
  const made = view.checks.filter((check) => check.made);
  if (!made.length) return el("p", { class: "outcome" }, "You have made no check yet.");
  return el("ol", { class: "checks" }, ...made.map(({ stop }) => el("li", {}, lesson.stops[stop - 1].caption)));
}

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
    return trial ? { caption: `${trial.sentence} ${trial.advice}`.trim(), note: ["Step reveals the fault."] } : undefined;
  },

  card({ state }) {
    const { sides = [], of = 0, useful, counts } = state.drill?.trial ?? {};
    const all = useful ? [...sides, { ...useful, title: `Instead: ${useful.title}` }] : sides;
    return el("div", { class: "drill trial" },
      el("div", { class: "sides" }, ...all.map((side) => runs(side, of))),
      el("p", { class: "outcome" }, `Each mark is one run. ${counts}`));
  },
};

/**
 * Returns the results of the runs either with or without the learner's fix, with a square for each run.
 * @param {DrillSide} side
 * @param {number} length the number of runs once all have finished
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
    const stop = lesson.stops[state.position - 1];
    if (!stop || state.position_in_sight !== state.position || state.moving || state.between) return undefined;
    // The Present layout hides notes, so pass the stop's note as the caption's second line.
    if (state.position > 1) return { caption: stop.caption, below: stop.note, note: [] };
    if (!revealed?.graded) return undefined;
    const tone = revealed.right ? "good" : undefined;
    return { caption: revealed.truth, below: revealed.graded, note: [stop.note], tone };
  },
};

/** @param {State} state */
export const nextIncident = ({ scene, seed }) => `${sceneLink(scene)}&seed=${seed < Number.MAX_SAFE_INTEGER ? seed + 1 : 1}`;

/**
 * Returns a drill's short solution, with links to another drill and to its lesson. Returns nothing for other lessons.
 * @param {Context} context
 */
export function drillOutcome({ state, simulator }) {
  const { drill } = state;
  if (!drill?.revealed) return [];
  const { truth, graded, lesson, left } = drill.revealed;
  const teaches = currentLesson(simulator.catalogue, lesson);
  const tried = drill.trial?.effect ? [drill.trial.sentence, drill.trial.advice] : [];
  return [
    el("p", { class: "outcome" }, [truth, graded, ...tried].filter(Boolean).join(" ")),
    el("p", { class: "ways" },
      !left && el("a", { class: "big", "data-key": "another", href: nextIncident(state) }, "Another drill"),
      teaches && el("a", { class: "big", href: sceneLink(teaches.id) }, `Revisit: ${teaches.title}`)),
  ];
}
