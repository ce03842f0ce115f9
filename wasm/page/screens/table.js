// How each screen is rendered in the Learn layout. Which one is shown, and where Step and Back lead, is decided by
// the activities in wasm/internal.

import { changes } from "./changes.js";
import { drillQuestion, drillSolution, drillTrial } from "./drill.js";
import { remember } from "./ending.js";
import { titleCard } from "./titlecard.js";
import { results } from "./results.js";
import { cure, knob, race } from "./trial.js";

/** @import { Front } from "../course/front.js" */
/** @import { Finds } from "../explore/finds.js" */
/** @import { Words } from "../learn/text.js" */
/** @import { Coming, Lesson, Screen, State, View } from "../protocol.js" */
/** @import { Rehearsal } from "../rehearse/rehearsal.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */

/** @typedef {{simulator: Simulator, act: Dispatch, front: Front, finds: Finds, rehearsal: Rehearsal}} Services */
/** @typedef {Services & {state: State, lesson: Lesson, view: View}} Context */
/** @typedef {{title: string, notes: string[]}} Notes The notes for a speaker. */
/**
 * @typedef {object} Row
 * @property {string} [title] the screen's name in the progress bar and for the speaker; a run's stops have none
 * @property {(context: Context) => Words | undefined} [words] the text below the stage, unless it is the run's own
 * @property {(context: Context) => HTMLElement} [card] the card that covers the stage
 * @property {(context: Context) => Notes | undefined} [notes] the speaker's notes on this screen; by default, those of announce
 * @property {(context: Context, coming: Coming) => Notes} [announce] the speaker's notes while this screen comes next
 */

/** @type {Record<Screen, Row>} */
export const screens = {
  "stop": {},
  "live": {},
  "trace": {},
  "watch": {},
  "incident": { title: "The summary" }, // incident/screen.js renders this screen.
  "front": {}, // course/front.js renders this screen, even before the simulator has loaded.

  card: titleCard,
  knob,
  race,
  changes,
  cure,
  remember,

  "drill-check": {},
  "drill-cause": drillQuestion("What is the cause?", "Back leads to the checks again."),
  "drill-node": drillQuestion("Where is it?", "Back leads to the cause again."),
  "drill-change": drillQuestion("What do you change?", "Your change will be tried on the same incident."),
  "drill-trial": drillTrial,
  "drill-solution": drillSolution,

  results,
  "course-end": results,
};

/**
 * Reports whether the stage shows the open run itself. It does not on a screen with a card, or on the screens "knob"
 * and "cure", which show other runs of the scene.
 * @param {State} state
 */
export const showsRun = (state) => !screens[state.screen].card && !state.leaving;

/**
 * Reports whether the stage shows a stop, either of the open run or of a cure that is played.
 * @param {State} state
 */
export const showsStop = (state) => showsRun(state) || !!state.cure?.caption;

/**
 * @param {Context} context
 * @param {Coming} coming
 * @returns {Notes}
 */
export function announce(context, coming) {
  const row = screens[coming.screen];
  return row.announce?.(context, coming) ?? { title: row.title ?? "", notes: [] };
}

/**
 * Returns the speaker's notes for the current screen. Returns undefined while the stage shows the run, whose stops have
 * their own notes.
 * @param {Context} context
 */
export function notesOf(context) {
  const { state } = context;
  if (showsRun(state)) return undefined;
  return screens[state.screen].notes?.(context) ?? announce(context, { screen: state.screen, far: false, variant: "", outcomes: false });
}
