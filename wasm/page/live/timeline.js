// The timeline of a live run. The simulator draws it. This class handles the drags and keys that rewind the run, and
// the button that skips to the next event.

import { element } from "../lib/controls.js";
import { setText } from "../lib/dom.js";
import { instant } from "../lib/format.js";
import { learning } from "../lib/learning.js";
import { watchTrack } from "../lib/touch.js";
import { upcoming } from "./upcoming.js";

/** @import { State } from "../protocol.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */

const secondUs = 1e6;

export class Timeline {
  track = element("timeline-track");
  described = "";

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   */
  constructor({ simulator, act }) {
    this.simulator = simulator;
    this.act = act;
    watchTrack(this.track, (share) => act({ type: "seek", at_us: simulator.query("timelineTime", share) }), (event) => this.key(event));
    element("skip").addEventListener("click", () => upcoming(act, simulator.query("shortState"))?.run());
  }

  /** @param {KeyboardEvent} event */
  key(event) {
    const { at_us, live } = this.simulator.query("shortState");
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey;
    if (!live || hasModifier) return;
    const stride = event.shiftKey ? 10 * secondUs : secondUs;
    const beginning = this.simulator.query("timelineTime", 0);
    const to = { ArrowLeft: at_us - stride, ArrowRight: at_us + stride, Home: beginning, End: live.present_us }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    this.act({ type: "seek", at_us: Math.max(beginning, Math.min(live.present_us, to)) });
  }

  /** @param {State} state */
  render(state) {
    // A challenge needs the timeline's space for its goal and its hints.
    const shown = learning() && state.screen === "live" && !state.challenge;
    document.body.classList.toggle("with-timeline", shown);
    element("timeline").hidden = !shown;

    const next = upcoming(this.act, state), skip = element("skip");
    if (!next && document.activeElement === skip) element("step").focus();
    skip.hidden = !next;
    skip.dataset.key = next?.label ?? "";
    setText(skip, skip.dataset.key);
    setText(element("upcoming"), next?.text ?? "");
    if (shown) this.describe(state);
  }

  /**
   * Describes the time and the timeline's rows for a screen reader. While the run plays, this happens at most once per
   * simulated second.
   * @param {State} state
   */
  describe({ at_us, live, playing, version }) {
    const seconds = Math.floor(at_us / secondUs), described = `${version} ${playing ? seconds : at_us}`;
    if (described === this.described) return;
    this.described = described;
    this.track.setAttribute("aria-valuemax", String(Math.ceil((live?.present_us ?? 0) / secondUs)));
    this.track.setAttribute("aria-valuenow", String(seconds));
    this.track.setAttribute("aria-valuetext", instant(at_us));
    setText(element("timeline-text"), this.simulator.query("timelineText").join(" "));
  }
}
