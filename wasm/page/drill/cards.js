// What the drill's cards show.

import { el } from "../lib/dom.js";

/** @import { CatalogueEntry, Option, DrillTrial, Lesson, State } from "../protocol.js" */

/**
 * Returns a question's choices beside the checks, which nobody should have to remember.
 * @param {Lesson} lesson
 * @param {string} question
 * @param {Option[]} choices
 * @param {(choice: Option) => void} choose
 */
export const questionCard = (lesson, question, choices, choose) => el("div", { class: "question" },
  el("div", {}, el("h2", {}, "What you have seen"), el("ol", { class: "checks" }, ...lesson.stops.map((stop) => el("li", {}, stop.caption)))),
  el("ul", { class: "cures", "aria-label": question }, ...choices.map((choice) => el("li", {},
    el("button", { type: "button", "data-choice": choice.id, onclick: () => choose(choice) }, el("b", {}, choice.title), el("span", {}, choice.text))))));

/**
 * Returns a mark for each seed, without and with the change.
 * @param {DrillTrial} trial
 */
export const trialCard = ({ sides, of }) => el("div", { class: "sides" }, ...sides.map(({ title, share, bad }) => el("div", {},
  el("h2", {}, title), el("p", { class: "point" }, `Bad: ${bad.length ? share : "counting…"}`),
  el("div", { class: "seeds", "aria-hidden": "true" }, ...Array.from({ length: of }, (_, i) => el("i", { class: i < bad.length && (bad[i] ? "bad" : "fine") }))))));

/**
 * Returns the solution in short, and the ways on.
 * @param {State} state
 * @param {Lesson} lesson
 * @param {CatalogueEntry[]} catalogue
 */
export function endCard({ drill, seed }, lesson, catalogue) {
  const { truth, graded, lesson: id } = drill?.revealed ?? {}, teaches = catalogue.find((entry) => entry.id === id);
  return el("div", {},
    el("h2", {}, "What to remember"), ...lesson.remember.map((text) => el("p", { class: "point" }, text)),
    el("p", { class: "outcome" }, [truth, graded, drill?.trial?.effect && drill.trial.sentence].filter(Boolean).join(" ")),
    el("p", { class: "ways" },
      el("a", { class: "big main", href: `#scene=drill&seed=${seed < Number.MAX_SAFE_INTEGER ? seed + 1 : 1}` }, "Another drill"),
      teaches && el("a", { class: "big", href: `#scene=${encodeURIComponent(teaches.id)}` }, `Revisit: ${teaches.title}`),
      el("a", { class: "big", href: "#course" }, "All lessons")));
}
