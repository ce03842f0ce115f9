// The buttons "Try a change" and "New cluster" of a sandbox, and the names of the settings that are changed.

import { element } from "../lib/controls.js";
import { setText } from "../lib/dom.js";

/** @import { State } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Menu } from "../shell/menu.js" */

/** @param {State} state */
export const inSandbox = (state) => state.screen === "live" && !!state.live?.sandbox && !state.challenge;

export class WhatIf {
  counting = false;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Menu} needs.menu
   * @param {() => void} needs.refresh
   */
  constructor({ simulator, act, menu, refresh }) {
    this.simulator = simulator;
    this.act = act;
    this.menu = menu;
    this.refresh = refresh;
    element("try-change").addEventListener("click", () => this.offer());
    element("new-cluster").addEventListener("click", () => act({ type: "new-cluster" }));
  }

  offer() {
    const items = this.simulator.query("changes").map(({ key, value, label }) => (
      { name: label, title: `${key}=${value}`, on: true, run: () => this.act({ type: "what-if", key, value }) }));
    const { live, version } = this.simulator.query("shortState");
    if (live?.what_if) {
      items.push({ name: "End the comparison", title: "", on: true, run: () => this.act({ type: "what-if" }) });
    }
    const { left, top } = element("hands").getBoundingClientRect();
    const menu = { label: "Try a change", name: "Repeat your faults", items };
    this.menu.open((/** @type {State} */ state) => state.version === version && menu,
      (/** @type {DOMRect} */ { height }) => [left, top - height - 4]);
  }

  /** @param {State} state */
  render(state) {
    for (const id of ["try-change", "new-cluster"]) element(id).hidden = !inSandbox(state);
    document.body.classList.toggle("comparing", !!state.live?.what_if);
    const changed = inSandbox(state) ? state.live?.changed ?? [] : [];
    setText(element("changed-settings"), changed.length ? `Changed: ${changed.join(", ")}` : "");
    if (state.live?.what_if?.counting && !this.counting) this.count();
  }

  // Runs the other seeds in small parts, so that the page keeps answering.
  async count() {
    this.counting = true;
    await new Promise(requestAnimationFrame);
    do await new Promise((resolve) => setTimeout(resolve));
    while (this.simulator.query("countChange"));
    this.counting = false;
    this.refresh();
  }
}
