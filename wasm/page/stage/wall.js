// Dragging a line across the stage partitions the servers. In the Learn layout, dragging from a client chooses the
// server that it asks.

import { svg } from "../lib/dom.js";
import { learning } from "../lib/learning.js";
import { preventFling } from "../lib/touch.js";

/** @import { Actions } from "../actions/actions.js" */
/** @import { Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */

/** A drag shorter than this many CSS pixels counts as a click. */
const shortest = 60;

/**
 * @param {{simulator: Simulator, toast: Toast, actions: Actions, aim: (client: string, server: string) => void}} needs
 * @param {HTMLElement} stage
 * @param {() => number} scale CSS pixels for each pixel of the drawing
 */
export function watchDrags({ simulator, toast, actions, aim }, stage, scale) {
  const line = svg("polyline"), overlay = svg("svg", { class: "drag", "aria-hidden": "true" }, line);
  /** @type {number[] | undefined} */
  let from;
  let dragged = false;
  const point = (/** @type {PointerEvent} */ event) => {
    const { left, top } = stage.getBoundingClientRect();
    return [event.clientX - left, event.clientY - top];
  };
  const cancel = () => {
    from = undefined;
    overlay.remove();
  };
  /** @type {(start: number[], end: number[]) => void} */
  const drop = (start, end) => {
    const [first, last] = [start, end].map((at) => simulator.query("hit", ...at)).map(({ node, peer }) => (!peer && node) || "");
    const command = simulator.query("split", ...start, ...end);
    if (simulator.finished) toast.say("This is a recording: its network cannot be cut.", undefined);
    else if (learning() && simulator.query("shortState").nodes.some((n) => n.id === first && n.kind === "client")) aim(first, last);
    else if (command) actions.command(command);
    else toast.say("To partition the cluster, drag a line with servers on both sides, or through one master.", undefined);
  };
  stage.addEventListener("pointerdown", (event) => {
    cancel();
    dragged = false;
    if ((simulator.finished && !learning()) || event.button !== 0 || !event.isPrimary) return;
    from = point(event);
    stage.setPointerCapture(event.pointerId);
  });
  stage.addEventListener("pointermove", (event) => {
    if (!from) return;
    const to = point(event);
    dragged = Math.hypot(to[0] - from[0], to[1] - from[1]) >= shortest;
    line.setAttribute("points", dragged ? `${from} ${to}` : "");
    if (!overlay.isConnected) stage.append(overlay);
  });
  stage.addEventListener("pointerup", (event) => {
    if (from && dragged) drop(from.map((v) => v / scale()), point(event).map((v) => v / scale()));
    cancel();
  });
  preventFling(stage, () => dragged);
  stage.addEventListener("pointercancel", cancel);
  stage.addEventListener("keydown", (event) => event.key === "Escape" && cancel());
  stage.addEventListener("click", (event) => dragged && event.stopImmediatePropagation(), { capture: true });
}
