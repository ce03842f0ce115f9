// The stage as the DOM sees it: a click selects a node, opens its menu or inspects a message. The picture itself is
// drawn by the simulator.

import { element } from "../lib/controls.js";
import { el, setText } from "../lib/dom.js";
import { learning } from "../lib/learning.js";
import { currentLayout, magnified } from "../lib/look.js";
import { Lanes } from "./lanes.js";
import { watchDrags } from "./wall.js";

/** @import { Actions } from "../actions/actions.js" */
/** @import { Lesson, State, Target, View } from "../protocol.js" */
/** @import { Frames } from "../runtime/frames.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Menu } from "../shell/menu.js" */
/** @import { Toast } from "../shell/toast.js" */

export class Stage {
  box = element("stage");
  /** CSS pixels for each pixel of the drawing. */
  scale = 1;
  /** @type {Target | undefined} What was under the pointer when it was pressed. */
  aimedAt;
  closesMenu = false;
  entered = false;
  followsSize = false;

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {() => void} needs.refresh
   * @param {Toast} needs.toast
   * @param {Menu} needs.menu
   * @param {Actions} needs.actions
   * @param {(event?: number) => void} needs.inspect
   * @param {Frames} needs.frames
   * @param {(client: string, server: string) => void} needs.aim
   * @param {boolean} needs.webgl
   */
  constructor({ simulator, act, refresh, toast, menu, actions, inspect, frames, aim, webgl }) {
    this.simulator = simulator;
    this.act = act;
    this.toast = toast;
    this.menu = menu;
    this.actions = actions;
    this.inspect = inspect;
    this.box.addEventListener("click", (e) => this.click(e));
    this.box.addEventListener("pointerdown", (e) => this.press(e));
    this.box.addEventListener("pointermove", (e) => this.hover(e));
    this.box.addEventListener("stagelost", () => this.lost());
    this.box.addEventListener("keydown", (e) => (this.entered = e.key === "Enter"));
    // The menu opens when the key is released, because the same key would otherwise press its first button.
    this.box.addEventListener("keyup", (e) => {
      if (e.key === "Enter" && this.entered) this.openSelected();
      this.entered = false;
    });
    watchDrags({ simulator, toast, actions, aim }, this.box, () => this.scale);
    this.lanes = new Lanes({ simulator, act, inspect, resized: () => this.resized() });
    frames.watchSizes([element("picture"), this.box, this.lanes.box, element("timeline-track")], () => {
      this.resized();
      if (this.followsSize) refresh();
    });
    // Another screen may have pixels of another size.
    window.addEventListener("resize", () => this.resized());
    if (!webgl) this.notice("No WebGL 2: motion has ten pictures a second.").classList.add("fades");
  }

  /** Tells the simulator how large the canvas is, and where the stage and the lanes lie on it, in the drawing's pixels. */
  resized() {
    const canvas = element("picture").getBoundingClientRect();
    if (!canvas.width || !canvas.height) return;
    const scale = (this.scale = magnified(this.box.getBoundingClientRect()));
    const place = (/** @type {HTMLElement} */ part) => {
      const { x, y, width, height } = part.getBoundingClientRect();
      return [x - canvas.x, y - canvas.y, width, height].map((length) => length / scale);
    };
    const screenHeight = currentLayout() === "present" ? innerHeight / scale : 0;
    this.simulator.go.resize(canvas.width / scale, canvas.height / scale, scale * (window.devicePixelRatio || 1), screenHeight,
      ...place(this.box), ...place(learning() ? element("timeline-track") : this.lanes.box));
  }

  /** @param {{clientX: number, clientY: number}} point */
  hit({ clientX, clientY }) {
    const { left, top } = this.box.getBoundingClientRect();
    return this.simulator.query("hit", (clientX - left) / this.scale, (clientY - top) / this.scale);
  }

  /** @param {PointerEvent} event */
  hover(event) {
    const target = this.hit(event);
    this.box.classList.toggle("over", Object.keys(target).length > 0);
    const way = target.racer && this.wayOf(target.racer);
    this.box.title = way ? `First: ${way.text}` : target.text ?? "";
  }

  /**
   * Returns the way of the lesson's decision in which a racer comes first.
   * @param {number} racer
   */
  wayOf(racer) {
    return this.simulator.query("view").decision?.ways.find((way) => way.racer === racer);
  }

  /**
   * Notes what the click is aimed at. While the run plays, something else may lie there when the press ends.
   * @param {PointerEvent} event
   */
  press(event) {
    this.closesMenu = !this.menu.box?.hidden;
    this.aimedAt = this.hit(event);
  }

  /** @param {MouseEvent} event */
  click(event) {
    const { node, peer, message, text, shelf, racer } = this.aimedAt ?? this.hit(event);
    this.aimedAt = undefined;
    const way = racer && this.wayOf(racer);
    if (way) return this.act({ type: "decide", variant: way.variant, on: true });
    if (text) return this.explain(text);
    if (message) return this.inspect(message);
    if (!node && this.closesMenu) return; // The selected node's diagram stays, because the menu has covered it.
    if (!node && learning() && !this.simulator.query("shortState").selected) {
      this.toast.say("Nothing is there. Click a node, a link or a message.", undefined);
    }
    this.act({ type: "select", node: peer ? "" : node, on: Boolean(shelf) });
    this.menu.close();
    if (node && !shelf) this.actions.open({ node, peer }, { x: event.clientX, y: event.clientY });
  }

  /**
   * Shows the explanation of something in the picture, for as long as the picture stays the same.
   * @param {string} text
   */
  explain(text) {
    const picture = (/** @type {State} */ s) => [s.version, s.event, s.diagram, s.show, s.selected].join();
    const now = picture(this.simulator.query("shortState"));
    this.toast.sayWhile((/** @type {State} */ state) => picture(state) === now, text);
  }

  /** Opens the menu of the selected node from the keyboard. */
  openSelected() {
    const state = this.simulator.query("shortState");
    const node = state.nodes.find((n) => n.id === state.selected);
    const box = this.box.getBoundingClientRect();
    if (node) this.actions.open({ node: node.id }, { x: box.left + node.x * this.scale, y: box.top + node.y * this.scale });
  }

  /** The browser has taken the graphics away. The address has the place, so the viewer may reload when it suits them. */
  lost() {
    this.notice("The browser has dropped the picture's graphics. Text and controls still work; reload to see the picture.");
  }

  /** @param {string} text */
  notice(text) {
    const line = this.box.querySelector(".notice.state") ?? this.box.appendChild(el("p", { class: "notice state" }));
    setText(line, text);
    return line;
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   * @param {View} view
   */
  render(state, lesson, view) {
    // The size decides where the handle of a race, the chart of logs or the button of a task lies.
    this.followsSize = !!state.turn || !!view.race || !!view.logs;
    this.lanes.render(state, lesson);
    const label = `Stage: ${state.nodes.map((n) => n.name).join(", ")}`;
    if (this.box.getAttribute("aria-label") !== label) this.box.setAttribute("aria-label", label);
  }
}
