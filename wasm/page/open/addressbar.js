// Keeps the page's address in step with what is shown.

import { writeAddress } from "../lib/address.js";
import { learning } from "../lib/learning.js";

/** @import { Front } from "../course/front.js" */
/** @import { State } from "../protocol.js" */
/** @import { Simulator } from "../runtime/simulator.js" */

/** How often the address is updated while a live run plays. */
const playingMs = 1000;

export class AddressBar {
  /** @type {string | undefined} the address that was written last */
  hash;
  /** @type {string | undefined} The link that is being opened. Meanwhile the address is not overwritten. */
  following;
  /** @type {State["version"] | undefined} The version of the run whose address was written last. */
  version;
  writtenAt = 0;
  leaves = false; // Something else was opened, so the next address gets its own entry in the browser's history.

  /** @param {{simulator: Simulator, front: Front}} needs */
  constructor({ simulator, front }) {
    this.simulator = simulator;
    this.front = front;
  }

  /** @param {State} state */
  update(state) {
    // The address is normally not written while the picture moves. A live run is the exception: write it after each of
    // the user's actions, so that they survive a reload. In Learn, also write it every playingMs, so that a reload
    // returns to about the same time.
    const acted = state.live &&
      (state.version !== this.version || (learning() && performance.now() - this.writtenAt > playingMs));
    const inMotion = state.playing || (state.moving && !state.cure);
    if ((inMotion && !acted) || this.following) return;
    this.version = state.version;
    this.writtenAt = performance.now();
    const hash = this.simulator.query("address");
    // The front page has several addresses, so keep the current one.
    const namesFront = state.screen === "front" && this.front.wanted();
    const leavesPage = ["#course", "#results"].includes(location.hash) && hash !== location.hash;
    if (hash !== this.hash && !namesFront) writeAddress(hash, this.leaves || leavesPage);
    this.front.keep(hash);
    this.hash = hash;
    this.leaves = false;
  }
}
