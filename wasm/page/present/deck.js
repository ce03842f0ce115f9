// An embedded lesson shares a clicker with the slide deck around it, by the messages of reveal.js. Other pages ignore them.

import { element } from "../lib/controls.js";
import { currentLayout } from "../lib/look.js";

/** Reports whether the page is a slide of another. */
export const inDeck = () => parent !== window && !!currentLayout();

/** Takes the keys when the deck shows the lesson's slide, and returns them when it shows another. */
export function listenToDeck() {
  addEventListener("message", ({ source, data }) => {
    if (!inDeck() || source !== parent) return;
    if (data === "slide:stop" && document.hasFocus()) parent.focus();
    if (data !== "slide:start") return;
    window.focus();
    element("stage").focus({ preventScroll: true });
  });
  document.addEventListener("keydown", ({ key }) => { // a lesson that has not loaded must not hold up the talk
    if (!inDeck() || !document.body.classList.contains("starting")) return;
    if (["PageDown", "ArrowRight", "ArrowDown"].includes(key)) handToDeck("next");
    if (["PageUp", "ArrowLeft", "ArrowUp"].includes(key)) handToDeck("prev");
  });
  // A deck that opens on this slide has said so before anybody listened. After "sync" it tells the frames of its slide again.
  if (inDeck()) tellDeck("sync");
}

/**
 * Turns the deck's page, and gives it the keys.
 * @param {"next" | "prev" | "toggleOverview"} method
 */
export function handToDeck(method) {
  tellDeck(method);
  parent.focus();
}

/** @param {string} method */
export function tellDeck(method) {
  parent.postMessage(JSON.stringify({ method, args: [] }), "*");
}
