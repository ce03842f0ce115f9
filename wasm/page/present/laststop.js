// Remembers the last stop that a speaker stepped to, so that they can return to it after improvising.

import { writeAddress } from "../lib/address.js";
import { inSandbox } from "../live/whatif.js";
import { showsRun } from "../screens/table.js";

/** @import { Tabs } from "../details/tabs.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */
/** @import { Intent, Lesson, State } from "../protocol.js" */

/** The intents with which a speaker leaves the lesson's stops. */
const improvising = [
  "seek", "play", "act", "command", "variant", "beside", "seed", "set", "branch", "undo", "next-send", "try",
  "add-node", "add-server", "knob", "drag", "cure", "repair",
];

export class LastStop {
  /** @type {{hash: string, step: number, title: string} | undefined} */
  place;
  following = false;
  opened = false; // Whether a lesson was opened since place was recorded.

  /**
   * @param {object} needs
   * @param {Simulator} needs.simulator
   * @param {Dispatch} needs.act
   * @param {Toast} needs.toast
   * @param {Tabs} needs.tabs
   * @param {() => Promise<void>} needs.followLink
   */
  constructor({ simulator, act, toast, tabs, followLink }) {
    this.simulator = simulator;
    this.act = act;
    this.toast = toast;
    this.tabs = tabs;
    this.followLink = followLink;
  }

  /**
   * Tracks from each intent whether the speaker is following the lesson. Stepping follows it, and any other move or
   * change of the run is an improvisation.
   * @param {Partial<Intent>} intent
   */
  heard({ type = "", step }) {
    this.opened ||= type === "open" || type === "part";
    const steps = ["open", "part", "next", "solve", "previous", "step", "back", "reset"].includes(type);
    if (steps || (type === "seek" && step != null)) this.following = true;
    else if (improvising.includes(type)) this.following = false;
  }

  /**
   * @param {State} state
   * @param {Lesson} lesson
   */
  render(state, lesson) {
    if (!this.following || state.live || state.branch !== "main" || !lesson.stops.length) return;
    if (!showsRun(state) || state.screen === "front") return;
    const hash = this.simulator.query("stopAddress");
    const { place, opened } = this, run = (/** @type {string} */ address) => address.replace(/&at=.*/, "");
    const part = (/** @type {string} */ address) => address.match(/[#&]part=\d+/)?.[0];
    const inOtherVariant = place?.step && !opened && part(hash) === part(place.hash) && run(hash) !== run(place.hash);
    if (inOtherVariant) return; // Stepping through another variant is still improvising.
    this.opened = false;
    this.place = { hash, step: state.step, title: lesson.title };
  }

  // A sandbox that is a slide of a talk has no stop to return to, so it gets a new cluster instead.
  renewsCluster() {
    const isOwnSlide = !this.place || !!this.simulator.query("view").talk?.part;
    return isOwnSlide && inSandbox(this.simulator.query("place"));
  }

  // Returns to the last stop. The improvised run stays in the browser's history.
  async goBack() {
    const { place } = this;
    if (this.renewsCluster()) return void this.act({ type: "new-cluster" });
    if (!place) return this.toast.say("No lesson has been open yet.", undefined);
    if (location.hash !== place.hash) writeAddress(place.hash, true);
    await this.followLink();
    this.act({ type: "select", node: "" });
    this.tabs.open("lesson", undefined);
    this.toast.hide();
  }
}
