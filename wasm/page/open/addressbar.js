// Keeps the page's address at the place that is shown.

import { writeAddress } from "../lib/address.js";
import { learning } from "../lib/learning.js";

/** @import { Front } from "../course/front.js" */
/** @import { State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */

/** How often the address of a run that plays on is written. */
const playingMs = 1000;

export class AddressBar {
  /** @type {string | undefined} the address that was written last */
  hash;
  /** @type {string | undefined} a link that is being opened; until it is, the address is ahead of what is shown, and stays */
  following;
  /** @type {State["version"] | undefined} of the run whose address was written last */
  version;
  writtenAt = 0;
  leaves = false; // something else was opened: the browser's Back is to lead to what was there before

  /** @param {{simulator: Simulator, front: Front}} needs */
  constructor({ simulator, front }) {
    this.simulator = simulator;
    this.front = front;
  }

  /** @param {State} state */
  update(state) {
    // An action in a run that plays on must survive a reload too, and in Learn what came of it.
    const acted = state.live && (state.version !== this.version || (learning() && performance.now() - this.writtenAt > playingMs));
    if ((!acted && (state.playing || (state.moving && !state.cure))) || this.following) return;
    this.version = state.version;
    this.writtenAt = performance.now();
    const hash = this.simulator.query("address");
    const namesFront = state.screen === "front" && this.front.wanted(); // it has several addresses
    const leavesPage = ["#course", "#results"].includes(location.hash) && hash !== location.hash;
    if (hash !== this.hash && !namesFront) writeAddress(hash, this.leaves || leavesPage);
    this.hash = hash;
    this.leaves = false;
  }
}
