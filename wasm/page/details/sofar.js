// Selects the results of the checks that may be shown at the cursor. A lesson or a live run must not reveal its future.
// Logs and traces that the user opened are shown whole.

/** @import { Finding, Lesson, OperationReport, State } from "../protocol.js" */

/**
 * Reports whether the results for the whole run may be shown.
 * @param {State} state
 * @param {Lesson} lesson
 */
export function complete(state, lesson) {
  if (state.live) return state.at_us >= state.live.present_us;
  return lesson.trace || state.at_end || state.position >= lesson.stops.length;
}

/**
 * @param {State} state
 * @param {Lesson} lesson
 * @returns {Finding[]}
 */
export function findingsSoFar(state, lesson) {
  return complete(state, lesson) ? lesson.findings
    : lesson.findings.filter((f) => f.to_us <= state.at_us && f.event <= state.event);
}

/**
 * Returns the operations that were called by the time now, with any later results removed.
 * @param {OperationReport[]} all
 * @param {number} now
 * @returns {OperationReport[]}
 */
export function operationsSoFar(all, now) {
  return all.filter((o) => o.call_us <= now).map((o) => {
    const end = o.return_us ?? o.call_us + (o.waited_us ?? 0);
    return end <= now ? o : { ...o, server: "", result: "", return_us: null, gave_up: undefined, waited_us: undefined };
  });
}
