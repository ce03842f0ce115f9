// The first tab of a live run: the verdict so far, and what has happened, latest first.

import { button } from "../lib/controls.js";
import { el } from "../lib/dom.js";
import { clock } from "../lib/format.js";

/** @import { Dispatch } from "../runtime/simulator.js" */
/** @import { Lesson, State } from "../protocol.js" */

const mostRows = 30;

/** @param {Lesson} lesson */
function setupHint({ traits }) {
  if (traits.ballots) return "Setup has the version of Paxos, the number of nodes, and gossip.";
  return traits.catalog ? "Setup has the number of nodes, read-index and a workload."
    : "Setup has the number of nodes and the system's settings.";
}

/**
 * @param {{act: Dispatch, inspect: (event: number) => void}} needs
 * @param {State} state
 * @param {Lesson} lesson
 */
export function feed({ act, inspect }, state, lesson) {
  /** @type {(event: number, about: string, key: string) => HTMLElement} */
  const why = (event, about, key) =>
    button("Why?", () => inspect(event), { class: "link", "data-key": key, "aria-label": `Why? ${about}` });
  const alarm = lesson.findings.findLast((f) => f.alarm && f.event <= state.event);
  const stops = lesson.stops.slice(Math.max(0, state.position - mostRows), state.position).reverse();
  return [
    !state.challenge &&
      el("div", { class: "verdict", id: "verdict" },
        el("span", { class: alarm ? "chip bad" : "chip" }, alarm ? `✗ ${alarm.title}` : "No wrong answer so far"),
        alarm && why(alarm.event, alarm.title, "why-verdict")),
    state.branch === "main" && !state.challenge && el("ul", { class: "hints" }, ...[
      "Play runs the cluster; Step runs to the next thing that happens.",
      "Click a node, a link or a message. Requests are in the client's menu.",
      "Drag a line across the picture to partition the servers.",
      setupHint(lesson),
    ].map((hint) => el("li", {}, hint))),
    el("ol", { class: "steps", "aria-label": "What has happened, latest first" }, ...stops.map((s) => el("li", {},
      el("button", { type: "button", "data-key": `stop-${s.event}`, title: "Go to this event",
        onclick: () => act({ type: "seek", event: s.event }) },
        el("time", {}, clock(s.at_us)), el("span", {}, s.caption)),
      why(s.subject || s.event, s.caption, `why-${s.event}`)))),
    el("p", { class: "small muted" }, `A live run stops at ${state.live?.limit}.`),
  ];
}
