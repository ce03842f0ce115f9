// Returns a speaker to the last stop that they stepped to, after they have improvised.

import { writeAddress } from "../lib/address.js";
import { inSandbox } from "../live/whatif.js";

/** @import { Tabs } from "../details/tabs.js" */
/** @import { Dispatch, Simulator } from "../runtime/simulator.js" */
/** @import { Toast } from "../shell/toast.js" */

export class LastStop {
  /** @param {{simulator: Simulator, act: Dispatch, toast: Toast, tabs: Tabs, followLink: () => Promise<void>}} needs */
  constructor(needs) {
    this.needs = needs;
  }

  // A sandbox that is a slide of a talk has no stop to return to, so it gets a new cluster instead.
  renewsCluster() {
    const { simulator } = this.needs, { last_stop, talk } = simulator.query("view");
    return (!last_stop || !!talk?.part) && inSandbox(simulator.query("shortState"));
  }

  // Returns to the last stop. The improvised run stays in the browser's history.
  async goBack() {
    const { simulator, act, toast, tabs, followLink } = this.needs, address = simulator.query("view").last_stop?.address;
    if (this.renewsCluster()) return void act({ type: "new-cluster" });
    if (!address) return toast.say("No lesson has been open yet.", undefined);
    if (location.hash !== address) writeAddress(address, true);
    await followLink();
    act({ type: "select", node: "" });
    tabs.open("lesson", undefined);
    toast.hide();
  }
}
