// The knob below the picture: a bar for each value, and the slider that chooses one.

import { element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";
import { currentLayout } from "../lib/look.js";

/** @import { Bar, Knob, State } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

/** @param {{bad: number, runs: number}} share */
const percent = ({ bad, runs }) => (runs ? (100 * bad) / runs : 0);

/** @param {Bar} bar */
export const barWords = (bar) => `${bar.bad} of ${bar.runs} runs${bar.real ? `; measured for real: ${bar.real.bad} of ${bar.real.runs}` : ""}`;

/** @param {Bar} bar */
const costWords = ({ cost_us }) => (cost_us ? `${(cost_us / 1e6).toFixed(1)}\u00a0s` : "longer");

export class KnobPanel {
  box = element("knob");
  heading = el("h2", {});
  legend = el("p", { class: "real-key" });
  cost = el("p", { class: "cost-key" });
  other = el("button", { type: "button", class: "big learn-only", id: "other-run", hidden: true, onclick: () => this.showOther() });
  bars = el("div", { class: "bars", "aria-hidden": "true" });
  label = el("label", { for: "knob-slider" });
  /** @type {HTMLInputElement} */
  slider = el("input", { type: "range", id: "knob-slider", min: 0, step: 1 });
  ticks = el("div", { class: "ticks", "aria-hidden": "true" });
  /** @type {Knob | undefined} */
  knob;
  built = "";

  /** @param {{act: Dispatch}} needs */
  constructor({ act }) {
    this.act = act;
    element("transport").prepend(this.other);
    this.slider.addEventListener("input", () => this.choose(Number(this.slider.value)));
    // A clicker sends the keys that a focused slider would take for itself.
    this.slider.addEventListener("pointerup", () => currentLayout() === "present" && setTimeout(() => this.slider.blur()));
    this.bars.addEventListener("click", (/** @type {MouseEvent} */ { target }) => this.choose([...this.bars.children].findIndex((bar) => bar.contains(/** @type {Node} */ (target)))));
  }

  /** @param {number} index */
  choose(index) {
    const value = this.knob?.bars[index]?.value;
    if (value && value !== this.knob?.value) this.act({ type: "knob", value });
  }

  showOther() {
    if (this.knob) this.act({ type: "knob", value: this.knob.value, seed: this.knob.chosen ? undefined : this.knob.other });
  }

  /** @param {State} state */
  render({ knob }) {
    if (!knob && [this.slider, this.other].includes(document.activeElement)) element("step").focus();
    this.knob = knob ?? undefined;
    this.box.hidden = !knob;
    document.body.classList.toggle("with-knob", !!knob);
    this.other.hidden = !knob;
    this.other.classList.toggle("none", !knob?.chosen && !knob?.other); // it keeps its room, so that Step stays under the finger
    if (!knob) {
      if (this.built) this.box.replaceChildren(); // no slider is left for a screen reader or a script to find
      this.built = "";
      return;
    }
    this.build(knob);
    const at = knob.bars.findIndex((bar) => bar.value === knob.value), counting = knob.bars.some((bar) => bar.runs < knob.of);
    setText(this.heading, counting ? `${knob.bad_name}: counting…` : `${knob.bad_name} in\u00a0${knob.of}\u00a0runs`);
    this.slider.value = String(at);
    this.slider.style.setProperty("--part", String(at / (knob.bars.length - 1)));
    const chosen = knob.bars[at], cost = knob.cost_name && !counting ? `. ${knob.cost_name}: ${costWords(chosen)}` : "";
    this.slider.setAttribute("aria-valuetext", `${chosen.label}. ${knob.bad_name}: ${barWords(chosen)}${cost}`);
    setText(/** @type {HTMLElement} */ (this.label.lastChild), knob.bars[at].label);
    setText(this.other, knob.chosen ? "Show a typical run" : "Show another ending");
    knob.bars.forEach((bar, i) => {
      const column = /** @type {HTMLElement} */ (this.bars.children[i]);
      column.style.setProperty("--share", `${percent(bar)}%`);
      column.classList.toggle("on", i === at);
      column.classList.toggle("none", !bar.runs);
      column.classList.toggle("counting", bar.runs < knob.of);
      column.title = `${bar.label}: ${barWords(bar)}`;
      setText(/** @type {HTMLElement} */ (column.querySelector("b")), bar.runs < knob.of ? "" : String(bar.bad));
    });
    this.showCosts(knob);
  }

  /**
   * Draws what each value costs as a second bar. One whose runs mostly end before the cost is known fills the chart.
   * @param {Knob} knob
   */
  showCosts({ cost_name, bars, of, value }) {
    const chosen = bars.find((bar) => bar.value === value && bar.runs === of);
    setText(this.cost, cost_name ? `${cost_name}: ${chosen ? costWords(chosen) : "…"}` : "");
    const highest = Math.max(1, ...bars.map((bar) => bar.cost_us ?? 0));
    this.bars.querySelectorAll("s").forEach((/** @type {HTMLElement} */ column, /** @type {number} */ i) => {
      column.hidden = bars[i].runs < of;
      column.style.setProperty("--share", `${(100 * (bars[i].cost_us ?? highest)) / highest}%`);
      setText(/** @type {HTMLElement} */ (column.firstChild), costWords(bars[i]));
    });
  }

  /** @param {Knob} knob */
  build(knob) {
    const built = JSON.stringify([knob.label, knob.bars.map((bar) => [bar.value, bar.real])]);
    if (built === this.built) return;
    this.built = built;
    this.slider.max = String(knob.bars.length - 1);
    this.box.style.setProperty("--values", String(knob.bars.length));
    fill(this.label, `${knob.label} `, el("b", { "aria-hidden": "true" }));
    fill(this.legend, knob.bars.some((bar) => bar.real) && "real");
    fill(this.ticks, ...knob.bars.map((bar) => el("span", {}, bar.label)));
    fill(this.bars, ...knob.bars.map(({ real }) => {
      const point = real && el("u", {});
      point?.style.setProperty("bottom", `${real && percent(real)}%`);
      return el("div", {}, el("i", {}, el("b", {})), point, !!knob.cost_name && el("s", {}, el("b", {})));
    }));
    fill(this.box, el("header", {}, this.heading, this.legend, this.cost), this.bars, this.label, this.slider, this.ticks);
  }
}
