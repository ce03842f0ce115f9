// The tabs of the side panel, with the keys that tabs have.

import { $ } from "../lib/dom.js";
import { learning } from "../lib/learning.js";

export class Tabs {
  constructor({ refresh }) {
    this.refresh = refresh;
    this.tabs = [...$("tabs").querySelectorAll("[role=tab]")];
    this.current = this.tabs[0];
    $("tabs").addEventListener("click", (e) => {
      const tab = e.target.closest("[role=tab]");
      if (tab) this.show(tab);
    });
    $("tabs").addEventListener("keydown", (e) => this.key(e));
    window.addEventListener("resize", () => this.render());
  }

  show(tab) {
    this.current = tab;
    for (const t of this.tabs) {
      const on = t === tab;
      t.setAttribute("aria-selected", String(on));
      t.tabIndex = on ? 0 : -1;
      $(t.getAttribute("aria-controls")).hidden = !on;
    }
    this.refresh();
  }

  // render leaves a tab that what is shown, or the page in its present size, does not have. Whatever is opened begins on the
  // first tab, which has its text.
  render(state) {
    const now = this.current;
    const before = this.opened;
    if (state) this.opened = state.screen === "front" ? "" : `${state.scene} ${state.file}`;
    if (now !== this.tabs[0] && before !== this.opened) return this.show(this.tabs[0]);
    if (now !== this.tabs[0] && !now?.offsetParent && (now.hidden || (now.id !== "tab-inspect" && !learning()))) this.show(this.tabs[0]);
  }

  // open shows a tab by name, "node", and goes to a part of it.
  open(name, part) {
    this.show($(`tab-${name}`));
    if (part) $(`pane-${name}`).querySelector(part).focus();
  }

  // close leaves a tab for the first one, if it is open.
  close(name) {
    if (this.current !== $(`tab-${name}`)) return;
    if ($("side").contains(document.activeElement)) $("step").focus();
    this.show(this.tabs[0]);
  }

  key(event) {
    const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
    if (!by) return;
    // what is shown does not have all of them
    const tabs = this.tabs.filter((t) => t.offsetParent);
    const next = tabs[(tabs.indexOf(document.activeElement) + by + tabs.length) % tabs.length];
    this.show(next);
    next.focus();
    event.preventDefault();
    event.stopPropagation();
  }
}
