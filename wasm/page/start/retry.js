// The button that tries again after the simulator has failed to start.

import { element } from "../lib/controls.js";
import { probe } from "../runtime/program.js";

export function offerRetry() {
  // Screen readers hide what is inside an image, and the button may be inside the stage.
  element("stage").setAttribute("role", "group");
  element("retry-load").hidden = false;
  element("retry-load").addEventListener("click", retry);
}

// Only a reload makes a browser fetch a failed module again, and the address keeps the reader's stop. But a reload
// without a network would lose the pictures, so the server has to answer first.
async function retry() {
  element("loading").textContent = "Trying again…";
  try {
    await probe("main.wasm");
    location.reload();
  } catch {
    element("loading").textContent = "The simulator did not start: the server still cannot be reached.";
  }
}
