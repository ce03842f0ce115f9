// What the Learn layout says of a run without a script: a sandbox, a challenge, or a lesson that was taken over.

import { lastAnswer, wrongAnswer } from "./answers.js";

/** @import { Lesson, State } from "../protocol.js" */
/** @import { Words } from "./text.js" */

/**
 * @param {State} state
 * @param {Lesson} lesson
 * @param {number} hints how many of a challenge's were asked for
 * @returns {Words}
 */
export function liveWords(state, lesson, hints) {
  const { challenge, latest } = state;
  const caption = state.at_end || !latest ? state.caption : latest.text;
  if (challenge?.solved) return { caption: `✓ Solved. ${challenge.solution}`, note: lesson.remember, tone: "good" };
  const stopped = state.playing || state.moving || state.at_end ? "" : "The run is stopped: press ▶ or Step.";
  if (challenge) {
    const help = hints ? `Hint ${hints}: ${challenge.hints[hints - 1]}` : stopped || "Click a node: its menu has what this challenge allows.";
    const goal = `Goal: ${challenge.goal}`;
    return lesson.do.length ? { caption, note: [goal, help] } : { caption: goal, note: [lesson.intro, help] };
  }
  const alarm = wrongAnswer(state, lesson);
  if (alarm) return { caption, note: [`✗ ${alarm.title}. ${alarm.text}`], tone: "bad" };
  const answer = lastAnswer(state, lesson)?.caption;
  return { caption, note: [answer && answer !== caption ? `Last answer: ${answer}` : "",
    stopped || "Click a node to pause or crash it. Drag a line between nodes to cut the network, or from the client to a node to ask that one."] };
}
