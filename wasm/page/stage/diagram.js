// The page's controls for the diagram on the stage: the menu that chooses it, the view of what one node believes, and
// its text for screen readers.

import { element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";
import { learning } from "../lib/learning.js";

/** @import { Item } from "../actions/actions.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Menu } from "../shell/menu.js" */
/** @import { Lesson, State, View } from "../protocol.js" */

const lensMenu = "What a node believes";

export class Diagram {
  described = "";
  opened = "";

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Menu} needs.menu
   */
  constructor({ simulator, act, menu }) {
    this.simulator = simulator;
    this.act = act;
    this.menu = menu;
    element("show").addEventListener("click", () => this.open());
    element("lens-off").addEventListener("click", () => this.act({ type: "belief", on: false }));
  }

  /** @param {string} node the node whose beliefs to show */
  lens(node) {
    if (this.act({ type: "select", node })) this.act({ type: "belief", on: true });
  }

  open(submenu = "") {
    const tools = element(learning() ? "more" : "tools").getBoundingClientRect();
    this.menu.open(
      (/** @type {State} */ state) =>
        ({ label: "Show", name: "Show", more: submenu && ` › ${submenu}`, items: this.items(state, submenu) }),
      (/** @type {DOMRect} */ { width, height }) =>
        [Math.min(tools.left, innerWidth - width - 8), Math.min(tools.bottom + 4, innerHeight - height - 8)]);
  }

  /**
   * @param {State} state
   * @param {string} submenu
   * @returns {Item[]}
   */
  items(state, submenu) {
    const back = { name: "Back", key: "‹", on: true, run: () => this.open() };
    if (submenu === lensMenu) {
      return [...state.nodes.slice(0, 60).map((n) => ({ name: n.name, on: true, run: () => this.lens(n.id) })), back];
    }
    /** @type {(name: string, text: string) => Item} */
    const choice = (name, text) =>
      ({ name, on: true, key: text === state.show && !state.lens ? "✓" : "", run: () => this.act({ type: "show", text }) });
    const all = this.simulator.query("diagrams");
    const here = all.filter((d) => d.submenu === submenu).map((d) => choice(d.label, d.show));
    if (submenu) return [...here, back];
    const submenus = [...new Set(all.map((d) => d.submenu)), lensMenu].filter(Boolean);
    const lesson = this.simulator.lesson.stops.length > 0 && !state.live?.sandbox;
    return [...(lesson ? [choice("As the lesson says", "")] : []), ...here,
      ...submenus.map((name) => ({ name, key: "›", on: true, run: () => this.open(name) }))];
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, { race }) {
    element("lens-off").hidden = !state.lens;
    const opened = `${state.scene} ${state.file}`;
    if (state.playing && opened === this.opened) return; // A screen reader cannot keep up with a playing run.
    this.opened = opened;
    const { event, at_us, show, diagram, subject, selected } = state;
    const described = JSON.stringify([lesson.version, event, at_us, show, diagram, subject, selected, learning(),
      race?.sentences]);
    if (described === this.described) return;
    this.described = described;
    const list = element("diagram-text"), lines = this.simulator.query("diagramText");
    fill(list, ...lines.map((line) => el("li", {}, line)));
    list.hidden = !lines.length;
  }
}
