// Typed helpers over the DOM.

import { el } from "./dom.js";

/** @param {string} id the id of an element in index.html */
export const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/**
 * @param {string} name
 * @param {(event: MouseEvent) => void} onclick
 * @param {object} [attributes]
 * @returns {HTMLButtonElement}
 */
export const button = (name, onclick, attributes) =>
  el("button", { type: "button", class: "small-btn", "data-key": name, onclick, ...attributes }, name);
