// The strip below the stage: two racers on one time axis. Its handle sets their order, or a knob.

import { button, element } from "../lib/controls.js";
import { el, fill, setText } from "../lib/dom.js";
import { barWords, costWords, plotRows, tickRow, valueRow } from "./curve.js";
import { Handle } from "./handle.js";
import { footRow, laneRow } from "./lanes.js";

/** @import { Words } from "../learn/text.js" */
/** @import { Knob, Lesson, Race, State, View } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */
/** @import { Setting } from "./handle.js" */

/** @param {Knob} knob */
const chosenOf = ({ bars, value }) => bars.findIndex((bar) => bar.value === value);

/**
 * Returns the text beside the strip while the learner decides what a paused node reads first, and nothing otherwise.
 * @param {State} state
 * @param {View} view
 * @returns {Words | undefined}
 */
export function wakingWords({ live, challenge }, { race }) {
  if (!live || !race?.question) return undefined;
  const how = race.handle ? "Drag the handle, then press Step." : "Time stands still. ▶ lets it run.";
  return { caption: race.question, note: [challenge ? `Goal: ${challenge.goal}` : "", how] };
}

export class RaceStrip {
  box = element("race");
  question = el("h2", {});
  plots = el("div", { class: "plots" });
  rows = el("div", {});
  lanes = el("div", { class: "lanes-and-handle" }, this.rows);
  sentence = el("p", { id: "race-sentence", class: "sr", role: "status" });
  ask = button("Send it a read", () => this.command(this.race?.ask ?? ""), { id: "race-ask" });
  otherRun = button("", () => this.showOtherRun(), { class: "big learn-only", id: "other-run", hidden: true });
  handle = new Handle();
  /** @type {Race | null} */
  race = null;
  /** @type {Knob | undefined} */
  knob;
  shown = "";

  /**
   * @param {object} needs
   * @param {Dispatch} needs.act
   * @param {(command: string) => unknown} needs.command
   */
  constructor({ act, command }) {
    this.act = act;
    this.command = command;
    this.box.append(this.question, this.plots, this.lanes, this.ask, this.sentence);
    element("transport").prepend(this.otherRun);
  }

  showOtherRun() {
    const { knob } = this;
    if (knob) this.act({ type: "knob", value: knob.value, seed: knob.chosen ? undefined : knob.other });
  }

  /**
   * @param {State} state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render({ knob, live }, _lesson, { race, has_race }) {
    document.body.classList.toggle("has-race", has_race);
    const shown = JSON.stringify([race, knob]);
    if (shown === this.shown) return;
    this.shown = shown;
    const focused = document.activeElement;
    const hadFocus = this.box.contains(focused) || focused === this.otherRun;
    const beginsToAsk = !!live && !!race?.question && !!race.handle && !this.race?.handle;
    this.race = race;
    this.knob = knob ?? undefined;

    this.box.hidden = !race;
    document.body.classList.toggle("with-race", !!race);
    document.body.classList.toggle("with-knob", !!knob);
    setText(this.question, live ? "" : race?.question ?? "");
    setText(this.sentence, race?.sentence ?? "");
    this.ask.hidden = !race?.ask;
    this.showOtherRunButton();
    if (race && knob) this.showKnob(race, knob);
    else this.showOrder(race);

    if (beginsToAsk) this.handle.box.focus();
    else if (hadFocus && !focused?.checkVisibility()) element("step").focus();
  }

  showOtherRunButton() {
    const { knob, otherRun } = this;
    otherRun.hidden = !knob;
    otherRun.classList.toggle("none", !knob?.chosen && !knob?.other); // it keeps its room, so that Step stays under the finger
    setText(otherRun, knob?.chosen ? "Show a typical run" : "Show another ending");
  }

  /** @param {Setting | undefined} setting */
  showHandle(setting) {
    this.lanes.classList.toggle("with-handle", !!setting);
    if (!setting) {
      this.handle.remove();
      return;
    }
    this.handle.show(setting);
    if (!this.handle.box.isConnected) this.lanes.append(this.handle.box);
  }

  /** @param {Race | null} race */
  showOrder(race) {
    fill(this.plots);
    fill(this.rows, ...(race?.lanes.length ? [...race.lanes.map(laneRow), footRow(race)] : []));
    this.showHandle(race?.handle ? this.orderSetting(race) : undefined);
  }

  /**
   * @param {Race} race
   * @returns {Setting}
   */
  orderSetting({ lanes: [own, rival], handle, sentence }) {
    const level = 0.03; // so near the rival, the handle is on neither side
    const turnsAt = Math.max(0.1, Math.min(0.9, rival.place));
    return {
      role: "spinbutton",
      name: `Earlier or later: ${own.text}`,
      valueText: sentence,
      label: "drag",
      place: own.place,
      count: 2,
      position: handle?.first ?? null,
      positionAt: (place) => (Math.abs(place - turnsAt) < level ? null : Number(place > turnsAt)),
      choose: (option) => this.act({ type: "order", option }),
    };
  }

  /**
   * @param {Race} race
   * @param {Knob} knob
   */
  showKnob({ lanes, values, origin }, knob) {
    const chosen = chosenOf(knob);
    fill(this.plots, ...plotRows(knob, values, chosen));
    fill(this.rows, valueRow(knob, values, chosen), ...lanes.map(laneRow), tickRow(knob, values, origin));
    this.showHandle(this.knobSetting(knob, values));
  }

  /**
   * @param {Knob} knob
   * @param {number[]} places of its values
   * @returns {Setting}
   */
  knobSetting(knob, places) {
    const position = chosenOf(knob), bar = knob.bars[position];
    const cost = knob.cost_name && bar.runs === knob.of ? `. ${knob.cost_name}: ${costWords(bar)}` : "";
    return {
      role: "slider",
      name: knob.label,
      valueText: `${bar.label}. ${knob.bad_name}: ${barWords(bar)}${cost}`,
      label: bar.label,
      place: places[position],
      count: places.length,
      position,
      positionAt(place) {
        const distances = places.map((other) => Math.abs(other - place));
        return distances.indexOf(Math.min(...distances));
      },
      choose: (chosen) => this.act({ type: "knob", value: knob.bars[chosen].value }),
    };
  }
}
