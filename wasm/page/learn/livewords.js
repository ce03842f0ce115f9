// The texts that the Learn layout shows for a run without a script: a sandbox, a challenge, or a lesson that the
// learner took over.

import { forecast } from "../live/upcoming.js";

/** @import { Lesson, Sentence, State } from "../protocol.js" */
/** @import { Words } from "./text.js" */

/** @param {Lesson} lesson */
function howToAct(lesson) {
  return lesson.adds_servers
    ? "Click a node to crash or restart it. " +
      "By default a dead server's replicas are replaced after five minutes; a wiped one's, when it restarts."
    : "Click a node to pause or crash it. " +
      "Drag a line between nodes to cut the network, or from the client to a node to ask that one.";
}

/** @param {Sentence | null | undefined} sentence */
const marked = (sentence) => (sentence ? `${sentence.wrong ? "✗ " : ""}${sentence.text}` : "");

/**
 * Returns the latest small event of a live run, such as a vote, so that the text can say where Step has led. Returns
 * null if the sentences in `news` already cover it, and while the run plays, when such events pass too fast to read.
 * @param {State} state
 */
export function lastStep({ playing, latest, news }) {
  const covered = [news?.main, news?.aside].some((s) => s && latest && (s.event >= latest.event || s.text === latest.text));
  return playing || covered || !news ? null : latest;
}

/**
 * @param {State} state
 * @param {Lesson} lesson
 * @param {number} hints how many of a challenge's hints the learner has asked for
 * @returns {Words}
 */
export function liveWords(state, lesson, hints) {
  const { challenge, news } = state;
  const main = state.at_end ? state.caption : marked(news?.main), step = lastStep(state);
  if (challenge?.solved) {
    const [takeaway, ...note] = [lesson.remember.join(" "), challenge.solution].filter(Boolean);
    return { caption: `✓ Solved. ${takeaway ?? ""}`, note, tone: "good" };
  }
  if (state.live?.what_if) return { caption: state.live.what_if.sentence, note: [state.live.what_if.note] };
  const more = [marked(news?.aside), step ? `Last step: ${step.text}` : ""].filter(Boolean);
  if (challenge) {
    const stopped = state.playing || state.moving || state.at_end ? "" : "The run is stopped: press ▶ or Step.";
    const help = stopped || (hints ? "" : "Click a node: its menu has what this challenge allows.");
    return { caption: `Goal: ${challenge.goal}`, note: [main || lesson.intro, ...(more.length ? more : [help])] };
  }
  const untouched = state.live?.sandbox && !lesson.do.length;
  const caption = main || (state.live?.sandbox ? lesson.intro : state.latest?.text ?? state.caption);
  const line = [news?.outlook, ...more, forecast(state)].filter(Boolean).join(" ");
  if (news?.main.wrong) return { caption, note: [line], tone: "bad" };
  const help = state.live?.sandbox ? howToAct(lesson)
    : "You have left the lesson, and this run is your own. Click a node to act on it.";
  // The help is shown when the note has nothing else to say. In a sandbox with tablet servers the note comes and goes
  // often, so there the help is left out once there is news, or it would flicker.
  const needsHelp = !(main && state.live?.sandbox && lesson.adds_servers);
  return { caption, note: [line || (untouched && lesson.story) || (needsHelp ? help : "")] };
}
