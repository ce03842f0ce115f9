// An embedded lesson shares a clicker with the slide deck around it, by the messages of reveal.js. Other pages ignore them.

import { element } from "../lib/controls.js";
import { currentLayout } from "../lib/look.js";

/** Takes the keys when the deck shows the lesson's slide. */
export function listenToDeck() {
  addEventListener("message", ({ source, data }) => {
    if (currentLayout() !== "embed" || source !== parent || data !== "slide:start") return;
    window.focus();
    element("stage").focus({ preventScroll: true });
  });
  // A deck that opens on this slide has said so before anybody listened. After "sync" it tells the frames of its slide again.
  if (parent !== window && new URLSearchParams(location.search).has("embed")) parent.postMessage(JSON.stringify({ method: "sync", args: [] }), "*");
}

/**
 * Turns the deck's page, and gives it the keys.
 * @param {"next" | "prev"} method
 */
export function handToDeck(method) {
  parent.postMessage(JSON.stringify({ method, args: [] }), "*");
  parent.focus();
}
