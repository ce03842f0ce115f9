// A menu at a place of the page: the arrow keys choose in it, Escape closes it and gives the focus back.

import { $, el, fill } from "../lib/dom.js";

export class Menu {
  constructor({ simulator }) {
    this.simulator = simulator;
    this.box = $("menu");
    this.box.addEventListener("keydown", (e) => this.key(e));
    document.addEventListener("pointerdown", (e) => {
      if (!this.box.contains(e.target)) this.close();
    });
  }

  // open shows what list makes of the page's state: {label, name, more, items}, and nothing when it makes none. An item has a
  // name, a key, whether it is on, and what it runs. Where the menu lies is for place to say, which is told how large it is.
  open(list, place) {
    this.list = list;
    this.from = document.activeElement;
    this.box.hidden = false;
    this.shown = undefined;
    this.render(this.simulator.query("shortState"));
    const size = this.box.getBoundingClientRect(), [left, top] = place(size);
    const zoom = this.box.currentCSSZoom ?? 1; // a room sees it larger
    this.box.style.left = `${Math.max(8, left) / zoom}px`;
    this.box.style.top = `${Math.max(8, Math.min(top, innerHeight - size.height - 8)) / zoom}px`;
    this.box.querySelector("button:not(:disabled)")?.focus();
  }

  close() {
    if (this.box.hidden) return;
    const inside = this.box.contains(document.activeElement);
    this.box.hidden = true;
    if (inside) (this.from?.isConnected ? this.from : $("stage")).focus();
  }

  render(state) {
    if (this.box.hidden) return;
    const menu = this.list(state);
    if (!menu) return this.close();
    const shown = JSON.stringify(menu);
    if (shown === this.shown) return;
    this.shown = shown;
    this.box.setAttribute("aria-label", menu.label);
    fill(this.box,
      el("div", { class: "title" }, el("b", {}, menu.name), menu.more ?? ""),
      ...menu.items.map((item) => el("button", { role: "menuitem", type: "button", disabled: !item.on, title: item.title, "data-verb": item.verb, "data-key": item.name,
        onclick: () => this.run(item) }, el("span", {}, item.name, item.why ? el("small", {}, item.why) : null), el("kbd", {}, item.key))),
    );
  }

  run(item) {
    this.close();
    item.run();
  }

  key(event) {
    const items = [...this.box.querySelectorAll("button:not(:disabled)")];
    const at = items.indexOf(document.activeElement);
    const to = { ArrowDown: at + 1, ArrowRight: at + 1, ArrowUp: at - 1, ArrowLeft: at - 1, Home: 0, End: items.length - 1 }[event.key];
    if (event.key === "Escape" || event.key === "Tab") this.close();
    else if (to !== undefined) items[(to + items.length) % items.length]?.focus();
    else return;
    event.stopPropagation();
    if (event.key !== "Tab") event.preventDefault();
  }
}
