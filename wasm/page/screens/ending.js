// A lesson's last cards: what to remember, and what really happened. The text below the last one says what comes next.

import { happened as story, happenedTitle, logsOfSource, recording } from "../lesson/ending.js";
import { el } from "../lib/dom.js";
import { currentLayout } from "../lib/look.js";
import { drillOutcome } from "./drill.js";

/** @import { Words } from "../learn/text.js" */
/** @import { Context, Row } from "./table.js" */

const rememberTitle = "What to remember";

/** @type {Row} */
export const remember = {
  title: rememberTitle,
  words: whatComesNext,

  card(context) {
    const { state, lesson, simulator } = context;
    const points = lesson.remember.length ? lesson.remember : [lesson.title];
    return el("div", {},
      el("h2", {}, lesson.remember.length ? rememberTitle : "The end"),
      ...points.map((text) => el("p", { class: "point" }, text)),
      ...drillOutcome(context),
      !lesson.happened.length && recording(simulator.catalogue, state));
  },

  announce: ({ lesson }) => ({ title: rememberTitle, notes: lesson.remember }),
};

/** @type {Row} */
export const happened = {
  title: happenedTitle,
  words: whatComesNext,
  card: ({ state, lesson, simulator: { catalogue } }) =>
    story(lesson, recording(catalogue, state) || logsOfSource(catalogue, state, lesson)),
  announce: ({ lesson }) => ({ title: happenedTitle, notes: lesson.happened }),
};

/**
 * @param {Context} context
 * @returns {Words}
 */
function whatComesNext({ state, lesson, view: { coming, onward } }) {
  const namesSource = !lesson.happened.length && lesson.source && lesson.source !== "no ticket";
  const source = namesSource ? `Source: ${lesson.source}. ` : "";
  const note = [`${source}Details says what this ${lesson.recorded ? "recording" : "model"} leaves out.`];
  const { next } = onward;

  const left = state.drill?.revealed?.left;
  if (left) return { caption: left > 1 ? `${left} more incidents follow.` : "One more incident follows.", note };
  // What follows in a talk is the speaker's choice.
  if (currentLayout() === "present") return { caption: (!coming && lesson.next) || lesson.title, note };
  if (coming?.screen === "happened") return { caption: "Next: from the model to real systems.", note };
  if (coming?.screen === "course-end") return { caption: "That was the course's last part. Next: your results.", note };
  if (!next) return { caption: lesson.next || "That is the end of this lesson.", note };

  const name = `Next${next.challenge ? ", a challenge" : ""}: ${next.title}`;
  if (!lesson.next || !onward.announced) return { caption: name, note };
  return { caption: lesson.next, below: onward.lesson ? `${name} · Then: ${onward.lesson.title}` : name, note };
}
