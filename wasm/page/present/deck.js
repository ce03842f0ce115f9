// Lets an embedded lesson share a clicker with the surrounding slide deck. It uses the messages of reveal.js, which
// other pages ignore.

import { element } from "../lib/controls.js";
import { currentLayout } from "../lib/look.js";

/** Reports whether the page is in a frame of another page, such as a slide deck. */
export const inDeck = () => parent !== window && !!currentLayout();

/** Takes the keyboard focus when the deck shows the lesson's slide, and gives it back when the deck moves on. */
export function listenToDeck() {
  addEventListener("message", ({ source, data }) => {
    if (!inDeck() || source !== parent) return;
    if (data === "slide:stop" && document.hasFocus()) parent.focus();
    if (data !== "slide:start") return;
    window.focus();
    element("stage").focus({ preventScroll: true });
  });
  // While the lesson is loading, pass the keys on, so that it does not hold up the talk.
  document.addEventListener("keydown", ({ key }) => {
    if (!inDeck() || !document.body.classList.contains("starting")) return;
    if (["PageDown", "ArrowRight", "ArrowDown"].includes(key)) handToDeck("next");
    if (["PageUp", "ArrowLeft", "ArrowUp"].includes(key)) handToDeck("prev");
  });
  // If the deck opened on this slide, it sent "slide:start" before we were listening. "sync" makes it send that again.
  if (inDeck()) tellDeck("sync");
}

/**
 * Calls a method of the deck, such as "next", and gives the deck the keyboard focus.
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
