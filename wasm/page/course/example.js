// The front page's example. The site has drawn its pictures into index.html, and its button leads from one to the next.

import { element } from "../lib/controls.js";

export function offerExample() {
  const pictures = /** @type {HTMLElement[]} */ ([...element("hero").children]);
  const after = (/** @type {number} */ index) => (index + 1) % pictures.length;
  const button = element("hero-act");
  let shown = 0;

  button.hidden = false;
  button.addEventListener("click", () => {
    shown = after(shown);
    pictures.forEach((picture, i) => picture.setAttribute("aria-hidden", String(i !== shown)));
    element("hero-caption").textContent = pictures[shown].dataset.caption ?? "";
    button.textContent = pictures[after(shown)].dataset.action ?? "";
  });
}
