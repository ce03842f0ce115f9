// Describes the faults of a node's disk and clock.

import { el } from "../lib/dom.js";
import { duration } from "../lib/format.js";

/** @import { Node, State } from "../protocol.js" */

/** @param {number} us a duration, which is rounded because it changes while the picture moves */
const rounded = (us) => duration(Math.round(us / (us < 1e6 ? 1e3 : 1e5)) * (us < 1e6 ? 1e3 : 1e5));

/**
 * @param {Node} node
 * @param {State} state
 * @returns {HTMLElement[]}
 */
export function machine({ disk, clock }, state) {
  /** @type {(name: string, parts: (string | false)[]) => HTMLElement} */
  const line = (name, parts) =>
    el("p", { class: "small machine" }, el("b", {}, `${name}: `), `${parts.filter(Boolean).join("; ")}.`);
  const lines = [];
  if (disk) {
    lines.push(line("Disk", [disk.until_us > 0 && `${rounded(Math.max(0, disk.until_us - state.at_us))} of a sync are left`,
      disk.every_us > 0 && `each sync takes ${duration(disk.every_us)}`,
      disk.next_us > 0 && `the next sync will take ${duration(disk.next_us)}`]));
  }
  if (clock) {
    lines.push(line("Clock", [clock.percent ? `runs at ${clock.percent} %` : "stands still",
      clock.ahead_us !== 0 && `${rounded(Math.abs(clock.ahead_us))} ${clock.ahead_us > 0 ? "ahead" : "behind"}`]));
  }
  return lines;
}
