// The list of what is still wrong in a live run, below its latest event.

import { button, element } from "../lib/controls.js";
import { el, fill } from "../lib/dom.js";

/** @import { State, Trouble } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

export class Troubles {
  list = element("troubles");
  shown = "";
  repairs = "";

  /** @param {{act: Dispatch}} needs */
  constructor({ act }) {
    this.act = act;
    this.list.addEventListener("scroll", () => this.markOverflow());
    new ResizeObserver(() => this.markOverflow()).observe(this.list);
  }

  // Many systems show no scroll bar, so the list itself says that it goes on.
  markOverflow() {
    const { scrollTop, clientHeight, scrollHeight } = this.list, slack = 6;
    this.list.classList.toggle("goes-on", scrollTop + clientHeight + slack < scrollHeight);
  }

  /** @param {State} state */
  render(state) {
    const troubles = state.screen === "live" ? state.live?.troubles ?? [] : [];
    const shown = JSON.stringify(troubles), repairs = JSON.stringify(troubles.map((trouble) => trouble.commands));
    if (shown === this.shown) return;
    // The words change while the run plays, and a click would be lost if its button were replaced meanwhile.
    if (repairs !== this.repairs) {
      if (this.list.contains(document.activeElement)) element("step").focus();
      fill(this.list, ...troubles.map((trouble) => el("li", {}, el("span", {}), this.repairButton(trouble))));
    }
    troubles.forEach(({ text, outlook, grave }, i) => {
      const line = this.list.children[i];
      line.classList.toggle("grave", grave);
      line.children[0].replaceChildren(text, " ", el("small", {}, outlook));
    });
    this.list.hidden = !troubles.length;
    this.markOverflow();
    Object.assign(this, { shown, repairs });
  }

  /** @param {Trouble} trouble */
  repairButton({ repair, commands = [] }) {
    if (!repair) return false;
    return button(repair, () => this.act({ type: "repair", list: commands }), { class: "big", title: commands.join("; ") });
  }
}
