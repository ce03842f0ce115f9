// Says what a live run is waiting for, and provides the action that skips to it. The page, its keys and the presenter
// window all use this.

import { duration } from "../lib/format.js";

/** @import { State } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

const secondUs = 1e6;

/**
 * Returns the sentence about the next long timer, or "" if there is none.
 * @param {Pick<State, "live" | "at_us">} state
 */
export function forecast({ live, at_us }) {
  if (!live?.timer) return "";
  const secondsLeft = Math.max(1, Math.ceil((live.timer.at_us - at_us) / secondUs));
  return `In ${duration(secondsLeft * secondUs)} ${live.timer.text}.`;
}

/**
 * @param {Dispatch} act
 * @param {State} state
 * @returns {{text: string, label: string, run: () => void} | undefined}
 */
export function upcoming(act, { live, at_us, at_end }) {
  const playAtNormalSpeed = () => {
    act({ type: "speed", speed: 1 });
    act({ type: "play" });
  };
  if (live?.stopped && at_end) {
    const text = "This run cannot go on.";
    if (!live.sandbox) return { text, label: "Back to the lesson", run: () => act({ type: "lesson" }) };
    return { text, label: "Start a fresh cluster", run: () => act({ type: "open" }) && playAtNormalSpeed() };
  }
  if (live?.what_if) {
    const run = () => act({ type: "what-if", on: true });
    return { text: "Above is the run as it was.", label: "Watch the changed run", run };
  }
  const timer = live?.timer;
  if (!timer) return undefined;
  // The skip ends a second early, so that the viewer sees the timer run out.
  const shortlyBefore = Math.max(at_us, timer.at_us - secondUs);
  return {
    text: forecast({ live, at_us }),
    label: "Skip ahead",
    run: () => act({ type: "seek", at_us: shortlyBefore }) && playAtNormalSpeed(),
  };
}
