// The buttons for a paused node in a live run. With them the learner chooses which waiting message the node reads
// first, and afterwards opens a diagram of what happened.

import { button, element } from "../lib/controls.js";
import { fill } from "../lib/dom.js";

/** @import { Words } from "../learn/text.js" */
/** @import { Lesson, State, View, Waking } from "../protocol.js" */
/** @import { Dispatch } from "../runtime/simulator.js" */

/**
 * Returns the text while the learner decides what a paused node reads first, and nothing otherwise.
 * @param {State} state
 * @param {View} view
 * @returns {Words | undefined}
 */
export function wakingWords({ challenge }, { waking }) {
  if (!waking?.question) return undefined;
  const how = waking.racers.length === 2 ? "Your choice wakes it." : "Time stands still. ▶ lets it run.";
  return { caption: waking.question, note: [challenge ? `Goal: ${challenge.goal}` : "", how] };
}

export class WakingButtons {
  box = element("waking");
  shown = "";
  offersChoice = false;

  /**
   * @param {object} needs
   * @param {Dispatch} needs.act
   * @param {(command: string) => unknown} needs.command
   */
  constructor({ act, command }) {
    this.act = act;
    this.command = command;
  }

  /**
   * @param {State} _state
   * @param {Lesson} _lesson
   * @param {View} view
   */
  render(_state, _lesson, { waking, race }) {
    const shown = JSON.stringify([waking, !!waking && !!race]);
    if (shown === this.shown) return;
    this.shown = shown;
    const focused = this.box.contains(document.activeElement) ? document.activeElement?.id : undefined;
    const offersChoice = !!waking?.question && waking.racers.length === 2;
    const buttons = waking ? this.buttons(waking, !!race) : [];
    fill(this.box, ...buttons);
    this.box.hidden = !buttons.length;
    document.body.classList.toggle("with-waking", buttons.length > 0);

    if (offersChoice && !this.offersChoice) buttons[0].focus();
    else if (focused) (document.getElementById(focused) ?? element("step")).focus();
    this.offersChoice = offersChoice;
  }

  /**
   * @param {Waking} waking
   * @param {boolean} isDrawn whether the race's diagram is on the stage
   * @returns {HTMLElement[]}
   */
  buttons({ question, racers, first, ask }, isDrawn) {
    const { act } = this;
    if (question) {
      const choices = racers.length === 2 ? racers.map((text, option) => this.choice(text, option, first)) : [];
      return ask ? [...choices, button("Send it a read", () => this.command(ask), { class: "big", id: "race-ask" })] : choices;
    }
    if (first === null) return [];
    const toggle = () => act({ type: "race", on: !isDrawn });
    return [
      button(isDrawn ? "Show the cluster" : "Show the race", toggle, { class: "big", id: "show-race" }),
      button("Try the other order", () => act({ type: "order", option: 1 - first }), { class: "big", id: "other-order" }),
    ];
  }

  /**
   * @param {string} text
   * @param {number} option
   * @param {number | null} first
   */
  choice(text, option, first) {
    const wake = () => this.act({ type: "order", option }) && this.act({ type: "next" });
    return button(text, wake, { "class": "way", "id": `first-${option}`, "aria-current": String(option === first) });
  }
}
