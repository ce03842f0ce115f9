// The button that makes a task's move, such as "Crash A". It stands at the node that the move acts on.

import { moveName } from "../actions/commandname.js";
import { element } from "../lib/controls.js";
import { setText } from "../lib/dom.js";

/** @import { Lesson, State, View } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */

export class MoveButton {
  button = element("task-move");
  placed = "";

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {() => number} needs.scale how much larger than its own pixels the stage is shown
   */
  constructor({ simulator, act, scale }) {
    this.simulator = simulator;
    this.scale = scale;
    this.button.addEventListener("click", () => act({ type: "solve" }));
  }

  /**
   * @param {State} state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  settle({ turn, moving, screen, nodes, version, event }, _lesson, view) {
    const { button } = this, scale = this.scale();
    const isAsked = view.learn && screen === "stop" && !moving && !view.race;
    const node = isAsked && nodes.find(({ id }) => id === turn?.nodes[0]);
    if (!node && document.activeElement === button) element("step").focus();
    button.hidden = !node;
    if (!node || !turn) return;
    setText(button, moveName(turn, nodes));
    const size = [button.offsetWidth / scale, button.offsetHeight / scale];
    const placed = [version, event, node.x, node.y, scale, size].join();
    if (placed === this.placed) return;
    this.placed = placed;
    const [x, y] = this.simulator.query("roomBeside", node.id, ...size);
    button.style.translate = `${x * scale}px ${y * scale}px`;
  }
}
