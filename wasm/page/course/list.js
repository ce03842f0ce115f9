// The list of lessons that the site has written into the front page, for the other screens that need it.

import { button, element } from "../lib/controls.js";
import { el } from "../lib/dom.js";

/**
 * Returns a scene's entry. An unlisted scene has a hidden one.
 * @param {string} id
 * @param {HTMLElement} [list]
 * @returns {HTMLElement | null}
 */
export const entryOf = (id, list = element("lesson-list")) => list.querySelector(`[data-scene="${CSS.escape(id)}"]`);

/**
 * Returns the URL of the folder of a scene's article, if the site has one.
 * @param {string} id
 */
export function articleOf(id) {
  const link = entryOf(id)?.nextElementSibling;
  return link instanceof HTMLAnchorElement ? link.href : undefined;
}

/** Shows a copy of the list in a dialog, with the open scene marked. */
export function showList() {
  const list = /** @type {HTMLElement} */ (element("lesson-list").cloneNode(true));
  for (const part of [list, ...list.querySelectorAll("[id]")]) part.removeAttribute("id");

  const dialog = /** @type {HTMLDialogElement} */ (element("lessons"));
  const close = () => dialog.close();
  for (const link of list.querySelectorAll("a")) link.addEventListener("click", close);
  dialog.replaceChildren(el("div", { class: "head" }, el("h2", {}, "All lessons"), button("Close", close)), list);
  dialog.showModal();

  const current = entryOf(new URLSearchParams(location.hash.slice(1)).get("scene") ?? "", list);
  current?.setAttribute("aria-current", "page");
  current?.focus();
}
