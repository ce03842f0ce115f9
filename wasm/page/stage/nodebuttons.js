// Lets a keyboard user reach the nodes during a task. Each node gets a button that is invisible until it has the focus.
// To the browser the stage is a single image, so the buttons are its siblings, positioned over it.

import { element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";

/** @import { Actions } from "../actions/actions.js" */
/** @import { State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */

export class NodeButtons {
  box = element("node-buttons");
  shown = "";

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Actions} needs.actions
   * @param {() => number} needs.scale how much larger than its own pixels the stage is shown
   */
  constructor({ simulator, actions, scale }) {
    this.simulator = simulator;
    this.actions = actions;
    this.scale = scale;
    element("stage").addEventListener("keyup", (event) => {
      const hasNoNode = event.key === "Enter" && !simulator.query("shortState").selected;
      if (hasNoNode) this.box.querySelector("button")?.focus();
    });
  }

  /** @param {State} state */
  render({ turn, attempt, nodes }) {
    const drawn = turn || attempt ? nodes.filter((node) => node.x > 0 || node.y > 0) : [];
    const shown = drawn.map((node) => node.id).join();
    if (shown === this.shown) return;
    this.shown = shown;
    const hadFocus = this.box.contains(document.activeElement);
    fill(this.box, ...drawn.map((node) => this.button(node.id, node.name)));
    if (hadFocus) element("step").focus();
  }

  /**
   * @param {string} id
   * @param {string} name
   */
  button(id, name) {
    const button = el("button", { type: "button", "aria-label": `Act on ${name}`, "aria-haspopup": "menu" });
    button.addEventListener("focus", () => {
      const { x, y } = this.placeOf(id);
      Object.assign(button.style, { left: `${x}px`, top: `${y}px` });
    });
    button.addEventListener("click", () => this.actions.open({ node: id }, this.placeOf(id)));
    return button;
  }

  /**
   * Returns where a node is in the window.
   * @param {string} id
   */
  placeOf(id) {
    const node = this.simulator.query("shortState").nodes.find((n) => n.id === id);
    const { left, top } = element("stage").getBoundingClientRect();
    return { x: left + (node?.x ?? 0) * this.scale(), y: top + (node?.y ?? 0) * this.scale() };
  }
}
