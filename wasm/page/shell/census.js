// In the Details layout, says how many runs of the scene, with seeds from 1, have the same outcome as the shown run.

import { element } from "../lib/controls.js";
import { setText } from "../lib/dom.js";
import { ending, thousands } from "../lib/format.js";
import { learning } from "../lib/learning.js";

/** @import { Simulator } from "../runtime/simulator.js" */

export class Census {
  /** @param {{simulator: Simulator}} needs */
  constructor({ simulator }) {
    this.simulator = simulator;
  }

  render() {
    const count = learning() ? null : this.simulator.query("census");
    const { same = 0, done = 0, of = 0, outcome = "", settings = "" } = count ?? {};
    const complete = done > 0 && done === of;
    // The counted runs do not include the user's commands, so on another branch the text speaks of the original run.
    const like = this.simulator.lesson.branch === "main" ? "this" : "the original";
    const sentence = done ? `${same} of seeds 1–${done} end like ${like}: ${ending(outcome)}. Settings: ${settings}.` : "";
    setText(element("census"), complete ? `${thousands(same)} of ${thousands(of)} end like ${like}` : "");
    element("census").title = complete ? sentence : "";
    const line = document.getElementById("census-line");
    if (line) setText(line, done && !complete ? `So far, ${sentence}` : sentence);
  }
}
